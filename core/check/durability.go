package check

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say/english"
)

// This file checks the second half of Durable Commit: a committed entry has to stay on disk. When an entry is
// committed, a majority has it. Every majority therefore includes a node with the entry, and no node can be elected
// without it. A membership change preserves this, because a majority of the old voters must commit the change. Crashes
// and snapshots preserve it too: a crash leaves the disk as it is, and a snapshot that covers the entry counts as a
// copy of it.
//
// So the disks are checked only when one of them loses entries. That happens when a leader overwrites entries, when the
// log is compacted, and when a disk is wiped or restored from a backup. With CheckSteps, the disks are also checked
// when a snapshot replaces a log, and when the voters change, which can reveal an earlier loss. By Log Matching, it is
// enough to look for the last committed entry.

// appliedConfig is the newest configuration that any node has applied, or that
// force-new-cluster created since then.
type appliedConfig struct {
	membership core.Membership
	index      core.Index // index of the entry with the change; 0 for the initial configuration
}

// update records a configuration if it is newer than the current one.
func (c *appliedConfig) update(m core.Membership, at core.Index) {
	if at > c.index || len(c.membership.Voters) == 0 {
		*c = appliedConfig{membership: m, index: at}
	}
}

// onClusterForced records that force-new-cluster left a single member. Configurations that the old
// members applied are obsolete, even those at a higher index.
func (c *Checker) onClusterForced(fx core.ClusterForced) {
	if actual, err := c.cluster.Node(fx.Node); err == nil {
		alone := core.Membership{Voters: []core.NodeID{fx.Node}}
		c.newestConfig = appliedConfig{membership: alone, index: actual.Saved().Commit}
	}
}

// logGap is a range of entries that a disk discarded although no snapshot covers them.
type logGap struct{ first, last core.Index } // the zero value means that there is no gap

// hasPrefixUpTo reports whether the entry and all earlier ones survive a crash of the node.
func (d *diskModel) hasPrefixUpTo(id core.LogID) bool {
	return d.hasEntry(id) && (d.gap == logGap{} || id.Index < d.gap.first)
}

// onCompacted checks whether a compaction went beyond the node's snapshot, which leaves a gap before the rest of the
// log. With DurableMachine there is no gap, because the state machine on disk already reflects the discarded entries.
func (c *Checker) onCompacted(fx core.Compacted) {
	actual, err := c.cluster.Node(fx.Node)
	if err != nil || actual.Options().DurableMachine {
		return
	}
	if covered := core.Index(actual.Disk().SnapshotIndex()); covered < fx.ID.Index {
		n := c.node(fx.Node)
		c.checkEntryLoss(n, func() { n.disk.gap = logGap{first: covered + 1, last: fx.ID.Index} })
	}
}

// recordSnapshot records a node's own snapshot, which may close a gap.
func (d *diskModel) recordSnapshot(upTo core.Index) {
	if upTo >= d.gap.last {
		d.gap = logGap{}
	}
}

// diskBackup is the checker's record of a disk backup. It is immutable.
type diskBackup struct {
	disk  diskModel
	saved core.HardState
}

func (d diskModel) clone() diskModel {
	d.runs = slices.Clone(d.runs)
	return d
}

func (c *Checker) onDiskCopied(fx core.DiskCopied) {
	n := c.node(fx.Node)
	c.backups = append(c.backups, diskBackup{disk: n.disk.clone(), saved: n.saved})
}

// onDiskRestored replaces a node's disk with a backup. The node forgets everything that it has saved since the backup,
// which may violate a safety property.
func (c *Checker) onDiskRestored(fx core.DiskRestored) {
	n, backup := c.node(fx.Node), c.backups[fx.Copy.Number-1]
	c.checkEntryLoss(n, func() { n.disk = backup.disk.clone() })
	n.saved = backup.saved
}

// checkEntryLoss calls modify, which may remove entries from a node's disk. It reports a
// violation if a majority then lacks a committed entry.
func (c *Checker) checkEntryLoss(n *nodeModel, modify func()) {
	if len(c.committed) == 0 {
		modify()
		return
	}
	id := c.committed[len(c.committed)-1].id
	had, lackedBefore := n.disk.hasPrefixUpTo(id), c.majorityLackingEntry(id)
	modify()
	if !had || n.disk.hasPrefixUpTo(id) || lackedBefore != nil {
		return
	}
	if without := c.majorityLackingEntry(id); without != nil {
		others := filterNodes(without, func(v core.NodeID) bool { return v != n.id })
		c.reportViolation(DurableCommit, append([]core.NodeID{n.id}, others...),
			"{node} loses entry {entry}, which is committed, and now a majority of the voters ({voters}) does not have it on disk.", n.id, id, english.ListValues(without))
	}
}

// checkOverwrite is like checkEntryLoss, for a write of entries or of a snapshot that came from a leader. It reports
// nothing once Leader Completeness has been violated, because overwritten entries are then just a consequence.
func (c *Checker) checkOverwrite(n *nodeModel, modify func()) {
	if c.hasViolation(LeaderCompleteness) {
		modify()
		return
	}
	c.checkEntryLoss(n, modify)
}

// checkVoterLoss calls modify, which may change the newest configuration. It reports a violation if a majority of the
// new voters lacks a committed entry, because the nodes that have the entry are no longer voters. It checks this only
// with CheckSteps, so that existing runs without that option keep their results.
func (c *Checker) checkVoterLoss(n *nodeModel, modify func()) {
	if len(c.committed) == 0 || !c.checksSteps() {
		modify()
		return
	}
	id := c.committed[len(c.committed)-1].id
	lackedBefore := c.majorityLackingEntry(id)
	modify()
	if without := c.majorityLackingEntry(id); without != nil && lackedBefore == nil {
		others := filterNodes(without, func(v core.NodeID) bool { return v != n.id })
		c.reportViolation(DurableCommit, append([]core.NodeID{n.id}, others...),
			"{node} applies a membership change, and now a majority of the voters ({voters}) does not have entry {entry} on disk, which is committed.", n.id, english.ListValues(without), id)
	}
}

// majorityLackingEntry returns the voters that do not have a committed entry on disk, provided
// that they are enough to elect a leader. Otherwise it returns nil. In a joint
// configuration that takes a majority of both sets.
func (c *Checker) majorityLackingEntry(id core.LogID) []core.NodeID {
	m := c.newestConfig.membership
	without := c.votersLackingEntry(m.Voters, id)
	if m.Joint() {
		without = nodeset.Of(append(without, c.votersLackingEntry(m.Outgoing, id)...)...).IDs()
	}
	if !membership.VotersOf(m).IsQuorum(nodeset.Of(without...)) {
		return nil
	}
	return without
}

func (c *Checker) votersLackingEntry(voters []core.NodeID, id core.LogID) []core.NodeID {
	return filterNodes(voters, func(v core.NodeID) bool { return !c.node(v).disk.hasPrefixUpTo(id) })
}
