package memstore

import (
	"fmt"

	"go.etcd.io/raft/v3"
)

// Compact drops the entry at index and all earlier ones (Raft paper §7). The
// caller must have applied them and called Advance, because until then raft may
// still read them, and panics if they are gone. With AsyncStorageWrites, raft
// must have stepped the MsgStorageApplyResp instead. The caller must also have a
// snapshot for nodes that still need the entries. Within the log, Compact does
// the same as PurgeTo. It is a method of raft.MemoryStorage.
//
// It returns raft.ErrCompacted if index has been purged already, and an error
// that wraps ErrOutOfRange if index is beyond the last entry. Either way,
// nothing changes.
func (s *Store) Compact(index uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case Index(index) <= s.purged.Index:
		return raft.ErrCompacted
	case Index(index) > s.lastIndex():
		return fmt.Errorf("memstore: compact %d: %w: last index is %d", index, ErrOutOfRange, s.lastIndex())
	}
	s.purge(LogID{Term: s.term(Index(index)), Index: Index(index)})
	return nil
}

// PurgeTo drops the entry id and all earlier ones, like Compact, but id may be
// beyond the last entry. The log is then empty and continues after id, as it
// must when a snapshot is installed (Raft paper §7, figure 13). The snapshot
// itself doesn't change. Purging to the same id again does nothing, so a purge
// can be repeated after a crash.
//
// On an error nothing changes. The error wraps raft.ErrCompacted if id is
// before the last purged entry. It wraps ErrConflict if the log has another
// term at id's index; truncate the conflicting entry first. It also wraps
// ErrConflict if id is beyond the log and its term is lower than that of the
// last purged entry. Its term may be lower than that of the last entry, though:
// that entry may never have been committed, and a later leader may have
// committed an older term's entry at a higher index.
func (s *Store) PurgeTo(id LogID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case id.Index < s.purged.Index:
		return fmt.Errorf("memstore: purge to %v: %w: purged up to %v", id, raft.ErrCompacted, s.purged)
	case id.Index > s.lastIndex():
		if id.Term < s.purged.Term {
			return fmt.Errorf("memstore: purge to %v: %w: purged up to %v", id, ErrConflict, s.purged)
		}
	case id.Term != s.term(id.Index):
		return fmt.Errorf("memstore: purge to %v: %w, which has term %d there", id, ErrConflict, s.term(id.Index))
	}
	s.purge(id)
	return nil
}

// purge drops the entry id and all earlier ones. The caller must hold the lock, and id must
// not be before the last purged entry.
func (s *Store) purge(id LogID) {
	dropped := min(uint64(id.Index-s.purged.Index), uint64(s.entries.len()))
	// Copy the rest to new pages: the old ones would keep dropped entries alive.
	rest := s.entries.copyOf(int(dropped), s.entries.len())
	s.entries = pagedLog{}
	s.entries.append(rest)
	s.lineage = new(Lineage)
	s.purged = id
	s.publishBounds()
}
