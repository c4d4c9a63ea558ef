package votes

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Tracker follows the elections of a run. The zero value is ready for a new run, and a copy is
// independent of the original.
type Tracker struct {
	recent     recentElections
	stalemates stalemates
}

// Observe must be called after every event. It returns the split vote that the event completes, if any.
func (t *Tracker) Observe(c *core.Cluster, effects core.Effects) Split {
	t.stalemates.count(c, effects)
	var split Split
	for _, fx := range effects {
		changed, ok := fx.(core.StateChanged)
		if !ok {
			continue
		}
		if e := t.recent.find(changed.Before.Term); e != nil && givesUp(changed) && e.isSplit(c, changed.Node) {
			e.split = true
			split = Split{Term: e.term, Last: changed.Node, Rivals: e.rivals.IDs()}
		}
		t.recent.record(c, changed)
		t.stalemates.record(changed)
	}
	return split
}

// Stalemates returns the number of stalemates since a node last became the leader.
func (t *Tracker) Stalemates() int { return t.stalemates.total }

// Winner returns the node that has won a term; 0 if none has, or if the term is forgotten.
func (t *Tracker) Winner(term core.Term) core.NodeID {
	if e := t.recent.find(term); e != nil {
		return core.NodeID(e.winner)
	}
	return 0
}

// HasCandidate reports whether a node is a candidate of the term now.
func HasCandidate(c *core.Cluster, term core.Term) bool {
	return slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool { return isCandidate(n, term) })
}

func isCandidate(n *core.Node, term core.Term) bool {
	return n.Up() && n.State().Role == core.Candidate && n.State().Term == term
}

// givesUp reports whether a candidate has stopped campaigning in its term, without winning or learning of a leader in
// that term.
func givesUp(fx core.StateChanged) bool {
	continues := fx.After.Role == core.Candidate || fx.After.Role == core.Leader || fx.After.Leader != 0
	return fx.Before.Role == core.Candidate && (fx.After.Term != fx.Before.Term || !continues)
}

// notYetVoted returns the nodes that can still cast a vote in a term. A crash undoes a vote that was not on disk yet.
func notYetVoted(c *core.Cluster, term core.Term) (nodes nodeset.Set) {
	for _, n := range c.Nodes() {
		vote := n.Disk().Vote()
		if n.Up() {
			vote.Term, vote.Node = n.State().Term, n.State().Vote
		}
		if vote.Term < term || vote.Term == term && vote.Node == 0 {
			nodes = nodes.With(n.ID())
		}
	}
	return nodes
}

// votersOf returns the voters in a candidate's own configuration, which decides whose votes count for it.
func votersOf(c *core.Cluster, candidate core.NodeID) membership.Voters {
	return membership.VotersOf(c.Nodes()[candidate-1].Membership())
}
