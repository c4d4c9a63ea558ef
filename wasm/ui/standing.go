package ui

import (
	"slices"

	"glassraft/core/say"
	"glassraft/core/view"
)

// StandingOf returns the word for a node's kind of membership. Unlike Node.Standing, it doesn't call a new member "outside".
func StandingOf(n *view.Node, f *view.Frame) say.Text {
	if n.Standing != view.StandingOutside {
		return n.Standing
	}
	newest := slices.MaxFunc(f.Nodes, func(a, b view.Node) int { return int(a.Applied) - int(b.Applied) })
	members := slices.Concat(newest.Membership.Voters, newest.Membership.Outgoing, newest.Membership.Learners)
	if newest.Applied > n.Applied && slices.Contains(members, n.ID) {
		return "joining" // Translators: a node that is a member, but doesn't know it yet.
	}
	return n.Standing
}
