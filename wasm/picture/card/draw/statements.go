package draw

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// describeStatement is for the checks that neither compare nor count, but look at the node's state.
func describeStatement(d *view.Decision, c view.Check) row {
	switch c.Kind {
	case view.CheckVoteFree:
		r := row{question: "Free to vote?", statement: describeVote(d, c)}
		if d.UnknownCandidate {
			r.note = say.Fill("{candidate} isn’t in its configuration; that isn’t checked", d.Peer)
		}
		return r
	case view.CheckNoLeader:
		return row{question: "No leader yet?", statement: say.Fill("{leader} won term {term}", c.Holder, c.Left.Term)}
	case view.CheckLease:
		return row{question: "Lease expired?", note: "CheckQuorum", statement: describeLease(d, c)}
	case view.CheckHandOver:
		return row{question: "Lease overridden?", note: describeLease(d, c), statement: "yes, by a hand-over"}
	case view.CheckReadLease:
		return row{question: "Believes it leads?", note: "asks nobody", statement: "trusts its lease"}
	case view.CheckSingleVoter:
		return row{question: "A single voter?", note: "asks nobody", statement: say.Fill("only {voter} votes", c.Holder)}
	case view.CheckForwarding:
		return row{question: "May forward it?", statement: "its options forbid that"}
	case view.CheckNotJoint:
		return row{question: "One list of voters?", statement: "the configuration is joint"}
	case view.CheckJoint:
		return row{question: "In a joint configuration?", statement: "the configuration isn’t joint"}
	case view.CheckRoom:
		return row{question: "Within the size limit?", statement: "too much is uncommitted"}
	case view.CheckNoSnapshot:
		return row{question: "Snapshot on disk?", statement: "not as far as raft knows"}
	}
	r := describeYesOrNo(d, c)
	if c.Verdict == view.NotReached { // The check doesn't say what its answer would have been.
		r.statement = say.Text("not checked")
	}
	return r
}

// describeYesOrNo is for the checks whose statement depends on the verdict.
func describeYesOrNo(d *view.Decision, c view.Check) row {
	answer := func(question, yes, no say.Text) row {
		return row{question: question, statement: ui.Either(c.Verdict == view.Passed, yes, no)}
	}
	switch c.Kind {
	case view.CheckInSnapshot:
		return answer("Does the snapshot list it?", "as a member", "not as a member")
	case view.CheckMember:
		return answer("Still a member?", "is a member", "isn’t a member")
	case view.CheckLeaderKnown:
		return answer("Knows a leader?", say.Fill("follows {leader}", c.Holder), "knows no leader")
	case view.CheckNoHandOver:
		return answer("No hand-over running?", "isn’t handing over", say.Fill("handing over to {successor}", c.Holder))
	case view.CheckFollower:
		return answer("A follower?", "is a follower", say.Text(ui.Either(d.Role == core.Leader, "is the leader", "is already campaigning")))
	}
	return answer("A voter?", "is a voter", "not in its own list of voters")
}

func describeVote(d *view.Decision, c view.Check) say.Text {
	switch {
	case d.Decider().Kind == view.CheckTerm: // The node has forgotten its vote in that earlier term.
		return "not checked"
	case c.Holder == 0:
		return say.Fill("remembers no vote in term {term}", c.Left.Term)
	case c.Holder == d.Node:
		return "voted for itself"
	}
	return say.Fill("voted for {candidate}", c.Holder)
}

func describeLease(d *view.Decision, c view.Check) say.Text {
	switch {
	case c.Kind == view.CheckLease && c.Verdict == view.Passed:
		return say.Fill("no longer trusts {leader}", c.Holder)
	case c.Holder == d.Node:
		return "is the leader"
	}
	return say.Fill("still trusts {leader}", c.Holder)
}
