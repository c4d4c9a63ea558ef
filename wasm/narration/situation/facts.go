package situation

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/english"
)

// Run is a run at its current event. It must have no violation.
type Run struct {
	History  *history.History
	Frame    *view.Frame
	Requests []check.Status // the reader's latest requests, newest first
	IsQuiet  bool           // nothing will happen by itself, not even a lost election
}

// facts holds what several rows need.
type facts struct {
	Run
	leader *view.Node    // the newest leader, if it reaches a majority; otherwise nil
	old    *view.Node    // a leader of an earlier term than leader's, or nil
	absent []core.NodeID // the members that are down, or cut off from leader
}

func gather(run Run) *facts {
	f := &facts{Run: run}
	leader, has := f.Frame.Leader()
	if !has || !f.reachesMajority(leader) {
		return f
	}
	f.leader = leader
	f.absent = f.nodes(func(n *view.Node) bool { return f.isMember(n) && !f.reaches(leader, n.ID) })
	if old := f.nodes(func(n *view.Node) bool { return n.Role == leader.Role && n.Term < leader.Term }); old != nil {
		f.old = f.node(old[0])
	}
	return f
}

func (f *facts) node(id core.NodeID) *view.Node { return &f.Frame.Nodes[id-1] }

func (f *facts) nodes(matches func(*view.Node) bool) (ids []core.NodeID) {
	for i := range f.Frame.Nodes {
		if n := &f.Frame.Nodes[i]; matches(n) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

func isUp(n *view.Node) bool   { return n.Up }
func isDown(n *view.Node) bool { return !n.Up }

func isVoter(m view.Membership, id core.NodeID) bool {
	return slices.Contains(m.Voters, id) || slices.Contains(m.Outgoing, id)
}

func (f *facts) isMember(n *view.Node) bool {
	return isVoter(f.leader.Membership, n.ID) || slices.Contains(f.leader.Membership.Learners, n.ID)
}

// reaches reports whether two nodes are up, and linked both ways.
func (f *facts) reaches(n *view.Node, id core.NodeID) bool {
	peer, exists := f.Frame.Node(id)
	out, _ := f.Frame.Link(core.LinkID{From: n.ID, To: id})
	back, _ := f.Frame.Link(core.LinkID{From: id, To: n.ID})
	areUp := exists && n.Up && peer.Up
	return areUp && !out.Cut && !back.Cut
}

func (f *facts) reachesMajority(n *view.Node) bool {
	return len(n.Membership.Voters) > 0 && n.Membership.IsQuorum(func(id core.NodeID) bool { return f.reaches(n, id) })
}

// reached says how many of its voters a node reaches, such as "4 of 5 nodes".
func (f *facts) reached(n *view.Node) say.Text {
	voters := f.nodes(func(o *view.Node) bool { return isVoter(n.Membership, o.ID) && f.reaches(n, o.ID) })
	return f.share(len(voters), n.Membership)
}

func (f *facts) share(count int, m view.Membership) say.Text {
	total := len(slices.Compact(slices.Sorted(slices.Values(slices.Concat(m.Voters, m.Outgoing)))))
	if total == len(f.Frame.Nodes) {
		return say.Fill("{count} of {total} nodes", count, total)
	}
	return say.Fill("{count} of {total} voters", count, total)
}

// majority says how many nodes a leader needs. It gives a number only if all nodes count the same voters.
func (f *facts) majority() say.Text {
	m := f.node(1).Membership
	differs := func(n *view.Node) bool {
		return len(n.Membership.Outgoing) > 0 || !slices.Equal(n.Membership.Voters, m.Voters)
	}
	if len(m.Voters) < 2 || f.nodes(differs) != nil {
		return "a majority of the voters"
	}
	return f.share(len(m.Voters)/2+1, m)
}

// agrees reports whether a node follows the leader, has the same log and state, and has applied everything.
func (f *facts) agrees(n *view.Node) bool {
	last := f.leader.Log.Last()
	follows := n.Term == f.leader.Term && n.Leader == f.leader.ID
	hasAll := n.Log.Last() == last && n.Applied == last.Index
	return follows && hasAll && slices.Equal(n.Values, f.leader.Values)
}

// isInALog reports whether any node still has an entry for a request.
func (f *facts) isInALog(request core.HandleID) bool {
	return f.nodes(func(n *view.Node) bool { return f.holds(n, request) }) != nil
}

func (f *facts) holds(n *view.Node, request core.HandleID) bool {
	checker := f.History.Observer().(*check.Checker)
	return slices.ContainsFunc(n.Log.Entries, func(e view.Entry) bool { return checker.RequestIn(e.ID) == request })
}

func isWrite(r check.Status) bool { return !r.Read && !r.Change }

const lettersMax = 16 // of the user's own text

func label(request string) say.Verbatim {
	return say.Verbatim(english.Clip(view.RequestLabel(request), lettersMax))
}

func names(nodes []core.NodeID) say.Text {
	const namesMax = 4
	if len(nodes) > namesMax {
		return say.Count(len(nodes), "{n} node", "{n} nodes")
	}
	return english.List(nodes)
}
