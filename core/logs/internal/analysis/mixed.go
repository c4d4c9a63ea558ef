package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
)

// noteMixing updates MixedFiles and HidesStops for a stream that has lines of this cluster.
func noteMixing(an *Cluster, s *reading.Stream) {
	if s.HidesWriters && !slices.Contains(an.MixedFiles, s.File) {
		an.MixedFiles = append(an.MixedFiles, s.File)
	}
	an.HidesStops = an.HidesStops || s.HidesStops
}

// IsMixed reports whether a file has the lines of several members, and doesn't say who wrote some of them.
func (an *Cluster) IsMixed() bool { return len(an.MixedFiles) > 0 }

// dependsOnWriter reports whether a sign can't be trusted because a stream is mixed: if the writers of all lines were
// known, an incident might explain it. For example, a connection to a member that was told to stop is bound to fail.
func dependsOnWriter(an *Cluster, f *fact.Fact) bool {
	hasIncidents := len(an.Gaps)+len(an.Absences)+len(an.Leaderless)+len(an.pauses) > 0
	isUnattributed := an.IsMixed() && f.Member == 0
	mayBeExplained := an.HidesStops || isUnattributed && hasIncidents
	switch row := f.Cause(); {
	case !mayBeExplained || row.EndsTopic:
		return false
	case row.ID == cause.MemberRemoved: // A member that is removed on purpose exits with the same error.
		return true
	case row.Rank <= cause.Blocking && row.Peers != cause.Silent:
		return false
	}
	return f.Kind != fact.KnownSign && f.Kind != fact.SlowDisk && f.Kind != fact.ClockDiffers
}
