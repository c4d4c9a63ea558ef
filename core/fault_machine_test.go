package core_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/fsm"
)

// faulty is a state machine that fails on some requests.
type faulty struct{ fsm.KV }

func (m *faulty) Apply(index uint64, request []byte) (fsm.Response, error) {
	switch string(request) {
	case "set x panic":
		return m.outOfRange(request[:1])
	case "set x error":
		return fsm.Response{}, errors.New("out of paper")
	}
	return m.KV.Apply(index, request)
}

func (m *faulty) outOfRange(short []byte) (fsm.Response, error) {
	return fsm.Response{Value: string(short[len(short)+1])}, nil
}

func faultyCluster(t *testing.T) *core.Cluster {
	c, err := core.NewClusterOf(core.Defaults(), func() fsm.StateMachine { return &faulty{*fsm.NewKV()} })
	require.NoError(t, err)
	return c
}

// If a user's own state machine fails, the run ends immediately with an error that says
// why.
func TestFailureOfAStateMachineEndsARun(t *testing.T) {
	t.Parallel()
	rows := []struct{ request, reason, text string }{
		{"set x panic", "the state machine panicked: runtime error: index out of range [2] with length 1",
			`S1's state machine panicked: runtime error: index out of range [2] with length 1 (entry 1/2, "set x panic")` + "\n"},
		{"set x error", "the state machine failed: out of paper",
			`S1's state machine failed: out of paper (entry 1/2, "set x error")`},
	}
	for _, row := range rows {
		t.Run(row.request, func(t *testing.T) {
			t.Parallel()
			c, checker := faultyCluster(t), check.New()
			do := func(e core.Event) error {
				effects, err := c.Do(e)
				if err == nil {
					checker.Observe(c, e, effects)
				}
				return err
			}
			require.NoError(t, do(core.AddNodes{Count: 3, Voters: coretest.IDs(3)}))
			require.NoError(t, do(core.Campaign{Node: 1}))
			_, err := schedule.Run(c, do, func(c *core.Cluster) bool { return c.Nodes()[0].IsLeader() }, coretest.StepsMax)
			require.NoError(t, err)
			require.NoError(t, do(core.Propose{Node: 1, Request: row.request}))
			write := c.Nodes()[0].Asked()
			done, err := schedule.Run(c, do, func(*core.Cluster) bool { return write.Result().Outcome == core.Answered }, coretest.StepsMax)
			require.Less(t, done, 100)

			var failure *core.MachineFailure
			require.ErrorAs(t, err, &failure)
			require.Equal(t, core.NodeID(1), failure.Node)
			require.Equal(t, core.LogID{Term: 1, Index: 2}, failure.Entry)
			require.Contains(t, err.Error(), row.text)
			require.Equal(t, row.reason, c.Nodes()[0].DownReason())
			_, err = schedule.Options{}.RunFor(c, do, 100*core.Millisecond, coretest.StepsMax)
			require.ErrorIs(t, err, failure)

			violations := checker.Violations()
			require.Len(t, violations, 1)
			require.Equal(t, "S1 cannot apply entry 2 (term 1): "+row.reason+".", violations[0].Reason)
			require.Equal(t, failure.Stack, violations[0].Stack)
			require.Equal(t, failure.Stack, view.Capture(c).Nodes[0].DownStack)
		})
	}
}

// unsaved is a state machine that cannot be saved or restored: the functions replace its
// methods if they are not nil.
type unsaved struct {
	fsm.KV
	restore  func() error
	snapshot func() error
}

func (m *unsaved) Restore(snapshot []byte) error {
	if m.restore != nil {
		return m.restore()
	}
	return m.KV.Restore(snapshot)
}

func (m *unsaved) Snapshot() ([]byte, error) {
	if m.snapshot != nil {
		return nil, m.snapshot()
	}
	return m.KV.Snapshot()
}

func wentWrong() error { return errors.New("it went wrong") }
func fellOver() error  { panic("it fell over") }

