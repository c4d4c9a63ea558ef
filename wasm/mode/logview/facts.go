package logview

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// unknown is displayed for a value that the logs don't show. An unknown vote is not the same as a vote for "nobody".
const unknown = "?"

// Fact is one property of a node, such as its role, formatted for display.
type Fact struct{ Name, Value say.Text }

// Facts returns what is known of a node, always in the same order.
func Facts(f *view.Frame, n *view.Node) []Fact {
	u := n.Unknown
	known := func(isUnknown bool, value string) string {
		if isUnknown {
			return unknown
		}
		return value
	}
	votes := say.Text("none needed")
	if c := n.Campaign; c != nil {
		votes = say.Fill("{votes} of {needed} needed", len(c.Granted), c.Needed)
	}
	// Translators: the states of a member's disk and of its process.
	disk, process := say.Text("as usual"), say.Text("runs")
	if n.DiskHangs {
		disk = say.Text("does not finish a write")
	}
	switch {
	case !n.Up:
		process = say.Text("is down")
	case n.Paused:
		process = say.Text("is frozen")
	}
	members := joinNames(f, n.Membership.Voters)
	if len(n.Membership.Learners) > 0 {
		members = say.Fill("{voters}; learners: {learners}", members, joinNames(f, n.Membership.Learners))
	}
	return []Fact{
		{"process", process},
		{"role", known(u.Role, n.Role)},
		{"term", known(u.Term, fmt.Sprint(n.Term))},
		{"vote", known(u.Vote, NodeName(f, n.Vote))},
		{"leader", known(u.Leader, NodeName(f, n.Leader))},
		{"votes", votes},
		{"last entry", known(u.Log, say.Fill("{entry} or later", n.Log.Last()))},
		{"commit", known(u.Commit, fmt.Sprint(n.Commit))},
		{"disk", disk},
		{"voters", known(u.Standing, members)},
	}
}

// Changes returns the differences between two frames of the same cluster.
func Changes(before, after *view.Frame) []view.Change {
	var changes []view.Change
	for i := range after.Nodes {
		was := Facts(before, &before.Nodes[i])
		for j, now := range Facts(after, &after.Nodes[i]) {
			if now.Value != was[j].Value {
				changes = append(changes, view.Change{
					Node:   after.Nodes[i].ID,
					What:   now.Name,
					Before: was[j].Value,
					After:  now.Value,
				})
			}
		}
	}
	return changes
}

// NodeName returns the name of a node, or "nobody" if the frame has no such node.
func NodeName(f *view.Frame, id core.NodeID) say.Text {
	if n, ok := f.Node(id); ok {
		return n.Name
	}
	return "nobody"
}

func joinNames(f *view.Frame, ids []core.NodeID) string {
	list := make([]string, len(ids))
	for i, id := range ids {
		list[i] = NodeName(f, id)
	}
	return say.Commas(list)
}
