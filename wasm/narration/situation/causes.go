package situation

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/majority"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
)

// shortfall says how many voters a node needs, and why it can't get them. It returns "" if it can get them.
func (f *facts) shortfall(n *view.Node, m view.Membership) say.Text {
	d, causes := f.diagnosis(n.ID), joinClauses(f.causes(n, voters(m)))
	hasMajority := m.IsQuorum((d.Able &^ d.Refusing).Has)
	isLeader := leads(n) && n.Standing != view.StandingOutside
	switch {
	case len(m.Voters) == 0:
		return "The cluster has no voters."
	case hasMajority && isLeader && !takesWrites(n):
		return sentence(f.causes(n, []core.NodeID{n.ID}))
	case hasMajority:
		return ""
	case len(voters(m)) == 1:
		return say.Fill("{voter} is the only voter, and {causes}.", m.Voters[0], causes)
	case !leads(n) && d.CanWin: // With core.RuleMajorityVote switched off, it could be elected, but it couldn't commit.
		return say.Fill("A commit needs {majority}, but {causes}.", f.majority(m), causes)
	case isLeader, !slices.Equal(voters(m), voters(f.members)): // The node may not know the latest configuration.
		return say.Fill("{node} needs {majority}, but {causes}.", n.ID, f.neededBy(n, m), causes)
	}
	text := say.Fill("A leader needs {majority}, but {causes}.", f.neededBy(n, m), causes)
	// Without this sentence, it would seem that the other nodes could elect a leader among themselves.
	if !leads(n) && d.CanCampaign && f.isCutFromAny(n, voters(m)) {
		return say.Sentences(text, say.Text("No other node can get more votes."))
	}
	return text
}

// causes returns a clause for each reason why a node can't count on some of the peers.
func (f *facts) causes(n *view.Node, peers []core.NodeID) []say.Text {
	clauses := f.diagnosis(n.ID).Reasons(filter(peers, f.canReturn))
	add := func(nodes []core.NodeID, one, many say.Text) {
		if len(nodes) > 0 {
			clauses = append(clauses, say.Count(len(nodes), one, many, majority.Names(nodes)))
		}
	}
	gone := filter(peers, f.isGone)
	add(filter(gone, f.hasLostData), "{nodes} has lost its data and can’t safely rejoin", "{nodes} have lost their data and can’t safely rejoin")
	add(slices.DeleteFunc(gone, f.hasLostData), "{nodes} has panicked", "{nodes} have panicked")
	return clauses
}

// whyAbsent says why some nodes can't answer the leader, or returns "".
func (f *facts) whyAbsent(nodes ...core.NodeID) say.Text { return sentence(f.causes(f.leader, nodes)) }

func anyOf(nodes []core.NodeID) say.Text {
	if len(nodes) > namesMax {
		return names(nodes)
	}
	return say.Alternatives(english.Names(nodes))
}

func (f *facts) describeLearners(nodes []core.NodeID) say.Text {
	learners := filter(nodes, func(id core.NodeID) bool { return slices.Contains(f.members.Learners, id) })
	if learners == nil {
		return ""
	}
	return say.Count(len(learners), "As a learner, {nodes} doesn’t count.", "As learners, {nodes} don’t count.", names(learners))
}

// joinClauses is like say.List with a comma before the "and", because a clause may itself end in a list.
func joinClauses(clauses []say.Text) say.Text {
	last := max(len(clauses)-1, 0)
	return say.Join("{clauses}, and {last}", say.Join("{clause}, {next}", clauses[:last]...), say.List(clauses[last:]))
}

func sentence(clauses []say.Text) say.Text {
	if clauses == nil {
		return ""
	}
	return say.Fill("{text}.", say.Capitalise(joinClauses(clauses)))
}

// describeNetwork names the faults that a diagnosis ignores: lossy links and held messages. It returns "" if there
// are none.
func (f *facts) describeNetwork() say.Text {
	var clauses []say.Text
	if f.isLossy {
		clauses = append(clauses, say.Text("the network loses some messages"))
	}
	if held := len(f.release().Events); held > 0 {
		clauses = append(clauses, say.Count(held, "{n} message is held back", "{n} messages are held back"))
	}
	return sentence(clauses)
}

// majority says how many voters a leader needs, such as "2 of 3".
func (f *facts) majority(m view.Membership) say.Text {
	return f.describeShare(m, func(voters []core.NodeID) int { return len(voters)/2 + 1 })
}

// neededBy says how many voters a node needs to commit if it leads, or else to win an election.
func (f *facts) neededBy(n *view.Node, m view.Membership) say.Text {
	if leads(n) {
		return f.majority(m)
	}
	candidate := f.History.Cluster().Nodes()[n.ID-1]
	return f.describeShare(m, func(voters []core.NodeID) int { return majority.VotesNeeded(candidate, len(voters)) })
}

// describeShare returns a text such as "2 of 3", where count computes the first number from the voters. For a joint
// configuration, it gives both halves.
func (f *facts) describeShare(m view.Membership, count func(voters []core.NodeID) int) say.Text {
	of := func(voters []core.NodeID) say.Text { return say.Fill("{count} of {total}", count(voters), len(voters)) }
	switch {
	case len(m.Outgoing) > 0:
		return say.Fill("{old} old and {new} new voters", of(m.Outgoing), of(m.Voters))
	case len(m.Voters) == 1:
		return "the only voter"
	case len(m.Voters) != len(f.Frame.Nodes):
		return say.Fill("{count} of {total} voters", count(m.Voters), len(m.Voters))
	}
	return of(m.Voters)
}

func (f *facts) describeWaiting(r check.Status) say.Text {
	switch {
	case isWrite(r) && f.isCommitted(r.Handle):
		return say.Fill("{write} is committed, but its reply is stuck", label(r.Request))
	case isWrite(r) && r.ReplyStuck:
		return say.Fill("The reply to {write} is stuck", label(r.Request))
	case r.Read:
		return say.Fill("The read of {key} is stuck", label(r.Request))
	case r.Change:
		return "The membership change is stuck"
	}
	return say.Fill("{write} is stuck", label(r.Request))
}
