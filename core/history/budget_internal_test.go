package history

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/heap"
	"glassraft/fsm"
)

func TestOnlyNewEventsUseUpTheBudget(t *testing.T) {
	t.Parallel()
	h := applying(t, "set x 1", "set y 2")
	end, size := h.At(), h.Size()
	for range 3 {
		require.NoError(t, h.Seek(1))
		_, err := h.Forward()
		require.NoError(t, err)
		require.NoError(t, h.Seek(end))
		require.ErrorIs(t, h.Try(func() error {
			_, err := h.Do(core.Tick{Node: 1, Count: 1000})
			require.NoError(t, err)
			require.Greater(t, h.Size(), size+1000)
			return core.ErrNothingNew
		}), core.ErrNothingNew)
	}
	require.Equal(t, size, h.Size())

	h.SetBudget(size)
	_, err := h.Do(core.Crash{Node: 1})
	require.ErrorIs(t, err, ErrFull)
	require.ErrorIs(t, err, core.ErrLimit)
	require.NoError(t, h.Back())
	_, err = h.Forward()
	require.NoError(t, err, "the events so far can still be replayed")
}

func TestBranchesAndLongLinesAddToTheSize(t *testing.T) {
	t.Parallel()
	added := func(back int, e core.Event) int64 {
		h := applying(t, "set x 1")
		size := h.Size()
		require.NoError(t, h.Seek(h.At()-EventID(back)))
		_, err := h.Do(e)
		require.NoError(t, err)
		return h.Size() - size
	}
	require.Greater(t, added(1, core.Crash{Node: 1}), added(0, core.Crash{Node: 1})+seekCost)
	require.Greater(t, added(0, core.Read{Node: 1, Key: strings.Repeat("k", 200)}), int64(150*lineByteCost))
}

// ballast keeps the heap above the limits of the tests' guards.
var ballast = make([]byte, 1<<20)

func TestAFullHeapCostsTheLargeCheckpointsAndThenStopsARun(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		budget, size int64
		stops        bool
	}{
		"a small test in a large program": {0, heapCheckFrom, false},
		"a large test":                    {0, heapBlameFrom, true},
		"a run with a budget":             {Budget, heapCheckFrom, true},
	} {
		h := applying(t)
		tick := func() error { _, err := h.Do(core.Tick{Node: 1, Count: 1}); return err }
		h.SetBudget(row.budget)
		h.storeCheckpoint()
		h.checkpoints[Start] = largeCheckpoint(t)
		h.heap = heap.NewGuard(uint64(len(ballast)) / 2)
		require.NoError(t, tick(), name)
		require.Len(t, h.checkpoints, 2, "a tiny run isn't what has filled the heap")
		h.tree[h.Len()].size = row.size
		require.NoError(t, tick(), name)
		require.Len(t, h.checkpoints, 1, name)
		require.NotContains(t, h.checkpoints, Start, name)
		if !row.stops {
			require.NoError(t, tick(), name)
			continue
		}
		require.ErrorIs(t, tick(), ErrFull, name)
		require.ErrorContains(t, tick(), "the program uses more than 0 MiB of memory (GOMEMLIMIT", name)
	}
}

// An event without effects adds nothing to the size, but it takes memory, and may leave a message inside its node.
func TestAFullHeapStopsARunWhoseEventsHaveNoSize(t *testing.T) {
	t.Parallel()
	h := applying(t)
	h.SetBudget(Budget)
	h.heap = heap.NewGuard(uint64(len(ballast)) / 2)
	var err error
	for err == nil && h.Len() < 2*heapCheckFromEvents {
		_, err = h.Do(core.ForgetLeader{Node: 1})
	}
	require.ErrorIs(t, err, ErrFull)
	require.ErrorContains(t, err, "MiB of memory")
	require.Less(t, h.Size(), int64(heapCheckFrom))
}

func largeCheckpoint(t *testing.T) checkpoint {
	machine := fsm.NewAppender()
	_, err := machine.Apply(1, make([]byte, smallCheckpointBytes+1))
	require.NoError(t, err)
	h, err := NewOf(core.Defaults(), func() fsm.StateMachine { return machine }, nil)
	require.NoError(t, err)
	_, err = h.Do(core.AddNodes{Count: 1})
	require.NoError(t, err)
	return checkpoint{cluster: h.cluster}
}

func TestTooManyUnsentMessagesStopOnlyTheirBranch(t *testing.T) {
	t.Parallel()
	h, err := New(core.Defaults(), nil)
	require.NoError(t, err)
	h.heap = heap.NewGuard(100 * unsentBytes)
	_, err = h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	for err == nil && h.Len() < 100 {
		_, err = h.Do(core.Campaign{Node: 2})
	}
	require.ErrorIs(t, err, ErrFull)
	require.ErrorContains(t, err, "more than 100 unsent messages")
	require.NoError(t, h.Back())
	_, err = h.Do(core.Crash{Node: 2})
	require.NoError(t, err)
}

func TestARunStopsAtAboutAHundredThousandUnsentMessages(t *testing.T) {
	t.Parallel()
	h, err := New(core.Defaults(), nil)
	require.NoError(t, err)
	h.heap = heap.NewGuard(2 << 30) // the default, whatever GOMEMLIMIT says
	_, err = h.Do(core.AddNodes{Count: 9, Voters: []core.NodeID{1, 2, 3, 4, 5, 6, 7, 8, 9}})
	for err == nil && h.unsentMessages() < 110_000 {
		_, err = h.Do(core.Campaign{Node: 2})
	}
	require.ErrorIs(t, err, ErrFull)
	require.ErrorContains(t, err, "unsent messages (GOMEMLIMIT=off lifts this limit)")
	require.Greater(t, h.unsentMessages(), 100_000)
}

func TestAllHistoriesShareOneGuard(t *testing.T) {
	t.Parallel()
	require.Same(t, applying(t).heap, applying(t).heap, "each new guard would force a collection in a large program")
}

func TestAHeapThatAnotherRunFoundFullDoesNotStopATinyRun(t *testing.T) {
	t.Parallel()
	h := applying(t)
	h.SetBudget(Budget)
	h.heap = heap.NewGuard(uint64(len(ballast)) / 2)
	require.True(t, h.heap.Check())
	_, err := h.Do(core.Tick{Node: 1, Count: 1})
	require.NoError(t, err)
}
