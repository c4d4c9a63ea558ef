package core_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// The survivor ends up as the only member and works, whatever its configuration was.
func TestOneSurvivorFormsANewCluster(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name     string
		options  []option
		changes  []string // before the majority is lost
		snapshot bool     // the survivor's log starts after the changes
		survivor core.NodeID
	}{
		{name: "a voter", survivor: 3},
		{name: "a voter with a snapshot", survivor: 3, snapshot: true},
		{name: "a voter whose state machine is on disk", options: []option{with(durable)}, survivor: 3},
		{name: "a voter with asynchronous writes", options: []option{with(async)}, survivor: 3},
		{name: "a node that joined later", changes: []string{"v4"}, survivor: 4},
		{name: "a learner", changes: []string{"l4"}, survivor: 4},
		{name: "a voter that learned of other members", changes: []string{"v4", "l2"}, survivor: 3},
		{name: "a joint configuration", changes: []string{"v4 r3 l2 transition=explicit"}, survivor: 1},
		{name: "a voter that is about to leave", changes: []string{"v4 r3 l2 transition=explicit"}, survivor: 3},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, row.options...)
			w.Do(core.AddNodes{Count: 1})
			for _, changes := range row.changes {
				w.Do(changeOf(changes))
				w.Settle()
			}
			w.Propose(1, "set x 5")
			w.Settle()
			w.Do(core.Tick{Node: 1, Count: 50}) // every node learns the commit index
			w.Settle()
			if row.snapshot {
				w.Do(core.TakeSnapshot{Node: 3})
				w.Do(core.Compact{Node: 3, Index: 2})
			}
			w.Do(core.PowerCut{})
			forced := coretest.Of[core.ClusterForced](w.Do(core.ForceNewCluster{Node: row.survivor}))
			require.Len(t, forced, 1)
			require.Zero(t, forced[0].Discarded)
			w.requireRefused(core.ForceNewCluster{Node: row.survivor}, core.ForceNewCluster{Node: row.survivor}.String()+": "+row.survivor.String()+" is already the only member")
			w.Do(core.Restart{Node: row.survivor})
			w.Settle()
			require.Equal(t, core.Membership{Voters: []core.NodeID{row.survivor}}, w.Node(row.survivor).Membership())
			w.Elect(row.survivor)
			w.requireValue("x", "5", row.survivor)

			w.Do(core.AddNodes{Count: 1})
			w.change(row.survivor, "v5")
			w.Settle()
			w.Propose(row.survivor, "append x 6")
			w.Settle()
			w.requireValue("x", "56", row.survivor, 5)
		})
	}
}

// changeOf returns a proposal to S1 for the change and its transition.
func changeOf(text string) core.ProposeConfChange {
	e := core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: text}}
	if changes, found := strings.CutSuffix(text, " transition=explicit"); found {
		e.Change = core.ConfChange{Changes: changes, Transition: core.TransitionExplicit}
	}
	return e
}

// Entries that the survivor does not know to be committed are discarded, as with etcd.
func TestANewClusterDiscardsWhatMayNotBeCommitted(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.requireRefused(core.ForceNewCluster{Node: 1}, "force-new-cluster 1: S1 is running; crash it first")
	w.Propose(1, "set x 5")
	w.Do(core.Ready{Node: 1})
	w.Do(core.Crash{Node: 1})
	effects := w.Do(core.ForceNewCluster{Node: 1})
	require.Equal(t, []core.EffectKind{core.KindClusterForced, core.KindEntriesAppended, core.KindHardStateSaved}, kinds(effects))
	require.Equal(t, 1, coretest.Of[core.ClusterForced](effects)[0].Discarded)
	require.Equal(t, 1, coretest.Of[core.EntriesAppended](effects)[0].Replaced)
	w.Do(core.Restart{Node: 1})
	w.Settle()
	w.Elect(1)
	w.requireValue("x", "-", 1)
}

// The change is then neither in the log nor in a snapshot.
func TestAForcedClusterRemovesMembersThatOnlyADurableMachineKnows(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(fresh))
	w.Do(core.AddNodes{Count: 1})
	w.Do(changeOf("v4"))
	w.Settle()
	w.Do(core.Compact{Node: 1, Index: w.Node(1).Applied()})
	w.Do(core.PowerCut{})
	w.Do(core.ForceNewCluster{Node: 1})
	w.Do(core.Restart{Node: 1})
	w.Settle()
	require.Equal(t, core.Membership{Voters: []core.NodeID{1}}, w.Node(1).Membership())
}
