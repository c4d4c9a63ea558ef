package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// stoppedWorld returns a cluster whose nodes are all down. A heartbeat interval is 100 ticks, and an election timeout 1050.
func stoppedWorld(t *testing.T, nodes int, advances bool) *world {
	w := newWorld(t, nodes, with(func(o *core.Options) {
		o.ElectionTick, o.ElectionTickTop, o.HeartbeatTick = 1050, 1050, 100
		o.InitialElectionTickAdvance = advances
	}))
	w.Do(core.PowerCut{})
	return w
}

func (w *world) ticksLeft(id core.NodeID) int {
	timer, _ := w.Node(id).Timer()
	return int((timer.Due - w.C.Now()) / core.Millisecond)
}

// etcd counts in whole heartbeats, so the advance is 8 of them.
func TestAStartingNodeAdvancesItsTimerOnceItReachesTwoPeers(t *testing.T) {
	t.Parallel()
	for advances, want := range map[bool][]int{false: {950, 950, 1050}, true: {150, 150, 250}} {
		w := stoppedWorld(t, 5, advances)
		w.Do(core.Restart{Node: 1})
		w.Do(core.Restart{Node: 2})
		w.pass(t, 100*core.Millisecond)
		require.Equal(t, 950, w.ticksLeft(1))
		w.Do(core.Restart{Node: 3})
		require.Equal(t, want, []int{w.ticksLeft(1), w.ticksLeft(2), w.ticksLeft(3)})
		w.Do(core.Restart{Node: 4})
		require.Equal(t, want[0], w.ticksLeft(1), "a node advances its timer only once")
	}
}

func TestAPeerThatCannotAnswerDoesNotCountForTheAdvance(t *testing.T) {
	t.Parallel()
	for fault, repair := range map[core.Event]core.Event{core.Cut{From: 2, To: 1}: core.Heal{}, core.Pause{Node: 2}: core.Resume{Node: 2}} {
		w := stoppedWorld(t, 3, true)
		w.Do(core.Restart{Node: 2})
		w.Do(fault)
		w.Do(core.Restart{Node: 1})
		w.Do(core.Restart{Node: 3})
		require.Equal(t, 1050, w.ticksLeft(1), fault)
		w.Do(repair)
		require.Equal(t, 250, w.ticksLeft(1), fault)
	}
}

func TestANodeWaitsFiveSecondsForItsPeers(t *testing.T) {
	t.Parallel()
	for wait, want := range map[core.Time]int{4999: 1, 5001: 5*1050 - 5001} {
		w := stoppedWorld(t, 3, true)
		w.Do(core.Restart{Node: 1})
		w.pass(t, wait*core.Millisecond)
		w.Do(core.Restart{Node: 2})
		w.Do(core.Restart{Node: 3})
		require.Equal(t, want, w.ticksLeft(1), wait)
	}
}

func TestASingleNodeAdvancesItsTimerAtOnce(t *testing.T) {
	t.Parallel()
	w := stoppedWorld(t, 1, true)
	w.Do(core.Restart{Node: 1})
	require.Equal(t, 150, w.ticksLeft(1))
}

func TestAHeartbeatUndoesTheAdvance(t *testing.T) {
	t.Parallel()
	w := stoppedWorld(t, 3, true)
	for id := range core.NodeID(3) {
		w.Do(core.Restart{Node: id + 1})
	}
	timer, _ := w.Node(2).Timer()
	require.Equal(t, 800, timer.Advanced)
	w.Do(core.Campaign{Node: 1})
	w.pass(t, 2000*core.Millisecond)
	timer, _ = w.Node(2).Timer()
	require.Zero(t, timer.Advanced)
	require.Equal(t, core.Term(1), w.Node(2).State().Term)
}
