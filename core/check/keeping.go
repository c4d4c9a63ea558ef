package check

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// The other half of Durable Commit: a committed entry has to stay on disk. When an
// entry is committed a majority has it, so every majority of the voters includes a
// disk with it, and no node can be elected without it. A change of membership keeps
// that true, since the old majority commits it. A crash leaves the disk as it is,
// and a snapshot that covers the entry replaces it.
//
// So only a disk that loses entries can break the promise, and only then are the
// disks looked at. By Log Matching it is enough to look for the last committed entry.

// configuration is the newest configuration that any node has applied, or that
// force-new-cluster created since then.
type configuration struct {
	membership core.Membership
	at         core.Index // of the entry with the change; 0: the cluster was formed with it
}

// learn replaces the configuration by a newer one.
func (c *configuration) learn(m core.Membership, at core.Index) {
	if at > c.at || len(c.membership.Voters) == 0 {
		*c = configuration{membership: m, at: at}
	}
}

// forced notes that the configuration is that of a new cluster with one member. What the
// old members applied no longer counts, even at a higher index.
func (c *Checker) forced(fx core.ClusterForced) {
	if real, err := c.cluster.Node(fx.Node); err == nil {
		c.newest = configuration{membership: core.Membership{Voters: []core.NodeID{fx.Node}}, at: real.Saved().Commit}
	}
}

// gap is a range of entries that a disk discarded although no snapshot covers them.
type gap struct{ first, last core.Index } // zero: no gap

// keeps reports whether the entry and all before it survive a crash of the node.
func (d *disk) keeps(id core.LogID) bool {
	return d.holds(id) && (d.gap == gap{} || id.Index < d.gap.first)
}

// compacted looks for a gap between the snapshot and the rest of the log. There is none
// if the state machine is also on disk, because it has the result of the discarded
// entries.
func (c *Checker) compacted(fx core.Compacted) {
	real, err := c.cluster.Node(fx.Node)
	if err != nil || real.Options().DurableMachine {
		return
	}
	if covered := core.Index(real.Disk().SnapshotIndex()); covered < fx.ID.Index {
		n := c.node(fx.Node)
		c.losing(n, func() { n.disk.gap = gap{first: covered + 1, last: fx.ID.Index} })
	}
}

// snapshot records a node's own snapshot, which may close a gap.
func (d *disk) snapshot(upTo core.Index) {
	if upTo >= d.gap.last {
		d.gap = gap{}
	}
}

// copied is a copy of a disk. It never changes.
type copied struct {
	disk  disk
	saved core.HardState
}

func (d disk) clone() disk {
	d.runs = slices.Clone(d.runs)
	return d
}

// copied records a copy of a disk.
func (c *Checker) copied(fx core.DiskCopied) {
	n := c.node(fx.Node)
	c.copies = append(c.copies, copied{disk: n.disk.clone(), saved: n.saved})
}

// restored replaces a disk by a copy. The node forgets everything that it saved since,
// which may break a guarantee.
func (c *Checker) restored(fx core.DiskRestored) {
	n, held := c.node(fx.Node), c.copies[fx.Copy.Number-1]
	c.losing(n, func() { n.disk = held.disk.clone() })
	n.saved = held.saved
}

// losing calls do, which may remove entries from a node's disk. It reports a violation
// if a majority then lacks a committed entry.
func (c *Checker) losing(n *node, do func()) {
	if len(c.committed) == 0 {
		do()
		return
	}
	id := c.committed[len(c.committed)-1].id
	had, lackedBefore := n.disk.keeps(id), c.majorityWithout(id)
	do()
	if !had || n.disk.keeps(id) || lackedBefore != nil {
		return
	}
	if without := c.majorityWithout(id); without != nil {
		others := filtered(without, func(v core.NodeID) bool { return v != n.id })
		c.broken(DurableCommit, append([]core.NodeID{n.id}, others...),
			"%v loses entry %v, which is committed, and now a majority of the voters (%s) does not have it on disk.", n.id, id, english.ListValues(without))
	}
}

// majorityWithout returns the voters that do not have a committed entry on disk if
// they can elect a leader on their own, and nil otherwise. In a joint configuration
// that takes a majority of both sets.
func (c *Checker) majorityWithout(id core.LogID) []core.NodeID {
	m := c.newest.membership
	without := c.without(m.Voters, id)
	if len(without) <= len(m.Voters)/2 {
		return nil
	}
	if m.Joint() {
		outgoing := c.without(m.Outgoing, id)
		if len(outgoing) <= len(m.Outgoing)/2 {
			return nil
		}
		without = append(without, outgoing...)
		slices.Sort(without)
		without = slices.Compact(without)
	}
	return without
}

func (c *Checker) without(voters []core.NodeID, id core.LogID) []core.NodeID {
	return filtered(voters, func(v core.NodeID) bool { return !c.node(v).disk.keeps(id) })
}
