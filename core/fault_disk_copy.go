package core

import (
	"fmt"

	"glassraft/memstore"
)

// This file simulates disk backups and snapshots of virtual machines. Raft assumes that a
// disk never goes back in time, so restoring a backup is an operator's mistake.

// DiskCopy is a backup of a node's disk. It is immutable.
type DiskCopy struct {
	Number   int // the copies in a cluster are numbered from 1
	Node     NodeID
	Taken    Time
	Saved    HardState
	Last     LogID // the last entry of the log
	Snapshot Index // the last index that the snapshot covers; 0: no snapshot

	content *diskContent
}

// diskContent is the content of a DiskCopy. It is immutable, so clones of a cluster can share it.
type diskContent struct {
	store *memstore.Store
	// machine is the snapshot of a durable state machine; nil if the disk had no state machine.
	machine    []byte
	applied    Index
	membership Membership
}

// String returns "copy 1 (S3 at 125.5ms): term=1 vote=S1 commit=2 log=1/2 snapshot=0".
func (d DiskCopy) String() string {
	return fmt.Sprintf("copy %d (%v at %v): term=%d vote=%v commit=%d log=%v snapshot=%d",
		d.Number, d.Node, d.Taken, d.Saved.Vote.Term, d.Saved.Vote.Node, d.Saved.Commit, d.Last, d.Snapshot)
}

// DiskCopies returns the disk backups in the order of their numbers. The caller must not change them.
func (c *Cluster) DiskCopies() []DiskCopy { return c.diskCopies }

func (c *Cluster) copyDisk(e CopyDisk) error {
	n, err := c.Node(e.Node)
	if err != nil {
		return err
	}
	if len(c.diskCopies) >= DiskCopiesMax {
		return refusal(ErrLimit, "a run can have at most {limit} copies of disks", DiskCopiesMax)
	}
	content, err := n.diskContent()
	if err != nil {
		return n.handleSnapshotError(err)
	}
	_, last := content.store.LogState()
	d := DiskCopy{
		Number: len(c.diskCopies) + 1, Node: n.id, Taken: c.now,
		Saved: n.saved, Last: last, Snapshot: content.store.SnapshotIndex(), content: content,
	}
	c.diskCopies = append(c.diskCopies, d)
	c.effects = append(c.effects, DiskCopied{Node: n.id, Copy: d})
	return nil
}

// diskContent copies what is on the node's disk now, without pending writes.
func (n *Node) diskContent() (*diskContent, error) {
	content := &diskContent{store: n.store.Clone()}
	m := n.durable
	if n.rn != nil && n.config.Options.DurableMachine {
		m = durableMachine{n.machine, n.applied, n.membership}
	}
	if m.machine == nil {
		return content, nil
	}
	data, err := n.snapshotMachine(m.machine, m.applied)
	if err != nil {
		return nil, err
	}
	content.machine, content.applied, content.membership = data, m.applied, m.membership
	return content, nil
}

func (c *Cluster) restoreDisk(e RestoreDisk) error {
	return c.withNode(e.Node, func(n *Node) error {
		d, err := c.findDiskCopy(e)
		if err != nil {
			return err
		}
		return n.restoreDisk(d)
	})
}

// findDiskCopy returns the copy to restore: the one with the event's number or, without a
// number, the latest copy of the node's own disk.
func (c *Cluster) findDiskCopy(e RestoreDisk) (DiskCopy, error) {
	if e.Copy != 0 {
		if e.Copy < 0 || e.Copy > len(c.diskCopies) {
			return DiskCopy{}, argumentRefusal("copy", ErrNoSuchCopy, "there is no copy {value}; the number of copies so far is {count}", e.Copy, len(c.diskCopies))
		}
		return c.diskCopies[e.Copy-1], nil
	}
	for i := len(c.diskCopies) - 1; i >= 0; i-- {
		if c.diskCopies[i].Node == e.Node {
			return c.diskCopies[i], nil
		}
	}
	return DiskCopy{}, refusal(ErrNoSuchCopy, "the disk of {node} was never copied; use copy-disk first", e.Node)
}

// restoreDisk replaces the node's disk with a copy, of this or another node's disk. The
// node keeps its id, which is not on the disk. It returns ErrNodeUp if the node is up,
// and ErrConfig if the copy's log was compacted beyond its snapshot, unless the node has
// Options.DurableMachine.
func (n *Node) restoreDisk(d DiskCopy) error {
	switch {
	case n.rn != nil:
		return refusal(ErrNodeUp, "{node} is running; crash it first", n.id)
	case d.content == nil:
		return refusal(ErrNoSuchCopy, "the DiskCopy is empty")
	}
	store, durable := d.content.store.Clone(), durableMachine{}
	if !n.config.Options.DurableMachine {
		if err := n.checkMachineRebuildable(store); err != nil {
			return ArgumentError{"copy", err}
		}
	} else if d.content.machine != nil {
		machine, err := n.machineFromSnapshot(d.content.machine, d.content.applied)
		if err != nil {
			return err
		}
		durable = durableMachine{machine, d.content.applied, d.content.membership}
	}
	n.store, n.saved, n.durable = store, d.Saved, durable
	n.emit(DiskRestored{Node: n.id, Copy: d})
	return nil
}
