package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
)

// onDisks returns effects in which the nodes write entry 2/1, and S1 commits it.
func onDisks(nodes ...core.NodeID) core.Effects {
	var fx core.Effects
	for _, id := range nodes {
		fx = append(fx, wrote(id, entry(2, 1, "a")))
	}
	return append(fx, commits(1, 2, 1))
}

func wiped(node core.NodeID) core.Effects {
	return core.Effects{core.NodeCrashed{Node: node}, core.DiskWiped{Node: node}}
}

func TestCommittedEntriesStayOnDisk(t *testing.T) {
	t.Parallel()
	joint := core.MembershipChanged{Node: 1, ID: core.LogID{Term: 2, Index: 1}, Membership: core.Membership{Voters: []core.NodeID{1, 2, 3}, Outgoing: []core.NodeID{3, 4, 5}}}
	four := core.MembershipChanged{Node: 1, ID: core.LogID{Term: 2, Index: 1}, Membership: core.Membership{Voters: []core.NodeID{1, 2, 3, 4}}}
	requireRows(t, []row{
		{
			"two disks of three are wiped",
			[]core.Effects{onDisks(1, 2, 3), wiped(2), wiped(3)},
			check.DurableCommit, 4, []core.NodeID{3, 2},
			"S3 loses entry 1 (term 2), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk.",
		},
		{
			"one of the two disks that have it is wiped",
			[]core.Effects{onDisks(1, 2), wiped(1), wiped(2)},
			check.DurableCommit, 3, []core.NodeID{1, 3},
			"S1 loses entry 1 (term 2), which is committed, and now a majority of the voters (S1 and S3) does not have it on disk.",
		},
		{
			"another leader overwrites it",
			[]core.Effects{onDisks(1, 2), {wrote(2, entry(3, 1, "b"))}},
			check.DurableCommit, 3, []core.NodeID{2, 3},
			"S2 loses entry 1 (term 2), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk.",
		},
		{
			"a log is compacted without a snapshot",
			[]core.Effects{onDisks(1, 2), {core.Compacted{Node: 2, ID: core.LogID{Term: 2, Index: 1}}}},
			check.DurableCommit, 3, []core.NodeID{2, 3},
			"S2 loses entry 1 (term 2), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk.",
		},
		{
			"both majorities of a joint configuration lose it",
			[]core.Effects{onDisks(1, 2, 3, 4, 5), {joint}, wiped(1), wiped(2), wiped(4), wiped(5)},
			check.DurableCommit, 7, []core.NodeID{5, 1, 2, 4},
			"S5 loses entry 1 (term 2), which is committed, and now a majority of the voters (S1, S2, S4 and S5) does not have it on disk.",
		},
		{name: "one disk of three is wiped", events: []core.Effects{onDisks(1, 2, 3), wiped(1)}},
		{name: "one disk is wiped, gets it again, and another one is wiped", events: []core.Effects{onDisks(1, 2, 3), wiped(1), {wrote(1, entry(2, 1, "a"))}, wiped(2)}},
		{name: "the disk of a node that never had it is wiped", events: []core.Effects{onDisks(1, 2), wiped(3)}},
		{name: "the disks of learners are wiped", events: []core.Effects{onDisks(1, 2, 4, 5), wiped(4), wiped(5)}},
		{name: "every node crashes", events: []core.Effects{onDisks(1, 2), {core.NodeCrashed{Node: 1}, core.NodeCrashed{Node: 2}, core.NodeCrashed{Node: 3}}}},
		{name: "the same entry is written again", events: []core.Effects{onDisks(1, 2), {wrote(2, entry(2, 1, "a"), entry(2, 2, "b"))}}},
		{name: "a fourth voter does not have it yet", events: []core.Effects{onDisks(1, 2), {four}, wiped(3)}},
		{name: "two of four have it, and every majority needs one of them", events: []core.Effects{onDisks(1, 2, 3), {four}, wiped(3)}},
		{name: "the outgoing voters keep it", events: []core.Effects{onDisks(1, 2, 3, 4), {joint}, wiped(1), wiped(2)}},
		{name: "a snapshot closes the gap", events: []core.Effects{onDisks(1, 2, 3), {
			core.Compacted{Node: 2, ID: core.LogID{Term: 2, Index: 1}}, core.SnapshotTaken{Node: 2, ID: core.LogID{Term: 2, Index: 1}},
		}, wiped(3)}},
		{name: "a snapshot covers it", events: []core.Effects{onDisks(1, 2), {installed(3, 2, 9)}, wiped(2)}},
		{name: "nothing is committed", events: []core.Effects{{wrote(1, entry(2, 1, "a")), wrote(2, entry(2, 1, "a"))}, wiped(1), wiped(2)}},
	})
}

