package situation

import (
	"slices"
	"sort"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// Write is an answered write, with the time from its first attempt to its answer.
type Write struct {
	check.Status
	Took core.Time
}

// Label returns the write's text, such as x=1.
func (w Write) Label() say.Verbatim { return label(w.Request) }

// Duration returns a time in whole milliseconds, such as "33 ms".
func Duration(t core.Time) say.Text {
	return say.Fill("{time} ms", int64((t+core.Millisecond/2)/core.Millisecond))
}

const writesMax = 5

func isFar(n *view.Node) bool { return n.Far }

// addCosts adds how long a failover took and, while a node is far, the latest writes.
func (f *facts) addCosts(s *Situation) {
	s.add(f.describeFailover())
	if count := len(f.Writes); count > 0 && f.nodes(isFar) != nil {
		s.Writes = f.Writes[max(count-writesMax, 0):]
		latest := f.Writes[count-1]
		text := stop.Rehearse(f.History, func() say.Text { return f.describeWait(latest) })
		if text != "" && latest.Event < f.History.Depth(stop.SpellOf(f.History).Action) { // The next write may fare differently.
			text = say.Fill("Earlier, {sentence}", text)
		}
		s.add(text)
	}
}

// commitOf returns the event in which an index was first committed. It must be committed by now.
func (f *facts) commitOf(index core.Index) history.EventID {
	line := f.History.Line()[:f.Frame.Event]
	return line[sort.Search(len(line)-1, func(i int) bool { return f.History.Mark(line[i]).Commit >= index })]
}

// describeFailover gives the time from the newest leader's crash to the next commit. It returns "" if the reader has acted since.
func (f *facts) describeFailover() say.Text {
	h, crash := f.History, f.History.Mark(f.leaderCrash)
	if f.leaderCrash == history.Start || h.Mark(h.At()).Commit == crash.Commit {
		return ""
	}
	commit := f.commitOf(crash.Commit + 1)
	if commit < stop.SpellOf(h).Action {
		return ""
	}
	return say.Fill("The next commit came {time} after {node}’s crash.", Duration(h.Time(commit)-h.Time(f.leaderCrash)), crash.Node)
}

// describeWait says whether a write needed the other data centre. It moves the history to the write's commit, to see whose
// acknowledgements the leader had then.
func (f *facts) describeWait(w Write) say.Text {
	isMove := func(id history.EventID) bool { return f.History.Mark(id).Kind == core.KindSetDistance }
	if w.FirstAsked < w.Event && slices.ContainsFunc(f.History.Line()[w.FirstAsked:w.Event], isMove) {
		return say.Fill("{write} was on its way when a node moved.", w.Label())
	}
	commit := f.commitOf(w.Index)
	if f.History.Seek(commit) != nil {
		return ""
	}
	c := f.History.Cluster()
	leader, err := c.Node(f.History.Mark(commit).Node)
	if err != nil || !leader.IsLeader() {
		return ""
	}
	isBeside := func(id core.NodeID) bool { return c.IsFar(id) == c.IsFar(leader.ID()) }
	hasAcknowledged := map[core.NodeID]bool{}
	for id, progress := range leader.Progress() {
		hasAcknowledged[id] = core.Index(progress.Match) >= w.Index
	}
	membership := view.Membership(leader.Membership())
	counted := filter(voters(membership), func(id core.NodeID) bool { return hasAcknowledged[id] })
	local, across := filter(counted, isBeside), slices.DeleteFunc(counted, isBeside)
	switch {
	case !slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool { return !isBeside(n.ID()) }):
		return say.Fill("{write} was committed while all nodes were in one data centre.", w.Label())
	case across != nil && !membership.IsQuorum(func(id core.NodeID) bool { return slices.Contains(local, id) }):
		return say.Fill("{write} had to wait for the other data centre: {leader} needed {nodes} for a majority.", w.Label(), leader.ID(), names(across))
	case !isBeside(w.Node):
		return say.Fill("{write} had to wait for the other data centre, because {node} forwarded it to {leader}.", w.Label(), w.Node, leader.ID())
	}
	return say.Fill("{write} didn’t wait for the other data centre: {nodes} formed a majority.", w.Label(), names(local))
}
