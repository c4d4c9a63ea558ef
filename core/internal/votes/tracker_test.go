package votes_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/votes"
)

// run is a cluster of three voters that hear nothing from each other.
type run struct {
	t       *testing.T
	cluster *core.Cluster
	tracker votes.Tracker
	splits  []votes.Split
}

func newRun(t *testing.T) *run {
	cluster, err := core.NewCluster(core.Defaults())
	require.NoError(t, err)
	r := &run{t: t, cluster: cluster}
	r.do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	return r
}

func (r *run) do(e core.Event) {
	effects, err := r.cluster.Do(e)
	require.NoError(r.t, err)
	if split := r.tracker.Observe(r.cluster, effects); split.Last != 0 {
		r.splits = append(r.splits, split)
	}
}

// campaign makes each node in turn give up its term, and campaign in the next one.
func (r *run) campaign(ids ...core.NodeID) {
	for _, id := range ids {
		r.do(core.Campaign{Node: id})
	}
}

func TestSplitVotesAndStalemates(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name       string
		campaigns  []core.NodeID
		splits     []votes.Split
		stalemates int
	}{
		{"one candidate", []core.NodeID{1, 1, 1}, nil, 0},
		{"a rival is left", []core.NodeID{1, 2, 1}, nil, 0},
		{"rivals give up", []core.NodeID{1, 2, 1, 2}, []votes.Split{{Term: 1, Last: 2, Rivals: []core.NodeID{1, 2}}}, 1},
		{"campaigns follow each other", []core.NodeID{1, 1, 2, 2}, nil, 1},
		{"a term counts once", []core.NodeID{1, 1, 2, 2, 3, 3}, nil, 1},
		{"a term long ago", append(slices.Repeat([]core.NodeID{1}, 40), 2, 2), nil, 1},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			r := newRun(t)
			r.campaign(test.campaigns...)
			require.Equal(t, test.splits, r.splits)
			require.Equal(t, test.stalemates, r.tracker.Stalemates())
		})
	}
}

func TestACopyIsIndependent(t *testing.T) {
	t.Parallel()
	first, second := newRun(t), newRun(t)
	first.campaign(1, 2)
	second.campaign(1, 2)
	second.tracker = first.tracker
	for _, r := range []*run{first, second} {
		r.campaign(1, 2)
		require.Len(t, r.splits, 1)
		require.Equal(t, 1, r.tracker.Stalemates())
	}
}
