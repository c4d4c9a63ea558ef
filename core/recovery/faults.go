package recovery

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
)

// These are the library's known faults that cost progress, by their headings in docs/library-faults.md. Saved searches count runs
// under keys that are made from them.
const (
	longestAtRemoved = "The longest log is at a removed voter"
	longestAtLearner = "The longest log is at a promoted learner"
	readAtLastVoter  = "A read waits at the last voter"
	droppedLeave     = "A transfer keeps the configuration joint"
	laterTerm        = "A member with a later term ignores the leader"
	aheadInTerms     = "A voter with an old configuration stays ahead in terms"
)

// Faults returns the values that Verdict.Fault can have.
func Faults() []string {
	return []string{longestAtRemoved, longestAtLearner, readAtLastVoter, droppedLeave, laterTerm, aheadInTerms}
}

// faultBehind returns the known fault that explains why a requirement is missed, or "". A symptom is never enough, because a new bug
// can have the same one. So it asks whether the logs, terms and configurations leave a correct node no way out.
func (p *phase) faultBehind(l lack) string {
	leader := p.leader()
	switch {
	case leader == nil:
		return p.whyNobodyWins()
	case l.Requirement == leaves && p.past.LeaveBlocked == past.LastID(leader):
		return droppedLeave
	case l.Requirement == follows && p.ignoresLeader(p.node(l.node), leader):
		return laterTerm
	case l.Requirement == reads && leader.UnconfirmedReads() > 0 && p.membersUnder(leader) == nodeset.Of(leader.ID()):
		return readAtLastVoter
	}
	return ""
}

// ignoresLeader reports whether a member has a later term than the leader, and tells no member: it neither answers the leader nor asks
// one of them for a vote.
func (p *phase) ignoresLeader(n, leader *core.Node) bool {
	answers := n.Options().PreVote || n.Options().CheckQuorum
	asksMember := isVoter(n) && votersOf(n).All().Without(n.ID())&p.membersUnder(leader) != 0
	return n.State().Term > leader.State().Term && !answers && !asksMember
}

func votersOf(n *core.Node) membership.Voters { return membership.VotersOf(n.Membership()) }

func isVoter(n *core.Node) bool { return votersOf(n).All().Has(n.ID()) }

func compareLogs(a, b *core.Node) int {
	x, y := past.LastID(a), past.LastID(b)
	return cmp.Or(cmp.Compare(x.Term, y.Term), cmp.Compare(x.Index, y.Index))
}

func (p *phase) running() nodeset.Set { return p.healthy &^ p.retired }

// supportersOf returns the nodes that run and whose logs let them vote for a node.
func (p *phase) supportersOf(n *core.Node) (supporters nodeset.Set) {
	for id := range p.running().All() {
		if compareLogs(p.node(id), n) <= 0 {
			supporters = supporters.With(id)
		}
	}
	return supporters
}

// contenders returns the nodes that could win an election, judged by the logs and by their own configurations.
func (p *phase) contenders() (all []*core.Node) {
	for id := range p.running().All() {
		if n := p.node(id); isVoter(n) && votersOf(n).IsQuorum(p.supportersOf(n)) {
			all = append(all, n)
		}
	}
	return all
}

// isOutrun reports whether a contender needs votes from nodes that don't know it, and keep campaigning in terms at least as high.
func (p *phase) isOutrun(n *core.Node) bool {
	supporters := p.supportersOf(n)
	for id := range supporters.All() {
		other := p.node(id)
		campaignsElsewhere := isVoter(other) && !other.Options().PreVote && !votersOf(other).All().Has(n.ID())
		if campaignsElsewhere && other.State().Term >= n.State().Term {
			supporters = supporters.Without(id)
		}
	}
	return !votersOf(n).IsQuorum(supporters)
}

// longestLog returns the node that runs and has the most recent log, and among those has applied the most.
func (p *phase) longestLog() (best *core.Node) {
	for id := range p.running().All() {
		if n := p.node(id); best == nil || cmp.Or(compareLogs(n, best), cmp.Compare(n.Applied(), best.Applied())) > 0 {
			best = n
		}
	}
	return best
}

// whyNobodyWins returns the known fault that keeps every node from being elected, or "".
func (p *phase) whyNobodyWins() string {
	if contenders := p.contenders(); len(contenders) > 0 {
		for _, n := range contenders {
			if !p.isOutrun(n) {
				return ""
			}
		}
		return aheadInTerms
	}
	switch best := p.longestLog(); {
	case isVoter(best):
		return ""
	case membership.IsVoter(p.past.Newest, best.ID()):
		return longestAtLearner
	}
	return longestAtRemoved
}
