package ui

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// StandingOf returns the label for a node's membership status. This is normally n.Standing. However, a node that is
// outside its own configuration is "joining" if a newer configuration includes it, and otherwise gets "" while
// AwaitsChange is true.
func StandingOf(n *view.Node, f *view.Frame) say.Text {
	if n.Standing != view.StandingOutside {
		return n.Standing
	}
	newest := slices.MaxFunc(f.Nodes, func(a, b view.Node) int { return int(a.Applied) - int(b.Applied) })
	members := slices.Concat(newest.Membership.Voters, newest.Membership.Outgoing, newest.Membership.Learners)
	if newest.Applied > n.Applied && slices.Contains(members, n.ID) {
		return "joining" // Translators: a node that is a member, but doesn't know it yet.
	}
	return When(!AwaitsChange(f, n.ID), n.Standing)
}

// AwaitsChange reports whether there may be a committed membership change that neither node id nor any running voter
// has applied, for example after a power cut. If so, their configurations may be out of date.
func AwaitsChange(f *view.Frame, id core.NodeID) bool {
	var applied core.Index
	for i := range f.Nodes {
		if n := &f.Nodes[i]; n.Up && (n.ID == id || n.Standing == view.StandingVoter) {
			applied = max(applied, n.Applied)
		}
	}
	return slices.ContainsFunc(f.Nodes, func(n view.Node) bool {
		for index := applied + 1; index <= max(n.Commit, n.Saved.Commit); index++ {
			if e, has := n.Log.At(index); !has || e.Kind == view.KindConfiguration {
				return true
			}
		}
		return false
	})
}
