package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// A copy holds what was on the disk when it was made, whatever the node does later.
func TestADiskGoesBackToItsCopy(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name  string
		set   func(*core.Options)
		value string // after S2's restart, before it receives a message
	}{
		{"the state machine starts from the log", func(*core.Options) {}, "-"},
		{"the state machine is on the disk too", durable, "a"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, with(row.set))
			w.Propose(1, "append x a")
			w.Settle()
			saved := w.Node(2).Saved()
			w.Do(core.CopyDisk{Node: 2})
			w.Propose(1, "append x b")
			w.Settle()
			w.Elect(2)
			for range 2 { // a copy can be restored more than once
				w.Do(core.Crash{Node: 2})
				w.Do(core.RestoreDisk{Node: 2})
				_, last := w.Node(2).Disk().LogState()
				require.Equal(t, core.LogID{Term: 1, Index: 2}, last)
				require.Equal(t, saved, w.Node(2).Saved())
				w.Do(core.Restart{Node: 2})
				require.Equal(t, saved.Vote.Term, w.Node(2).State().Term)
				w.requireValue("x", row.value, 2)
			}
			w.Elect(3) // the new leader finds out which entries S2 has
			w.Settle()
			w.requireValue("x", "ab", 1, 2, 3)
		})
	}
}

// Like a snapshot of a virtual machine's disk, a copy lacks writes that have not reached the
// disk.
func TestACopyOfARunningNodeHasNoPendingWrites(t *testing.T) {
	t.Parallel()
	w := writing(t)
	w.Do(core.CopyDisk{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	w.Do(core.Crash{Node: 1})
	w.Do(core.CopyDisk{Node: 1})
	copies := w.C.DiskCopies()
	require.EqualValues(t, 1, copies[0].Last.Index)
	require.EqualValues(t, 3, copies[1].Last.Index)
	w.Do(core.RestoreDisk{Node: 1})
	require.Equal(t, 2, coretest.Of[core.DiskRestored](w.Effects)[0].Copy.Number, "the latest")
	w.Do(core.RestoreDisk{Node: 1, Copy: 1})
	_, last := w.Node(1).Disk().LogState()
	require.Equal(t, copies[0].Last, last)
}

// A node's id is not on its disk, so a new node can start from a copy of S1's disk without
// becoming S1. That is a quick way to fill it.
func TestANewNodeStartsFromAnotherOnesCopy(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Propose(1, "set x 5")
	w.Settle()
	w.Do(core.CopyDisk{Node: 1})
	w.Do(core.AddNodes{Count: 1})
	w.Do(core.Crash{Node: 4})
	w.Do(core.RestoreDisk{Node: 4, Copy: 1})
	w.Do(core.Restart{Node: 4})
	w.change(1, "v4")
	w.Settle()
	w.requireValue("x", "5", 4)
	require.Equal(t, coretest.IDs(4), w.Node(4).Membership().Voters)
	for _, fx := range coretest.Of[core.EntriesAppended](w.Effects) {
		if fx.Node == 4 {
			require.Greater(t, fx.Entries[0].GetIndex(), uint64(2), "it had the others")
		}
	}
}

func TestCopiesThatCannotBeRestored(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(fresh))
	w.requireRefused(core.CopyDisk{Node: 4}, "copy-disk 4: there is no S4; the nodes are S1 to S3")
	w.Do(core.Compact{Node: 1, Index: 1})
	w.Do(core.CopyDisk{Node: 1})
	w.requireRefused(core.RestoreDisk{Node: 1}, "restore-disk 1: S1 is running; crash it first")
	w.Do(core.Crash{Node: 2})
	w.requireRefused(core.RestoreDisk{Node: 2}, "restore-disk 2: the disk of S2 was never copied; use copy-disk first")
	w.requireRefused(core.RestoreDisk{Node: 2, Copy: 2}, "restore-disk 2 copy=2: there is no copy 2; the number of copies so far is 1")
	w.Do(core.Restart{Node: 2, Options: changed("durable-machine=false")})
	w.Do(core.Crash{Node: 2})
	w.requireRefused(core.RestoreDisk{Node: 2, Copy: 1},
		"restore-disk 2 copy=1: S2 needs durable-machine=true: its log starts after index 1, but its snapshot covers only up to index 0")
	for range core.DiskCopiesMax - 1 {
		w.Do(core.CopyDisk{Node: 3})
	}
	w.requireRefused(core.CopyDisk{Node: 3}, "copy-disk 3: a run can have at most 100 copies of disks")
}

// Histories go back in time with clones of the cluster, which must include the copies of
// disks.
func TestACopyOfTheClusterHasTheCopiesOfDisks(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(durable))
	w.Do(core.CopyDisk{Node: 2})
	before := w.clone()
	w.Propose(1, "set x 5")
	w.Settle()
	w.Do(core.CopyDisk{Node: 2})
	require.Len(t, before.C.DiskCopies(), 1)
	for _, each := range []*world{before, w} {
		each.Do(core.Crash{Node: 2})
		each.Do(core.RestoreDisk{Node: 2, Copy: 1})
		each.Do(core.Restart{Node: 2})
		each.Elect(3)
		each.Propose(3, "set y 6")
		each.Settle()
		each.requireValue("y", "6", 2)
	}
	require.Equal(t, "-", before.Value(2, "x"))
	w.requireValue("x", "5", 2)
}
