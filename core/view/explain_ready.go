package view

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/say"
)

// explainReady says what a node wrote, sent, queued and applied, in that order, and
// what happened as a result.
func (s *explainer) explainReady(e core.Ready) string {
	done := s.describeWork()
	rest := say.Sentences(s.describeWaitingResponses(), s.describeRequestResults(), s.describeConsequences(e.Node))
	switch {
	case done != "":
		return say.Sentences(actionSentence(e.Node, done), rest)
	case rest != "":
		return rest
	}
	return say.Fill("{node} has nothing to write, send or apply.", e.Node)
}

// describeWork says what the node wrote, sent, queued and applied; "" if it did
// nothing.
func (s *explainer) describeWork() string {
	var parts []string
	if written := s.describeWrites(); len(written) > 0 {
		parts = append(parts, say.Fill("writes {data} to disk", listPhrases(written))) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	}
	parts = append(parts, s.describeSends()...)
	parts = append(parts, s.describeQueuedOperations()...)
	if applied := s.describeApplied(); applied != "" {
		parts = append(parts, applied)
	}
	return listActions(parts)
}

// describeWrites names everything that reached the disk.
func (s *explainer) describeWrites() []string {
	var parts []string
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.SnapshotInstalled:
			parts = append(parts, say.Fill("a snapshot up to index {index}, which replaces its log,", fx.ID.Index)) // Translators: Part of the {data} that a node writes to disk. A translation needs no final comma.
		case core.EntriesAppended:
			text := entriesText(fx.Entries)
			if fx.Overwritten > 0 {
				text = say.Count(fx.Overwritten, "{entries}, in place of an old one,", "{entries}, in place of {n} old ones,", text) // Translators: Part of the {data} that a node writes to disk. A translation needs no final comma.
			}
			parts = append(parts, text)
		case core.HardStateSaved:
			parts = append(parts, hardStateChanges(fx.Node, fx.Before, fx.After)...)
		}
	}
	return parts
}

func entriesText(entries []*raftpb.Entry) string {
	return entryRangeText(EntryOf(entries[0]), EntryOf(entries[len(entries)-1]))
}

// hardStateChanges names the parts of the hard state that changed.
func hardStateChanges(id core.NodeID, before, after core.HardState) []string {
	var parts []string
	if after.Vote.Term != before.Vote.Term {
		parts = append(parts, say.Fill("term {term}", after.Vote.Term)) // Translators: Part of the {data} that a node writes to disk.
	}
	if after.Vote.Node != 0 && after.Vote != before.Vote {
		vote := say.Fill("its vote for {candidate}", after.Vote.Node) // Translators: Part of the {data} that a node writes to disk.
		if after.Vote.Node == id {
			vote = say.Text("its vote for itself") // Translators: Part of the {data} that a node writes to disk.
		}
		parts = append(parts, vote)
	}
	if after.Commit != before.Commit {
		parts = append(parts, say.Fill("commit index {index}", after.Commit)) // Translators: Part of the {data} that a node writes to disk.
	}
	if len(parts) == 0 {
		parts = append(parts, say.Text("its term, vote and commit index, which haven’t changed,")) // Translators: Part of the {data} that a node writes to disk.
	}
	return parts
}

// describeSends says which messages the node sent. It leaves out duplicates made by a link, which
// describeDuplicates explains, and responses of the node to itself, which
// describeUndeliveredResponse explains.
func (s *explainer) describeSends() []string {
	var sent []*raftpb.Message
	for _, fx := range s.effects.Of(core.KindMessageSent) {
		if m := fx.(core.MessageSent).Message; m.ID.Copy == 0 && !m.Local() {
			sent = append(sent, m.Raft)
		}
	}
	return describeMessageGroups(sent, func(m *raftpb.Message, to string) string {
		if s.isProbe(m) {
			return probePhrase(m, to)
		}
		return sendingPhrase(m, to)
	})
}

