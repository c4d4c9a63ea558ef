package view

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file explains what a leader does after a configuration change, and which voters a node
// counts. In this library, a change takes effect on a node when the node applies it, and for that
// the node must know that it is committed.

// describeAutomaticLeave says that a leader proposes to leave a joint configuration automatically (raft.appliedTo), or
// that it had to drop that proposal; "" if neither happened.
func describeAutomaticLeave(s nodeStep) string {
	switch { // The order matters, because the second text is a substring of the first.
	case logged.Contains(s.effects, "not initiating automatic transition out of joint configuration"):
		return say.Sentences(
			say.Fill("{node} should now leave the joint configuration, but drops its own proposal: {reason}.", s.id, dropReason(s, "raft does not say why")),
			say.Text("It will try again when it applies another entry."))
	case logged.Contains(s.effects, "initiating automatic transition out of joint configuration"):
		return say.Fill("{node} proposes to leave the joint configuration.", s.id)
	}
	return ""
}

// describeVotelessLeader explains a leader that stops being a voter in this event, but stays the leader; "" otherwise.
func describeVotelessLeader(s nodeStep) string {
	switch {
	case !s.now.hasRole(core.Leader) || !s.was.isVoter(s.id) || s.now.isVoter(s.id):
		return ""
	case s.now.Standing == StandingLearner:
		return say.Fill("{node} is no longer a voter, but stays the leader, as a learner (step-down-on-removal is off).", s.id)
	}
	return say.Fill("{node} is no longer a member, but stays the leader (step-down-on-removal is off).", s.id)
}

// describeStrandedRead explains that a read keeps waiting for a heartbeat response, although this event has made the
// leader the only voter; "" otherwise.
func describeStrandedRead(s nodeStep) string {
	switch {
	case s.now.unconfirmedReads == 0 || !s.now.isOnlyVoter() || s.was.isOnlyVoter():
		return ""
	case len(s.now.Progress) > 1:
		return say.Fill("A read still waits at {node}. Only the response to a heartbeat can confirm it, so it now depends on a learner.", s.id)
	}
	return say.Fill("A read still waits at {node}. Only the response to a heartbeat can confirm it, and no other member is left to send one.", s.id)
}

// describeRefusalByNonVoter explains that a node refuses a candidate because its own log is more up to date, yet won't
// campaign itself because it is not a voter; "" for any other response.
func (v voteExplainer) describeRefusalByNonVoter() string {
	hasBetterLog := v.checks.find(CheckLastTerm).Decides || v.checks.find(CheckLength).Decides
	if !hasBetterLog || v.now.isVoter(v.id) {
		return ""
	}
	return say.Fill("{node} won’t campaign with that log, because it doesn’t count itself as a voter.", v.id)
}

// describeUnknownCandidate explains a vote for a candidate that is not in the voter's configuration.
func (v voteExplainer) describeUnknownCandidate() string {
	if !v.was.isUnknownCandidate(v.m.From) {
		return ""
	}
	return say.Fill("{sender} isn’t in the configuration of {receiver}, but the library doesn’t check that.", v.m.From, v.m.To)
}

// describeUnannouncedTerm adds to the explanation of a message that is ignored because of its old term. The sender
// would normally learn the newer term from the receiver's next vote request. The sentence says why no such request will
// come: the receiver doesn't regard itself, or the sender, as a voter. In other cases it returns "".
func (d delivery) describeUnannouncedTerm() string {
	switch {
	case !d.m.isLeaderMessage() && !d.m.is(raftpb.MsgVote), d.now.hasRole(core.Leader):
		return ""
	case !d.now.isVoter(d.id):
		return say.Fill("{node} doesn’t count itself as a voter, so it won’t campaign and tell {sender} of its term that way.", d.id, d.m.From)
	case !d.now.isVoter(d.m.From):
		return say.Fill("{node} doesn’t count {sender} as a voter, so its own vote requests won’t tell {sender} of its term.", d.id, d.m.From)
	}
	return ""
}

// describeStaleConfiguration explains that a node campaigns, or refuses to, with an outdated
// configuration; "" if no node does.
func describeStaleConfiguration(s *step) string {
	line := cmp.Or(logged.Find(s.effects, "is starting a new election at term"), logged.Find(s.effects, logged.Unpromotable))
	if n, found := s.after.Node(line.Node); found {
		return s.after.DescribeMissedChange(n)
	}
	return ""
}

// DescribeVoters says which voters count for a decision, which may be nil. It returns "" if the decision counts no
// voters, or if every node is a voter and there is nothing else to say. For a vote request, it says only whether the
// candidate's configuration is out of date.
func (f *Frame) DescribeVoters(d *Decision) string {
	if d == nil {
		return ""
	}
	if candidate, exists := f.Node(d.Peer); exists && (d.Kind == DecideVote || d.Kind == DecidePreVote) {
		return f.DescribeMissedChange(candidate)
	}
	n, _ := f.Node(d.Node)
	switch c := d.Decider(); {
	case d.IsJoint():
		return say.Sentences(d.describeJointCount(), f.DescribeMissedChange(n))
	case c.Tally != nil:
		return f.DescribeVotersOf(n)
	case c.Kind == CheckSingleVoter:
		return f.DescribeMissedChange(n)
	}
	return ""
}

