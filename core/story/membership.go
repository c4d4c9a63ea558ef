package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/logged"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// membershipState tracks the newest configuration. Each change is told once, when the first node applies it.
type membershipState struct {
	index  core.Index // the log index of the newest change
	latest core.Membership
}

// changeText returns a change as "add S4 and remove S1". from is the configuration that it changes.
func changeText(change core.ConfChange, from core.Membership) say.Text {
	steps, err := membership.Parse(change.Changes)
	switch {
	case err != nil || len(steps) > namesMax:
		return "change the membership"
	case len(steps) == 0:
		return "leave the joint configuration"
	}
	const addLearner say.Text = "add {node} as a learner"
	words, previous, endsWithVerb := make([]string, len(steps)), "", false
	for i, step := range steps {
		// Translators: this and the next texts are {change} in "{node} was asked to {change}".
		id, template := step.Node, say.Text("update {node}")
		switch step.Kind {
		case membership.AddVoter:
			template = pick(slices.Contains(from.Learners, id), "promote {node}", "add {node}")
		case membership.AddLearner:
			template = pick(membership.IsVoter(from, id), "demote {node}", addLearner)
		case membership.Remove:
			template = say.Text("remove {node}")
		}
		endsWithVerb = template != previous || template == addLearner // "add S4 and S5" has the verb only once
		words[i] = id.String()
		if endsWithVerb {
			words[i] = say.Fill(template, id)
		}
		previous = template
	}
	if last := len(words) - 1; last > 0 && endsWithVerb {
		// Translators: joins changes that each have a verb, as in "add S4 and remove S2".
		return say.Fill("{changes} and {change}", say.Commas(words[:last]), words[last])
	}
	return say.List(words)
}

// tellIfChangeRefused tells that a membership change was refused, if the leader has appended an empty entry in its
// place.
func (n *Narrator) tellIfChangeRefused(r *request, fx core.RequestAppended) {
	leader := n.node(fx.Leader)
	if !leader.Up() || !logged.Contains(n.effects, logged.ChangeRefused) {
		return
	}
	cause := say.Text("an earlier change may still be pending")
	switch {
	case logged.Contains(n.effects, logged.StillJoint):
		cause = say.Fill("{leader} is still in a joint configuration", fx.Leader)
	case logged.Contains(n.effects, logged.NotJoint):
		cause = say.Text("the configuration isn’t joint")
	case ledger.AwaitsInheritedLog(leader):
		cause = say.Text("a new leader must first apply the log that it inherited")
	case deadend.AwaitsDroppedChange(leader):
		cause = say.Fill("{leader} dropped an earlier change because of its size limit, but still counts it as pending", leader.ID())
	}
	r.toldFate = true
	n.tellRequest(r, refused, cause)
}

func (n *Narrator) tellMembership(fx core.MembershipChanged) {
	s, m := &n.membership, fx.Membership
	n.recheck = true
	if fx.ID.Index <= s.index {
		return
	}
	before := s.latest
	if len(before.Voters) == 0 {
		before = n.node(fx.Node).Formed()
	}
	item := Item{Text: "The membership changed", Cause: votersText(m.Voters), Change: &Reconfiguration{before, m}}
	switch {
	case m.Joint():
		item.Text, item.Cause = "A joint configuration began", jointMajorityText(m)
	case before.Joint():
		item.Text = "The joint configuration ended"
	case len(before.Voters) > 0:
		item.Text = differenceText(before, m)
	}
	if !n.cluster.IsSound() { // The other nodes may never make this change.
		item.Text = say.Fill("{change}, according to {node}", item.Text, fx.Node)
	}
	s.index, s.latest = fx.ID.Index, m
	n.tell(item.as(KindPlain))
}

// jointMajorityText says whose agreement a joint configuration needs.
func jointMajorityText(m core.Membership) string {
	// Translators: these are {old} and {new} in "it needs {old} and {new}".
	old := majorityText(m.Outgoing, "the only old voter ({node})", "a majority of the old voters ({nodes})")
	// Translators: these are {old} and {new} in "it needs {old} and {new}".
	next := majorityText(m.Voters, "the only new voter ({node})", "a majority of the new voters ({nodes})")
	return say.Fill("it needs {old} and {new}", old, next)
}

func majorityText(voters []core.NodeID, single, several say.Text) string {
	return say.Fill(pick(len(voters) == 1, single, several), rowOf(nodeset.Of(voters...)))
}

// tellVotelessLeader tells that a node remains the leader although a change has removed or demoted it.
func (n *Narrator) tellVotelessLeader(fx core.MembershipChanged) {
	c := &n.elections.nodes[fx.Node]
	told := c.toldVoteless
	c.toldVoteless = n.node(fx.Node).IsLeader() && !membership.IsVoter(fx.Membership, fx.Node)
	if !c.toldVoteless || told {
		return
	}
	text := pick(membership.IsMember(fx.Membership, fx.Node), "{node} still leads, as a learner", "{node} still leads, as a non-member")
	n.tell(Item{Text: say.Fill(text, fx.Node), Cause: "it is no longer a voter, but doesn’t step down without StepDownOnRemoval"})
}

func votersText(voters []core.NodeID) string {
	switch {
	case len(voters) == 1:
		return say.Fill("{node} is the only voter", voters[0])
	case len(voters) > namesMax+1:
		return say.Fill("there are {count} voters", len(voters))
	}
	return say.Fill("the voters are {voters}", english.ListValues(voters))
}

// differenceText describes a change between two configurations that are not joint.
func differenceText(before, after core.Membership) say.Text {
	var parts []string
	for _, id := range append(slices.Clip(before.Voters), before.Learners...) {
		if !membership.IsMember(after, id) {
			parts = append(parts, say.Fill("{node} was removed", id))
		}
	}
	for _, id := range after.Voters {
		if !membership.IsVoter(before, id) {
			parts = append(parts, say.Fill("{node} became a voter", id))
		}
	}
	for _, id := range after.Learners {
		if !slices.Contains(before.Learners, id) {
			parts = append(parts, say.Fill("{node} became a learner", id))
		}
	}
	switch {
	case len(parts) == 0:
		return "A change left the members as they were"
	case len(parts) > 2:
		return "The membership changed"
	}
	return say.Join("{clause} and {next}", parts...)
}