// lagging returns a cluster in which S3 needs a snapshot from S1, and a function that
// does events and shows them to the checker.
func lagging(t *testing.T, machine unsaved, options func(*core.Options)) (*core.Cluster, *check.Checker, func(core.Event) error) {
	config := core.Defaults()
	options(&config.Options)
	c, err := core.NewClusterOf(config, func() fsm.StateMachine {
		m := machine
		m.KV = *fsm.NewKV()
		return &m
	})
	require.NoError(t, err)
	checker := check.New()
	do := func(e core.Event) error {
		effects, err := c.Do(e)
		if err == nil {
			checker.Observe(c, e, effects)
		}
		return err
	}
	require.NoError(t, do(core.AddNodes{Count: 3, Voters: coretest.IDs(3)}))
	require.NoError(t, do(core.Campaign{Node: 1}))
	_, err = schedule.Run(c, do, func(c *core.Cluster) bool { return c.Nodes()[0].IsLeader() }, coretest.StepsMax)
	require.NoError(t, err)
	require.NoError(t, do(core.Crash{Node: 3}))
	require.NoError(t, do(core.Propose{Node: 1, Request: "set x 1"}))
	write := c.Nodes()[0].Asked()
	_, err = schedule.Run(c, do, func(*core.Cluster) bool { return write.Result().Outcome == core.Answered }, coretest.StepsMax)
	require.NoError(t, err)
	return c, checker, do
}

func TestFailureToRestoreASnapshotEndsARun(t *testing.T) {
	t.Parallel()
	rows := []struct {
		name, reason, text string
		restore            func() error
	}{
		{"error", "the state machine failed in Restore: it went wrong", "S3's state machine failed in Restore: it went wrong (snapshot up to entry 1/2)", wentWrong},
		{"panic", "the state machine panicked in Restore: it fell over", "S3's state machine panicked in Restore: it fell over (snapshot up to entry 1/2)\n", fellOver},
	}
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			c, checker, do := lagging(t, unsaved{restore: row.restore}, func(*core.Options) {})
			require.NoError(t, do(core.TakeSnapshot{Node: 1}))
			require.NoError(t, do(core.Compact{Node: 1, Index: 2}))
			require.NoError(t, do(core.Restart{Node: 3}))
			done, err := schedule.Run(c, do, func(*core.Cluster) bool { return false }, coretest.StepsMax)
			require.Less(t, done, 1000)

			var failure *core.MachineFailure
			require.ErrorAs(t, err, &failure)
			require.Equal(t, core.MachineRestore, failure.Method)
			require.Contains(t, err.Error(), row.text)
			require.Equal(t, row.name == "panic", strings.Contains(failure.Stack, "core_test.(*unsaved).Restore"))
			require.NotContains(t, failure.Stack, "glassraft/core.")
			require.Equal(t, row.reason, c.Nodes()[2].DownReason())
			require.Equal(t, failure.Stack, view.Capture(c).Nodes[2].DownStack)

			violations := checker.Violations()
			require.Len(t, violations, 1)
			require.Equal(t, "S3 cannot restore the snapshot up to entry 2 (term 1): "+row.reason+".", violations[0].Reason)
			require.Equal(t, failure.Stack, violations[0].Stack)
		})
	}
}

