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

// isPartOfRemoval reports whether a line is a normal effect of removing a running member: the member exits with an
// error, and its peers reject its last requests. It returns false for the same errors if the member is started again
// later.
func isPartOfRemoval(an *Cluster, f *fact.Fact) bool {
	// In an excerpt without any leader, the member's exit is probably what the user wants explained.
	if f.Sign == 0 || len(an.Leaderships) == 0 {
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

// IsLeaderRemoved reports whether a gap began with the removal of a running leader. A removed leader doesn't transfer
// leadership, so followers may not notice until their election timeout expires.
func (an *Cluster) IsLeaderRemoved(g *LeaderGap) bool {
	at := an.RemovedAt(g.Before.Leader)
	return at > 0 && at <= g.From+clockNoise && at > g.From-an.silenceMax()
}

// FollowsRemoval reports whether a gap is just the normal election after the leader was removed.
func (an *Cluster) FollowsRemoval(g *LeaderGap) bool {
	return g.Cause != CauseTransfer && g.After != nil && g.Length() < an.GracePeriod() && an.IsLeaderRemoved(g)
}
