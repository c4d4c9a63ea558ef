package director

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/find/internal/inspect"
)

// A moment is a step of a node after which a fault can do the most harm: the node has decided something
// that the others, or its own disk, do not know yet.
type moment uint8

const (
	campaigned moment = iota
	voted
	won
	appended       // a leader appended a request
	committed      // a leader raised its commit index
	received       // a follower received entries
	learntCommit   // a follower raised its commit index
	proposedChange // a leader appended a membership change
	receivedChange // a follower received a membership change
	queuedChange   // a follower has a committed membership change to apply
	reconfigured   // a leader applied a membership change
	sentSnapshot   // a leader sent a snapshot
	receivedSnapshot
	restarted
	momentCount
)

// A strike is a fault, or work at an awkward time, that is aimed at one node.
type strike = func(*Director, *core.Node)

// moments lists the strikes that suit each moment. One in rarity such moments gets one, in the runs that
// aim at it most: moments that occur all the time must not stop the cluster from making progress.
var moments = [momentCount]struct {
	rarity  int
	strikes []strike
}{
	campaigned: {3, []strike{
		(*Director).duel, (*Director).replay, (*Director).replay, (*Director).bounce, (*Director).stall, (*Director).campaign,
	}},
	voted: {8, []strike{(*Director).bounce, (*Director).bounce, (*Director).challenge, (*Director).stall, (*Director).campaign}},
	won: {1, []strike{
		(*Director).isolate, (*Director).isolate, (*Director).writeAlone, (*Director).crash, (*Director).read, (*Director).read,
		(*Director).replay, (*Director).replay, (*Director).changeMembers, (*Director).stall, (*Director).isolateFollower,
	}},
	appended: {6, []strike{
		(*Director).isolate, (*Director).writeAlone, (*Director).crash, (*Director).challenge, (*Director).stall, (*Director).replay,
	}},
	committed: {5, []strike{
		(*Director).isolate, (*Director).isolate, (*Director).crash, (*Director).bounce, (*Director).challenge, (*Director).read,
		(*Director).transfer,
	}},
	received: {20, []strike{
		(*Director).answerAndBounce, (*Director).crash, (*Director).replay, (*Director).replay, (*Director).stall, (*Director).campaign,
	}},
	learntCommit: {25, []strike{(*Director).campaign, (*Director).replay, (*Director).bounce, (*Director).stall, (*Director).read}},
	proposedChange: {2, []strike{
		(*Director).changeMembers, (*Director).changeMembers, (*Director).isolate, (*Director).isolateFollower, (*Director).stallAny, (*Director).challenge,
	}},
	receivedChange: {3, []strike{(*Director).bounce, (*Director).bounce, (*Director).stall, (*Director).campaign, (*Director).campaignSoon}},
	queuedChange:   {2, []strike{(*Director).fallBehind, (*Director).fallBehind, (*Director).campaign}},
	reconfigured: {1, []strike{
		(*Director).changeMembers, (*Director).splitMembers, (*Director).splitMembers, (*Director).isolate, (*Director).challenge, (*Director).write,
		(*Director).read,
	}},
	sentSnapshot:     {2, []strike{(*Director).write, (*Director).isolate, (*Director).challenge, (*Director).changeMembers}},
	receivedSnapshot: {1, []strike{(*Director).bounce, (*Director).stall, (*Director).campaign, (*Director).replay, (*Director).replaySoon}},
	restarted:        {2, []strike{(*Director).campaign, (*Director).secede, (*Director).replay}},
}

// ambush is a strike that waits for its turn.
type ambush struct {
	strike strike // nil if none waits
	node   *core.Node
	turn   int
}

// observe looks at what the latest event did.
func (d *Director) observe(r inspect.Step) {
	if m := r.Delivered; m != nil && isRunning(d.node(m.To())) {
		switch entries := m.Raft.GetEntries(); {
		case m.Raft.GetType() == raftpb.MsgSnap:
			d.overtake(d.node(m.To()))
			d.aimAt(receivedSnapshot, m.To())
		case m.Raft.GetType() != raftpb.MsgApp || len(entries) == 0:
		case hasChange(entries):
			d.aimAt(receivedChange, m.To())
		default:
			d.aimAt(received, m.To())
		}
	}
	for _, fx := range r.Effects {
		switch fx := fx.(type) {
		case core.MessageSent:
			d.network.add(fx.Message)
			if fx.Message.Raft.GetType() == raftpb.MsgSnap {
				d.aimAt(sentSnapshot, fx.Message.From())
			}
		case core.StateChanged:
			d.observeState(fx)
		case core.RequestAppended:
			if r.Event.Kind() == core.KindProposeConfChange {
				d.aimAt(proposedChange, fx.Leader)
			} else {
				d.aimAt(appended, fx.Leader)
			}
		case core.MembershipChanged:
			if d.node(fx.Node).IsLeader() {
				d.aimAt(reconfigured, fx.Node)
			}
		case core.OperationQueued:
			if op := fx.Operation; op.Apply && hasChange(op.Entries) && !d.node(op.ID.Node).IsLeader() {
				d.aimAt(queuedChange, op.ID.Node)
			}
		case core.NodeRestarted:
			d.network.local = slices.DeleteFunc(d.network.local, func(m *core.Message) bool { return m.To() == fx.Node })
			d.nodes[fx.Node].stalledUntil = [stageCount]int{}
			d.aimAt(restarted, fx.Node)
		}
	}
}

func hasChange(entries []*raftpb.Entry) bool {
	return slices.ContainsFunc(entries, func(e *raftpb.Entry) bool { return e.GetType() != raftpb.EntryNormal })
}

// observeState finds the moments in a change of a node's role, vote or commit index.
func (d *Director) observeState(fx core.StateChanged) {
	before, after := fx.Before, fx.After
	switch {
	case after.Role == core.Leader && before.Role != core.Leader:
		d.aimAt(won, fx.Node)
	case after.Role == core.Leader && after.Commit > before.Commit:
		d.aimAt(committed, fx.Node)
	case after.Role != core.Follower && (after.Role != before.Role || after.Term != before.Term):
		d.aimAt(campaigned, fx.Node)
	case after.Vote != 0 && (after.Vote != before.Vote || after.Term != before.Term):
		if d.turn < d.duelUntil && d.oneIn(2) {
			d.ambush, d.duelUntil = ambush{(*Director).answerAndBounce, d.node(fx.Node), d.turn}, 0
		}
		d.aimAt(voted, fx.Node)
	case after.Commit > before.Commit:
		d.aimAt(learntCommit, fx.Node)
	}
}

// aimAt may prepare a strike at a node. It comes at once, or when the news has reached some other nodes.
func (d *Director) aimAt(m moment, id core.NodeID) {
	if d.ambush.strike == nil && d.turn >= d.calmUntil && d.oneIn(d.style.moments[m]) {
		d.ambush = ambush{oneOf(d, moments[m].strikes...), d.node(id), d.turn + oneOf(d, 0, 0, 0, 2, 2+d.below(12))}
	}
}

// springAmbush carries out the strike that waits, if its turn has come.
func (d *Director) springAmbush() {
	if a := d.ambush; a.strike != nil && d.turn >= a.turn {
		d.ambush = ambush{}
		if isRunning(a.node) {
			a.strike(d, a.node)
		}
	}
}
