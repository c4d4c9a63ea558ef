package logs

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// noteMixing notes a stream that has lines of this cluster, if it hides who wrote some of them.
func (an *analysis) noteMixing(s *stream) {
	if s.hidesWriters && !slices.Contains(an.mixedFiles, s.file) {
		an.mixedFiles = append(an.mixedFiles, s.file)
	}
	an.hidesStops = an.hidesStops || s.hidesStops
}

// isMixed reports whether a file has the lines of several members, and doesn't say who wrote some of them.
func (an *analysis) isMixed() bool { return len(an.mixedFiles) > 0 }

// dependsOnWriter reports whether a line with a known cause may be harmless, or only a symptom, depending on who wrote
// a line of a mixed file. For example, a connection to a member that was told to stop is bound to fail.
func (an *analysis) dependsOnWriter(f *fact.Fact) bool {
	hasIncidents := len(an.gaps)+len(an.absences)+len(an.leaderless)+len(an.pauses) > 0
	isUnattributed := an.isMixed() && f.Member == 0
	mayBeExplained := an.hidesStops || isUnattributed && hasIncidents
	switch row := f.Cause(); {
	case !mayBeExplained || row.Ends:
		return false
	case row.ID == cause.MemberRemoved: // That is also how a member ends that is removed on purpose.
		return true
	case row.Rank <= cause.Blocking && row.Peers != cause.Silent:
		return false
	}
	return f.Kind != fact.KnownSign && f.Kind != fact.SlowDisk && f.Kind != fact.ClockDiffers
}
