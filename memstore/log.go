package memstore

import (
	"fmt"
	"math"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// FirstIndex returns the index after the last purged entry. It is the first
// entry's index, or will be if the log is empty. The error is always nil. It
// implements raft.Storage.
func (s *Store) FirstIndex() (uint64, error) { return s.purgedIndex.Load() + 1, nil }

// LastIndex returns the index of the last entry, or of the last purged entry if
// the log is empty. The error is always nil. It implements raft.Storage.
func (s *Store) LastIndex() (uint64, error) { return s.endIndex.Load(), nil }

// LogState returns the last purged entry, which is zero if there is none, and
// the last entry of the log. If the log is empty, they are the same. Unlike the
// results of FirstIndex and LastIndex, both are always from the same moment.
//
// Invariant: purged.Index <= last.Index
func (s *Store) LogState() (purged, last LogID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	index := s.lastIndex()
	return s.purged, LogID{Term: s.term(index), Index: index}
}

// Lineage returns a token that changes whenever an entry is dropped or replaced.
func (s *Store) Lineage() *Lineage {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lineage
}

// Term returns the term of the entry at index. It also knows the term of the
// last purged entry, which raft needs to match another node's log (prevLogTerm,
// Raft paper §5.3). It returns raft.ErrCompacted for earlier entries and
// raft.ErrUnavailable after the last one. It implements raft.Storage.
func (s *Store) Term(index uint64) (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case Index(index) < s.purged.Index:
		return 0, raft.ErrCompacted
	case Index(index) > s.lastIndex():
		return 0, raft.ErrUnavailable
	}
	return uint64(s.term(Index(index))), nil
}

// Entries returns the entries in [lo, hi), or as many of them as fit into
// maxSizeBytes when encoded, but at least one. The caller owns the slice, but
// must not modify the entries. It implements raft.Storage.
//
// It returns raft.ErrCompacted if lo has been purged. It returns
// raft.ErrUnavailable if hi is more than one beyond the last index or the log
// is empty, even if lo equals hi. It returns ErrInverted if lo is greater than
// hi.
func (s *Store) Entries(lo, hi, maxSizeBytes uint64) ([]*raftpb.Entry, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	start, end, err := s.entryRange(lo, hi, maxSizeBytes)
	if err != nil {
		return nil, err
	}
	return s.entries.copyOf(start, end), nil
}

// SharedEntries is like Entries, but usually does not copy a short slice. The caller may
// append to it, but must not write into it. The store never changes it either.
func (s *Store) SharedEntries(lo, hi, maxSizeBytes uint64) ([]*raftpb.Entry, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	start, end, err := s.entryRange(lo, hi, maxSizeBytes)
	if err != nil {
		return nil, err
	}
	return s.entries.share(start, end), nil
}

// entryRange returns the positions in s.entries of the part of the log that Entries
// describes. The caller holds the lock.
func (s *Store) entryRange(lo, hi, maxSizeBytes uint64) (start, end int, err error) {
	switch {
	case Index(lo) <= s.purged.Index:
		return 0, 0, raft.ErrCompacted
	case s.entries.len() == 0 || hi > uint64(s.lastIndex())+1:
		return 0, 0, raft.ErrUnavailable
	case lo > hi:
		return 0, 0, fmt.Errorf("memstore: entries [%d,%d): %w: the first index must not exceed the second", lo, hi, ErrInverted)
	}
	offset := uint64(s.purged.Index) + 1
	start, end = int(lo-offset), int(hi-offset)
	return start, s.limitBySize(start, end, maxSizeBytes), nil
}

// limitBySize returns the end of the longest prefix of the positions [start, end) that fits into
// maxSizeBytes when encoded. The prefix has at least one entry if there are any.
func (s *Store) limitBySize(start, end int, maxSizeBytes uint64) int {
	// Measuring entries is slow, so skip it if it can't change the result.
	// math.MaxUint64 is how raft asks for "no limit".
	if end-start == 1 || maxSizeBytes == math.MaxUint64 {
		return end
	}
	var sizeBytes uint64
	for i := start; i < end; i++ {
		sizeBytes += uint64(proto.Size(s.entries.at(i)))
		if sizeBytes > maxSizeBytes && i > start {
			return i
		}
	}
	return end
}

