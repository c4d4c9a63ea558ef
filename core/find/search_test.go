package find_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
)

func TestSearchesPreferShortRunsAndLowSeeds(t *testing.T) {
	for shortest, bestFirst := range map[bool][]find.Found{
		false: {{Seed: 1, Events: 9}, {Seed: 2, Events: 5}, {Seed: 3, Events: 5}, {}},
		true:  {{Seed: 2, Events: 5}, {Seed: 3, Events: 5}, {Seed: 1, Events: 9}, {}},
	} {
		for i, a := range bestFirst {
			for j, b := range bestFirst {
				require.Equal(t, i < j, a.Better(b, shortest), "%v and %v, shortest=%v", a, b, shortest)
			}
		}
	}
}

func TestSearchRefusesAShardOutOfRange(t *testing.T) {
	for shard, want := range map[int]error{-1: find.ErrShard, 0: nil, 2: nil, 3: find.ErrShard} {
		_, err := find.Search{World: find.Usual(), Runs: 1, Shard: shard, Shards: 3}.Run(t.Context(), find.Result{})
		require.ErrorIs(t, err, want, "shard %d", shard)
	}
}
