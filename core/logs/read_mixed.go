package logs

import (
	"cmp"

	"glassraft/core/logs/internal/fact"
)

// findMixedStreams marks the streams in which the lines of one process cannot all be from one member: they name several
// writers, or the only writer appears as its own peer.
func (r *logSet) findMixedStreams() {
	writers := map[*process]fact.ID{}
	for f := range r.facts {
		if f.Member != 0 {
			s, p := r.streams[f.Stream], r.processOf(f)
			writers[p] = cmp.Or(writers[p], f.Member)
			s.mixed = s.mixed || writers[p] != f.Member
		}
	}
	for _, s := range r.streams {
		s.mixed = s.mixed || s.changesWriterUnannounced(writers)
	}
	for f := range r.facts {
		aboutConnection := f.IsBreak() || f.Kind == fact.PeerActive || f.Kind == fact.Unreachable
		if aboutConnection && f.Member == 0 && f.Peer != 0 {
			s := r.streams[f.Stream]
			s.mixed = s.mixed || writers[r.processOf(f)] == f.Peer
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
	s.hidesStops = s.hidesStops || f.EndsProcess() || f.Kind == fact.Closing
}