// Append writes entries with consecutive indexes. They replace all entries from
// their first index on, because a follower must drop entries that conflict with
// the leader's (Raft paper §5.3). Entries at purged indexes are ignored. Terms
// are not checked. The caller keeps the slice, but must no longer modify the
// entries. It is a method of raft.MemoryStorage.
//
// It returns ErrMalformed, ErrGap or ErrFixedMembers, and then changes nothing.
func (s *Store) Append(entries []*raftpb.Entry) error {
	if err := checkConsecutive(entries); err != nil {
		return err
	}
	if len(entries) == 0 {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()

	first, last := Index(entries[0].GetIndex()), Index(entries[len(entries)-1].GetIndex())
	if last <= s.purged.Index {
		return nil
	}
	if first <= s.purged.Index {
		entries = entries[s.purged.Index-first+1:]
		first = s.purged.Index + 1
	}
	// Written without lastIndex()+1, which could overflow.
	if first-1 > s.lastIndex() {
		return fmt.Errorf("memstore: append at %d: %w: last index is %d", first, ErrGap, s.lastIndex())
	}
	if err := s.checkAdditions(entries); err != nil {
		return err
	}
	s.truncateFrom(first)
	if s.borrowsLineage { // The original may append other entries.
		s.lineage, s.borrowsLineage = new(Lineage), false
	}
	s.entries.append(entries)
	s.endIndex.Store(uint64(last)) // purgedIndex is unchanged, so there is no need for publishBounds
	return nil
}

func checkConsecutive(entries []*raftpb.Entry) error {
	for i, entry := range entries {
		switch {
		case entry == nil:
			return fmt.Errorf("memstore: append: %w: entry %d of %d is nil", ErrMalformed, i+1, len(entries))
		case entry.GetIndex() == 0:
			return fmt.Errorf("memstore: append: %w: entry %d of %d has index 0, the least is 1", ErrMalformed, i+1, len(entries))
		case entry.GetIndex()-entries[0].GetIndex() != uint64(i):
			return fmt.Errorf("memstore: append: %w: entry %d of %d has index %d, after %d",
				ErrMalformed, i+1, len(entries), entry.GetIndex(), entries[i-1].GetIndex())
		}
	}
	return nil
}

// TruncateFrom drops the entry at index and all later ones, if there are any.
// It simulates a log whose end was torn off. If index has been purged, it
// returns an error that wraps raft.ErrCompacted and changes nothing: such an
// entry was committed and cannot be taken back.
func (s *Store) TruncateFrom(index Index) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if index <= s.purged.Index {
		return fmt.Errorf("memstore: truncate from %d: %w: purged up to %d", index, raft.ErrCompacted, s.purged.Index)
	}
	s.truncateFrom(index)
	s.publishBounds()
	return nil
}

// The callers of the methods below hold the lock.

// truncateFrom drops the entry at index and all later ones. The index must not have been purged.
func (s *Store) truncateFrom(index Index) {
	keep := uint64(index - s.purged.Index - 1)
	if keep < uint64(s.entries.len()) {
		s.entries.truncate(int(keep))
		s.lineage = new(Lineage)
	}
}

// publishBounds updates the atomic copies of the log's bounds, and must be called after a
// change of the log. FirstIndex and LastIndex may each see the value from before or after
// the change; only LogState is consistent.
func (s *Store) publishBounds() {
	s.endIndex.Store(uint64(s.lastIndex()))
	s.purgedIndex.Store(uint64(s.purged.Index))
}

func (s *Store) lastIndex() Index { return s.purged.Index + Index(s.entries.len()) }

// term returns the term at an index, which must be that of the last purged entry or of an entry in the log.
func (s *Store) term(index Index) Term {
	if index == s.purged.Index {
		return s.purged.Term
	}
	return Term(s.entries.at(int(index - s.purged.Index - 1)).GetTerm())
}
