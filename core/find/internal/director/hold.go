package director

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// Some bugs show only if one message, or the response to one write, waits while several other things happen. Faults that each end
// after a random time hardly ever bring that about. So some runs consist of holds, during which few other faults occur.

// Holding says what the holds of a run keep back.
type Holding uint8

// These are the kinds of runs. HoldsThreads needs asynchronous storage writes.
const (
	HoldsNothing  Holding = iota
	HoldsMessages         // single messages, all of one type
	HoldsThreads          // the writes or the applies of one node, or the responses to them
)

// hold is something that a node waits for. The zero value means that nothing is held.
type hold struct {
	node       *core.Node
	message    *core.Message // nil if a stage of the node is held
	blocksLink bool          // later messages of the same sender don't overtake the message
	stage      stage
	stepsLeft  int // how many things must still happen before it may end
	endsAt     int // the turn in which it ends in any case
}

// holdTurnsMax is long enough for four elections.
const holdTurnsMax = 4 * faultTurnsMax

// heldTypes lists the types of the messages that a run may hold, each with the work that makes nodes send them.
var heldTypes = []struct {
	kind  raftpb.MessageType
	cause action
}{
	{raftpb.MsgVote, campaignElsewhere},
	{raftpb.MsgVoteResp, campaignElsewhere},
	{raftpb.MsgApp, write},
	{raftpb.MsgAppResp, write},
	{raftpb.MsgHeartbeat, read},
	{raftpb.MsgHeartbeatResp, read},
	{raftpb.MsgReadIndexResp, readElsewhere},
	{raftpb.MsgSnap, compactAndSend},
	{raftpb.MsgTimeoutNow, transfer},
}

// adaptProfileToHolds adapts the style of a run to its holds.
func (d *Director) adaptProfileToHolds() {
	cause := campaignElsewhere
	switch d.settings.Holding {
	case HoldsNothing:
		return
	case HoldsMessages:
		held := oneOf(d, heldTypes...)
		d.profile.heldType, cause = held.kind, held.cause
	}
	d.profile.work = append(d.profile.work, slices.Repeat([]action{cause}, len(d.profile.work))...)
}

// holdMessage may begin a hold with a message that is due, and reports whether it did.
func (d *Director) holdMessage(m *core.Message) bool {
	mayHold := d.settings.Holding == HoldsMessages && d.hold.node == nil
	if !mayHold || m.Raft.GetType() != d.profile.heldType || d.oneIn(3) {
		return false
	}
	const stepsMax = 6
	d.hold = hold{
		node:       d.node(m.To()),
		message:    m,
		blocksLink: d.oneIn(2),
		stepsLeft:  1 + d.intN(stepsMax),
		endsAt:     d.turn + holdTurnsMax,
	}
	return true
}

// holdThread begins a hold with a follower of a new leader. It prefers one that the next election doesn't need.
func (d *Director) holdThread(leader *core.Node) {
	n := d.anyNode(func(n *core.Node) bool { return slices.Contains(leader.Membership().Learners, n.ID()) })
	if n == nil {
		n = d.peer(leader)
	}
	if n != nil {
		held := oneOf(d, stageResponses, stageResponses, stageResponses, stageWrite, stageApply)
		d.hold = hold{node: n, stage: held, stepsLeft: oneOf(d, 2, 3, 3, 4), endsAt: d.turn + holdTurnsMax}
	}
}

// blocks reports whether a message would overtake the one that is held, although it must not.
func (h hold) blocks(m *core.Message) bool {
	return h.blocksLink && m.From() == h.message.From() && m.To() == h.message.To()
}

// stalls reports whether this is the hold of a node's stage.
func (h hold) stalls(id core.NodeID, s stage) bool {
	return h.node != nil && h.message == nil && h.node.ID() == id && h.stage == s
}

// advanceHold lets a moment of a node begin, continue or end a hold.
func (d *Director) advanceHold(m moment, n *core.Node) {
	h := &d.hold
	if m == won && d.settings.Holding == HoldsThreads {
		if h.node == nil {
			d.holdThread(n)
		}
		h.stepsLeft--
		if h.node != nil && !d.oneIn(6) {
			d.partition(nodeset.Of(n.ID(), h.node.ID())) // so that each leader can overwrite what the last one sent
		}
	}
	if h.node == n && h.stepsLeft <= 0 && d.oneIn(2) {
		d.endHold()
	}
}

// workDuringHold makes the next thing happen for which a hold waits. The cluster is idle.
func (d *Director) workDuringHold(leader *core.Node) {
	h := &d.hold
	switch {
	case h.stepsLeft <= 0 && d.oneIn(2):
		d.endHold()
	case leader == nil:
		campaignElsewhere(d, nil)
	case h.message == nil:
		oneOf(d, write, compact, changeMembers, campaignElsewhere, campaignElsewhere)(d, leader)
	default:
		h.stepsLeft--
		oneOf(d, write, write, write, passElectionTimeout, passElectionTimeout, read, compact, changeMembers, campaignElsewhere, electAgain)(d, leader)
	}
}

// endHold hands the node what it has waited for. Its writes often stall then, so that it must go on with what it has in memory.
func (d *Director) endHold() {
	h := d.hold
	d.hold = hold{}
	if h.message != nil {
		d.addToPlan(core.Deliver{Msg: h.message.ID, Now: true})
	}
	if h.stage == stageResponses && !d.oneIn(4) {
		d.nodes[h.node.ID()].stalledUntil[stageWrite] = d.turn + faultTurnsMax
		d.network.healAt = d.turn
	}
}

// passElectionTimeout lets an election timeout pass on a leader's clock, after which it gives up a hand-over and checks its quorum.
func passElectionTimeout(d *Director, leader *core.Node) {
	d.addToPlan(core.Tick{Node: leader.ID(), Count: leader.Options().ElectionTick})
}

// electAgain makes the sender or the receiver of the held message campaign, which may bring back the role that it had.
func electAgain(d *Director, _ *core.Node) {
	m := d.hold.message
	if n := d.node(oneOf(d, m.From(), m.To())); isRunning(n) {
		campaign(d, n)
	}
}

func readElsewhere(d *Director, leader *core.Node) {
	if n := d.peer(leader); n != nil {
		read(d, n)
	}
}

// compactAndSend makes a leader send a snapshot, or take one first.
func compactAndSend(d *Director, leader *core.Node) {
	sendSnapshot(d, leader)
	compact(d, leader)
}
