package director

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/session"
)

// network is the director's view of the messages in flight. The director simulates a partition without cutting links:
// it just doesn't deliver the messages that cross it. This needs no events, and any of those messages may still arrive
// many terms later.
type network struct {
	due   []*core.Message // messages that arrive next, oldest first
	late  []*core.Message // messages that arrive only if the director picks them
	local []*core.Message // responses from a node's own threads, which must all arrive, in order

	isolated           nodeset.Set // one side of the partition; empty if there is none
	oneWay             bool        // the isolated nodes still receive the others' messages
	compactsBeforeHeal bool        // always ask the leader to compact its log when the partition ends
	healAt             int         // the turn in which the partition ends
}

// lateMax limits the number of late messages, because every delivery searches all messages in flight.
const lateMax = 120

// reset forgets all messages, and records those that are in flight.
func (w *network) reset(c *core.Cluster) {
	w.due, w.late, w.local = nil, nil, nil
	for _, m := range c.InFlight() {
		w.add(m)
	}
}

// add records a message that was sent.
func (w *network) add(m *core.Message) {
	switch {
	case m.Local():
		w.local = append(w.local, m)
	case m.Held || m.ID.Copy > 0:
		w.late = append(w.late, m)
	default:
		w.due = append(w.due, m)
	}
}

// separates reports whether the partition blocks messages from one node to another.
func (w *network) separates(from, to core.NodeID) bool {
	return w.isolated.Has(from) != w.isolated.Has(to) && !(w.oneWay && w.isolated.Has(to))
}

// nextDelivery returns an event that delivers, duplicates, drops or reports on the next message, or nil if none is due.
// It skips the messages that it decides to hold or delay.
func (d *Director) nextDelivery() core.Event {
	w := &d.network
	for i, m := range w.local {
		if !d.isStalled(m.To(), stageResponses) && !d.node(m.To()).Frozen() {
			w.local = slices.Delete(w.local, i, i+1)
			return core.Deliver{Msg: m.ID, Now: true}
		}
	}
	for len(w.due) > 0 {
		i := 0
		if d.oneIn(d.profile.reorder) {
			i = d.intN(len(w.due))
		}
		m := w.due[i]
		w.due = slices.Delete(w.due, i, i+1)
		isSnapshot := m.Raft.GetType() == raftpb.MsgSnap
		unreachable := w.separates(m.From(), m.To()) || !isRunning(d.node(m.To()))
		switch {
		case !unreachable && d.holdMessage(m):
		case unreachable || d.hold.blocks(m) || d.oneIn(d.profile.delay) || isSnapshot && d.oneIn(5):
			if e := d.delay(m); e != nil {
				return e
			}
		case (d.oneIn(d.profile.duplicate) || isSnapshot && d.oneIn(2)) && !session.IsUnsafeToDuplicate(m):
			d.addToPlan(core.Deliver{Msg: m.ID, Now: true})
			return core.Duplicate{Msg: m.ID}
		default:
			return core.Deliver{Msg: m.ID, Now: true}
		}
	}
	return nil
}

// delay moves a message to the late list, or drops it. It returns the Drop or ReportSnapshot event that this requires,
// or nil.
func (d *Director) delay(m *core.Message) core.Event {
	w := &d.network
	if m.Raft.GetType() == raftpb.MsgSnap {
		// The sender stops replicating to this follower until it learns the snapshot's outcome, so don't just delay it.
		o := d.node(m.From()).Options()
		reports := o.ReportSnapshots && o.Breaks == 0
		if !reports || d.node(m.To()) == nil || d.oneIn(3) {
			return core.Drop{Msg: m.ID}
		}
		w.late = append(w.late, m)
		return core.ReportSnapshot{Node: m.From(), Peer: m.To(), Delivered: d.oneIn(3)}
	}
	w.late = append(w.late, m)
	if len(w.late) > lateMax {
		return core.Drop{Msg: d.takeLate(d.intN(len(w.late))).ID}
	}
	return nil
}

func (d *Director) takeLate(i int) *core.Message {
	m := d.network.late[i]
	d.network.late = slices.Delete(d.network.late, i, i+1)
	return m
}

// deliverLate delivers some late messages to a node. It prefers responses for a leader or a candidate, and requests for
// a follower.
func deliverLate(d *Director, n *core.Node) {
	const deliveredMax = 6
	left, wantsResponses := 1+d.intN(deliveredMax), n.State().Role != core.Follower
	for i := len(d.network.late) - 1; i >= 0 && left > 0 && isRunning(n); i-- {
		m := d.network.late[i]
		if m.To() == n.ID() && (isResponse(m) == wantsResponses && !d.oneIn(3) || d.oneIn(8)) {
			d.addToPlan(core.Deliver{Msg: d.takeLate(i).ID, Now: true})
			left--
		}
	}
}

// deliverAnyLate delivers one late message, however old it is.
func deliverAnyLate(d *Director, _ *core.Node) {
	if late := d.network.late; len(late) > 0 {
		if i := d.intN(len(late)); isRunning(d.node(late[i].To())) {
			d.addToPlan(core.Deliver{Msg: d.takeLate(i).ID, Now: true})
		}
	}
}

func isResponse(m *core.Message) bool {
	switch m.Raft.GetType() {
	case raftpb.MsgAppResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp, raftpb.MsgHeartbeatResp:
		return true
	}
	return false
}

// partition isolates some nodes from the others for a while, and replaces any earlier partition. It does nothing before
// calmUntil.
func (d *Director) partition(isolated nodeset.Set) {
	if d.turn >= d.calmUntil {
		w := &d.network
		w.isolated, w.oneWay, w.compactsBeforeHeal = isolated, d.oneIn(8), false
		w.healAt = d.turn + faultTurnsMax/4 + d.intN(faultTurnsMax)
	}
}

// repairNetwork ends a partition that has expired. With HealsLinks, it sometimes also repairs cut links.
func (d *Director) repairNetwork() {
	if d.settings.HealsLinks && d.oneIn(faultTurnsMax/2) && inspect.HasCutLink(d.cluster) {
		d.addToPlan(core.Heal{})
	}
	if d.network.isolated == 0 || d.turn < d.network.healAt {
		return
	}
	if leader := d.leader(); leader != nil {
		if d.network.compactsBeforeHeal || d.oneIn(2) {
			compact(d, leader) // so that the nodes that return need a snapshot
		}
		timeOut(d, leader)
	}
	d.network.isolated = 0
}
