package history_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

// Here a node with a slow state machine is cut off while configuration changes are queued
// for it. It comes back so late that it gets a snapshot. Raft then switches to the
// snapshot's configuration before the machine has applied the changes.
func TestSnapshotsOvertakeQueuedChanges(t *testing.T) {
	overtaken, all := 0, 0
	suite.CheckCostly(t, func(t *rapid.T) {
		for range 2 {
			if runWithSlowDisks(t) {
				overtaken++
			}
			all++
		}
	})
	t.Attr("runs-in-which-a-snapshot-overtook-a-queued-change", fmt.Sprintf("%d of %d", overtaken, all))
	require.Greater(t, overtaken, suite.Size(0, all/2))
}

// runWithSlowDisks checks a run in which nodes fall behind, and reports whether a snapshot overtook a queued change.
func runWithSlowDisks(t *rapid.T) (overtaken bool) {
	config := anyConfig(t)
	config.Options.AsyncStorageWrites = true
	// A disk at the lowest speed takes a hundred times as long, so the snapshot is
	// written after the queued changes have been applied.
	config.Disk = core.Disk{WriteMin: 10_000, WriteMax: 30_000, ApplyMin: 3000, ApplyMax: 12_000}
	l := newLiveOf(t, config, rapid.IntRange(3, 5).Draw(t, "nodes"))
	l.met = map[core.EffectKind]int{}
	require.NoError(t, l.do(core.AddNodes{Count: 1}))
	for range 3 {
		l.fallBehind()
	}
	overtaken = l.met[core.KindChangeCovered] > 0
	l.requireSafe()
	l.heal()
	if !l.few {
		l.requireProgress(schedule.Options{})
	}
	l.requireSafe()
	l.requireConfigurations()
	return overtaken
}

// fallBehind makes a follower miss changes and writes until it needs a snapshot.
func (l *live) fallBehind() {
	o, c := schedule.Options{CompactAfter: 2}, l.h.Cluster()
	runUntil := func(span core.Time, until func() bool) {
		const eventsMax = 20_000
		end := c.Now() + span*core.Millisecond
		_, err := o.Run(c, l.do, func(*core.Cluster) bool { return until() || c.Now() >= end }, eventsMax)
		require.NoError(l.t, err)
	}
	run := func(span core.Time) { runUntil(span, func() bool { return false }) }
	ms := func(most int64, what string) core.Time { return core.Time(rapid.Int64Range(1, most).Draw(l.t, what)) }
	try := func(e core.Event) { _ = l.do(e) } // events that are not possible are skipped
	run(600)
	i := slices.IndexFunc(c.Nodes(), (*core.Node).IsLeader)
	if i < 0 {
		return
	}
	leader := c.Nodes()[i]
	late := c.Nodes()[int(leader.ID())%(len(c.Nodes())-1)]
	change := func(id core.NodeID) {
		verb := rapid.SampledFrom([]string{"v", "l", "r"}).Draw(l.t, "verb")
		try(core.ProposeConfChange{Node: leader.ID(), Change: core.ConfChange{Changes: fmt.Sprintf("%s%d", verb, id)}})
	}
	last := func(n *core.Node) core.Index {
		_, last := n.Disk().LogState()
		return last.Index
	}
	spare := core.NodeID(len(c.Nodes()))

	before := last(late)
	change(spare)
	runUntil(200, func() bool { return last(late) > before })
	try(core.SetDisk{Node: late.ID(), Speed: core.SpeedMin})
	runUntil(200, func() bool { _, applies := late.Pending(); return len(applies) > 0 })
	try(core.Partition{Groups: [][]core.NodeID{{late.ID()}}})
	for range rapid.IntRange(0, 2).Draw(l.t, "changes") {
		change(rapid.SampledFrom([]core.NodeID{spare, late.ID()}).Draw(l.t, "whom"))
		run(ms(80, "after a change"))
	}
	for range 6 {
		try(core.Propose{Node: leader.ID(), Request: "append x a"})
		run(10)
	}
	run(150) // until the leader has compacted its log
	try(core.Heal{})
	run(100 + ms(3000, "together again"))
	try(core.SetDisk{Node: late.ID(), Speed: 1000})
}
