package reading

import (
	"cmp"

	"glassraft/core/logs/internal/fact"
)

// findMixedStreams sets Stream.Mixed where the lines of a process cannot all be from one member: they carry several
// member ids, or the only member appears as its own peer. It also marks a host that runs on a copy of another member's
// data directory, because that host logs the other member's id.
func (r *Logs) findMixedStreams() {
	writers := map[*Process]fact.ID{}
	owners := map[fact.ID]*Process{} // for each member id, the earliest process that also logged a name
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
		aboutConnection := f.IsConnectionLoss() || f.Kind == fact.PeerActive || f.Kind == fact.Unreachable
		if aboutConnection && f.Member == 0 && f.Peer != 0 {
			s := r.Streams[f.Stream]
			s.Mixed = s.Mixed || writers[r.ProcessOf(f)] == f.Peer
		}
	}
}

// changesWriterUnannounced reports whether the member id changes from one process to the next without a logged start.
// In that case the "new process" may really be another member's lines, because any line after a fatal error can begin a
// process. It also reports true if a host keeps its name but takes another member's id.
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
