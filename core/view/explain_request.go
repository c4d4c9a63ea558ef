package view

import (
	"fmt"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
)

// This file explains what a node does with a client's request.

// explainRequest explains a client's request to a node.
func (s *explainer) explainRequest(id core.NodeID, asked string) string {
	return fmt.Sprintf("A client asks %v %s. %s", id, asked, s.describeProposalHandling(id))
}

// describeProposalHandling says what the node did with the request.
func (s *explainer) describeProposalHandling(id core.NodeID) string {
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.RequestDone:
			return fmt.Sprintf("%v refuses: %s.", id, s.dropReason(id, fx.Result.Reason))
		case core.RequestAppended:
			return fmt.Sprintf("%v is the leader, so it appends the request to its log as entry %s, for now only in memory.%s", id, logIDText(fx.ID), s.describeThrottledFollowers(fx))
		}
	}
	n, _ := s.after.Node(id)
	return fmt.Sprintf("%v isn’t the leader, so it will forward the request to %v.", id, n.Leader)
}

// describeThrottledFollowers names the followers to which the leader may not send the new entry yet;
// "" if there are none. raft stops sending append requests to a follower while too many
// of them are unacknowledged (core.Options.MaxInflightMsgs and MaxInflightBytes).
func (s *explainer) describeThrottledFollowers(fx core.RequestAppended) string {
	n, _ := s.after.Node(fx.Leader)
	var full []core.NodeID
	for _, p := range n.Progress {
		if p.State == tracker.StateReplicate.String() && p.Paused && p.Next <= fx.ID.Index {
			full = append(full, p.Node)
		}
	}
	if len(full) == 0 {
		return ""
	}
	return fmt.Sprintf(" It can’t send the entry to %s yet, because too many append requests there are unacknowledged.", listNodes(full))
}

// dropReason says why raft dropped a proposal. raft logs the reason, except if the
// leader was removed (raft.stepLeader, MsgProp).
func (s *explainer) dropReason(id core.NodeID, otherwise string) string {
	n, _ := s.after.Node(id)
	switch {
	case s.raftLogged(id, "would exceed uncommitted entry size limit; dropping proposal"):
		return "too much of its log isn’t committed yet (max-uncommitted-size)"
	case n.Role == core.Leader.String() && n.Standing == StandingOutside:
		return "it’s still the leader, but was removed from the configuration"
	case s.raftLogged(id, "is in progress; dropping proposal"):
		return "it’s handing over leadership"
	case s.raftLogged(id, "not forwarding to leader"):
		return "it isn’t the leader, and its options don’t let it forward proposals"
	case s.raftLogged(id, "no leader at term"):
		return "it knows no leader"
	}
	return otherwise
}

func (s *explainer) explainProposeConfChange(e core.ProposeConfChange) string {
	asked := fmt.Sprintf("for a new configuration (%s)", ChangeWords(e.Change.String()))
	if e.Change.Changes == "" {
		asked = "to leave the joint configuration"
	}
	if refused := s.describeRefusedChange(e.Node); refused != "" {
		return fmt.Sprintf("A client asks %v %s. %v is the leader, but %s.", e.Node, asked, e.Node, refused)
	}
	return s.explainRequest(e.Node, asked)
}

// describeRefusedChange says why a leader may not start a configuration change, and what it
// does instead (raft.stepLeader, MsgProp); "" if it may start it.
func (s *explainer) describeRefusedChange(id core.NodeID) string {
	if !s.raftLogged(id, "ignoring conf change") {
		return ""
	}
	reason := "raft doesn’t let it start that now"
	switch {
	case s.raftLogged(id, "possible unapplied conf change at index"):
		reason = "it may not have applied an earlier change yet"
	case s.raftLogged(id, "must transition out of joint config first"):
		reason = "it has to leave the joint configuration first"
	case s.raftLogged(id, "not in joint state; refusing empty conf change"):
		reason = "there is no joint configuration to leave"
	}
	if a, ok := s.effects.First(core.KindRequestAppended).(core.RequestAppended); ok {
		return fmt.Sprintf("%s. So raft appends an empty entry instead: entry %s", reason, logIDText(a.ID))
	}
	return reason
}
