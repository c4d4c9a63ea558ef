package memstore

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// pageSize is the number of entries in a page. Replacing an entry copies up to one page, and so does a clone's first
// append.
const pageSize = 128

// pagedLog is a list of entries that never overwrites an element of a page, so clones and callers of SharedEntries can
// keep reading it. The zero value is an empty list.
type pagedLog struct {
	full [][]*raftpb.Entry // pages of pageSize entries
	tail []*raftpb.Entry   // the rest, up to pageSize entries
	// sharesFull is true if a clone may read the array of full.
	sharesFull bool
}

func (l *pagedLog) len() int { return len(l.full)*pageSize + len(l.tail) }

// page returns the page that holds the entry at position i.
func (l *pagedLog) page(i int) []*raftpb.Entry {
	if i/pageSize < len(l.full) {
		return l.full[i/pageSize]
	}
	return l.tail
}

func (l *pagedLog) at(i int) *raftpb.Entry { return l.page(i)[i%pageSize] }

// copyOf returns the entries at the positions [lo, hi) in a new slice.
func (l *pagedLog) copyOf(lo, hi int) []*raftpb.Entry {
	entries := make([]*raftpb.Entry, hi-lo)
	for i := lo; i < hi; {
		i += copy(entries[i-lo:], l.page(i)[i%pageSize:])
	}
	return entries
}

// share is like copyOf, but returns a part of a page if that holds all of the entries.
func (l *pagedLog) share(lo, hi int) []*raftpb.Entry {
	start, end := lo%pageSize, lo%pageSize+hi-lo
	if end > pageSize {
		return l.copyOf(lo, hi)
	}
	return l.page(lo)[start:end:end]
}

func (l *pagedLog) append(entries []*raftpb.Entry) {
	for len(entries) > 0 {
		if len(l.tail) == pageSize {
			l.full, l.tail = append(l.full, l.tail), make([]*raftpb.Entry, 0, pageSize)
		}
		count := min(len(entries), pageSize-len(l.tail))
		l.tail, entries = append(l.tail, entries[:count]...), entries[count:]
	}
}

// truncate keeps the first n entries, and no reference to the others.
func (l *pagedLog) truncate(n int) {
	pages := min(n/pageSize, len(l.full))
	l.tail = l.copyOf(pages*pageSize, n)
	if pages == len(l.full) {
		return
	}
	if l.sharesFull {
		l.full, l.sharesFull = slices.Clone(l.full), false
	}
	l.full = slices.Delete(l.full, pages, len(l.full))
}

// clone returns a list that shares all pages. It has no spare capacity, so only the original appends in place.
func (l *pagedLog) clone() pagedLog {
	l.sharesFull = true
	return pagedLog{full: slices.Clip(l.full), tail: slices.Clip(l.tail), sharesFull: true}
}
