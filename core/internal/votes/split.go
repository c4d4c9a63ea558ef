package votes

import (
	"slices"

	"glassraft/core"
)

// termsMax is the number of terms that a Tracker remembers. To forget a term can hide its split
// vote, but can't invent one: its votes are forgotten too, and a majority can't vote in it twice.
const termsMax = 16

// Tracker follows the elections of a run. The zero value is ready for a new run, and a copy is
// independent of the original.
type Tracker struct {
	elections [termsMax]election // at their term modulo termsMax
}

// election is what is known about the election of one term.
type election struct {
	term   core.Term
	votes  [core.NodesMax + 1]uint8 // by voter: the candidate; 0: none
	rivals [core.NodesMax + 1]bool  // by node: it was a candidate while another node was one
	winner uint8
	split  bool
}

// Split is a split vote. The zero value stands for none.
type Split struct {
	Term   core.Term
	Last   core.NodeID   // the candidate that gave up last
	Rivals []core.NodeID // sorted
}

// Observe must be called after every event. It returns the split vote that the event completes, if any.
func (t *Tracker) Observe(c *core.Cluster, effects core.Effects) Split {
	var split Split
	for _, fx := range effects {
		changed, ok := fx.(core.StateChanged)
		if !ok {
			continue
		}
		if e := t.find(changed.Before.Term); e != nil && GivesUp(changed) && e.isSplit(c, changed.Node) {
			e.split = true
			split = Split{Term: e.term, Last: changed.Node, Rivals: e.rivalIDs()}
		}
		t.record(c, changed)
	}
	return split
}

// Winner returns the node that has won a term; 0 if none has, or if the term is forgotten.
func (t *Tracker) Winner(term core.Term) core.NodeID {
	if e := t.find(term); e != nil {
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

// GivesUp reports whether a candidate has ended its campaign without a leader for that term.
func GivesUp(fx core.StateChanged) bool {
	continues := fx.After.Role == core.Candidate || fx.After.Role == core.Leader || fx.After.Leader != 0
	return fx.Before.Role == core.Candidate && (fx.After.Term != fx.Before.Term || !continues)
}

// find returns the election of a term, or nil.
func (t *Tracker) find(term core.Term) *election {
	if e := &t.elections[term%termsMax]; e.term == term {
		return e
	}
	return nil
}

// record notes a vote, the start of a campaign, or a win.
func (t *Tracker) record(c *core.Cluster, fx core.StateChanged) {
	before, after := fx.Before, fx.After
	votes := after.Vote != before.Vote || after.Term != before.Term
	wins := after.Role == core.Leader && before.Role != core.Leader
	if after.Vote == 0 || !votes && !wins {
		return
	}
	e := &t.elections[after.Term%termsMax]
	if e.term != after.Term {
		*e = election{term: after.Term}
	}
	e.votes[fx.Node] = uint8(after.Vote)
	switch after.Role {
	case core.Leader:
		e.winner = uint8(fx.Node)
	case core.Candidate:
		for _, other := range c.Nodes() {
			if other.ID() != fx.Node && isCandidate(other, after.Term) {
				e.rivals[fx.Node], e.rivals[other.ID()] = true, true
			}
		}
	}
}

// isSplit reports whether the votes have become split now that a candidate has given up. The voters
// are those of its configuration.
func (e *election) isSplit(c *core.Cluster, candidate core.NodeID) bool {
	if e.winner != 0 || e.split || !e.rivals[candidate] || HasCandidate(c, e.term) {
		return false
	}
	membership := c.Nodes()[candidate-1].Membership()
	// A vote that was not on disk yet is undone by a crash.
	votedForRival := func(n *core.Node) bool { return e.rivals[e.votes[n.ID()]] && !e.canVote(n) }
	return isMajority(c, membership, votedForRival) && !isMajority(c, membership, e.canVote)
}

func (e *election) canVote(n *core.Node) bool { return CanVote(n, e.term) }

// CanVote reports whether a node still has its vote for a term.
func CanVote(n *core.Node, term core.Term) bool {
	vote := n.Disk().Vote()
	if n.Up() {
		vote.Term, vote.Node = n.State().Term, n.State().Vote
	}
	return vote.Term < term || vote.Term == term && vote.Node == 0
}

// isMajority reports whether the nodes that match the predicate are a majority of each list of voters.
func isMajority(c *core.Cluster, m core.Membership, matches func(*core.Node) bool) bool {
	for _, voters := range [][]core.NodeID{m.Voters, m.Outgoing} {
		count := 0
		for _, n := range c.Nodes() {
			if slices.Contains(voters, n.ID()) && matches(n) {
				count++
			}
		}
		if len(voters) > 0 && 2*count <= len(voters) {
			return false
		}
	}
	return true
}

func (e *election) rivalIDs() []core.NodeID {
	var ids []core.NodeID
	for id, isRival := range e.rivals {
		if isRival {
			ids = append(ids, core.NodeID(id))
		}
	}
	return ids
}