// A machine that panics in Snapshot takes down only its own node, whether an event or
// raft needs the snapshot.
func TestFailureToTakeASnapshotEndsARun(t *testing.T) {
	t.Parallel()
	rows := []struct {
		name     string
		snapshot func() error
		event    core.Event // the event that needs the snapshot; nil: raft needs it
		text     string
	}{
		{"taken", fellOver, core.TakeSnapshot{Node: 1}, "S1's state machine panicked in Snapshot: it fell over (snapshot up to entry 1/2)\n"},
		{"sent by hand", fellOver, core.SendSnapshot{Node: 1, To: 2}, "S1's state machine panicked in Snapshot: it fell over (snapshot up to entry 1/2)\n"},
		{"sent by raft", fellOver, nil, "S1's state machine panicked in Snapshot: it fell over (snapshot up to entry 1/2)\n"},
		{"sent by raft, with an error", wentWrong, nil, "S1's state machine failed in Snapshot: it went wrong (snapshot up to entry 1/2)"},
	}
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			c, checker, do := lagging(t, unsaved{snapshot: row.snapshot}, fresh)
			if row.event != nil {
				before := view.Capture(c)
				effects, err := c.Do(row.event)
				require.NoError(t, err)
				require.Equal(t, "S1’s state machine fails to make a snapshot up to index 2: “it fell over”. So S1 is down.",
					view.Explain(row.event, effects, before, view.Capture(c)).Sentence)
			} else {
				require.NoError(t, do(core.Compact{Node: 1, Index: 2}))
				require.NoError(t, do(core.Restart{Node: 3}))
			}
			done, err := schedule.Run(c, do, func(*core.Cluster) bool { return false }, coretest.StepsMax)
			require.Less(t, done, 1000)

			var failure *core.MachineFailure
			require.ErrorAs(t, err, &failure)
			require.Equal(t, core.MachineSnapshot, failure.Method)
			require.Contains(t, err.Error(), row.text)
			require.NotContains(t, failure.Stack, "glassraft/core.")
			require.False(t, c.Nodes()[0].Up())
			require.True(t, c.Nodes()[1].Up())
			require.Empty(t, checker.Violations(), "every entry was applied")
		})
	}
}

// An error in Snapshot refuses the event, because nothing is lost.
func TestErrorOfASnapshotRefusesTheEvent(t *testing.T) {
	t.Parallel()
	c, _, do := lagging(t, unsaved{snapshot: wentWrong}, fresh)
	var failure *core.MachineFailure
	require.ErrorAs(t, do(core.TakeSnapshot{Node: 1}), &failure)
	require.Equal(t, "S1's state machine failed in Snapshot: it went wrong (snapshot up to entry 1/2)", failure.Error())
	require.True(t, c.Nodes()[0].Up())
}

// A panic in the machine of a node that is down, or not there yet, refuses the event. Do
// itself never panics.
func TestPanicOfAStateMachineOutsideARunningNode(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		machine unsaved
		options func(*core.Options)
		before  []core.Event
		event   core.Event
		text    string
	}{
		{unsaved{restore: fellOver}, durable, []core.Event{core.CopyDisk{Node: 1}, core.Crash{Node: 1}}, core.RestoreDisk{Node: 1},
			"restore-disk 1: S1's state machine panicked in Restore: it fell over (snapshot up to entry 1/2)\n"},
		{unsaved{restore: fellOver}, func(*core.Options) {}, []core.Event{core.TakeSnapshot{Node: 1}, core.Crash{Node: 1}}, core.Restart{Node: 1},
			"restart 1: S1's state machine panicked in Restore: it fell over (snapshot up to entry 1/2)\n"},
		{unsaved{snapshot: fellOver}, durable, []core.Event{core.Crash{Node: 1}}, core.CopyDisk{Node: 1},
			"copy-disk 1: S1's state machine panicked in Snapshot: it fell over (snapshot up to entry 1/2)\n"},
	} {
		c, _, do := lagging(t, row.machine, row.options)
		for _, e := range row.before {
			require.NoError(t, do(e))
		}
		err := do(row.event)
		var failure *core.MachineFailure
		require.ErrorAs(t, err, &failure)
		require.Contains(t, err.Error(), row.text)
		require.NotContains(t, failure.Stack, "glassraft/core.")
		require.False(t, c.Nodes()[0].Up())
	}
	_, err := faultyCluster(t).Do(core.AddNodes{Count: 1, Voters: coretest.IDs(1), Index: 10, Content: "set x panic"})
	require.ErrorContains(t, err, `S1's state machine panicked: runtime error: index out of range [2] with length 1 (entry 1/10, "set x panic")`)
}

