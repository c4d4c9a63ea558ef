package history_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
)

// cachingObserver has a field that stands for the cached result of a query.
type cachingObserver struct{ cached bool }

func (*cachingObserver) Observe(*core.Cluster, core.Event, core.Effects) {}

func (o *cachingObserver) Clone() core.Observer { return new(*o) }

func TestSeekInheritsWhatACheckpointsObserverHasCached(t *testing.T) {
	t.Parallel()
	h, err := history.New(core.Defaults(), func() core.Observer { return &cachingObserver{} })
	require.NoError(t, err)
	require.Nil(t, h.CheckpointObserver())
	_, err = h.Do(core.AddNodes{Count: 1})
	require.NoError(t, err)
	tick := func() {
		_, err := h.Do(core.Tick{Node: 1, Count: 1})
		require.NoError(t, err)
	}
	for range 1000 {
		tick()
	}
	at := h.At()
	h.CheckpointObserver().(*cachingObserver).cached = true
	require.False(t, h.Observer().(*cachingObserver).cached)
	tick()
	require.NoError(t, h.Seek(at))
	require.True(t, h.Observer().(*cachingObserver).cached)
}
