package memstore

import (
	"fmt"
	"strconv"
)

// NodeID identifies a node of a cluster. It is never 0, which means "no node" in etcd/raft
// (raft.None). Node 1 is displayed as "S1".
type NodeID uint64

// String returns the node's name as the Raft paper writes it, such as "S1", or
// "none" for 0.
func (id NodeID) String() string {
	if id == 0 {
		return "none"
	}
	return "S" + strconv.FormatUint(uint64(id), 10)
}

// Term is a Raft term, the logical time of elections (Raft paper §5.1).
type Term uint64

// Index is the position of an entry in a log, from 1.
type Index uint64

// LogID identifies an entry: if two logs have an entry with the same LogID, it
// is the same entry, and so are all entries before it (Log Matching, Raft paper
// §5.3). The zero LogID is the position before the first entry.
type LogID struct {
	Term  Term  `json:"term"`
	Index Index `json:"index"`
}

// String returns the term and index as etcd/raft prints them, such as "2/7".
func (id LogID) String() string { return fmt.Sprintf("%d/%d", id.Term, id.Index) }

// Vote is what a node must remember across restarts: the highest term it has
// seen, and its vote in that term (Term and Vote of raftpb.HardState).
type Vote struct {
	Term Term
	Node NodeID // 0 if it has not voted in Term
}
