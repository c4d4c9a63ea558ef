// Package memstore is one node's disk: a raft.Storage that lives in memory.
//
// [New] makes a [Store], which you pass to raft as Config.Storage. Save each Ready with
// [Store.ApplySnapshot], [Store.Append] and [Store.SetHardState].
//
// A Store holds what a Raft node must still have after a restart (Raft paper,
// figure 2, persistent state): its HardState, its log and its newest snapshot,
// which replaces the purged beginning of the log. It has the methods of
// raft.MemoryStorage with the same signatures and results, so it can take that
// type's place. Because users of Glassraft break things on purpose, it promises
// more:
//
//   - A caller's mistake returns an error, never panics, and changes nothing.
//     The error contains the numbers and wraps a sentinel of this package or of
//     raft.
//   - The store copies the slices and messages that it takes and returns, with
//     two exceptions. An entry is immutable once appended, so pointers to entries
//     are passed in and out. And SharedEntries returns a part of the log itself.
//   - Every method is safe for concurrent use.
//
// Store also has methods that raft.MemoryStorage lacks. They describe the disk, copy it,
// and drop either end of its log, which tests of damaged disks need.
//
// The package is not a database: nothing is written to a file, and a write is
// durable as soon as the method returns. To lose a write in a crash, package
// core never makes the call. Nor does the store check Raft's rules, such as
// whether a snapshot was committed; like with raft.MemoryStorage, that is up to
// the caller.
//
// Read types.go for the types, then store.go for the state, log.go for the
// entries, purge.go and snapshot.go.
//
//	disk := memstore.New(&raftpb.ConfState{Voters: []uint64{1, 2, 3}})
//	node, err := raft.NewRawNode(&raft.Config{
//		ID: 1, Storage: disk, ElectionTick: 10, HeartbeatTick: 1, MaxInflightMsgs: 256, MaxSizePerMsg: 1 << 20,
//	})
//	err = node.Campaign()
//	ready := node.Ready()
//	err = disk.Append(ready.Entries)
package memstore
