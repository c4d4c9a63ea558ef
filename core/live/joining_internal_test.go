package live

import (
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// writeSteadily starts 20 clients that each write every 24 ms. The function that it returns stops them, and returns the
// longest time between two acknowledged writes.
func writeSteadily(t *testing.T, leader *Node, request string) (stop func() time.Duration) {
	var mu sync.Mutex
	longest, last, isStopped := time.Duration(0), time.Now(), make(chan struct{})
	wait := inParallel(20, func() {
		for next := time.Tick(24 * ms); !isClosed(isStopped); <-next {
			_, err := leader.Write(t.Context(), request)
			if !assert.NoError(t, err) {
				return
			}
			mu.Lock()
			longest, last = max(longest, time.Since(last)), time.Now()
			mu.Unlock()
		}
	})
	return sync.OnceValue(func() time.Duration {
		close(isStopped)
		wait()
		return longest
	})
}

// addSlowLearner adds a learner whose Restore is slow, and waits for its View. Each write takes it a millisecond.
func addSlowLearner(t *testing.T, w *faulty, leader *Node, restore time.Duration) {
	learner := start(t, Config{ID: 2, Transport: w, Machine: sinks(sleepFor(ms), sleepFor(restore))})
	require.NoError(t, leader.AddLearner(t.Context(), 2))
	require.NoError(t, catchUp(within(t, time.Minute), learner))
}

func sleepFor(d time.Duration) func() { return func() { time.Sleep(d) } }

func TestThePauseAfterAPromotionDoesNotGrowWithTheRestore(t *testing.T) {
	for name, c := range map[string]struct {
		restore, delay       time.Duration
		inOrder              bool
		padding, extraCopies int
	}{
		"3 s, with large writes": {restore: 3 * time.Second, padding: 8 << 10},
		"3 s, with duplicates":   {restore: 3 * time.Second, inOrder: true, padding: 8 << 10, extraCopies: 9},
		"3 s":                    {restore: 3 * time.Second, inOrder: true},
		"9 s, with latency":      {restore: 9 * time.Second},
		"9 s, promoted 3 s late": {restore: 9 * time.Second, delay: 3 * time.Second, inOrder: true},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				w.inOrder, w.extraCopies = c.inOrder, c.extraCopies
				l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: sinks(sleepFor(ms), nothing)})
				stop := writeSteadily(t, l, "set x 1"+strings.Repeat("0", c.padding))
				defer stop()
				addSlowLearner(t, w, l, c.restore)
				time.Sleep(c.delay)
				require.NoError(t, l.AddVoter(within(t, time.Second), 2))
				time.Sleep(3 * c.restore)
				require.Less(t, stop(), 650*ms, "the time to apply a short backlog")
			})
		})
	}
}

func TestAViewOnANewLearnerWaitsOnlyForItsSnapshot(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: sinks(sleepFor(ms), nothing)})
		defer writeSteadily(t, l, "set x 1")()
		began := time.Now()
		addSlowLearner(t, w, l, 3*time.Second)
		require.Less(t, time.Since(began), 3300*ms)
	})
}

func TestTheBacklogOfALearnerThatCannotKeepUpIsLimited(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		w.inOrder = true
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: sinks(nothing, nothing), SnapshotBytes: 1 << 30})
		learner := start(t, Config{ID: 2, Transport: w, Machine: sinks(sleepFor(10*ms), nothing)})
		require.NoError(t, l.AddLearner(t.Context(), 2))
		require.NoError(t, catchUp(t.Context(), learner))
		request := strings.Repeat("x", core.RequestBytesMax)
		for range 2000 {
			write(t, l, request)
			time.Sleep(ms)
		}
		require.Less(t, backlogOf(learner), (catchUpBytes+2*inflightBytesMax)/len(request))
	})
}
