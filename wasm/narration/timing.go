package narration

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// timing returns a sentence that gives the relevant times in milliseconds if the stop is about a timeout or a lease,
// and otherwise "".
func (t *teller) timing(group []*act) say.Text {
	if group[0].hasTimedOut() {
		return say.Sentences(describeTimeouts(group), describeAdvance(group[0]))
	}
	for _, a := range group {
		if a.decision == nil {
			continue
		}
		for _, c := range a.decision.Checks {
			switch {
			case c.Verdict == view.NotReached:
			case c.Kind == view.CheckLease && c.Holder != a.decision.Node:
				return t.describeFollowersLease(a, c)
			case c.Kind == view.CheckReadLease, c.Kind == view.CheckActive:
				return t.describeLeadersLease(a)
			}
		}
	}
	return ""
}

// hasTimedOut reports whether an act is a campaign that the node's timer has started.
func (a *act) hasTimedOut() bool {
	asks := a.Kind == stop.Campaigns || a.Kind == stop.AsksForPreVotes
	return asks && len(a.moment.Effects.Of(core.KindTimerFired)) == 1 && hasElectionTimer(a.was())
}

func hasElectionTimer(n *view.Node) bool { return n.Timer != nil && n.Timer.Election }

// describeAdvance says why a timer ran out before its timeout had passed; "" if it didn't.
func describeAdvance(a *act) say.Text {
	if a.was().Timer.Advanced == 0 {
		return ""
	}
	return say.Fill("As in etcd, {node} skipped {time} ms of its timeout after it started.", a.Node, millis(a.was().Timer.Advanced))
}

// describeTimeouts states each node's election timeout. For a single node, it may add how soon the next node would have
// timed out.
func describeTimeouts(group []*act) say.Text {
	var timeouts []say.Text
	byNode := func(a, b *act) int { return cmp.Compare(a.Node, b.Node) }
	for _, a := range slices.SortedFunc(slices.Values(group), byNode) {
		if a.hasTimedOut() {
			timeouts = append(timeouts, say.Fill("{time} ms ({node})", millis(a.was().Timer.Total), a.Node)) // Translators: one of the {timeouts}.
		}
	}
	if len(timeouts) < len(group) { // "Their" would include a node that was told to campaign.
		return ""
	}
	if len(group) > 1 {
		return say.Fill("Their timeouts were {timeouts}.", say.List(timeouts))
	}
	a := group[0]
	frame, timeout := a.moment.After, millis(a.was().Timer.Total)
	var next *view.Node
	for i := range frame.Nodes {
		n := &frame.Nodes[i]
		hasAskedFirst := n.Role == core.PreCandidate.String() || n.Role == core.Candidate.String() && n.Term >= a.Term
		if n.ID != a.Node && hasAskedFirst { // Another node is already campaigning.
			next = nil
			break
		}
		isRival := n.ID != a.Node && hasElectionTimer(n)
		if isRival && (next == nil || n.Timer.Due < next.Timer.Due) {
			next = n
		}
	}
	_, hasLeader := frame.Leader() // Its heartbeats may restart the other timers.
	if hasLeader || next == nil || next.Timer.Due <= frame.Now {
		return say.Fill("{node}’s timeout was {time} ms.", a.Node, timeout)
	}
	return say.Fill("{node}’s timeout was {time} ms; {next} had {left} ms to go.", a.Node, timeout, next.ID, millis(next.Timer.Due-frame.Now))
}

func (t *teller) describeFollowersLease(a *act, c view.Check) say.Text {
	n := &a.moment.Before.Nodes[a.decision.Node-1]
	isLeader := func(senders []core.NodeID) bool { return slices.Contains(senders, c.Holder) }
	silence, hasHeard := t.silence(a, n, isLeader, raftpb.MsgHeartbeat, raftpb.MsgApp, raftpb.MsgSnap)
	// The elapsed time can contradict the verdict if the node was frozen, or its clock changed speed.
	explains := (silence >= n.Lease()) == (c.Verdict == view.Passed)
	if !hasHeard || !explains {
		return ""
	}
	return say.Fill("{node} last heard from {leader} {time} ms ago; the lease lasts {lease} ms.", n.ID, c.Holder, millis(silence), millis(n.Lease()))
}

func (t *teller) describeLeadersLease(a *act) say.Text {
	n := &a.moment.Before.Nodes[a.decision.Node-1]
	isMajority := func(senders []core.NodeID) bool {
		return n.Membership.IsQuorum(func(id core.NodeID) bool { return id == n.ID || slices.Contains(senders, id) })
	}
	silence, hasHeard := t.silence(a, n, isMajority, raftpb.MsgHeartbeatResp, raftpb.MsgAppResp, raftpb.MsgVoteResp)
	if !hasHeard {
		return ""
	}
	return say.Fill("{leader} last heard from a majority {time} ms ago, and checks every {lease} ms.", n.ID, millis(silence), millis(n.Lease()))
}

// silence returns how long before an act a node last heard from enough senders. It only counts messages of the given
// types and of the node's term. It returns false if the node never heard from enough senders.
func (t *teller) silence(a *act, n *view.Node, areEnough func([]core.NodeID) bool, types ...raftpb.MessageType) (core.Time, bool) {
	h := t.history
	var senders []core.NodeID
	for id := a.moment.id; id != history.Start; id = h.Parent(id) {
		mark := h.Mark(id)
		isReceived := mark.Kind == core.KindDeliver && mark.Node == n.ID && mark.MsgTerm == n.Term
		if !isReceived || !slices.Contains(types, mark.MsgType) {
			continue
		}
		senders = append(senders, mark.From())
		if areEnough(senders) {
			return h.Time(a.moment.id) - h.Time(id), true
		}
	}
	return 0, false
}

func millis(t core.Time) int64 { return int64(t / core.Millisecond) }
