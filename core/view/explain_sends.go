package view

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file says which messages a node sends.

// describeSends says which messages the node sent. It leaves out duplicates made by a link, which
// describeDuplicates explains, and responses of the node to itself, which
// describeUndeliveredResponse explains.
func describeSends(s *step) []string {
	var sent []*raftpb.Message
	for _, fx := range s.effects.Of(core.KindMessageSent) {
		if m := fx.(core.MessageSent).Message; m.ID.Copy == 0 && !m.Local() {
			sent = append(sent, m.Raft)
		}
	}
	return describeMessageGroups(sent, func(m *raftpb.Message, to string) string {
		if isProbe(s, m) {
			return probePhrase(m, to)
		}
		return sendingPhrase(m, to)
	})
}

// isProbe reports whether a message that is being sent is a probe: an append request with which
// a leader finds out whether a follower's log matches its own. A request that starts at the
// first entry of the log is not a probe, because it always matches.
func isProbe(s *step, m *raftpb.Message) bool {
	if m.GetType() != raftpb.MsgApp || m.GetIndex() == 0 {
		return false
	}
	n, _ := s.before.Node(core.NodeID(m.GetFrom()))
	p, after, empty := n.progressOf(core.NodeID(m.GetTo())), core.Index(m.GetIndex()), len(m.GetEntries()) == 0
	switch {
	case n.Term != core.Term(m.GetTerm()):
		return false
	case p.is(tracker.StateProbe):
		return p.Next == after+1 && (empty || p.Paused)
	}
	// In StateReplicate, a leader also probes with an empty request after a heartbeat response, if entries are still
	// unacknowledged. Most other empty requests announce a new commit index, and so come with a new HardState.
	taken, _ := s.effects.First(core.KindReadyTaken).(core.ReadyTaken)
	return p.is(tracker.StateReplicate) && empty && after > p.Match && raft.IsEmptyHardState(taken.Ready.HardState)
}

// probePhrase describes sending a probe to these receivers.
func probePhrase(m *raftpb.Message, to string) string {
	if len(m.GetEntries()) > 0 {
		return say.Fill("sends {receivers} {entries} as a probe, to check whether the logs match up to index {index}", to, entriesText(m.GetEntries()), m.GetIndex()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	}
	return say.Fill("sends {receivers} an empty append request as a probe, to check whether the logs match up to index {index}", to, m.GetIndex()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
}

// describeMessageGroups returns one phrase for each group of messages that differ only in their receiver.
func describeMessageGroups(messages []*raftpb.Message, describe func(m *raftpb.Message, to string) string) []string {
	type group struct {
		first *raftpb.Message
		to    []core.NodeID
	}
	var groups []group
	for _, m := range messages {
		i := slices.IndexFunc(groups, func(g group) bool { return describe(g.first, "") == describe(m, "") })
		if i < 0 {
			i = len(groups)
			groups = append(groups, group{first: m})
		}
		if to := core.NodeID(m.GetTo()); !slices.Contains(groups[i].to, to) {
			groups[i].to = append(groups[i].to, to)
		}
	}
	texts := make([]string, len(groups))
	for i, g := range groups {
		texts[i] = describe(g.first, english.ListValues(g.to))
	}
	return texts
}

// sendingPhrase describes sending a message to these receivers.
func sendingPhrase(m *raftpb.Message, to string) string {
	switch m.GetType() {
	case raftpb.MsgVote:
		return say.Fill("asks {receivers} for a vote", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgPreVote:
		return say.Fill("asks {receivers} whether it could win an election", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgVoteResp:
		if m.GetReject() {
			return say.Fill("sends {receivers} its refusal", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("sends {receivers} its vote", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgPreVoteResp:
		if m.GetReject() {
			return say.Fill("tells {receivers} that it wouldn’t vote for it", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("tells {receivers} that it would vote for it", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgApp:
		switch {
		case len(m.GetEntries()) > 0:
			return say.Fill("sends {receivers} {entries}", to, entriesText(m.GetEntries())) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		case m.GetCommit() > 0:
			return say.Fill("tells {receivers} that index {index} is committed", to, m.GetCommit()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("sends {receivers} an empty append request", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgAppResp:
		switch {
		case m.GetReject():
			return say.Fill("sends {receivers} its refusal", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		case m.Index == nil: // a response to a leader of an earlier term has no index
			return say.Fill("tells {receivers} that it’s in term {term}", to, m.GetTerm()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		case m.GetIndex() == 0:
			return say.Fill("responds to {receivers} without acknowledging any entry", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("acknowledges index {index} to {receivers}", m.GetIndex(), to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgHeartbeat:
		if last := heartbeatReadNumber(m); last > 0 {
			return say.Fill("sends {receivers} a heartbeat for {reads}", to, readsUpToText(last)) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("sends {receivers} a heartbeat", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgHeartbeatResp:
		if last := heartbeatReadNumber(m); last > 0 {
			return say.Fill("responds to {receivers}’s heartbeat for {reads}", to, readsUpToText(last)) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
		return say.Fill("responds to {receivers}’s heartbeat", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgSnap:
		return say.Fill("sends {receivers} a snapshot up to index {index}, because it can’t continue from its log", to, m.GetSnapshot().GetMetadata().GetIndex()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgProp:
		return say.Fill("forwards the proposal to {receivers}", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgTimeoutNow:
		return say.Fill("tells {receivers} to campaign at once", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgTransferLeader:
		return say.Fill("passes the request to hand leadership to {successor} on to {receivers}", core.NodeID(m.GetFrom()), to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgReadIndex:
		return say.Fill("asks {receivers} which index the read needs", to) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	case raftpb.MsgReadIndexResp:
		return say.Fill("tells {receivers} that the read needs index {index}", to, m.GetIndex()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	}
	return say.Fill("sends {receivers} {message}", to, m.GetType()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
}
