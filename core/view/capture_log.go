package view

import (
	"math"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/memstore"
)

// A log can be long, but most events change only its end. So a frame reuses the unchanged entries of the previous
// frame. As long as a disk's memstore.Lineage stays the same, its log has only grown, so the entries that were read
// from it need no comparison. Neither do the unsaved entries while the disk stands still and raft only appends to
// them. All other entries are compared one by one.

// captureLog captures a node's log. previous may be a log of any other frame, because
// captureLog checks which of its entries are unchanged. If inPlace is set, the new log may
// overwrite the entries of previous, which must not be read afterwards.
func captureLog(n *core.Node, previous *Log, inPlace bool) Log {
	disk := n.Disk()
	purged, last := disk.LogState()
	log := Log{Compacted: purged, lineage: disk.Lineage()}
	log.Snapshot.ID, log.Snapshot.Bytes = disk.SnapshotSize()
	end := last.Index + 1
	unsaved := n.Unsaved()
	if len(unsaved) > 0 {
		end = core.Index(unsaved[0].GetIndex())
	}
	if end > last.Index+1 {
		// The unsaved entries follow a snapshot that is not on disk either. Until the
		// snapshot is written, show the log that a crash would leave.
		end, unsaved = last.Index+1, nil
	}
	end = max(end, purged.Index+1)
	log.fromDisk, log.diskEnd = end-1, last.Index
	if len(unsaved) > 0 {
		log.unsaved = unsaved[:0]
	}
	total := int(log.fromDisk-purged.Index) + len(unsaved)

	unchanged := 0 // number of leading entries of previous that are unchanged
	if previous.lineage == log.lineage && previous.Compacted == purged {
		unchanged = int(min(previous.fromDisk, log.fromDisk) - purged.Index)
		if log.hasSameUnsaved(previous) && total >= len(previous.Entries) {
			unchanged, unsaved = len(previous.Entries), unsaved[len(previous.Entries)-unchanged:]
		}
	}
	runs := previous.runs
	list := newEntryBuilder(previous, purged.Index, unchanged, total)
	list.exclusive = list.exclusive || inPlace
	for _, e := range readEntries(disk, purged.Index+core.Index(unchanged)+1, end) {
		list.add(e, true)
	}
	for _, e := range unsaved {
		list.add(e, isOnDisk(disk, entryID(e)))
	}
	log.Entries = list.result()
	log.runs = extendTermRuns(runs, unchanged, log.Entries)
	return log
}

// hasSameUnsaved reports whether the disk has written nothing since another log was captured, and raft's unsaved entries
// begin at the same address. raft never overwrites their array.
func (l Log) hasSameUnsaved(other *Log) bool {
	if l.unsaved == nil || other.unsaved == nil {
		return false
	}
	return l.diskEnd == other.diskEnd && &l.unsaved[:1][0] == &other.unsaved[:1][0]
}

// captureRaftLog captures the log that raft uses after it has accepted a snapshot that is not on disk yet.
func captureRaftLog(snapshot *raftpb.Snapshot, n *core.Node) *Log {
	meta := snapshot.GetMetadata()
	id := core.LogID{Term: core.Term(meta.GetTerm()), Index: core.Index(meta.GetIndex())}
	log := &Log{Snapshot: Snapshot{id, len(snapshot.GetData())}, Compacted: id, Entries: []Entry{}}
	for _, e := range n.Unsaved() {
		if e.GetIndex() == uint64(log.Last().Index)+1 {
			log.Entries = append(log.Entries, EntryOf(e))
		}
	}
	return log
}

// WithRaftLog returns the node with the log that raft currently uses. Usually that is n itself. If raft has accepted a
// leader's snapshot that is not on disk yet, it is a copy of n whose Log consists of that snapshot and the entries
// after it.
func (n *Node) WithRaftLog() *Node {
	if n.raftLog == nil {
		return n
	}
	own := *n
	own.Log, own.raftLog = *n.raftLog, nil
	return &own
}

