package memstore

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// A pagedLog and its clones behave like independent slices, and what they have shared never changes.
func TestPagedLogsBehaveLikeSlices(t *testing.T) {
	t.Parallel()
	type modelled struct {
		log  pagedLog
		want []*raftpb.Entry
	}
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		// position favours the ends of pages.
		position := func(last int) int {
			if random.IntN(2) == 0 {
				return random.IntN(last + 1)
			}
			return min(max(random.IntN(last/pageSize+2)*pageSize+random.IntN(3)-1, 0), last)
		}
		logs := []*modelled{{}}
		var shared, copies [][]*raftpb.Entry
		for range 200 {
			m := logs[random.IntN(len(logs))]
			switch n := position(len(m.want)); random.IntN(8) {
			case 0:
				logs = append(logs, &modelled{m.log.clone(), slices.Clone(m.want)})
			case 1, 2:
				m.log.truncate(n)
				m.want = m.want[:n]
				for _, page := range m.log.full[len(m.log.full):cap(m.log.full)] {
					require.Nil(t, page, "seed %d: a dropped page is kept alive", seed)
				}
			case 3, 4:
				lo := position(n)
				shared, copies = append(shared, m.log.share(lo, n)), append(copies, slices.Clone(m.want[lo:n]))
			default:
				entries := make([]*raftpb.Entry, position(2*pageSize))
				for i := range entries {
					entries[i] = new(raftpb.Entry)
				}
				m.log.append(entries)
				m.want = append(m.want, entries...)
			}
		}
		for _, m := range logs {
			require.True(t, slices.Equal(m.want, m.log.copyOf(0, m.log.len())), "seed %d", seed)
		}
		require.True(t, slices.EqualFunc(copies, shared, slices.Equal), "seed %d", seed)
	}
}