// isProbe reports whether a message that is being sent is a probe: an append request with which
// a leader finds out whether a follower's log matches its own. A request that starts at the
// first entry of the log is not a probe, because it always matches.
func (s *explainer) isProbe(m *raftpb.Message) bool {
	if m.GetType() != raftpb.MsgApp || m.GetIndex() == 0 {
		return false
	}
	n, _ := s.before.Node(core.NodeID(m.GetFrom()))
	p, after, empty := n.progressOf(core.NodeID(m.GetTo())), core.Index(m.GetIndex()), len(m.GetEntries()) == 0
	switch {
	case n.Term != core.Term(m.GetTerm()):
		return false
	case p.State == tracker.StateProbe.String():
		return p.Next == after+1 && (empty || p.Paused)
	}
	// A leader also sends an empty request after the response to a heartbeat, if entries are still
	// unacknowledged. Most other empty requests announce a new commit index.
	taken, _ := s.effects.First(core.KindReadyTaken).(core.ReadyTaken)
	return p.State == tracker.StateReplicate.String() && empty && after > p.Match && raft.IsEmptyHardState(taken.Ready.HardState)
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
		texts[i] = describe(g.first, listNodes(g.to))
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
		return say.Fill("sends {receivers} a snapshot up to index {index}, because it no longer has the entries needed there", to, m.GetSnapshot().GetMetadata().GetIndex()) // Translators: A verb phrase after a node's name, for {action} or {actions}.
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

// describeApplied says which entries the state machine applied.
func (s *explainer) describeApplied() string {
	var labels []string
	for _, fx := range s.effects.Of(core.KindApplied) {
		a := fx.(core.Applied)
		label := entriesText([]*raftpb.Entry{a.Entry})
		if a.Err != nil {
			label = say.Fill("{entry}, which its state machine refuses: {reason}", label, fmt.Sprint(a.Err)) // A user's machine may return a nil pointer.
		}
		labels = append(labels, label)
	}
	const namedMax = 3
	switch {
	case len(labels) == 0:
		return ""
	case len(labels) > namedMax:
		return say.Fill("applies {count} entries", len(labels)) // Translators: A verb phrase after a node's name, for {action} or {actions}.
	}
	return say.Fill("applies {entries}", listPhrases(labels)) // Translators: A verb phrase after a node's name, for {action} or {actions}.
}

// describeRequestResults says how the clients' requests ended.
func (s *explainer) describeRequestResults() string {
	text := ""
	for _, fx := range s.effects.Of(core.KindRequestDone) {
		done := fx.(core.RequestDone)
		request := s.requestName(done.Handle)
		switch {
		case done.Result.Outcome != core.Answered:
			// Translators: {request} is like "The read of x", and {outcome} is "refused" or "in doubt".
			text = say.Sentences(text, say.Fill("{request} is {outcome}: {reason}.", say.Capitalise(request), done.Result.Outcome, done.Result.Reason))
		case done.Result.Response == core.Response{}: // only a custom state machine returns an empty response
			text = say.Sentences(text, say.Fill("{request} is done.", say.Capitalise(request)))
		default:
			text = say.Sentences(text, say.Fill("{node} replies to {request}: {reply}.", done.Handle.Node, request, userText(done.Result.Response.String())))
		}
	}
	return text
}

// requestName names a request that was waiting before the event.
func (s *explainer) requestName(id core.HandleID) say.Text {
	if n, ok := s.before.Node(id.Node); ok {
		for _, r := range n.Waiting {
			switch {
			case r.ID != id.String():
			case r.Read:
				return say.Fill("the read of {key}", userText(r.Text)) // Translators: A {request}, as the subject or object of a sentence.
			case r.Kind != KindConfiguration:
				return say.Fill("the request “{request}”", userText(r.Text)) // Translators: A {request}, as the subject or object of a sentence.
			case s.varies(s.isMove):
				return say.Fill("the request “{request}”", ChangeWords(r.Text))
			default:
				return say.Fill("the request “{request}”", clipUserText(r.Text))
			}
		}
	}
	return "a request" // Translators: A {request}, as the subject or object of a sentence.
}

// describeConsequences describes the changes of a node's configuration, role and commit
// index that result from its own writes and applies.
func (s *explainer) describeConsequences(id core.NodeID) string {
	text := ""
	wrote, reconfigured := false, false
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.EntriesAppended:
			wrote = true
		case core.MembershipChanged:
			reconfigured = true
			text = say.Sentences(text, say.Fill("{node} switches to a new configuration: {configuration}.", fx.Node, membershipText(fx.Membership)))
		}
	}
	text = say.Sentences(text, s.describeVotelessLeader(id), s.describeAutomaticLeave(id))
	c, changed := s.lastStateChange(id)
	if !changed {
		return text
	}
	switch {
	case s.ignores(core.RuleMajorityVote):
		text = say.Sentences(text, s.describeMinorityWin())
	case c.After.Role == core.Leader && c.Before.Role != core.Leader:
		text = say.Sentences(text, say.Fill("With its own vote, {node} has a majority, and is the leader for term {term}. Like every new leader, it starts with an empty entry.", id, c.After.Term))
	case c.After.Role == core.Candidate && c.Before.Role == core.PreCandidate:
		text = say.Sentences(text, say.Fill("{node} would win with its own vote, so it becomes a candidate in term {term} and votes for itself.", id, c.After.Term))
	case c.Before.Role == core.Leader && c.After.Role == core.Follower && reconfigured:
		text = say.Sentences(text, say.Fill("{node} is no longer a voter, so it steps down.", id))
	case c.After.Role != c.Before.Role:
		text = say.Sentences(text, say.Fill("{node} becomes a {role}.", id, c.After.Role))
	}
	switch majority := s.describeCommitMajority(id, c.After.Commit); {
	case c.After.Commit <= c.Before.Commit:
	case wrote && !reconfigured:
		text = say.Sentences(text, say.Fill("With its own copy on disk, {commit}.", majority))
	case reconfigured && !wrote:
		text = say.Sentences(text, say.Fill("In this configuration, {commit}.", majority))
	default:
		text = say.Sentences(text, say.Fill("Now {commit}.", majority))
	}
	return text
}

