package find

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// A follower that has just heard from its leader and one that has waited a tick differ in nothing that the cluster's digest
// covers. But Leader Lease binds the first for longer.
func TestStatesDifferIfTheRulesForStepsTellThemApart(t *testing.T) {
	t.Parallel()
	for _, checksSteps := range []bool{false, true} {
		x := &explorer{Config: core.Defaults(), Nodes: 2}
		x.Config.CheckSteps, x.Config.Options.CheckQuorum = checksSteps, true
		r, err := x.replay([]core.Event{core.Campaign{Node: 1}})
		require.NoError(t, err)
		for events := x.enabledEvents(r, nil); len(events) > 0; events = x.enabledEvents(r, nil) {
			require.NoError(t, r.do(events[0]))
		}
		cluster, state := r.Cluster.Digest(), r.digest()
		require.NoError(t, r.do(core.Tick{Node: 2, Count: 1}))
		require.Equal(t, cluster, r.Cluster.Digest())
		require.Equal(t, checksSteps, state != r.digest())
	}
}
