package view

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
)

// This file has the decisions that are mainly worth showing if the node refuses: about a client's request, or about
// MsgTimeoutNow.

// decideProposal returns a decision if the node refuses a client's request, which another node may have forwarded
// (raft.stepLeader and stepFollower, MsgProp). It also returns one if a leader accepts a membership change only because
// it lacks core.RuleOneChange.
func decideProposal(n nodeStep, m *Message) (*Decision, Verdict) {
	d := &Decision{Kind: DecideProposal}
	switch kind := n.event.Kind(); {
	case m != nil && m.is(raftpb.MsgProp):
		d = newDecisionAbout(m, DecideProposal)
	case kind == core.KindPropose, kind == core.KindProposeConfChange, kind == core.KindRead, kind == core.KindClientAct:
	default:
		return nil, NotReached
	}
	checks := proposalChecks(n.was)
	switch {
	case logged.Contains(n.effects, logged.ChangeRefused):
		d.Kind, d.Outcome, checks = DecideChange, Failed, append(checks, changeChecks(n)...)
	case n.ignoresRule(core.RuleOneChange):
		d.Kind, d.Outcome, checks = DecideChange, Passed, append(checks, changeChecks(n)...)
	case n.effects.First(core.KindRequestDropped) == nil:
		return nil, NotReached
	case logged.Contains(n.effects, logged.LogFull):
		d.Outcome, checks = Failed, append(checks, Check{Kind: CheckRoom, Verdict: Failed})
	case logged.Contains(n.effects, logged.NoForwarding):
		d.Outcome, checks = Failed, append(checks, Check{Kind: CheckForwarding, Verdict: Failed})
	default:
		d.Outcome = Failed
	}
	d.Checks = checks
	return d, checks.evaluate()
}

// proposalChecks returns the checks that come first for every kind of request.
func proposalChecks(n *Node) checklist {
	if !n.hasRole(core.Leader) {
		return checklist{{Kind: CheckLeaderKnown, Verdict: passedIf(n.Leader != 0, Failed), Holder: n.Leader}}
	}
	return checklist{
		{Kind: CheckMember, Verdict: passedIf(n.Standing != StandingOutside, Failed)},
		{Kind: CheckNoHandOver, Verdict: passedIf(n.Transferee == 0, Failed), Holder: n.Transferee},
	}
}

// changeChecks returns the additional checks that a leader makes for a membership change.
func changeChecks(n nodeStep) checklist {
	applied := changeAppliedCheck(n.was, n.was.pendingChange)
	applied.RuleOff = n.was.Lacks(core.RuleOneChange)
	switch {
	case logged.Contains(n.effects, logged.StillJoint):
		return checklist{applied, {Kind: CheckNotJoint, Verdict: Failed}}
	case logged.Contains(n.effects, logged.NotJoint):
		return checklist{applied, {Kind: CheckJoint, Verdict: Failed}}
	}
	return checklist{applied}
}

func changeAppliedCheck(n *Node, change core.Index) Check {
	return Check{
		Kind:    CheckChangeApplied,
		Verdict: passedIf(change <= n.raftApplied, Failed),
		Left:    core.LogID{Index: change},
		Right:   core.LogID{Index: n.raftApplied},
	}
}

// decideTakeOver returns a decision if the node receives MsgTimeoutNow but doesn't campaign (raft.stepFollower and
// raft.hup).
func decideTakeOver(n nodeStep, m *Message) (*Decision, Verdict) {
	if m == nil || !m.is(raftpb.MsgTimeoutNow) {
		return nil, NotReached
	}
	if campaigns := n.now.Term > m.Term; campaigns {
		return nil, NotReached
	}
	was := n.was
	checks := checklist{
		termCheck(was, m),
		{Kind: CheckFollower, Verdict: passedIf(was.hasRole(core.Follower) || m.Term > was.Term, Failed)},
		{Kind: CheckVoter, Verdict: passedIf(was.isVoter(n.id), Failed)},
	}
	change, hasChange := was.Log.firstConfChangeAfter(was.raftApplied)
	if was.raftLogEnd.Index > 0 {
		checks = append(checks, Check{Kind: CheckNoSnapshot, Verdict: Failed})
	} else if hasChange && change.ID.Index <= was.Commit {
		checks = append(checks, changeAppliedCheck(was, change.ID.Index))
	}
	d := newDecisionAbout(m, DecideTakeOver)
	d.Checks, d.Outcome = checks, Failed
	return d, checks.evaluate()
}
