package history

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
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

func TestWithoutABudgetOnlyAFullHeapStopsARun(t *testing.T) {
	t.Parallel()
	h := applying(t)
	tick := func() error { _, err := h.Do(core.Tick{Node: 1, Count: 1}); return err }
	bytesMax := h.heapBytesMax
	h.heapBytesMax = 1
	require.NoError(t, tick(), "a small run isn't what has filled the heap")
	h.tree[h.Len()].size = 10 * Budget
	require.ErrorIs(t, tick(), ErrFull)
	require.ErrorContains(t, tick(), "GOMEMLIMIT")
	h.heapBytesMax = bytesMax
	require.NoError(t, tick())
}
