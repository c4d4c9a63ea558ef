package view

import (
	"fmt"
	"slices"

	"glassraft/core"
)

// This file explains new nodes, and whether they are members of the cluster.

func (s *explainer) explainAddNodes(e core.AddNodes) string {
	var ids []core.NodeID
	for _, fx := range s.effects.Of(core.KindNodeAdded) {
		ids = append(ids, fx.(core.NodeAdded).Node)
	}
	if e.Index > 0 {
		return s.explainAddNodesWithSnapshot(e, ids)
	}
	start := fmt.Sprintf("%s %s with %s.", listNodes(ids), inflectForNodes(ids, "starts", "start"), inflectForNodes(ids, "an empty log", "empty logs"))
	switch {
	case len(s.before.Nodes) > 0:
		return start + s.describeMembershipOfNewNodes(ids)
	case len(e.Voters) == 0:
		return start + " There are no voters, so nobody can lead."
	}
	return start + s.describeInitialMembership(e, ids)
}

// explainAddNodesWithSnapshot explains nodes that start from a snapshot instead of an
// empty log.
func (s *explainer) explainAddNodesWithSnapshot(e core.AddNodes, ids []core.NodeID) string {
	start := fmt.Sprintf("%s %s with a snapshot up to index %d, and no entries.", listNodes(ids), inflectForNodes(ids, "starts", "start"), e.Index)
	if e.Content != "" {
		start += fmt.Sprintf(" The snapshot holds the result of “%s”.", clipUserText(e.Content))
	}
	start += " A snapshot covers only committed entries, so the driver starts with that commit index."
	switch {
	case len(e.Voters) > 0:
		return start + s.describeInitialMembership(e, ids)
	case len(s.before.Nodes) > 0:
		return start + " The snapshot names no voters."
	}
	return start + " The snapshot names no voters, so nobody can lead."
}

// describeMembershipOfNewNodes says which of the new nodes are already members, as the existing nodes
// see it.
func (s *explainer) describeMembershipOfNewNodes(ids []core.NodeID) string {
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
		return inflectForNodes(members, " It’s already a member of the cluster.", " They’re already members of the cluster.")
	case len(members) == 0:
		return inflectForNodes(nonMembers, " It isn’t a member until a configuration change adds it.", " They aren’t members until a configuration change adds them.")
	}
	return fmt.Sprintf(" %s %s already in the cluster’s configuration, but %s %s until a configuration change adds %s.",
		listNodes(members), inflectForNodes(members, "is", "are"), listNodes(nonMembers), inflectForNodes(nonMembers, "isn’t", "aren’t"), inflectForNodes(nonMembers, "it", "them"))
}

// has reports whether a node belongs to the configuration.
func (m Membership) has(id core.NodeID) bool {
	return slices.Contains(m.Voters, id) || slices.Contains(m.Outgoing, id) || slices.Contains(m.Learners, id)
}

// describeInitialMembership says which configuration new nodes start with, and which of them wait for
// a leader.
func (s *explainer) describeInitialMembership(e core.AddNodes, ids []core.NodeID) string {
	text := fmt.Sprintf(" %s %s", inflectForNodes(e.Voters, "The only voter is", "The voters are"), listNodes(e.Voters))
	if len(ids) > 1 && slices.Equal(e.Voters, ids) {
		text = " All of them are voters"
	}
	if len(e.Learners) > 0 {
		text += fmt.Sprintf("; %s %s", listNodes(e.Learners), inflectForNodes(e.Learners, "is a learner", "are learners"))
	}
	text += "."
	exists := func(id core.NodeID) bool { _, there := s.after.Node(id); return there }
	if absent := slices.DeleteFunc(slices.Concat(e.Voters, e.Learners), exists); len(absent) > 0 {
		text += fmt.Sprintf(" %s %s exist yet.", listNodes(absent), inflectForNodes(absent, "doesn’t", "don’t"))
	}
	waiting := slices.DeleteFunc(slices.Clone(e.Voters), func(id core.NodeID) bool { return !exists(id) })
	if _, led := s.after.Leader(); led || len(waiting) == 0 {
		return text
	}
	who := inflectForNodes(waiting, "it waits", "each waits")
	if len(waiting) < len(e.Voters) || len(e.Learners) > 0 {
		who = inflectForNodes(waiting, listNodes(waiting)+" waits", "each of "+listNodes(waiting)+" waits")
	}
	return text + fmt.Sprintf(" There is no leader yet, so %s for one until its random election timeout expires.", who)
}
