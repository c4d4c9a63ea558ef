package logs

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// removedAt returns when a member, which may be nil, left the membership for good. It returns 0 if the logs don't show that.
func (an *analysis) removedAt(m *member) record.Time {
	for i := len(an.memberships) - 1; m != nil && i > 0 && !an.memberships[i].has(m.id); i-- {
		if an.memberships[i-1].has(m.id) {
			return an.memberships[i].at
		}
	}
	return 0
}

// isPartOfRemoval reports whether a line belongs to the normal removal of a running member: that ends with an error, and its peers
// turn away its last calls. The lines of a later start don't.
func (an *analysis) isPartOfRemoval(f *fact.Fact) bool {
	if f.Sign == 0 || len(an.leaderships) == 0 { // In an excerpt, the end of the member is what the reader asks about.
		return false
	}
	isNear := func(m *member, limit record.Time) bool {
		at := an.removedAt(m)
		return at > 0 && (an.timeOf(f)-at).Abs() <= limit
	}
	switch f.Cause().ID {
	case cause.MemberRemoved:
		m := an.byID[f.Member]
		if !isNear(m, an.gracePeriod()) {
			return false
		}
		p := m.processUntil(an.timeOf(f))
		return p != nil && p.from < an.removedAt(m)
	case cause.RemovedPeerCalls:
		return slices.ContainsFunc(an.members, func(m *member) bool { return (f.Peer == 0 || f.Peer == m.id) && isNear(m, an.electionTimeout) })
	}
	return false
}

// isLeaderRemoved reports whether a gap began with the removal of a running leader, which hands over to nobody. A follower may only
// notice that when its election timeout is over.
func (an *analysis) isLeaderRemoved(g *leaderGap) bool {
	at := an.removedAt(g.before.leader)
	return at > 0 && at <= g.from+clockNoise && at > g.from-an.silenceMax()
}

// followsRemoval reports whether a gap is only the election after such a removal.
func (an *analysis) followsRemoval(g *leaderGap) bool {
	return g.cause != causeTransfer && g.after != nil && g.length() < an.gracePeriod() && an.isLeaderRemoved(g)
}
