package player_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/player"
)

const text = `glassraft 1
add-nodes 3 voters=(1,2,3)
say Nobody leads.
campaign 1
stabilize
say S1 is the leader for term {S1.term}.
crash 1
say It is gone.
`

func TestThePlayerFollowsTheHistory(t *testing.T) {
	t.Parallel()
	p, err := player.New("", text)
	require.NoError(t, err)
	h := p.History()
	require.NoError(t, p.RunTo(p.Len(), func() {}))
	p.SyncWithHistory()
	require.True(t, p.Slide().Finished)

	require.NoError(t, h.Back())
	p.SyncWithHistory()
	require.Equal(t, []string{"S1 is the leader for term 1."}, p.Slide().Paragraphs)
	require.False(t, p.LeftScript())

	_, err = h.Do(core.Crash{Node: 2})
	require.NoError(t, err)
	p.SyncWithHistory()
	require.True(t, p.LeftScript())
	require.Equal(t, 2, p.Step())
}

func TestCommandsRunOnlyOnce(t *testing.T) {
	t.Parallel()
	p, err := player.New("", text)
	require.NoError(t, err)
	require.NoError(t, p.RunTo(p.Len(), func() {}))
	work := p.History().Work()
	for _, n := range []int{1, p.Len()} {
		require.NoError(t, p.RunTo(n, func() {}))
		require.Equal(t, n, p.Cursor())
	}
	require.Equal(t, work, p.History().Work())
}