// readEntries returns the entries on a disk from first up to, but not including, end.
func readEntries(disk *memstore.Store, first, end core.Index) []*raftpb.Entry {
	if first >= end {
		return nil
	}
	entries, err := disk.Entries(uint64(first), uint64(end), math.MaxUint64)
	if err != nil {
		panic("invariant: a disk holds what it says it holds: " + err.Error())
	}
	return entries
}

// entryBuilder builds the entries of a log from those of another frame. While the entries are
// the same, both frames share one array. New entries go into the free space at the end of
// that array, which no frame uses. If an entry differs, the list moves to a new array.
type entryBuilder struct {
	previous  []Entry // the other frame's entries
	entries   []Entry
	exclusive bool // true if no other frame shares the array of entries, so it may be overwritten
	total     int  // the final number of entries
}

// newEntryBuilder returns a builder for a log that is compacted up to index. unchanged is the number of leading entries
// that can be taken from previous, and total is the final number of entries.
func newEntryBuilder(previous *Log, index core.Index, unchanged, total int) *entryBuilder {
	l := &entryBuilder{total: total}
	compacted := index - previous.Compacted.Index
	if index >= previous.Compacted.Index && compacted <= core.Index(len(previous.Entries)) {
		l.previous = previous.Entries[compacted:]
		l.entries = l.previous[:unchanged]
	}
	if index != previous.Compacted.Index {
		l.reallocate() // otherwise the shared array would keep compacted entries in memory
	}
	return l
}

// reallocate copies the entries to a new array with room to grow.
func (l *entryBuilder) reallocate() {
	const growth = 4 // grow by a quarter
	entries := make([]Entry, len(l.entries), l.total+l.total/growth+1)
	copy(entries, l.entries)
	l.entries, l.exclusive = entries, true
}

// add appends an entry.
func (l *entryBuilder) add(raw *raftpb.Entry, onDisk bool) {
	at := len(l.entries)
	var v Entry
	if at < len(l.previous) && l.previous[at].matches(raw) {
		v = l.previous[at]
		if v.OnDisk == onDisk && !l.exclusive {
			l.entries = l.previous[:at+1]
			return
		}
	} else {
		v = EntryOf(raw)
	}
	v.OnDisk = onDisk
	if !l.exclusive && !l.nextIsUnused() {
		l.reallocate()
	}
	l.entries = append(l.entries, v)
}

// nextIsUnused reports whether no frame uses the array's next element. Unused elements are zero,
// while every real entry has a log index above 0.
func (l *entryBuilder) nextIsUnused() bool {
	at := len(l.entries)
	return cap(l.entries) > at && l.entries[:at+1][at].ID.Index == 0
}

// result returns the entries. It never returns nil.
func (l *entryBuilder) result() []Entry {
	if len(l.entries) == 0 {
		return []Entry{}
	}
	return l.entries
}

// matches reports whether capturing raw would result in the same entry. It may return
// false even if it would: only ordinary requests and no-ops are compared.
func (v *Entry) matches(raw *raftpb.Entry) bool {
	if v.ID != entryID(raw) || raw.GetType() != raftpb.EntryNormal {
		return false
	}
	data := raw.GetData()
	switch v.Kind {
	case KindNoOp:
		return len(data) == 0
	case KindRequest:
		return len(data) > 0 && v.Text == string(data) && v.Label != unreadableLabel
	}
	return false
}

// isOnDisk reports whether an entry is on disk. raft may not know that yet: with
// asynchronous writes, it ignores acknowledgements from an earlier term (see
// newStorageAppendRespMsg in raft).
func isOnDisk(disk *memstore.Store, id core.LogID) bool {
	purged, last := disk.LogState()
	if id.Index <= purged.Index || id.Index > last.Index {
		return false
	}
	term, err := disk.Term(uint64(id.Index))
	if err != nil {
		panic("invariant: a disk holds what it says it holds: " + err.Error())
	}
	return core.Term(term) == id.Term
}
