// Package memstore is one node's disk: a raft.Storage that lives in memory.
//
// A [Store] holds what a Raft node must still have after a restart (Raft paper, figure 2): its HardState, its log and
// its newest snapshot, which replaces the purged beginning of the log. Pass it to raft as Config.Storage. The package's
// example runs the function below, and docs/driver.md walks through a complete driver.
//
// # Saving a Ready
//
// Save each Ready first. Only then send its messages, pass its snapshot and committed entries to your state machine,
// and call Advance.
//
//	func save(disk *memstore.Store, rd raft.Ready) error {
//		if err := disk.ApplySnapshot(rd.Snapshot); err != nil {
//			return err
//		}
//		if err := disk.Append(rd.Entries); err != nil {
//			return err
//		}
//		return disk.SetHardState(rd.HardState)
//	}
//
// Call [Store.Compact] only after Advance, or raft may panic. For each MsgSnap that you send, call ReportSnapshot
// once it has arrived or is lost. Otherwise a follower whose snapshot was lost may never catch up.
//
// # Bootstrapping a cluster
//
// Create each initial member's disk with [Bootstrap], from the same voters and your state machine's initial state.
//
// A node that joins later starts with New(nil), and learns the membership from the leader's snapshot. It ignores a
// snapshot that doesn't list it. So whenever a node applies a membership change, call [Store.CreateSnapshot] with the
// entry's index, the result of ApplyConfChange and the state machine's current state.
//
// Passing the voters to [New] instead is safe only if no node will ever join, because no log entry records them. A new
// node would replay the log and conclude that it is the only voter, so it could become a second leader. Append
// therefore returns [ErrFixedMembers] for an entry that adds a node, until the log has been compacted.
//
// # Starting and restarting a node
//
// Restore your state machine from [Store.Snapshot], unless that snapshot is empty, and set Config.Applied to
// [Store.SnapshotIndex]. Otherwise raft delivers entries that the snapshot already covers, including membership changes.
//
// # Differences from raft.MemoryStorage
//
// Store has the methods of raft.MemoryStorage with the same signatures, so it can take that type's place. Its other
// methods describe the disk, copy it, and drop either end of its log, for tests of damaged disks. Also:
//
//   - The store ignores an empty HardState, and a snapshot with neither an index nor members. A Ready leaves these fields
//     empty when they haven't changed, and saving them to a MemoryStorage can erase its vote or its log.
//   - An index out of range, a gap in the log or a malformed entry returns an error instead of a panic, and changes
//     nothing. The error is, or wraps, a sentinel of this package or of raft.
//   - The store copies the slices and messages that it takes and returns, with two exceptions. Entries are passed as
//     pointers, so they must not change once appended. And SharedEntries may return a part of the log itself.
//   - Every method is safe for concurrent use.
//
// The store doesn't catch violations of Raft's rules, such as a snapshot of entries that aren't committed. Nor is
// it a database. Nothing is written to a file, and a write counts as durable as soon as the method returns. To lose a
// write in a crash, package core never makes the call.
//
// Read types.go for the types, then store.go for the state, log.go and pages.go for the entries, purge.go, snapshot.go
// and bootstrap.go.
package memstore