func TestPanicWhileADiskIsCopiedTakesDownTheNode(t *testing.T) {
	t.Parallel()
	c, _, do := lagging(t, unsaved{snapshot: fellOver}, durable)
	require.NoError(t, do(core.CopyDisk{Node: 1}))
	require.False(t, c.Nodes()[0].Up())
	require.Equal(t, core.MachineSnapshot, c.Nodes()[0].MachineFailure().Method)
	require.Empty(t, c.DiskCopies())
}

// Raft itself recognises only the bare error, but Go programs wrap errors.
func TestRaftTriesAgainIfASnapshotIsTemporarilyUnavailable(t *testing.T) {
	t.Parallel()
	for _, busy := range []error{raft.ErrSnapshotTemporarilyUnavailable, fmt.Errorf("busy: %w", raft.ErrSnapshotTemporarilyUnavailable)} {
		asked := 0
		c, _, do := lagging(t, unsaved{snapshot: func() error { asked++; return busy }}, fresh)
		require.NoError(t, do(core.Compact{Node: 1, Index: 2}))
		require.NoError(t, do(core.Restart{Node: 3}))
		_, err := schedule.Run(c, do, func(*core.Cluster) bool { return asked > 2 }, coretest.StepsMax)
		require.NoError(t, err, "%v", busy)
		require.True(t, c.Nodes()[0].IsLeader())
	}
}

// The stack leads from the fault to Apply and is the same in every run.
func TestStackOfAStateMachineThatPanicked(t *testing.T) {
	t.Parallel()
	stack := func() string {
		c := faultyCluster(t)
		for _, e := range []core.Event{
			core.AddNodes{Count: 1, Voters: coretest.IDs(1)}, core.Campaign{Node: 1}, core.Ready{Node: 1}, core.Ready{Node: 1},
			core.Propose{Node: 1, Request: "set x panic"}, core.Ready{Node: 1}, core.Ready{Node: 1},
		} {
			effects, err := c.Do(e)
			require.NoError(t, err)
			require.NotContains(t, string(core.AppendTrace(nil, 1, 0, e, effects)), "fault_machine_test.go", "a trace is the same everywhere")
		}
		require.NotNil(t, c.Nodes()[0].MachineFailure())
		return c.Nodes()[0].MachineFailure().Stack
	}
	first := stack()
	require.Regexp(t, `^\tglassraft/core_test\.\(\*faulty\)\.outOfRange\n\t\t.*fault_machine_test\.go:\d+\n\tglassraft/core_test\.\(\*faulty\)\.Apply\n\t\t.*fault_machine_test\.go:\d+$`, first)
	require.Equal(t, first, stack())
}

func TestRestartForgetsTheFailureOfAStateMachine(t *testing.T) {
	t.Parallel()
	c := faultyCluster(t)
	do := func(e core.Event) error { _, err := c.Do(e); return err }
	require.NoError(t, do(core.AddNodes{Count: 1, Voters: coretest.IDs(1)}))
	require.NoError(t, do(core.Campaign{Node: 1}))
	_, err := schedule.Run(c, do, func(c *core.Cluster) bool { return c.Nodes()[0].IsLeader() }, coretest.StepsMax)
	require.NoError(t, err)
	require.NoError(t, do(core.Propose{Node: 1, Request: "set x panic"}))
	_, err = schedule.Run(c, do, func(*core.Cluster) bool { return false }, coretest.StepsMax)
	require.Error(t, err)
	same, err := c.Clone()
	require.NoError(t, err)
	require.Equal(t, c.Nodes()[0].MachineFailure(), same.Nodes()[0].MachineFailure())
	require.NoError(t, do(core.Restart{Node: 1}))
	require.Nil(t, c.Nodes()[0].MachineFailure())
	require.NotNil(t, same.Nodes()[0].MachineFailure())
}
