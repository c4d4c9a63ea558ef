package reading

import (
	"cmp"

	"glassraft/core/logs/internal/fact"
)

// findMixedStreams marks the streams in which the lines of one process cannot all be from one member: they name several
// writers, or the only writer appears as its own peer. A host with a copy of another's data folder counts too: its id misleads.
func (r *Logs) findMixedStreams() {
	writers := map[*Process]fact.ID{}
	owners := map[fact.ID]*Process{} // the earliest process with each id and a name
	for f := range r.Facts {
		if f.Member != 0 {
			s, p := r.Streams[f.Stream], r.ProcessOf(f)
			writers[p] = cmp.Or(writers[p], f.Member)
			s.Mixed = s.Mixed || writers[p] != f.Member
			if owner := owners[f.Member]; p.Name != "" && (owner == nil || p.From < owner.From) {
				owners[f.Member] = p
			}
		}
	}
	for _, s := range r.Streams {
		s.Mixed = s.Mixed || s.changesWriterUnannounced(writers, owners)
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
// It also reports whether a host keeps its name but takes the id of another.
func (s *Stream) changesWriterUnannounced(writers map[*Process]fact.ID, owners map[fact.ID]*Process) bool {
	var earlier fact.ID
	for i := range s.Processes {
		p := &s.Processes[i]
		writer := cmp.Or(writers[p], earlier)
		keepsName := i > 0 && p.Name != "" && p.Name == s.Processes[i-1].Name
		isCopy := keepsName && !p.restored && cmp.Or(owners[writer], p).Name != p.Name
		changes := earlier != 0 && writer != earlier
		if changes && (!p.HasStart || isCopy) {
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
