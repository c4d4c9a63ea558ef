package director

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/script"
)

// clusterAfter returns the cluster at the end of a script.
func clusterAfter(t *testing.T, commands string) *core.Cluster {
	file, err := script.Parse("glassraft 1\n" + commands)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
	c, err := runner.History().Cluster().Clone()
	require.NoError(t, err)
	return c
}

func TestOnlyRequestsWithASessionAreDuplicated(t *testing.T) {
	t.Parallel()
	const led = "add-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\n"
	for request, want := range map[string]core.EventKind{"append x a": core.KindDeliver, "@c/1 append x a": core.KindDuplicate} {
		d := New(Settings{Seed: 1}, clusterAfter(t, led+"propose 2 "+request+"\nprocess-ready 2\n"))
		d.profile = profile{duplicate: 1}
		require.Equal(t, want, d.nextDelivery().Kind(), request)
	}
}

// step does the director's next event, if the cluster takes it, and returns it.
func step(t *testing.T, d *Director, latest *inspect.Step) core.Event {
	e, ok := d.Next(*latest)
	require.True(t, ok)
	var delivered *core.Message
	if deliver, is := e.(core.Deliver); is {
		delivered, _ = latest.Cluster.Message(deliver.Msg)
	}
	if effects, err := latest.Cluster.Do(e); err == nil {
		latest.Event, latest.Effects, latest.Delivered = e, effects, delivered
	}
	return e
}

// eventKinds returns the kinds of the events that directors offer in a few runs.
func eventKinds(t *testing.T, s Settings) map[core.EventKind]bool {
	const runs, turns = 12, 300
	kinds := map[core.EventKind]bool{}
	for seed := range uint64(runs) {
		s.Seed = seed
		latest := inspect.Step{Cluster: clusterAfter(t, "add-nodes 3 voters=(1,2,3)\n")}
		d := New(s, latest.Cluster)
		for range turns {
			kinds[step(t, d, &latest).Kind()] = true
		}
	}
	return kinds
}

func TestSettingsLimitTheEvents(t *testing.T) {
	t.Parallel()
	all := eventKinds(t, Settings{Reads: true, SnapshotAfter: 1, AddsNodes: true})
	few := eventKinds(t, Settings{Steady: true})
	for _, kind := range []core.EventKind{core.KindRead, core.KindTakeSnapshot, core.KindAddNodes, core.KindProposeConfChange} {
		require.True(t, all[kind], kind)
		require.False(t, few[kind], kind)
	}
}

// termsHeld returns the most terms that have passed at a node while a director held something for it.
func termsHeld(t *testing.T, holding Holding, commands string) (most core.Term) {
	const runs, turns = 20, 500
	for seed := range uint64(runs) {
		latest := inspect.Step{Cluster: clusterAfter(t, commands)}
		d := New(Settings{Seed: seed, Holding: holding}, latest.Cluster)
		var since core.Term
		for range turns {
			before := d.hold
			step(t, d, &latest)
			switch n := d.hold.node; {
			case n == nil:
			case before.endsAt != d.hold.endsAt:
				since = n.State().Term
			default:
				most = max(most, n.State().Term-min(since, n.State().Term))
			}
		}
	}
	return most
}

func TestHoldsLastForSeveralTerms(t *testing.T) {
	t.Parallel()
	const cluster = "config async-storage-writes=true queue-responses=true\nadd-nodes 4 voters=(1,2,3) learners=(4)\n"
	require.Zero(t, termsHeld(t, HoldsNothing, cluster))
	require.GreaterOrEqual(t, termsHeld(t, HoldsMessages, cluster), core.Term(2))
	require.GreaterOrEqual(t, termsHeld(t, HoldsThreads, cluster), core.Term(3))
}
