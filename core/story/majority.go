package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// reach says which nodes can do work for one node, and why the others can't.
type reach struct {
	membership                    core.Membership
	able                          nodeSet
	down, paused, hanging, cutOff nodeSet
	lossy                         nodeSet // the nodes whose link drops every message, in at least one direction
	movedOn                       nodeSet // for a leader: the nodes in a later term, which ignore it
}

// reachOf returns the reach of a node that is up. If writing is true, the work includes a write to disk, as a vote or an
// entry does.
func (n *Narrator) reachOf(node *core.Node, writing bool) reach {
	r := reach{membership: node.Membership()}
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
		*set = set.with(peer.ID())
	}
	return r
}

// shortList returns the list of voters in which the nodes are no majority, or nil if they are one in every list.
func shortList(m core.Membership, nodes nodeSet) []core.NodeID {
	for _, voters := range [][]core.NodeID{m.Voters, m.Outgoing} {
		if len(voters) > 0 && 2*(setOf(voters)&nodes).len() <= len(voters) {
			return voters
		}
	}
	return nil
}

func setOf(ids []core.NodeID) (s nodeSet) {
	for _, id := range ids {
		s = s.with(id)
	}
	return s
}

func isVoter(m core.Membership, id core.NodeID) bool {
	return slices.Contains(m.Voters, id) || slices.Contains(m.Outgoing, id)
}

func isMember(m core.Membership, id core.NodeID) bool {
	return isVoter(m, id) || slices.Contains(m.Learners, id)
}

func (r *reach) majority() bool { return shortList(r.membership, r.able) == nil }

// elects reports whether the votes of these nodes are enough for the node whose reach this is.
func (r *reach) elects(candidate *core.Node, nodes nodeSet) bool {
	if !lacks(candidate, core.RuleMajorityVote) {
		return shortList(r.membership, nodes) == nil
	}
	enough := func(voters []core.NodeID) bool { return (setOf(voters) & nodes).len() >= len(voters)/2 }
	return enough(r.membership.Voters) && enough(r.membership.Outgoing)
}

// share returns "only 2 of 5" for a reach without a majority.
func (r *reach) share() string {
	voters := shortList(r.membership, r.able)
	// Translators: this and the next texts count the voters that a node reaches. They are {share} in "it reaches {share}".
	var some, none, single say.Text = "only {count} of {total}", "none of {total}", "no voter"
	switch {
	case !r.membership.Joint():
	case slices.Equal(voters, r.membership.Voters):
		some, none, single = "only {count} of {total} new voters", "none of {total} new voters", "no new voter"
	default:
		some, none, single = "only {count} of {total} old voters", "none of {total} old voters", "no old voter"
	}
	if count := (setOf(voters) & r.able).len(); count > 0 {
		return say.Fill(some, count, len(voters))
	}
	if len(voters) == 1 {
		return single
	}
	return say.Fill(none, len(voters))
}

// shortage returns "only 1 of 3: S2 and S3 are down" for a reach without a majority.
func (r *reach) shortage() string {
	return say.Join("{name}: {value}", r.share(), r.absences(setOf(shortList(r.membership, r.able))))
}

// absences says why some of the given nodes can't work: "S2 is down, S3 is paused".
func (r *reach) absences(among nodeSet) string {
	reasons := []struct {
		nodes            nodeSet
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
	for i := range reasons {
		if reason := &reasons[i]; reason.nodes&among != 0 {
			parts = append(parts, (reason.nodes&among).choose(reason.singular, reason.plural))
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
		if !node.Up() || node.Frozen() || !node.IsLeader() && !isVoter(node.Membership(), node.ID()) {
			continue
		}
		r := n.reachOf(node, true)
		if r.majority() {
			n.halt = ""
			return
		}
		electable = electable || r.elects(node, r.able)
		if c := n.elections.nodes[node.ID()]; c.role == core.Candidate && (c.obstacle != noMajority || c.began < n.actions.event) {
			return // the votes that it needs may be on their way
		}
		if best == nil || node.IsLeader() && (!best.IsLeader() || node.State().Term > best.State().Term) ||
			!best.IsLeader() && r.able.len() > bestReach.able.len() {
			best, bestReach = node, r
		}
	}
	if best == nil || electable && !best.IsLeader() {
		return
	}
	item := Item{Text: "No leader can be elected", Cause: say.Fill("a candidate reaches {share}", bestReach.shortage())}
	switch {
	case best.IsLeader():
		item.Text, item.Cause = say.Fill("{leader} leads without a majority", best.ID()), say.Fill("it reaches {share}", bestReach.shortage())
	case bestReach.cutOff|bestReach.lossy != 0:
		item.Cause = "no node reaches a majority"
	}
	if n.halt != item.Text {
		n.halt = item.Text
		n.tell(item)
	}
}
