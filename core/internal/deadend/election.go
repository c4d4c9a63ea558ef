package deadend

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/majority"
)

// InElection returns the dead end that keeps a cluster without a leader from electing one. It returns the zero value if
// it finds none, which includes the case that some contender is free to win.
func InElection(c *core.Cluster) (end DeadEnd) {
	contenders := Contenders(c)
	if contenders == 0 {
		return findLongestAtNonVoter(c)
	}
	for id := range contenders.All() {
		n := nodeOf(c, id)
		own := cmp.Or(findAheadInTerms(c, n), findUnevenTimeouts(c, n, contenders))
		switch {
		case own.Kind == None:
			return DeadEnd{}
		case own.Kind == end.Kind && own.Node == end.Node:
			end.Others |= own.Others
		// AheadInTerms takes precedence, because it can end by chance, and one free contender frees the cluster.
		case end.Kind == None || own.Kind == AheadInTerms:
			end = own
		}
	}
	return end
}

// Contenders returns the nodes that could win an election.
func Contenders(c *core.Cluster) nodeset.Set {
	return nodesWhere(c, func(n *core.Node) bool { return majority.Of(c, n).CanWin })
}

// raisesTerms reports whether a node starts a new term each time it times out.
func raisesTerms(n *core.Node) bool { return isVoter(n) && !n.Options().PreVote }

// findAheadInTerms returns AheadInTerms if the contender n needs votes from nodes whose configurations lack n, and that
// keep campaigning in terms at least as high as n's.
func findAheadInTerms(c *core.Cluster, n *core.Node) DeadEnd {
	supporters := majority.Of(c, n).Supporters & votersOf(n).All()
	ahead := supporters & nodesWhere(c, func(other *core.Node) bool {
		campaignsElsewhere := raisesTerms(other) && !votersOf(other).All().Has(n.ID())
		return campaignsElsewhere && other.State().Term >= n.State().Term
	})
	if majority.Elects(n, supporters&^ahead) {
		return DeadEnd{}
	}
	return DeadEnd{AheadInTerms, ahead.IDs()[0], nodeset.Of(n.ID())}
}

// findUnevenTimeouts returns UnevenTimeouts if a node that can't win always times out before the contender n does. That
// node's vote request starts a new term, and etcd/raft restarts n's election timer in each new term, even if n refuses
// its vote.
func findUnevenTimeouts(c *core.Cluster, n *core.Node, contenders nodeset.Set) DeadEnd {
	if state := n.State(); state.Role != core.Follower || state.Leader != 0 {
		return DeadEnd{}
	}
	shortest := core.Time(n.Options().ElectionTick) * n.TickLength()
	for id := range (connectedTo(c, n) &^ contenders).All() {
		other := nodeOf(c, id)
		asks := raisesTerms(other) && !other.DiskHangs() && votersOf(other).All().Has(n.ID())
		isFaster := core.Time(other.Options().ElectionTickTop)*other.TickLength() < shortest
		if asks && isFaster && other.State().Term >= n.State().Term {
			return DeadEnd{UnevenTimeouts, id, nodeset.Of(n.ID())}
		}
	}
	return DeadEnd{}
}

// findLongestAtNonVoter looks for a dead end in a cluster without contenders. It blames a node that doesn't campaign
// because it doesn't count itself as a voter, but that refuses its vote to shorter logs, or has the longest log.
func findLongestAtNonVoter(c *core.Cluster) DeadEnd {
	best := LongestLog(c)
	if blockers := nodesWhere(c, func(n *core.Node) bool { return !isVoter(n) && refusedBy(c, n) != 0 }); blockers != 0 {
		best = greatest(c, blockers, compareLogs)
	}
	if best == nil || isVoter(best) {
		return DeadEnd{}
	}
	end := DeadEnd{LongestAtRemoved, best.ID(), refusedBy(c, best)}
	if newest := greatest(c, nodesWhere(c, isRunning), compareApplied); membership.IsVoter(newest.Membership(), best.ID()) {
		end.Kind = LongestAtLearner
	}
	return end
}

// refusedBy returns the voters that reach enough voters to win and would ask n for its vote, but whose logs are too
// short to get it. It leaves out a voter whose disk hangs, because that fault is more to blame.
func refusedBy(c *core.Cluster, n *core.Node) nodeset.Set {
	return nodesWhere(c, func(candidate *core.Node) bool {
		d := majority.Of(c, candidate)
		return d.ReachesEnough && !candidate.DiskHangs() && (d.Refusing & d.Voters.All()).Has(n.ID())
	})
}

// LongestLog returns the running node with the longest log, or nil if no node is running. Among equal logs, it prefers
// the highest applied index.
func LongestLog(c *core.Cluster) *core.Node {
	return greatest(c, nodesWhere(c, isRunning), compareLogs)
}

// greatest returns the maximum of the nodes according to compare, or nil if there are none. The lowest id wins a tie.
func greatest(c *core.Cluster, nodes nodeset.Set, compare func(a, b *core.Node) int) (best *core.Node) {
	for id := range nodes.All() {
		if n := nodeOf(c, id); best == nil || compare(n, best) > 0 {
			best = n
		}
	}
	return best
}

func compareLogs(a, b *core.Node) int {
	x, y := majority.LastID(a), majority.LastID(b)
	return cmp.Or(cmp.Compare(x.Term, y.Term), cmp.Compare(x.Index, y.Index), compareApplied(a, b))
}

func compareApplied(a, b *core.Node) int { return cmp.Compare(a.Applied(), b.Applied()) }
