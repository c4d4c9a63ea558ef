package view

import (
	"slices"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file explains the responses of followers to append requests and heartbeats.

// responseExplainer explains what a leader learns from a follower's response.
type responseExplainer struct {
	delivery
	knew, knows Progress // the leader's progress for the follower, before and after the response
}

func newResponseExplainer(d delivery) responseExplainer {
	knew, knows := d.peerProgress(d.m.From)
	return responseExplainer{delivery: d, knew: knew, knows: knows}
}

func (r responseExplainer) explainAppendResponse() (say.Text, say.Text) {
	switch {
	case !r.now.hasRole(core.Leader):
		return r.explainToNonLeader(), "Raft paper §5.3"
	case r.m.Reject && r.knows.is(tracker.StateSnapshot):
		return r.explainRejection(), "Raft paper §7"
	case r.m.Reject:
		return r.explainRejection(), "Raft paper §5.3"
	case r.now.Commit > r.was.Commit:
		return say.Sentences(r.explainCommit(), r.describeTransferProgress()), "Raft paper §5.3, §5.4.2"
	}
	return say.Sentences(r.explainAcknowledgement(), r.describeTransferProgress()), "Raft paper §5.3"
}

// explainAcknowledgement explains an acknowledgement that commits nothing.
func (r responseExplainer) explainAcknowledgement() string {
	m, raisesMatch := r.m, r.knows.Match > r.knew.Match
	switch {
	case raisesMatch && !r.after.hasEntryOnDisk(m.From, m.To, r.knows.Match):
		return say.Fill("{sender}’s acknowledgement of index {index} arrives, but {sender} doesn’t have that entry on disk.", m.From, r.knows.Match)
	case raisesMatch && r.after.unsound: // Earlier entries may differ from the leader's.
		return say.Fill("{sender}’s acknowledgement of index {index} arrives.", m.From, r.knows.Match)
	case raisesMatch:
		return say.Fill("{sender}’s acknowledgement arrives: {sender} has everything up to index {index} on disk.", m.From, r.knows.Match)
	case m.Index == 0:
		return say.Fill("{sender}’s response arrives. It acknowledges no entry.", m.From)
	case r.knew.is(tracker.StateProbe) && r.knows.State != r.knew.State:
		return say.Fill("{sender}’s acknowledgement of index {index} arrives. From now on, {receiver} sends append requests without waiting for each response.", m.From, m.Index, m.To)
	}
	return say.Fill("{sender}’s acknowledgement of index {index} arrives. {receiver} already knew that.", m.From, m.Index, m.To)
}

// explainRejection explains a refused append request. The leader doesn't always lower the follower's next index
// (tracker.Progress.MaybeDecrTo): a node that lost entries is right to refuse, but raft cannot distinguish its refusal from
// one that arrives late.
func (r responseExplainer) explainRejection() string {
	m := r.m
	switch {
	case r.knows.is(tracker.StateSnapshot) && r.knew.is(tracker.StateSnapshot):
		return say.Fill("{sender} refused an earlier append request. {receiver} has sent it a snapshot since then, and waits for it to arrive.", m.From, m.To)
	case r.knows.is(tracker.StateSnapshot):
		return say.Fill("{sender} refused: the logs don’t match at index {index}.", m.From, m.Index)
	case r.knows.Next < r.knew.Next || r.knows.State != r.knew.State:
		return say.Sentences(say.Fill("{sender} refused: the logs don’t match at index {index}.", m.From, m.Index), r.describeRetry(), r.describeUnusedSnapshot())
	case logged.Contains(r.effects, "decreased progress of"):
		return say.Fill("{sender} refused to continue after index {index}, although it once acknowledged that index. {receiver} never goes back past an acknowledged index, so it will send the same request again.", m.From, m.Index, m.To)
	case m.Index <= r.knows.Match:
		return say.Fill("{sender} refused to continue after index {index}, but it has acknowledged index {match}. So {receiver} thinks the refusal is an old one, and ignores it.", m.From, m.Index, r.knows.Match, m.To)
	}
	return say.Fill("{sender} refused, but that response is out of date, so nothing changes.", m.From)
}

// describeRetry says from which index the leader tries again, and how it chose that index (raft.stepLeader,
// MsgAppResp). Only a leader that is probing uses the hint. Otherwise it goes back to the last acknowledged index.
func (r responseExplainer) describeRetry() string {
	m, next := r.m, r.knows.Next
	retries := say.Fill("{receiver} will try again from index {next}.", m.To, next)
	if !r.knew.is(tracker.StateProbe) || m.hint.Term == 0 {
		return retries
	}
	if next <= m.hint.Index {
		retries = say.Fill("{receiver} skips its own entries from later terms, and will try again from index {next}.", m.To, next)
	}
	return say.Sentences(say.Fill("Its hint says that it has term {term} at index {index}.", m.hint.Term, m.hint.Index), retries)
}

// describeUnusedSnapshot says why the leader sends entries that some node's snapshot covers; "" if none covers them.
func (r responseExplainer) describeUnusedSnapshot() string {
	next := r.knows.Next
	isCovered := slices.ContainsFunc(r.after.Nodes, func(n Node) bool { return n.Log.Snapshot.ID.Index >= next })
	if !isCovered || next <= r.now.Log.Compacted.Index {
		return ""
	}
	return say.Fill("{leader} hasn’t compacted that entry away, so it needn’t send a snapshot yet.", r.m.To)
}

// explainCommit explains an acknowledgement that moves the leader's commit index.
func (r responseExplainer) explainCommit() string {
	commit := r.now.Commit
	arrives := say.Fill("{sender}’s acknowledgement of index {index} arrives.", r.m.From, r.knows.Match)
	quorum, holders := r.now.quorumText(), r.now.votersWithIndex(commit)
	voters := english.ListValues(holders)
	if len(r.now.Membership.Outgoing) > 0 { // A bare list of nodes could be mistaken for the configurations' members.
		voters = say.Fill("counting {nodes}", voters) // Translators: The {voters} in brackets after "a majority of each of the two configurations".
	}
	hasEntry := func(id core.NodeID) bool { return r.after.hasEntryOnDisk(id, r.id, commit) }
	missing := slices.DeleteFunc(slices.Clone(holders), hasEntry)
	counts := say.Fill("{leader} counts a {majority} ({voters}) for index {index}, so everything up to there is committed.", r.m.To, quorum, voters, commit)
	var template say.Text
	switch {
	case len(missing) > 0:
		return say.Sentences(arrives, counts,
			say.Count(len(missing), "But {nodes} doesn’t have that entry on disk.", "But {nodes} don’t have that entry on disk.", english.ListValues(missing)))
	case r.after.mayHideOtherEntry(holders, commit):
		return say.Sentences(arrives, counts)
	case r.ignoresRule(core.RuleOwnTermCommit):
		template = say.Text("A {majority} ({voters}) now has index {index} on disk. That entry is from an earlier term, but {leader} commits it all the same.")
	case r.commitsEarlierTerms():
		template = say.Text("A {majority} ({voters}) now has index {index} on disk. That entry is from {leader}’s own term, so it’s committed, and so is everything before it.")
	case commit > r.was.Commit+1:
		template = say.Text("A {majority} ({voters}) now has index {index} on disk, so everything up to there is committed.")
	default:
		template = say.Text("A {majority} ({voters}) now has index {index} on disk, so it’s committed.")
	}
	return say.Sentences(arrives, say.Fill(template, quorum, voters, commit, r.m.To))
}

// commitsEarlierTerms reports whether entries from earlier terms are committed along with
// one from the leader's own: acknowledgements alone never commit them (Raft paper
// §5.4.2).
func (r responseExplainer) commitsEarlierTerms() bool {
	first, known := r.now.Log.At(r.was.Commit + 1)
	return known && first.ID.Term < r.now.Term
}

// describeTransferProgress says that this acknowledgement lets the leader continue a leadership transfer;
// "" if it does not.
func (r responseExplainer) describeTransferProgress() string {
	if !logged.Contains(r.effects, "sent MsgTimeoutNow to %x after received MsgAppResp", uint64(r.m.From)) {
		return ""
	}
	return say.Fill("{sender} has now acknowledged the last entry, so {receiver} will tell it to campaign at once.", r.m.From, r.m.To)
}

func (r responseExplainer) explainHeartbeatResponse() (say.Text, say.Text) {
	if !r.now.hasRole(core.Leader) {
		return r.explainToNonLeader(), "Raft paper §5.2"
	}
	text := say.Sentences(r.m.arrivalText(), describeConfirmedReads(r.delivery))
	switch match, last := r.knows.Match, r.now.Log.Last().Index; {
	case match >= last: // In an unsound run, a follower may acknowledge more than the leader has.
	case match == 0:
		text = say.Sentences(text, say.Fill("{receiver} doesn’t know yet where the two logs match.", r.m.To))
	default:
		text = say.Sentences(text, say.Fill("So far, {sender} has acknowledged index {index} of {last}.", r.m.From, match, last))
	}
	switch {
	case r.knows.is(tracker.StateSnapshot) && !r.knew.is(tracker.StateSnapshot):
		return text, "Raft paper §7"
	case r.m.LastRead > 0 || r.now.unconfirmedReads > 0:
		return text, "Raft dissertation §6.4"
	}
	return text, "Raft paper §5.2"
}

// explainToNonLeader explains a response that reaches a node that is not the leader. raft itself refuses responses from
// nodes outside the configuration.
func (r responseExplainer) explainToNonLeader() string {
	return say.Fill("{message} arrives, but {receiver} isn’t the leader, so nothing changes.", r.m.shortName(), r.m.To)
}
