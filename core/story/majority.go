package story

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// reach says which nodes can do work for one node, and why the others can't.
type reach struct {
	voters                        membership.Voters
	able                          nodeset.Set
	down, paused, hanging, cutOff nodeset.Set
	lossy                         nodeset.Set // the nodes whose link drops every message, in at least one direction
	movedOn                       nodeset.Set // for a leader: the nodes in a later term, which ignore it
}

// reachOf returns the reach of a node that is up. If writing is true, the work includes a write to disk, as a vote or an
// entry does.
func (n *Narrator) reachOf(node *core.Node, writing bool) reach {
	r := reach{voters: membership.VotersOf(node.Membership())}
	for _, peer := range n.cluster.Nodes() {
		set := &r.able
		switch {
		case !peer.Up():
			set = &r.down
		case peer.Paused():
			set = &r.paused
		case peer.Stuck() || writing && peer.DiskHangs():
			set = &r.hanging
		case !n.actions.links.connected(node.ID(), peer.ID()):
			set = &r.cutOff
		case n.losesAll(node.ID(), peer.ID()) || n.losesAll(peer.ID(), node.ID()):
			set = &r.lossy
		case node.IsLeader() && peer.State().Term > node.State().Term:
			set = &r.movedOn
		}
		*set = set.With(peer.ID())
	}
	return r
}

// majority reports whether the nodes that can work are a majority of each list of voters.
func (r *reach) majority() bool { return r.suffice(r.able) }

// suffice reports whether the nodes are a majority of each list of voters. A node that knows no voters lacks none.
func (r *reach) suffice(nodes nodeset.Set) bool { return r.voters.WithoutMajority(nodes) == 0 }

// elects reports whether the votes of these nodes are enough for the node whose reach this is.
func (r *reach) elects(candidate *core.Node, nodes nodeset.Set) bool {
	if !lacks(candidate, core.RuleMajorityVote) {
		return r.suffice(nodes)
	}
	enough := func(voters nodeset.Set) bool { return (voters & nodes).Len() >= membership.Majority(voters.Len())-1 }
	return enough(r.voters.Incoming) && enough(r.voters.Outgoing)
}

// share returns "only 2 of 5" for a reach without a majority.
func (r *reach) share() string {
	voters := r.voters.WithoutMajority(r.able)
	// Translators: this and the next texts count the voters that a node reaches. They are {share} in "it reaches {share}".
	var some, none, single say.Text = "only {count} of {total}", "none of {total}", "no voter"
	switch {
	case !r.voters.Joint():
	case voters == r.voters.Incoming:
		some, none, single = "only {count} of {total} new voters", "none of {total} new voters", "no new voter"
	default:
		some, none, single = "only {count} of {total} old voters", "none of {total} old voters", "no old voter"
	}
	if count := (voters & r.able).Len(); count > 0 {
		return say.Fill(some, count, voters.Len())
	}
	if voters.Len() == 1 {
		return single
	}
	return say.Fill(none, voters.Len())
}

// shortage returns "only 1 of 3: S2 and S3 are down" for a reach without a majority.
func (r *reach) shortage() string {
	return say.Join("{name}: {value}", r.share(), r.absences(r.voters.WithoutMajority(r.able)))
}

// absences says why some of the given nodes can't work: "S2 is down, S3 is paused".
func (r *reach) absences(among nodeset.Set) string {
	reasons := []struct {
		nodes            nodeset.Set
		singular, plural say.Text
	}{
		{r.down, "{node} is down", "{nodes} are down"},
		{r.paused, "{node} is paused", "{nodes} are paused"},
		{r.hanging, "{node}’s disk hangs", "the disks of {nodes} hang"},
		{r.cutOff, "{node} is cut off", "{nodes} are cut off"},
		{r.lossy, "the link with {node} loses everything", "the links with {nodes} lose everything"},
		{r.movedOn, "{node} is in a later term", "{nodes} are in a later term"},
	}
	var parts []string
	for _, reason := range reasons {
		if absent := reason.nodes & among; absent != 0 {
			parts = append(parts, fillFor(absent, reason.singular, reason.plural))
		}
	}
	return clauses(parts...)
}

// tellWhatIsStuck tells what can't continue, if that may have changed.
func (n *Narrator) tellWhatIsStuck() {
	if n.recheck {
		n.tellHalt()
	}
	if n.recheck || n.requests.recheck {
		n.tellStuckRequests()
	}
	n.recheck, n.requests.recheck = false, false
}

// tellHalt tells that no node reaches a majority, once each time that begins.
func (n *Narrator) tellHalt() {
	var best *core.Node // the newest leader, or else the voter that reaches the most nodes
	var bestReach reach
	electable := false // a node needs no majority to win
	for _, node := range n.cluster.Nodes() {
		mayLead := node.IsLeader() || membership.IsVoter(node.Membership(), node.ID())
		if !node.Up() || node.Frozen() || !mayLead {
			continue
		}
		r := n.reachOf(node, true)
		if r.majority() {
			n.halt = ""
			return
		}
		electable = electable || r.elects(node, r.able)
		c := &n.elections.nodes[node.ID()]
		if c.role == core.Candidate && (c.obstacle != noMajority || c.began < n.actions.event) {
			return // the votes that it needs may be on their way
		}
		if best == nil || isNewerLeader(node, best) || !best.IsLeader() && r.able.Len() > bestReach.able.Len() {
			best, bestReach = node, r
		}
	}
	if best == nil || electable && !best.IsLeader() {
		return
	}
	item := Item{Text: "No leader can be elected", Cause: say.Fill("a candidate reaches {share}", bestReach.shortage())}
	switch {
	case best.IsLeader():
		item.Text = say.Fill("{leader} leads without a majority", best.ID())
		item.Cause = say.Fill("it reaches {share}", bestReach.shortage())
	case bestReach.cutOff|bestReach.lossy != 0:
		item.Cause = "no node reaches a majority"
	}
	if n.halt != item.Text {
		n.halt = item.Text
		n.tell(item)
	}
}

// isNewerLeader reports whether a node leads, while the other one doesn't, or leads an earlier term.
func isNewerLeader(node, other *core.Node) bool {
	return node.IsLeader() && (!other.IsLeader() || node.State().Term > other.State().Term)
}