// describeCommitMajority says why a leader commits an index. The leader counts acknowledgements, which
// may be false: see hasEntryOnDisk.
func (s *explainer) describeCommitMajority(leader core.NodeID, i core.Index) string {
	n, _ := s.after.Node(leader)
	for _, id := range n.votersWithIndex(i) {
		if !s.after.hasEntryOnDisk(id, leader, i) {
			return say.Fill("{leader} counts a majority for index {index} and commits it, although {node} doesn’t have it on disk", leader, i, id) // Translators: The {commit} after "Now" or "With its own copy on disk,".
		}
	}
	return say.Fill("a majority has index {index}, so it’s committed", i) // Translators: The {commit} after "Now" or "With its own copy on disk,".
}

// membershipText names the members of each set that is not empty.
func membershipText(m core.Membership) string {
	var parts []string
	if len(m.Voters) > 0 {
		parts = append(parts, say.Count(len(m.Voters), "voter {nodes}", "voters {nodes}", listNodes(m.Voters))) // Translators: Part of a {configuration}.
	}
	if len(m.Outgoing) > 0 {
		parts = append(parts, say.Count(len(m.Outgoing), "outgoing voter {nodes}", "outgoing voters {nodes}", listNodes(m.Outgoing))) // Translators: Part of a {configuration}.
	}
	if len(m.Learners) > 0 {
		parts = append(parts, say.Count(len(m.Learners), "learner {nodes}", "learners {nodes}", listNodes(m.Learners))) // Translators: Part of a {configuration}.
	}
	if len(m.LearnersNext) > 0 {
		parts = append(parts, say.Count(len(m.LearnersNext), "{nodes} becomes a learner when the outgoing voters leave", // Translators: Part of a {configuration}.
			"{nodes} become learners when the outgoing voters leave", listNodes(m.LearnersNext)))
	}
	return listClauses(parts)
}
