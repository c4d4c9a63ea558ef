package find

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// simplify tries to make the configuration and each event simpler.
func (s *shrinker) simplify() bool {
	changed := s.initial == nil && s.simplifyConfig()
	for i := 0; i < len(s.best.steps); i++ {
		for _, e := range simplerEvents(s.best.steps[i].event) {
			p := plan{config: s.best.config, steps: slices.Clone(s.best.steps)}
			p.steps[i].event = e
			if s.try(p) {
				changed = true
				break
			}
		}
	}
	return changed
}

// mergeTicks tries to replace consecutive ticks of a node by a single event.
func (s *shrinker) mergeTicks() bool {
	changed := false
	for i := len(s.best.steps) - 1; i > 0; i = min(i, len(s.best.steps)) - 1 {
		first, _ := s.best.steps[i-1].event.(core.Tick)
		if second, is := s.best.steps[i].event.(core.Tick); is && first.Node == second.Node {
			p := s.best.without(map[int]bool{i: true})
			p.steps[i-1].event = core.Tick{Node: first.Node, Count: first.Count + second.Count}
			changed = s.try(p) || changed
		}
	}
	return changed
}

// simplifyConfig tries to give each setting its default value.
func (s *shrinker) simplifyConfig() bool {
	settings := strings.Fields(s.best.config.String())
	for i := range settings {
		config := core.BaseConfig()
		for j, setting := range settings {
			name, value, _ := strings.Cut(setting, "=")
			if i != j && config.SetOption(name, value) != nil {
				return false
			}
		}
		if s.try(plan{config: config, steps: s.best.steps}) {
			s.simplifyConfig()
			return true
		}
	}
	return false
}

// simplifyNodes tries to remove nodes, starting with the largest subsets, and then to swap the ids of each
// pair of nodes.
func (s *shrinker) simplifyNodes() bool {
	count := 0
	for _, each := range s.best.steps {
		if add, is := each.event.(core.AddNodes); is {
			count += add.Count
		}
	}
	changed := s.removeNodes(count)
	for a := core.NodeID(1); int(a) <= count; a++ {
		for b := a + 1; int(b) <= count; b++ {
			changed = s.try(s.best.renumbered(swapping(a, b))) || changed
		}
	}
	return changed
}

// removeNodes tries to remove subsets of the count nodes, largest first, and stops at its first success.
func (s *shrinker) removeNodes(count int) bool {
	const subsetNodesMax = 6 // in larger clusters, remove only one node at a time
	for size := count - 1; size > 0; size-- {
		if size > 1 && count > subsetNodesMax {
			continue
		}
		// A set is a bit mask whose lowest bit in use is S1's, so adding that bit enumerates all subsets.
		for gone := nodeset.Of(1); gone <= nodeset.UpTo(count); gone += nodeset.Of(1) {
			if gone.Len() == size && s.try(s.best.renumbered(removing(gone))) {
				return true
			}
		}
	}
	return false
}

// removing returns the renumbering that removes some nodes, and closes the gaps.
func removing(gone nodeset.Set) func(core.NodeID) core.NodeID {
	return func(id core.NodeID) core.NodeID {
		if id == 0 || gone.Has(id) {
			return 0
		}
		return id - core.NodeID((gone & nodeset.UpTo(int(id))).Len())
	}
}

// swapping returns the renumbering that swaps two nodes.
func swapping(a, b core.NodeID) func(core.NodeID) core.NodeID {
	return func(id core.NodeID) core.NodeID {
		switch id {
		case a:
			return b
		case b:
			return a
		}
		return id
	}
}

// simplerEvents returns simpler events that may have the same effect.
func simplerEvents(e core.Event) []core.Event {
	switch e := e.(type) {
	case core.Tick:
		return []core.Event{
			core.Campaign{Node: e.Node},
			core.Tick{Node: e.Node, Count: 1},
			core.Tick{Node: e.Node, Count: 50},
			core.Tick{Node: e.Node, Count: 150},
		}
	case core.Propose:
		return []core.Event{
			core.Propose{Node: e.Node, Request: "set x 1"},
			core.Propose{Node: e.Node, Request: "set x 2"},
			core.Propose{Node: e.Node, Request: "append x a"},
		}
	case core.Read:
		return []core.Event{core.Read{Node: e.Node, Key: "x"}}
	case core.Crash:
		return []core.Event{core.Crash{Node: e.Node}, core.Crash{Node: e.Node, How: e.How}}
	case core.Restart:
		return []core.Event{core.Restart{Node: e.Node}}
	case core.Deliver:
		return []core.Event{core.Deliver{Msg: e.Msg, Now: true, Overflows: e.Overflows}}
	case core.AddNodes:
		plain := e
		plain.Options = nil
		return append([]core.Event{plain}, withOneVoter(e)...)
	case core.ProposeConfChange:
		return simplerChanges(e)
	}
	return nil
}

// withOneVoter returns one variant of an AddNodes event for each voter, in which that node is the only
// voter and the others are learners. A single voter needs no messages to win an election or to commit.
func withOneVoter(e core.AddNodes) []core.Event {
	if len(e.Voters) < 2 {
		return nil
	}
	var list []core.Event
	for i, voter := range e.Voters {
		alone := e
		alone.Voters = []core.NodeID{voter}
		alone.Learners = slices.Concat(e.Learners, e.Voters[:i], e.Voters[i+1:])
		slices.Sort(alone.Learners)
		list = append(list, alone)
	}
	return list
}

// simplerChanges returns simpler variants of a configuration change: with one operation turned into adding
// a learner, with one operation removed, and with default options.
func simplerChanges(e core.ProposeConfChange) []core.Event {
	var list []core.Event
	operations, _ := membership.Parse(e.Change.Changes) // a cluster has accepted them
	for i := range operations {
		learner := slices.Clone(operations)
		learner[i].Kind = membership.AddLearner
		same := e
		same.Change.Changes = membership.Format(learner...)
		list = append(list, same)
		fewer := membership.Format(slices.Concat(operations[:i], operations[i+1:])...)
		list = append(list, core.ProposeConfChange{Node: e.Node, Change: core.ConfChange{Changes: fewer}})
	}
	return append(list, core.ProposeConfChange{Node: e.Node, Change: core.ConfChange{Changes: e.Change.Changes}})
}
