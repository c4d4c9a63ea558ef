package reading

import (
	"cmp"

	"glassraft/core/logs/internal/fact"
)

// findMixedStreams marks the streams in which the lines of one process cannot all be from one member: they name several
// writers, or the only writer appears as its own peer.
func (r *Logs) findMixedStreams() {
	writers := map[*Process]fact.ID{}
	for f := range r.Facts {
		if f.Member != 0 {
			s, p := r.Streams[f.Stream], r.ProcessOf(f)
			writers[p] = cmp.Or(writers[p], f.Member)
			s.Mixed = s.Mixed || writers[p] != f.Member
		}
	}
	for _, s := range r.Streams {
		s.Mixed = s.Mixed || s.changesWriterUnannounced(writers)
	}
	for f := range r.Facts {
		aboutConnection := f.IsBreak() || f.Kind == fact.PeerActive || f.Kind == fact.Unreachable
		if aboutConnection && f.Member == 0 && f.Peer != 0 {
			s := r.Streams[f.Stream]
			s.Mixed = s.Mixed || writers[r.ProcessOf(f)] == f.Peer
		}
	}
}

// changesWriterUnannounced reports whether a process that the stream doesn't show starting has another writer than an
// earlier one. After a fatal error, any line begins a new process, also that of another member.
func (s *Stream) changesWriterUnannounced(writers map[*Process]fact.ID) bool {
	var earlier fact.ID
	for i := range s.Processes {
		p := &s.Processes[i]
		writer := cmp.Or(writers[p], earlier)
		if earlier != 0 && writer != earlier && !p.HasStart {
			return true
		}
		earlier = writer
	}
	return false
}

// noteUnattributed notes a fact of a mixed stream that doesn't name its writer.
func (s *Stream) noteUnattributed(f *fact.Fact) {
	s.HidesWriters = s.HidesWriters || f.Kind != fact.Routine
	s.HidesStops = s.HidesStops || f.EndsProcess() || f.Kind == fact.Closing
}
