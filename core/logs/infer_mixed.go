package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// findMixedStreams marks the streams in which the lines of one process cannot all be from one member: they name several
// writers, or the only writer appears as its own peer.
func (r *Reader) findMixedStreams() {
	writers := map[*process]fact.ID{}
	for f := range r.facts {
		if f.Member != 0 {
			s := r.streams[f.Stream]
			p := &s.processes[s.processAt(f.Line)]
			writers[p] = cmp.Or(writers[p], f.Member)
			s.mixed = s.mixed || writers[p] != f.Member
		}
	}
	for _, s := range r.streams {
		s.mixed = s.mixed || s.changesWriterUnannounced(writers)
	}
	for f := range r.facts {
		aboutConnection := isBreak(f) || f.Kind == fact.PeerActive || f.Kind == fact.Unreachable
		if aboutConnection && f.Member == 0 && f.Peer != 0 {
			s := r.streams[f.Stream]
			s.mixed = s.mixed || writers[&s.processes[s.processAt(f.Line)]] == f.Peer
		}
	}
}

// changesWriterUnannounced reports whether a process that the stream doesn't show starting has another writer than an
// earlier one. After a fatal error, any line begins a new process, also that of another member.
func (s *stream) changesWriterUnannounced(writers map[*process]fact.ID) bool {
	var earlier fact.ID
	for i := range s.processes {
		p := &s.processes[i]
		writer := cmp.Or(writers[p], earlier)
		if earlier != 0 && writer != earlier && !p.hasStart {
			return true
		}
		earlier = writer
	}
	return false
}

// noteUnattributed notes a fact of a mixed stream that doesn't name its writer.
func (s *stream) noteUnattributed(f *fact.Fact) {
	s.hidesWriters = s.hidesWriters || f.Kind != fact.Routine
	s.hidesStops = s.hidesStops || endsProcess(f) || f.Kind == fact.Closing
}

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

// showsReturnWithoutWriter is showsReturn for a line of a mixed file, which any member that has just started may have
// written. Without a line about an active peer, the lines about starts have been filtered out, too.
func (an *analysis) showsReturnWithoutWriter(contact *fact.Fact) bool {
	near := factsBetween(an.facts, contact.At-startupMax, contact.At+record.Second)
	isActive := func(f *fact.Fact) bool { return f.Kind == fact.PeerActive }
	isOtherStart := func(f *fact.Fact) bool {
		starts := f.Kind == fact.Started || f.Kind == fact.Launched
		return starts && f.Member != 0 && f.Member != contact.Peer
	}
	return slices.ContainsFunc(near, isActive) && !slices.ContainsFunc(near, isOtherStart)
}
