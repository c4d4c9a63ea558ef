package main

import (
	"glassraft/fsm"
	"glassraft/memstore"
)

// disk behaves like a database with transactions: raft can read a write at once, but a crash undoes every write
// since the last sync.
type disk struct {
	*memstore.Store
	synced *memstore.Store
}

func (d *disk) sync() { d.synced = d.Clone() }

// reopen returns the disk as a node finds it after a crash.
func (d *disk) reopen() *disk { return &disk{d.synced.Clone(), d.synced} }

// emptyDisk is for a node that joins a cluster. It learns who the members are from the leader's snapshot.
func emptyDisk() *disk { return &disk{memstore.New(nil), memstore.New(nil)} }

// founderDisk is for the first members, which must all get the same voters. No entry names them, so the log begins
// with a snapshot: a node that joins can't then replay the log without learning of them.
func founderDisk(voters []uint64) *disk {
	data, err := fsm.NewKV().Snapshot()
	must(err)
	store, err := memstore.Bootstrap(voters, data)
	must(err)
	return &disk{store, store.Clone()}
}
