package find

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/fsm"
)

// A situation is a state or an event that a run must reach to test some part of Raft or of a state machine. The
// situations table in depth_report.go describes each one.
type situation uint8

const (
	requestApplied situation = iota
	requestRetried
	leaderReplaced
	entriesInherited
	oldEntryOnMajority
	logOverwritten
	lateResponse
	readAtNewLeader
	readAtDeposedLeader
	stateRestored
	stateReplaced
	snapshotLate
	membersChanged
	learnerPresent
	configurationJoint
	changeWhilePending
	electedWhileJoint
	writeTorn
	writesLost
	situationCount
)

// depth records the situations that a run has reached.
type depth struct {
	world         *World
	reached       [situationCount]bool
	lastReachedAt int // the event count when the run last reached a new situation

	events int        // the number of events so far
	commit core.Index // the highest commit index of any node so far
	term   core.Term  // the highest term that had a leader
	nodes  [core.NodesMax + 1]struct {
		noOp     core.Index // the index of the first entry of the node's latest term as leader
		change   core.Index // the index of the latest membership change that it appended in that term
		hasState bool       // its state machine is not empty
	}
}

// newDepth returns the depth of a run after its initial events.
func newDepth(w *World, c *core.Cluster) *depth {
	d := &depth{world: w, events: c.Events()}
	for _, n := range c.Nodes() {
		d.commit, d.nodes[n.ID()].hasState = max(d.commit, n.State().Commit), n.Applied() > 1
		if n.IsLeader() {
			d.term = max(d.term, n.State().Term)
		}
		d.reach(learnerPresent, len(n.Membership().Learners) > 0)
		d.reach(configurationJoint, n.Membership().Joint())
	}
	return d
}

// reach records a situation if it holds.
func (d *depth) reach(s situation, holds bool) {
	if holds && !d.reached[s] {
		d.reached[s], d.lastReachedAt = true, d.events
	}
}

// observe records the situations of the latest event.
func (d *depth) observe(r *Run) {
	d.events = r.Cluster.Events()
	nodes := r.Cluster.Nodes()
	if m := r.message; m != nil && r.Effects.First(core.KindMessageLost) == nil {
		d.observeDelivery(m, nodes[m.To()-1])
	}
	if read, is := r.Event.(core.Read); is {
		d.observeRead(nodes[read.Node-1])
	}
	for _, fx := range r.Effects {
		switch fx := fx.(type) {
		case core.StateChanged:
			if fx.After.Role == core.Leader && fx.Before.Role != core.Leader {
				d.observeElection(nodes[fx.Node-1])
			}
			d.commit = max(d.commit, fx.After.Commit)
		case core.Applied:
			if isAcceptedRequest(fx) {
				d.reach(requestApplied, true)
				d.nodes[fx.Node].hasState = true
			}
			d.reach(requestRetried, r.machine.HasRetried())
		case core.ClientSent:
			d.reach(requestRetried, fx.Attempt > 1 && !fx.Read)
			if fx.Read {
				d.observeRead(nodes[fx.Node-1])
			}
		case core.RequestAppended:
			if r.Event.Kind() == core.KindProposeConfChange {
				own := &d.nodes[fx.Leader]
				d.reach(changeWhilePending, own.change > nodes[fx.Leader-1].Applied())
				own.change = fx.ID.Index
			}
		case core.EntriesAppended:
			d.reach(logOverwritten, fx.Replaced > 0)
		case core.SnapshotInstalled:
			d.reach(stateReplaced, d.nodes[fx.Node].hasState)
			d.nodes[fx.Node].hasState = d.reached[requestApplied]
		case core.NodeRestarted:
			d.reach(stateRestored, fx.Applied > 0 && !fx.Durable)
			d.nodes[fx.Node].hasState = d.nodes[fx.Node].hasState && fx.Applied > 0
		case core.MembershipChanged:
			d.reach(membersChanged, true)
			d.reach(learnerPresent, len(fx.Membership.Learners) > 0)
			d.reach(configurationJoint, fx.Membership.Joint())
		case core.NodeCrashed:
			d.reach(writeTorn, fx.How == core.CrashTorn)
		case core.OperationLost:
			d.reach(writesLost, !fx.Operation.Apply)
		}
	}
}

func isAcceptedRequest(fx core.Applied) bool {
	isRequest := fx.Entry.GetType() == raftpb.EntryNormal && len(fx.Entry.GetData()) > 0
	return isRequest && fx.Err == nil && fx.Response.Status != fsm.StatusError
}

func (d *depth) observeElection(leader *core.Node) {
	own := &d.nodes[leader.ID()]
	own.noOp, own.change = inspect.LastIndex(leader), 0
	d.reach(leaderReplaced, d.term > 0)
	d.reach(entriesInherited, own.noOp > d.commit+1)
	d.reach(electedWhileJoint, leader.Membership().Joint())
	d.term = max(d.term, leader.State().Term)
}

func (d *depth) observeRead(n *core.Node) {
	d.reach(readAtNewLeader, n.IsLeader() && n.State().Commit < d.nodes[n.ID()].noOp)
	d.reach(readAtDeposedLeader, n.IsLeader() && n.State().Term < d.term)
}

// observeDelivery looks at a message that a node has just received.
func (d *depth) observeDelivery(m *core.Message, n *core.Node) {
	switch m.Raft.GetType() {
	case raftpb.MsgReadIndex:
		d.observeRead(n)
	case raftpb.MsgSnap:
		covered := m.Raft.GetSnapshot().GetMetadata()
		term, err := n.Disk().Term(covered.GetIndex())
		hasLastEntry := err == nil && term == covered.GetTerm()
		d.reach(snapshotLate, core.Index(covered.GetIndex()) < n.State().Commit || hasLastEntry)
	case raftpb.MsgAppResp:
		if !n.IsLeader() || m.Raft.GetReject() {
			return
		}
		d.reach(lateResponse, core.Term(m.Raft.GetTerm()) < n.State().Term)
		index := core.Index(m.Raft.GetIndex())
		isOldAndUncommitted := d.commit < index && index < d.nodes[n.ID()].noOp
		if isOldAndUncommitted && !d.reached[oldEntryOnMajority] {
			d.reach(oldEntryOnMajority, isOnMajority(n, index))
		}
	}
}

// isOnMajority reports whether a leader knows that most of its voters have an entry.
func isOnMajority(leader *core.Node, index core.Index) bool {
	var holders nodeset.Set
	for id, progress := range leader.Progress() {
		if core.Index(progress.Match) >= index {
			holders = holders.With(id)
		}
	}
	return membership.IsMajority(holders, membership.VotersOf(leader.Membership()).Incoming)
}
