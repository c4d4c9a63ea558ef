package core

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// writeBackStorage is the storage of a driver that acknowledges writes before they are durable
// (BreakAcknowledgedBeforeWrite). Reads also return the entries of pending writes, as they
// would from the operating system's page cache. A crash loses these entries.
type writeBackStorage struct{ nodeStorage }

// storage returns the node's disk, as raft sees it.
func (n *Node) storage() raft.Storage {
	d := nodeStorage{n.store, n}
	if n.hasBreak(BreakAcknowledgedBeforeWrite) {
		return writeBackStorage{d}
	}
	return d
}

// unwrittenEntries returns the entries in the append thread's pending writes.
func (n *Node) unwrittenEntries() []*raftpb.Entry {
	var entries []*raftpb.Entry
	for _, op := range n.appends.ops {
		if op.write.snapshot != nil {
			entries = nil
		}
		entries = spliceEntries(entries, op.Entries)
	}
	return entries
}

// spliceEntries appends entries to log, replacing everything from the index of their first entry on.
func spliceEntries(log, entries []*raftpb.Entry) []*raftpb.Entry {
	if len(entries) == 0 {
		return log
	}
	first := entries[0].GetIndex()
	if i := slices.IndexFunc(log, func(e *raftpb.Entry) bool { return e.GetIndex() >= first }); i >= 0 {
		log = log[:i]
	}
	return append(slices.Clip(log), entries...)
}

func (d writeBackStorage) LastIndex() (uint64, error) {
	if entries := d.node.unwrittenEntries(); len(entries) > 0 {
		return entries[len(entries)-1].GetIndex(), nil
	}
	return d.nodeStorage.LastIndex()
}

func (d writeBackStorage) Term(index uint64) (uint64, error) {
	entries := d.node.unwrittenEntries()
	if len(entries) == 0 || index < entries[0].GetIndex() {
		return d.nodeStorage.Term(index)
	}
	if at := index - entries[0].GetIndex(); at < uint64(len(entries)) {
		return entries[at].GetTerm(), nil
	}
	return 0, raft.ErrUnavailable
}

// Entries ignores the size limit if there are unwritten entries, because raft accepts more
// than it asked for.
func (d writeBackStorage) Entries(lo, hi, maxSizeBytes uint64) ([]*raftpb.Entry, error) {
	entries := d.node.unwrittenEntries()
	if len(entries) == 0 || hi <= entries[0].GetIndex() {
		return d.nodeStorage.Entries(lo, hi, maxSizeBytes)
	}
	first := entries[0].GetIndex()
	if hi > first+uint64(len(entries)) {
		return nil, raft.ErrUnavailable
	}
	if lo >= first {
		return slices.Clone(entries[lo-first : hi-first]), nil
	}
	written, err := d.nodeStorage.Entries(lo, first, maxSizeBytes)
	if err != nil || uint64(len(written)) < first-lo {
		return written, err
	}
	return append(written, entries[:hi-first]...), nil
}
