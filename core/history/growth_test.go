package history_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/scenario"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/view"
)

// The tests in this file aren't parallel, because they measure allocations.

func bytesAllocatedBy(do func()) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	do()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}

func newChecker() core.Observer { return check.New() }

func keepGoing(*history.History) error { return nil }

// play returns the run of five nodes with asynchronous writes that elect a leader and then follow some commands.
func play(t testing.TB, commands string) *history.History {
	const setup = "glassraft 1\nconfig async-storage-writes=true\nadd-nodes 5 voters=(1,2,3,4,5)\nrun until leader != none\n"
	file, err := script.Parse(setup + commands)
	require.NoError(t, err)
	h, err := scenario.Replay(file, newChecker, keepGoing)
	require.NoError(t, err)
	return h
}

// hungLeader returns a run in which clients keep writing while the leader's disk hangs.
func hungLeader(t testing.TB, seconds int) *history.History {
	commands := "disk leader hang\nadd-clients 10 reads=0% numbers=true think-us=500000\n"
	for range seconds {
		commands += "run for 1s\n"
	}
	return play(t, commands)
}

func TestSizeGrowsLinearlyWhileALeadersDiskHangs(t *testing.T) {
	h := hungLeader(t, 1)
	require.Less(t, hungLeader(t, 10).Size(), 12*h.Size())
}

func TestEventsThatWalkAQueueOfWritesAddItsLengthToTheSize(t *testing.T) {
	sizeOfRepair := func(seconds int) int {
		h := hungLeader(t, seconds)
		leader, before := h.Cluster().Leader(nil), h.Size()
		_, err := h.Do(core.SetDisk{Node: leader.ID(), Speed: 1000})
		require.NoError(t, err)
		return int(h.Size() - before)
	}
	require.Greater(t, sizeOfRepair(3), sizeOfRepair(1)+50)
}

func TestRecordingAnEventTakesLittleMemory(t *testing.T) {
	const events, bytesMax = 5000, 1100 // Without inlining, as in make test, an event takes about 940 bytes.
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	bytes := bytesAllocatedBy(func() {
		for now := range core.Time(events) {
			if _, err := h.Do(core.Wait{Until: now + 1}); err != nil {
				t.Fatal(err)
			}
		}
	})
	require.Less(t, bytes/events, float64(bytesMax))
}

// At each stage, 100 seconds should cost at most 12 times as much as 10.
func BenchmarkHungLeader(b *testing.B) {
	for _, seconds := range []int{10, 100} {
		stage := func(name string, do func() error) {
			b.Run(fmt.Sprintf("%ds/%s", seconds, name), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					require.NoError(b, do())
				}
			})
		}
		stage("play", func() error { hungLeader(b, seconds); return nil })
		h := hungLeader(b, seconds)
		saved := script.Save(h)
		b.Logf("%d s: %d events, size %d", seconds, h.Len(), h.Size())
		stage("save", func() error { script.Save(h); return nil })
		stage("open", func() error { _, err := script.Load(saved, newChecker); return err })
		stage("script", func() error { _, err := scenario.Exact(h, h.At(), "", keepGoing); return err })
	}
}

func TestAFrameCostsTheSameHoweverManyWritesWait(t *testing.T) {
	bytesPerFrame := func(seconds int) (bytes float64) {
		const frames = 500
		c := hungLeader(t, seconds).Cluster()
		var frame view.Frame
		frame.Refresh(c, view.PartWork)
		for range frames {
			e, _ := schedule.Next(c)
			_, err := c.Do(e)
			require.NoError(t, err)
			bytes += bytesAllocatedBy(func() { frame.Refresh(c, view.PartWork) })
		}
		return bytes / frames
	}
	require.Less(t, bytesPerFrame(10), 2*bytesPerFrame(1))
}

func TestWaitingForANumberOfEventsOrATimeCapturesNoFrames(t *testing.T) {
	bytesOf := func(command string) float64 {
		return bytesAllocatedBy(func() { play(t, "add-clients 3\n"+command+"\n") })
	}
	plain, events := bytesOf("run for 1s"), play(t, "add-clients 3\nrun for 1s\n").Len()
	require.Less(t, bytesOf(fmt.Sprint("run until events >= ", events)), 1.5*plain)
	require.Less(t, bytesOf("run until time >= 1s"), 1.5*plain)
}

func TestWritingAScriptDoesNotReadTheLogsForEachAction(t *testing.T) {
	bytesOf := func(value string, actions int) float64 {
		commands := "propose leader set x " + value + "\nrun for 100ms\n"
		for i := range actions {
			commands += fmt.Sprintf("propose leader set y %d\nrun until every.value(y) = %[1]d\n", i)
		}
		h := play(t, commands)
		return bytesAllocatedBy(func() {
			_, err := scenario.Exact(h, h.At(), "", keepGoing)
			require.NoError(t, err)
		})
	}
	costOfLongEntry := func(actions int) float64 {
		return bytesOf(strings.Repeat("v", 60_000), actions) - bytesOf("v", actions)
	}
	require.Less(t, costOfLongEntry(10), 2*costOfLongEntry(1))
}
