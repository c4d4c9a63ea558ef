package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// relatedClustersMax bounds the work of findRelatives, which compares each cluster with each other.
const relatedClustersMax = 200

// findRelatives sets Successor, predecessor, survivor and siblings for the etcd clusters. The clusters must be sorted
// by time.
func (s *survey) findRelatives() {
	all := slices.DeleteFunc(slices.Clone(s.clusters), func(an *Cluster) bool {
		return !isReportable(an) || an.Group().Program != record.Etcd
	})
	all = all[max(len(all)-relatedClustersMax, 0):]
	for _, next := range all {
		for _, old := range all {
			if old != next && next.Successor != old && isReplacedBy(old, next) {
				// If next is the older cluster, the members have only returned to it.
				if old.Successor = cmp.Or(old.Successor, next); old.Start < next.Start {
					next.predecessor = old
				}
			}
		}
	}
	for _, next := range all {
		for _, old := range all {
			if survivesRestore(old, next) {
				next.survivor = old
			}
		}
	}
	for _, an := range all {
		for _, other := range all {
			if other != an && an.Successor == nil && other.Successor == nil && areSiblings(an, other) {
				an.siblings = append(an.siblings, other)
			}
		}
	}
}

// isReplacedBy reports whether next has replaced old: some members of old have moved to next, and either the others had
// already stopped, or those that moved are a majority.
func isReplacedBy(old, next *Cluster) bool {
	moved, staying := 0, 0
	for _, m := range old.Members {
		if old.WasRemoved(m) {
			continue // It is free to join any cluster.
		}
		if slices.ContainsFunc(next.Members, m.continuesAs) {
			moved++
		} else if n := len(m.Processes); n > 0 && m.Processes[n-1].To > next.Start {
			staying++
		}
	}
	return moved > 0 && (staying == 0 || old.KnowsVoters && moved >= old.MembershipAt(old.End).Quorum())
}

// survivesRestore reports whether a cluster still has a leader and a majority after some of its members were restored into another.
func survivesRestore(old, next *Cluster) bool {
	wentOn := old.Successor == nil && old.Start < next.Start && next.Start < old.End
	if !wentOn || old.Final == nil || old.Final.Ended != nil || old.SpareVotersAt(old.End) < 0 {
		return false
	}
	keptID := func(f *fact.Fact) bool {
		m := old.ByID[f.Member]
		return f.IsRestoredStart() && m != nil && !m.HasLog && !old.WasRemoved(m)
	}
	return hasSplitOff(old, next) || slices.ContainsFunc(next.Facts, keptID)
}

// continuesAs reports whether next, a member of another cluster, is the same server as m at a later time.
func (m *Member) continuesAs(next *Member) bool {
	// A process without data may log the cluster of any peer that it asks, so require that it ran raft.
	hasRun := slices.ContainsFunc(next.Facts, func(f *fact.Fact) bool { return f.Kind.IsFromRaft() })
	if !hasRun || len(m.Processes) == 0 || len(next.Processes) == 0 || m.Processes[len(m.Processes)-1].To >= next.Processes[0].From {
		return false
	}
	if m.OwnName == "" || next.OwnName == "" {
		return m.ID == next.ID
	}
	return m.OwnName == next.OwnName && !differ(hostOf(m.Settings.PeerURLs), hostOf(next.Settings.PeerURLs))
}

// differ reports whether two settings are both known, and different.
func differ(a, b string) bool { return a != "" && b != "" && a != b }

// areSiblings reports whether two clusters stem from the same cluster, or have a member with the same id under
// different names.
func areSiblings(a, b *Cluster) bool {
	if a.predecessor != nil && a.predecessor == b.predecessor {
		return true
	}
	if a.survivor == b || b.survivor == a {
		return true
	}
	if hasSplitOff(a, b) || hasSplitOff(b, a) {
		return true
	}
	return slices.ContainsFunc(a.Members, func(m *Member) bool {
		twin := b.ByID[m.ID]
		return twin != nil && differ(m.OwnName, twin.OwnName)
	})
}

// hasSplitOff reports whether a member of old has been restored into next. A removed member counts only if the last
// membership of old comes from a forced restart.
func hasSplitOff(old, next *Cluster) bool {
	hasMoved := func(m *Member) bool {
		isFree := old.WasRemoved(m) && !old.MembershipAt(old.End).IsForced()
		return !isFree && slices.ContainsFunc(next.Members, m.continuesAs)
	}
	return slices.ContainsFunc(next.Facts, (*fact.Fact).IsRestoredStart) && slices.ContainsFunc(old.Members, hasMoved)
}

// fitsLifetime reports whether a line without a member id can belong to the cluster, judging by its time: it must not
// fall into the time of the cluster's predecessor or successor.
func fitsLifetime(an *Cluster, at record.Time) bool {
	isEarlier := an.predecessor != nil && at > 0 && at <= an.predecessor.End && at < an.Start
	isLater := an.Successor != nil && at >= an.Successor.Start && at > an.End
	return !isEarlier && !isLater
}