// DescribeVotersOf says which voters a node counts. It returns "" if that is simply every node, or if the node is down or
// has no configuration yet.
func (f *Frame) DescribeVotersOf(n *Node) string {
	if !n.Up || len(n.Membership.Voters) == 0 {
		return ""
	}
	missed, voters := f.DescribeMissedChange(n), english.ListValues(n.Membership.Voters)
	switch outgoing := n.Membership.Outgoing; {
	case len(outgoing) > 0:
		both := say.Fill("{node}’s configuration is joint, so it needs a majority of the old voters ({old}) and of the new ({new}).", n.ID, english.ListValues(outgoing), voters)
		return say.Sentences(both, missed)
	case missed == "" && slices.ContainsFunc(f.Nodes, func(o Node) bool { return !n.isVoter(o.ID) }):
		return say.Fill("{node} counts only its voters: {voters}.", n.ID, voters)
	}
	return missed
}

// describeJointCount gives the counts of both lists of voters.
func (d *Decision) describeJointCount() string {
	text := say.Fill("{node}’s configuration is joint, so it has two lists of voters.", d.Node)
	for _, c := range slices.Backward(d.Checks) {
		if t := c.Tally; t != nil {
			count := say.Text("Of the new voters ({voters}), it has counted {count} and needs {needed}.")
			if t.Outgoing {
				count = say.Text("Of the old voters ({voters}), it has counted {count} and needs {needed}.")
			}
			text = say.Sentences(text, say.Fill(count, english.ListValues(t.Voters), len(t.Counted), t.Needed))
		}
	}
	return text
}

// DescribeMissedChange names the first configuration change that has not taken effect on a node, and the configuration
// that the node uses instead. It returns "" if there is no such change.
func (f *Frame) DescribeMissedChange(n *Node) string {
	missed, uses := f.whyChangeIsMissed(n), membershipText(core.Membership(n.Membership))
	switch {
	case missed == "":
		return ""
	case len(n.Membership.Outgoing) > 0:
		return say.Sentences(missed, say.Fill("So it still uses the joint configuration: {configuration}.", uses))
	}
	return say.Sentences(missed, say.Fill("So it still uses the old configuration: {configuration}.", uses))
}

func (f *Frame) whyChangeIsMissed(n *Node) string {
	switch {
	case !n.Up || n.awaitsSnapshot() || len(n.Membership.Voters) == 0:
		return ""
	case slices.Contains(n.Breaks, core.BreakAppliedUnset.String()), slices.Contains(n.Breaks, core.BreakAppliedUnsetGuarded.String()):
		return "" // with these breaks, the node's configuration may be newer than its commit index suggests
	}
	unapplied := func(e Entry) string {
		return say.Fill("{node} hasn’t applied the configuration change in {entry} yet.", n.ID, entryRangeText(e, e))
	}
	if e, has := n.Log.firstConfChangeAfter(n.Applied); has && e.ID.Index <= n.Commit {
		return unapplied(e)
	}
	own, has := n.Log.firstConfChangeAfter(n.Commit)
	for i := range f.Nodes {
		other := &f.Nodes[i]
		change, ok := other.Log.firstConfChangeAfter(n.Commit)
		switch {
		case !ok || change.ID.Index > other.Commit:
		case has && own.isSameAs(change):
			return say.Fill("The configuration change in {entry} is committed, but {node} doesn’t know that.", entryRangeText(own, own), n.ID)
		case !n.Log.hasEntry(change.ID):
			return say.Fill("{peer} has committed a configuration change in {entry}, but {node} doesn’t have that entry.", other.ID, entryRangeText(change, change), n.ID)
		}
	}
	hasCompactedChange := func(o Node) bool {
		return o.Up && o.Log.Compacted.Index > n.Commit && !o.Membership.hasSameVoters(n.Membership)
	}
	switch i := slices.IndexFunc(f.Nodes, hasCompactedChange); {
	case i >= 0:
		return say.Fill("{peer} has applied a later configuration, but {node} hasn’t.", f.Nodes[i].ID, n.ID)
	case !has:
		return ""
	case n.hasRole(core.Leader):
		return unapplied(own)
	}
	return say.Fill("{node} has a configuration change in {entry}, but doesn’t know whether it’s committed.", n.ID, entryRangeText(own, own))
}

// membershipText names the members of each set that is not empty.
func membershipText(m core.Membership) string {
	var parts []string
	if len(m.Voters) > 0 {
		parts = append(parts, say.Count(len(m.Voters), "voter {nodes}", "voters {nodes}", english.ListValues(m.Voters))) // Translators: Part of a {configuration}.
	}
	if len(m.Outgoing) > 0 {
		parts = append(parts, say.Count(len(m.Outgoing), "outgoing voter {nodes}", "outgoing voters {nodes}", english.ListValues(m.Outgoing))) // Translators: Part of a {configuration}.
	}
	if len(m.Learners) > 0 {
		parts = append(parts, say.Count(len(m.Learners), "learner {nodes}", "learners {nodes}", english.ListValues(m.Learners))) // Translators: Part of a {configuration}.
	}
	if len(m.LearnersNext) > 0 {
		parts = append(parts, say.Count(len(m.LearnersNext), "{nodes} becomes a learner when the outgoing voters leave", // Translators: Part of a {configuration}.
			"{nodes} become learners when the outgoing voters leave", english.ListValues(m.LearnersNext)))
	}
	return listClauses(parts)
}
