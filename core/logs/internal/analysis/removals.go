package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// RemovedAt returns when a member, which may be nil, left the membership for good. It returns 0 if the logs don't show that.
func (an *Cluster) RemovedAt(m *Member) record.Time {
	for i := len(an.Memberships) - 1; m != nil && i > 0 && !an.Memberships[i].has(m.ID); i-- {
		if an.Memberships[i-1].has(m.ID) {
			return an.Memberships[i].At
		}
	}
	return 0
}

// isPartOfRemoval reports whether a line belongs to the normal removal of a running member: that ends with an error, and its peers
// turn away its last calls. The lines of a later start don't.
func isPartOfRemoval(an *Cluster, f *fact.Fact) bool {
	if f.Sign == 0 || len(an.Leaderships) == 0 { // In an excerpt, the end of the member is what the reader asks about.
		return false
	}
	isNear := func(m *Member, limit record.Time) bool {
		at := an.RemovedAt(m)
		return at > 0 && (an.TimeOf(f)-at).Abs() <= limit
	}
	switch f.Cause().ID {
	case cause.MemberRemoved:
		m := an.ByID[f.Member]
		if !isNear(m, an.GracePeriod()) {
			return false
		}
		p := m.processAtOrAfter(an.TimeOf(f))
		return p != nil && p.From < an.RemovedAt(m)
	case cause.RemovedPeerCalls:
		return slices.ContainsFunc(an.Members, func(m *Member) bool { return (f.Peer == 0 || f.Peer == m.ID) && isNear(m, an.ElectionTimeout) })
	}
	return false
}

// IsLeaderRemoved reports whether a gap began with the removal of a running leader, which hands over to nobody. A follower may only
// notice that when its election timeout is over.
func (an *Cluster) IsLeaderRemoved(g *LeaderGap) bool {
	at := an.RemovedAt(g.Before.Leader)
	return at > 0 && at <= g.From+clockNoise && at > g.From-an.silenceMax()
}

// FollowsRemoval reports whether a gap is only the election after such a removal.
func (an *Cluster) FollowsRemoval(g *LeaderGap) bool {
	return g.Cause != CauseTransfer && g.After != nil && g.Length() < an.GracePeriod() && an.IsLeaderRemoved(g)
}
