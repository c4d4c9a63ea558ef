package timeline

import (
	"glassraft/core"
	"glassraft/core/history"
)

// Fork is another branch that begins after an event of the current one.
type Fork struct {
	At    float64
	Index int             // the index of the event after which the other branch begins
	To    history.EventID // the first event of the other branch
	Branch
}

// Branch describes a branch.
type Branch struct {
	// Event is the event that best tells the branch from others: the first action of the
	// user, or the first election. Without either, it is the first event that does more
	// than let time pass, or nil if there is none.
	Event  core.Event
	Mark   history.Mark // the mark of Event
	Events int          // the number of events from the fork to its end
}

// branchCache caches the descriptions of other branches until one of them may have changed.
type branchCache struct {
	known map[history.EventID]Branch // keyed by the branch's first event
	size  int                        // the number of events in the history when the cache was filled
	tip   history.EventID            // the last event of the current branch when the cache was filled
}

// forks returns the other branches that begin after events first to last, or at the start.
func (t *View) forks(first, last int) []Fork {
	var list []Fork
	if t.run.Len() == len(t.line()) {
		return nil // there is only one branch
	}
	from, behind := first, history.Start
	if first == 1 {
		from = 0
	}
	for index := from; index <= min(last, len(t.line())-1); index++ {
		if index > 0 {
			behind = t.line()[index-1]
		}
		children := t.run.Children(behind)
		if len(children) < 2 {
			continue
		}
		for _, child := range children {
			if child != t.line()[index] {
				list = append(list, Fork{At: t.Position(index), Index: index, To: child, Branch: t.branch(child)})
			}
		}
	}
	return list
}

// branch describes the branch that begins with an event.
func (t *View) branch(to history.EventID) Branch {
	if size, tip := t.run.Len(), t.line()[len(t.line())-1]; t.branches.size != size || t.branches.tip != tip {
		t.branches = branchCache{map[history.EventID]Branch{}, size, tip}
	}
	b, ok := t.branches.known[to]
	if ok {
		return b
	}
	first, telling := history.Start, history.Start
	for id, before := t.run.End(to), t.run.Parent(to); id != before; id = t.run.Parent(id) {
		b.Events++
		if t.run.Silent(id) {
			continue
		}
		if first = id; isNotable(t.run.Mark(id)) {
			telling = id
		}
	}
	if telling != history.Start {
		first = telling
	}
	b.Event, b.Mark = t.run.Event(first), t.run.Mark(first)
	t.branches.known[to] = b
	return b
}

// isNotable reports whether an event is more than the engine's routine work.
func isNotable(m history.Mark) bool {
	switch m.Kind {
	case core.KindTick, core.KindDeliver, core.KindReady, core.KindAppendThread, core.KindApplyThread, core.KindClientAct, core.KindWait:
		return m.Milestones.Has(history.RoleChanged) && m.Role != core.Follower
	}
	return true
}