// A user commits a write, then crashes and wipes a majority. Wiping the second disk
// breaks the guarantee; a crash alone never does.
func TestAMajorityThatIsWiped(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.Propose{Node: 1, Request: "set x 1"})
	b.Settle()
	for _, id := range []core.NodeID{1, 2, 3} {
		b.Do(core.Crash{Node: id})
	}
	b.Do(core.WipeDisk{Node: 2})
	require.Empty(t, b.checker.Violations())
	before := b.checker.Clone().(*check.Checker)
	b.Do(core.WipeDisk{Node: 3})
	want := []string{"Durable Commit: S3 loses entry 2 (term 1), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk."}
	require.Equal(t, want, b.firsts())
	require.Empty(t, before.Violations(), "a copy from before shows what held before")
	b.Do(core.WipeDisk{Node: 1})
	require.Equal(t, want, b.firsts())
	require.Len(t, b.checker.Violations(), 1, "it is lost once")
}

// Restoring a backup loses the entries that were committed since, like wiping the
// disk.
func TestABackupThatIsPutBack(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.CopyDisk{Node: 2})
	b.Do(core.CopyDisk{Node: 3})
	b.Do(core.Propose{Node: 1, Request: "set x 1"})
	b.Settle()
	b.Do(core.CopyDisk{Node: 3})
	for _, id := range []core.NodeID{2, 3} {
		b.Do(core.Crash{Node: id})
		b.Do(core.RestoreDisk{Node: id})
	}
	require.Empty(t, b.checker.Violations(), "the latest copy of S3 has the write")
	b.Do(core.RestoreDisk{Node: 3, Copy: 2})
	want := []string{"Durable Commit: S3 loses entry 2 (term 1), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk."}
	require.Equal(t, want, b.firsts())
	b.Do(core.Restart{Node: 3})
	require.Equal(t, want, b.firsts(), "a restart finds what the copy holds")
}

// A new cluster from one survivor breaks a guarantee only if it loses an entry.
func TestANewClusterFromOneSurvivor(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		has  bool // the survivor has the write
		want []string
	}{
		{"it has everything", true, []string{}},
		{"it lacks a write", false, []string{
			"State Machine Safety: S3 applies entry 2 (term 2), but S1 applied an entry from term 1 at that index.",
			"Leader Completeness: S3 becomes leader of term 3 without entry 2 (term 1), which S1 considered committed in term 1."}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			b := newBroken(t, 3)
			b.Elect(1)
			b.Do(core.Propose{Node: 1, Request: "set x 1"})
			if !row.has {
				b.Do(core.Cut{From: 1, To: 3})
			}
			b.Settle()
			b.Do(core.PowerCut{})
			b.Do(core.ForceNewCluster{Node: 3})
			b.Do(core.Restart{Node: 3})
			b.Settle()
			b.Elect(3)
			b.Do(core.Propose{Node: 3, Request: "set y 1"})
			b.Settle()
			require.Equal(t, row.want, append([]string{}, b.firsts()...))
		})
	}
}

// A new cluster depends on the survivor's disk alone. The old members no longer count.
func TestANewClusterLosesItsOnlyDisk(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.PowerCut{})
	b.Do(core.ForceNewCluster{Node: 3})
	require.Empty(t, b.firsts())
	b.Do(core.WipeDisk{Node: 3})
	require.Equal(t, []string{"Durable Commit: S3 loses entry 1 (term 1), which is committed, and now a majority of the voters (S3) does not have it on disk."}, b.firsts())
}

// The old members changed their configuration at indexes that the survivor never got.
func TestANewClusterForgetsTheLatestMembersOfTheOldOne(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.AddNodes{Count: 2})
	b.Cut[3] = true
	for _, changes := range []string{"l4", "v4", "l5", "v5"} {
		b.Do(core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: changes}})
		b.Settle()
	}
	b.Do(core.PowerCut{})
	clear(b.Cut)
	b.Do(core.ForceNewCluster{Node: 3})
	b.Do(core.Restart{Node: 3})
	b.Settle()
	b.Elect(3)
	for range 3 {
		b.Do(core.Propose{Node: 3, Request: "append x a"})
		b.Settle()
	}
	b.Do(core.Crash{Node: 3})
	before := len(b.checker.Violations())
	b.Do(core.WipeDisk{Node: 3})
	lost := b.checker.Violations()[before:]
	require.Len(t, lost, 1)
	require.Equal(t, check.DurableCommit, lost[0].Property)
}

// S3 has the write on disk, but does not know that it is committed.
func TestANewClusterDiscardsACommittedEntry(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.Propose{Node: 1, Request: "set x 1"})
	b.RunUntil(func() bool { return b.Node(1).State().Commit == 2 })
	b.Do(core.PowerCut{})
	require.Empty(t, b.firsts())
	b.Do(core.ForceNewCluster{Node: 3})
	require.Equal(t, []string{"Durable Commit: S3 loses entry 2 (term 1), which is committed, and now a majority of the voters (S3) does not have it on disk."}, b.firsts())
}
