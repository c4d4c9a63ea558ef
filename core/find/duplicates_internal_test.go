package find

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/internal/session"
)

func TestNoRunRepeatsARequestWithoutASession(t *testing.T) {
	t.Parallel()
	timed := worldAfter(t, "glassraft 1\nconfig duplicate=50%\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n")
	timed.Fixed, timed.Events = []string{"weather"}, 300
	repeats := func(w World) (made, arrived bool) {
		for seed := range uint64(8) {
			require.NoError(t, w.Play(seed+1, func(r *Run) bool {
				for _, m := range r.Cluster.InFlight() {
					made = made || session.RepeatsRequest(m)
				}
				arrived = arrived || r.repeatsRequest
				return true
			}))
		}
		return made, arrived
	}
	made, arrived := repeats(timed)
	require.True(t, made)
	require.False(t, arrived)

	timed.Vary = false
	_, arrived = repeats(timed)
	require.True(t, arrived, "saved searches depend on these runs")
}
