package main

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/tools/traced/tracedtest"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
	"glassraft/web"
)

// eventList is a run.
type eventList struct {
	name   string
	config core.Config
	events []core.Event
}

// runsOf returns the runs of a script. It has two if it uses the verb again.
func runsOf(t *testing.T, name string, h *history.History) (list []eventList) {
	for _, first := range h.Children(history.Start) {
		require.NoError(t, h.Seek(h.End(first)))
		list = append(list, eventList{name, h.Config(), h.Events()})
	}
	return list
}

// runsWithFaults returns random runs with every kind of fault. Some of them lack all rules that can be switched off.
func runsWithFaults(t *testing.T, count int) (list []eventList) {
	for seed := range uint64(count) {
		w := find.World{
			Config: core.Defaults(), Nodes: 3 + 2*int(seed%2), Clients: 2, Client: core.DefaultClient(), Events: 600,
			Weather: []schedule.Hostility{schedule.Rough, schedule.Cruel}, Surprises: []uint64{8, 20, 50}, CompactAfter: []core.Index{0, 3},
		}
		o := &w.Config.Options
		o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = seed%3 == 0, seed%4 == 1, seed%5 < 2
		if seed%7 == 6 {
			o.Without = core.RulesOf(core.AllRules()...)
		}
		run := eventList{name: fmt.Sprint("seed-", seed)}
		require.NoError(t, w.Play(seed, func(r *find.Run) bool {
			run.config, run.events = r.Cluster.Config(), append(run.events, r.Event)
			return true
		}))
		list = append(list, run)
	}
	return list
}

// redo does a run with the recorder on, and passes each event to see. The event's Before is missing, and its After changes later.
func (r eventList) redo(t *testing.T, see func(e *replay.Event, steps []probe.Step)) {
	c, err := core.NewCluster(r.config)
	require.NoError(t, err)
	for _, event := range r.events {
		e := &replay.Event{Event: event, After: c}
		var steps []probe.Step
		steps, e.Complete = probe.Record(func() { e.Effects, err = c.Do(event) })
		require.NoError(t, err, r.name)
		see(e, steps)
	}
}

// The expected values come from this same test, in the program that go test has compiled with the unmodified library.
func TestBothLibrariesGiveTheSameTraces(t *testing.T) {
	runs := runsWithFaults(t, 21)
	for _, lesson := range web.Lessons() {
		runs = append(runs, runsOf(t, lesson.Name, play(t, lesson.Text))...)
	}
	var digests strings.Builder
	recorded, kinds := 0, map[core.EffectKind]bool{}
	for _, run := range runs {
		var fingerprint core.Fingerprint
		var line []byte
		trace := crc32.NewIEEE()
		run.redo(t, func(e *replay.Event, steps []probe.Step) {
			recorded += len(steps)
			fingerprint = fingerprint.Add(e.After.Now(), e.Effects)
			for _, fx := range e.Effects {
				kinds[fx.Kind()] = true
				line = fx.AppendTrace(line[:0])
				trace.Write(line)
			}
		})
		fmt.Fprintf(&digests, "%s: %d events, fingerprint %x, trace %x\n", run.name, len(run.events), fingerprint, trace.Sum32())
	}
	const mark = "with the unmodified library:\n"
	if probe.Library() == nil {
		require.Zero(t, recorded)
		fmt.Print(mark, digests.String(), mark)
		return
	}
	require.Greater(t, recorded, 1_000_000)
	require.Subset(t, slices.Collect(maps.Keys(kinds)), []core.EffectKind{
		core.KindLogged, core.KindNodePanicked, core.KindSnapshotInstalled, core.KindMembershipChanged, core.KindOperationLost, core.KindRuleIgnored,
	})
	out, err := tracedtest.Unmodified(t).CombinedOutput()
	require.NoError(t, err, "%s", out)
	parts := strings.Split(string(out), mark)
	require.Len(t, parts, 3, "%s", out)
	require.Equal(t, parts[1], digests.String())
}

func TestRandomEventsHaveADecisionInTheirTree(t *testing.T) {
	for _, run := range runsWithFaults(t, 2) {
		run.redo(t, func(e *replay.Event, steps []probe.Step) {
			e.Calls = calls.Build(steps)
			rows, line := guide.Tree(e, false), guide.Decision(e)
			require.Equal(t, len(rows) > 0, line != nil, e.Event)
			require.True(t, line == nil || hasCall(rows, line.In), e.Event)
		})
	}
}

func hasCall(rows []*guide.Row, c *calls.Call) bool {
	return slices.ContainsFunc(rows, func(r *guide.Row) bool { return r.Call == c || hasCall(r.Children, c) })
}
