package view

import (
	"glassraft/core"
	"glassraft/core/say"
)

// This file explains reads, and the heartbeats that confirm them. A leader numbers the reads
// of its term from 1. While some are unconfirmed, its heartbeats carry the latest number, and
// each response repeats it (raft.readOnly).

func explainRead(s nodeStep, e core.Read) string {
	return say.Sentences(say.Fill("A client asks {node} for {key}.", s.id, userText(e.Key)), describeReadHandling(s))
}

// describeReadHandling says what the node does with the read.
func describeReadHandling(s nodeStep) string {
	if s.effects.First(core.KindRequestDone) != nil {
		return say.Fill("{node} knows no leader, so raft silently drops the read. The driver notices, and refuses it.", s.id)
	}
	if s.now.hasRole(core.Leader) {
		return describeLeaderRead(s.now)
	}
	return say.Fill("{node} will ask {leader} which index it has to apply before it can reply.", s.id, s.now.Leader)
}

// describeLeaderRead says what must happen before a leader serves a read.
func describeLeaderRead(n *Node) string {
	checks := leadershipChecks(n, 0)
	termCommit := checks.find(CheckTermCommit)
	alone, committed := termCommit.Kind == 0, termCommit.Verdict == Passed
	switch {
	case alone && n.Membership.Voters[0] != n.ID:
		return say.Fill("{node} is still the leader, but no longer a voter. Its configuration has a single voter, so raft lets it reply at once, without asking {voter}.", n.ID, n.Membership.Voters[0])
	case alone && n.CommittedTerm() != n.Term:
		return say.Fill("{node} is the only voter in its configuration, so raft lets it reply at once, as of index {index}, although it has committed nothing in term {term} yet.", n.ID, n.Commit, n.Term)
	case alone:
		return say.Fill("{node} is the only voter in its configuration, so it needs no confirmation, and can reply at once.", n.ID)
	case !committed && !termCommit.RuleOff:
		return say.Fill("{node} has committed nothing in term {term} yet, so the read has to wait until it does.", n.ID, n.Term)
	case !committed:
		return say.Sentences(say.Fill("{node} has committed nothing in term {term} yet, but takes the read all the same, as of index {index}.", n.ID, n.Term, n.Commit), describeReadCheck(n, checks))
	}
	return describeReadCheck(n, checks)
}

// describeReadCheck says how a leader makes sure that it still leads before it serves a read, unless raft's shortcut
// for a single voter applies.
func describeReadCheck(n *Node, checks checklist) string {
	switch {
	case checks.find(CheckReadLease).Verdict == Passed:
		return say.Fill("{node} is the leader and trusts its lease, so it can reply without asking anybody.", n.ID)
	case checks.find(CheckConfirmed).RuleOff:
		return say.Fill("{node} takes it for granted that it’s still the leader, and will reply without asking anybody.", n.ID)
	case n.isOnlyVoter():
		return say.Fill("{node} is the only voter, but its configuration is joint. So the read waits for the response to a heartbeat, which only a learner can send. This is read {number} of its term.", n.ID, n.lastReadNumber())
	}
	return say.Fill("{node} is the leader, but before it replies, it checks with the others that it still is. This is read {number} of its term.", n.ID, n.lastReadNumber())
}

// readRangeText names consecutive reads: "read 1", "reads 2 and 3", "reads 2 to 4".
func readRangeText(first, last int) string {
	switch last - first {
	case 0:
		return say.Fill("read {number}", first) // Translators: A noun: a leader numbers its reads.
	case 1:
		return say.Fill("reads {first} and {last}", first, last) // Translators: A noun: a leader numbers its reads.
	}
	return say.Fill("reads {first} to {last}", first, last) // Translators: A noun: a leader numbers its reads.
}

// readsUpToText names the reads that a heartbeat with this number covers.
func readsUpToText(last int) string {
	if last == 1 {
		return readRangeText(1, 1)
	}
	return say.Fill("the reads up to number {number}", last) // Translators: A noun: a leader numbers its reads.
}

// describeConfirmedReads says which reads a heartbeat response confirms, and why it can't confirm later ones
// (raft.stepLeader, MsgHeartbeatResp).
func describeConfirmedReads(d delivery) string {
	m, text := d.m, ""
	if m.LastRead > 0 {
		text = say.Fill("That heartbeat was for {reads}.", readsUpToText(m.LastRead))
	}
	was, now := d.was.confirmedReads, d.now.confirmedReads
	switch {
	case now > was:
		text = say.Sentences(text, say.Fill("A {majority} has now confirmed that {receiver} is still the leader, so {reads} can be served.", d.now.quorumText(), m.To, readRangeText(was+1, now)))
	case m.LastRead == 0:
	case m.LastRead <= now:
		text = say.Sentences(text, say.Count(m.LastRead, "A majority has already confirmed it.", "A majority has already confirmed them."))
	case !d.now.isVoter(m.From):
		text = say.Sentences(text, say.Fill("But {sender} isn’t a voter in {receiver}’s configuration, so its response doesn’t count.", m.From, m.To))
	default:
		text = say.Sentences(text, say.Fill("The response counts, but read {number} still needs a {majority}.", now+1, d.now.quorumText()))
	}
	first, last := max(m.LastRead, now)+1, d.now.lastReadNumber()
	if first > last {
		return text
	}
	// The text says "began to check" because a read may have arrived earlier: a new leader
	// starts to confirm reads only after it has committed an entry.
	return say.Sentences(text, say.Count(last-first+1,
		"The response can’t confirm {reads}, because {leader} created the heartbeat before it began to check that read.",
		"The response can’t confirm {reads}, because {leader} created the heartbeat before it began to check those reads.",
		readRangeText(first, last), m.To), say.Text("For all raft knows, a new leader was elected in between."))
}

// quorumText returns the kind of majority that a node needs, as a phrase that follows "a".
func (n *Node) quorumText() say.Text {
	if len(n.Membership.Outgoing) > 0 {
		return "majority of each of the two configurations" // Translators: The {majority}; its article is in the sentence.
	}
	return "majority" // Translators: The {majority}; its article is in the sentence.
}
