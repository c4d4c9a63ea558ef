package view_test

import (
	"encoding/json"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

// shown is a frame with its JSON text at the time of its capture.
type shown struct {
	frame *view.Frame
	was   string
}

func asText(t require.TestingT, f *view.Frame) string {
	text, err := json.Marshal(f)
	require.NoError(t, err)
	return string(text)
}

// The previous frame may come from the same event, another event, another branch or
// another run: the new frame is always the same, and no frame changes afterwards.
func TestCaptureAfterIsCapture(t *testing.T) { suite.CheckCostly(t, captureAfterIsCapture) }

func captureAfterIsCapture(t *rapid.T) {
	var frames []shown
	after := func(c *core.Cluster, choice uint64) {
		want := view.Capture(c)
		var previous *view.Frame
		switch n := uint64(len(frames)); {
		case n > 0 && choice%4 > 0:
			previous = frames[n-1].frame
		case n > 0:
			previous = frames[choice/4%n].frame
		}
		got := view.CaptureAfter(previous, c)
		require.Equal(t, want, got)
		frames = append(frames, shown{got, asText(t, want)})
	}
	for range 2 {
		run(t, after)
	}
	for _, f := range frames {
		require.Equal(t, f.was, asText(t, f.frame))
	}
}

// A recaptured frame is the same as a new one, wherever the cluster has moved since.
// The term runs of its logs are the same as well.
func TestRecaptureIsCapture(t *testing.T) { suite.CheckCostly(t, recaptureIsCapture) }

func recaptureIsCapture(t *rapid.T) {
	var last *view.Frame
	for range 2 {
		run(t, func(c *core.Cluster, _ uint64) {
			last = view.RecaptureWithoutValues(last, c)
			require.Equal(t, view.RecaptureWithoutValues(nil, c), last)
			for _, n := range last.Nodes {
				require.Equal(t, termsOf(n.Log.Entries), spelledOut(n.Log.TermRuns()))
			}
		})
	}
}

func termsOf(entries []view.Entry) []core.Term {
	var terms []core.Term
	for _, e := range entries {
		terms = append(terms, e.ID.Term)
	}
	return terms
}

func spelledOut(runs []view.TermRun) []core.Term {
	var terms []core.Term
	for _, run := range runs {
		terms = append(terms, slices.Repeat([]core.Term{run.Term}, run.Count)...)
	}
	return terms
}

func TestTermRunsOfALogThatWasNotCaptured(t *testing.T) {
	t.Parallel()
	log := view.Log{Entries: []view.Entry{{ID: core.LogID{Term: 1, Index: 1}}, {ID: core.LogID{Term: 1, Index: 2}}, {ID: core.LogID{Term: 3, Index: 3}}}}
	require.Equal(t, []view.TermRun{{Term: 1, Count: 2}, {Term: 3, Count: 1}}, log.TermRuns())
	require.Empty(t, view.Log{}.TermRuns())
}

// run does random events, sometimes seeks to another one to start a new branch, and
// calls look after each step.
func run(t *rapid.T, look func(*core.Cluster, uint64)) {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = rapid.Bool().Draw(t, "async")
	config.Options.DurableMachine = rapid.Bool().Draw(t, "durable")
	config.Seed = rapid.Uint64().Draw(t, "seed")
	h, err := history.New(config, nil)
	require.NoError(t, err)
	_, err = h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	require.NoError(t, err)
	oneIn := rapid.SampledFrom([]uint64{8, 20, 3}).Draw(t, "one in")
	for _, choice := range rapid.SliceOfN(rapid.Uint64(), 200, 200).Draw(t, "choices") {
		switch {
		case choice%29 == 0:
			require.NoError(t, h.Seek(history.EventID(choice/29%uint64(h.Len()+1))))
		case choice%5 == 0: // make the logs long enough to be worth sharing
			request := "set k" + string(rune('a'+choice%7)) + " 1"
			if leader := slices.IndexFunc(h.Cluster().Nodes(), (*core.Node).IsLeader); leader >= 0 {
				_, _ = h.Do(core.Propose{Node: core.NodeID(leader + 1), Request: request})
			}
		default:
			if e, ok := schedule.Chaos(h.Cluster(), choice, oneIn); ok {
				_, err := h.Do(e)
				require.NoError(t, err)
			}
		}
		look(h.Cluster(), choice)
	}
}

// long returns a cluster whose logs hold the given number of entries, all committed,
// and the checker that observed it.
func long(t testing.TB, nodes, entries int) (*core.Cluster, *check.Checker) {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = false
	w := coretest.New(t, config)
	checker := check.New()
	w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
	w.AddVoters(nodes)
	w.Elect(1)
	for i := 1; i < entries; i++ {
		w.Propose(1, "set x 5")
		if i%200 == 0 {
			w.Settle()
		}
	}
	w.Settle()
	return w.C, checker
}

// Capturing unchanged logs allocates nothing for their entries, however long they are.
// The test is not parallel, because it counts all allocations of the process.
func TestWhatHasNotChangedIsNotCopied(t *testing.T) {
	c, _ := long(t, 3, 2000)
	frame := view.Capture(c)
	again := view.CaptureAfter(frame, c)
	for i := range frame.Nodes {
		require.Same(t, &frame.Nodes[i].Log.Entries[0], &again.Nodes[i].Log.Entries[0])
	}
	short, _ := long(t, 3, 20)
	few := view.Capture(short)
	require.InDelta(t, // formatting other numbers can take a few allocations more or less
		testing.AllocsPerRun(20, func() { view.CaptureAfter(few, short) }),
		testing.AllocsPerRun(20, func() { view.CaptureAfter(frame, c) }), 5)
}

// If two frames are captured after the same one, only the first may append to its
// array.
func TestTwoFramesAfterOne(t *testing.T) {
	t.Parallel()
	one, _ := long(t, 1, 50)
	propose := func(c *core.Cluster, request string) {
		for _, e := range []core.Event{core.Propose{Node: 1, Request: request}, core.Ready{Node: 1}} {
			_, err := c.Do(e)
			require.NoError(t, err)
		}
	}
	before := view.Capture(one)
	propose(one, "set a 1") // makes an array with free space
	first := view.CaptureAfter(before, one)
	other, err := one.Clone()
	require.NoError(t, err)
	propose(one, "set b 1")
	propose(other, "set b 2")
	second, third := view.CaptureAfter(first, one), view.CaptureAfter(first, other)
	require.Same(t, &first.Nodes[0].Log.Entries[0], &second.Nodes[0].Log.Entries[0])
	require.Equal(t, view.Capture(one), second)
	require.Equal(t, view.Capture(other), third)
	require.Len(t, first.Nodes[0].Log.Entries, len(before.Nodes[0].Log.Entries)+1)
}

// A write to disk changes OnDisk of an entry. Recapturing changes it in place instead of
// copying the log. The test is not parallel, because it counts all allocations of the
// process.
func TestRecaptureDoesNotCopyTheLog(t *testing.T) {
	bytes := func(entries int) float64 {
		c, _ := long(t, 1, entries)
		frame := view.Capture(c)
		event := func(e core.Event) {
			_, err := c.Do(e)
			require.NoError(t, err)
		}
		const requests = 50
		total := uint64(0)
		for range requests {
			event(core.Propose{Node: 1, Request: "set x 5"})
			frame = view.RecaptureWithoutValues(frame, c)
			event(core.Ready{Node: 1})
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			frame = view.RecaptureWithoutValues(frame, c)
			runtime.ReadMemStats(&after)
			total += after.TotalAlloc - before.TotalAlloc
		}
		require.True(t, frame.Nodes[0].Log.Entries[entries].OnDisk)
		return float64(total) / requests
	}
	require.Less(t, bytes(5000), 2*bytes(50)+1000)
}

// Frames share a queue of writes and the unsaved entries, so they must notice when a branch has others.
func TestCaptureAfterWhileADiskHangs(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	config.Options.AsyncStorageWrites = true
	w := coretest.New(t, config)
	w.AddVoters(3)
	w.Elect(1)
	w.Settle()
	var frames []shown
	do := func(c *core.Cluster, events ...core.Event) {
		for _, e := range events {
			_, err := c.Do(e)
			require.NoError(t, err)
			want := asText(t, view.Capture(c))
			latest := view.Capture(c)
			for _, earlier := range frames {
				latest = view.CaptureAfter(earlier.frame, c)
				require.Equal(t, want, asText(t, latest), "%v after event %d", e, earlier.frame.Event)
			}
			frames = append(frames, shown{latest, want})
		}
	}
	write := func(c *core.Cluster, values ...string) {
		for _, value := range values {
			do(c, core.Propose{Node: 1, Request: "set x " + value}, core.Ready{Node: 1})
		}
	}
	write(w.C, "a")
	do(w.C, core.SetDisk{Node: 1, Speed: core.Hangs})
	write(w.C, "b", "c", "d", "e")
	other, err := w.C.Clone()
	require.NoError(t, err)
	write(w.C, "f", "g")
	write(other, "h", "g")
	do(other, core.SetDisk{Node: 1, Speed: 1000}, core.AppendThread{Node: 1}, core.AppendThread{Node: 1})
	for _, f := range frames {
		require.Equal(t, f.was, asText(t, f.frame))
	}
}
