package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestACloneSharesNothingThatChanges(t *testing.T) {
	build := func() *Checker {
		c := New()
		c.node(1).disk.installSnapshot(core.LogID{Term: 1, Index: 2})
		c.node(1).earlierConfigs = make([]core.Membership, 1)
		c.backups, c.committed = make([]diskBackup, 1), make([]commitRecord, 1)
		c.violations = make([]Violation, 1, 2)
		return c
	}
	original := build()
	clone := original.Clone().(*Checker)
	clone.node(1).disk.installSnapshot(core.LogID{Term: 3, Index: 9})
	clone.node(1).earlierConfigs[0].Voters = []core.NodeID{2}
	clone.backups[0].saved.Commit, clone.committed[0].term, clone.leaders[4] = 5, 4, 2
	clone.violations = append(clone.violations, Violation{Event: 7})
	require.Equal(t, build(), original)
	original.violations = append(original.violations, Violation{Event: 8})
	require.Equal(t, 7, clone.violations[1].Event)
}

func TestTheNewestConfigurationHasTheHighestIndex(t *testing.T) {
	voter := func(id core.NodeID) core.Membership { return core.Membership{Voters: []core.NodeID{id}} }
	for at, want := range map[core.Index]appliedConfig{4: {voter(1), 5}, 5: {voter(1), 5}, 6: {voter(2), 6}} {
		c := appliedConfig{voter(1), 5}
		c.update(voter(2), at)
		require.Equal(t, want, c, "at index %d", at)
	}
}

func TestAGapHidesItsEntriesAndAllLaterOnes(t *testing.T) {
	var d diskModel
	d.installSnapshot(core.LogID{Term: 1, Index: 9})
	d.gap = logGap{first: 4, last: 6}
	has := func(index core.Index) bool { return d.hasPrefixUpTo(core.LogID{Term: 1, Index: index}) }
	require.Equal(t, []bool{true, false, false}, []bool{has(3), has(4), has(7)})
	d.recordSnapshot(5)
	require.False(t, has(4))
	d.recordSnapshot(6)
	require.True(t, has(4))
}
