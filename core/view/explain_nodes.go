package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file explains new nodes, and whether they are members of the cluster.

func explainAddNodes(s *step, e core.AddNodes) string {
	var ids []core.NodeID
	for _, fx := range s.effects.Of(core.KindNodeAdded) {
		ids = append(ids, fx.(core.NodeAdded).Node)
	}
	if e.Index > 0 {
		return explainAddNodesWithSnapshot(s, e, ids)
	}
	start := say.Count(len(ids), "{nodes} starts with an empty log.", "{nodes} start with empty logs.", english.ListValues(ids))
	switch {
	case len(s.before.Nodes) > 0:
		return say.Sentences(start, describeMembershipOfNewNodes(s, ids))
	case len(e.Voters) == 0:
		return say.Sentences(start, say.Text("There are no voters, so nobody can lead."))
	}
	return say.Sentences(start, describeInitialMembership(s, e, ids))
}

// explainAddNodesWithSnapshot explains nodes that start from a snapshot instead of an
// empty log.
func explainAddNodesWithSnapshot(s *step, e core.AddNodes, ids []core.NodeID) string {
	start := say.Count(len(ids), "{nodes} starts with a snapshot up to index {index}, and no entries.",
		"{nodes} start with a snapshot up to index {index}, and no entries.", english.ListValues(ids), e.Index)
	if e.Content != "" {
		start = say.Sentences(start, say.Fill("The snapshot holds the result of “{request}”.", userText(e.Content)))
	}
	start = say.Sentences(start, say.Text("A snapshot covers only committed entries, so the driver starts with that commit index."))
	switch {
	case len(e.Voters) > 0:
		return say.Sentences(start, describeInitialMembership(s, e, ids))
	case len(s.before.Nodes) > 0:
		return say.Sentences(start, say.Text("The snapshot names no voters."))
	}
	return say.Sentences(start, say.Text("The snapshot names no voters, so nobody can lead."))
}

// describeMembershipOfNewNodes says which of the new nodes are already members, as the existing nodes
// see it.
func describeMembershipOfNewNodes(s *step, ids []core.NodeID) say.Text {
	var members, nonMembers []core.NodeID
	for _, id := range ids {
		if slices.ContainsFunc(s.before.Nodes, func(n Node) bool { return n.Membership.has(id) }) {
			members = append(members, id)
		} else {
			nonMembers = append(nonMembers, id)
		}
	}
	switch {
	case len(nonMembers) == 0:
		return say.Count(len(members), "It’s already a member of the cluster.", "They’re already members of the cluster.")
	case len(members) == 0:
		return say.Count(len(nonMembers), "It isn’t a member until a configuration change adds it.", "They aren’t members until a configuration change adds them.")
	}
	return say.Fill("{members}, but {others}.", // Translators: Joins the next two clauses.
		say.Count(len(members), "{nodes} is already in the cluster’s configuration", "{nodes} are already in the cluster’s configuration", english.ListValues(members)),
		say.Count(len(nonMembers), "{nodes} isn’t until a configuration change adds it", "{nodes} aren’t until a configuration change adds them", english.ListValues(nonMembers)))
}

// describeInitialMembership says which configuration new nodes start with, and which of them wait for
// a leader.
func describeInitialMembership(s *step, e core.AddNodes, ids []core.NodeID) say.Text {
	text := say.Count(len(e.Voters), "The only voter is {nodes}", "The voters are {nodes}", english.ListValues(e.Voters))
	if len(ids) > 1 && slices.Equal(e.Voters, ids) {
		text = say.Text("All of them are voters")
	}
	if len(e.Learners) > 0 {
		text = listClauses([]string{text, say.Count(len(e.Learners), "{nodes} is a learner", "{nodes} are learners", english.ListValues(e.Learners))})
	}
	text = fullStop(text)
	exists := func(id core.NodeID) bool { _, there := s.after.Node(id); return there }
	if absent := slices.DeleteFunc(slices.Concat(e.Voters, e.Learners), exists); len(absent) > 0 {
		text = say.Sentences(text, say.Count(len(absent), "{nodes} doesn’t exist yet.", "{nodes} don’t exist yet.", english.ListValues(absent)))
	}
	waiting := slices.DeleteFunc(slices.Clone(e.Voters), func(id core.NodeID) bool { return !exists(id) })
	if _, led := s.after.Leader(); led || len(waiting) == 0 {
		return text
	}
	if len(waiting) < len(e.Voters) || len(e.Learners) > 0 {
		return say.Sentences(text, say.Count(len(waiting), "There is no leader yet, so {nodes} waits for one until its random election timeout expires.",
			"There is no leader yet, so each of {nodes} waits for one until its random election timeout expires.", english.ListValues(waiting)))
	}
	return say.Sentences(text, say.Count(len(waiting), "There is no leader yet, so it waits for one until its random election timeout expires.",
		"There is no leader yet, so each waits for one until its random election timeout expires."))
}
