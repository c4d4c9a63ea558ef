package find_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/fsm"
)

// beginnings returns the first event and the options of each of a world's first runs.
func beginnings(t *testing.T, w find.World) (nodes []core.AddNodes, options []core.Options) {
	t.Helper()
	for seed := range uint64(120) {
		require.NoError(t, w.Play(seed+1, func(r *find.Run) bool {
			nodes, options = append(nodes, r.Event.(core.AddNodes)), append(options, r.Cluster.Config().Options)
			return false
		}))
	}
	return nodes, options
}

func TestUsualWorldVaries(t *testing.T) {
	t.Parallel()
	nodes, options := beginnings(t, find.Usual())
	counts := map[int]bool{}
	for _, add := range nodes {
		counts[add.Count] = true
	}
	require.Equal(t, map[int]bool{3: true, 4: true, 5: true}, counts)
	require.True(t, slices.ContainsFunc(nodes, func(add core.AddNodes) bool { return len(add.Learners) > 0 }))
	for name, has := range map[string]func(core.Options) bool{
		"pre-vote":            func(o core.Options) bool { return o.PreVote },
		"check-quorum":        func(o core.Options) bool { return o.CheckQuorum },
		"asynchronous writes": func(o core.Options) bool { return o.AsyncStorageWrites },
		"small messages":      func(o core.Options) bool { return o.MaxSizePerMsg == 1 },
		"small windows":       func(o core.Options) bool { return o.MaxInflightMsgs == 1 },
	} {
		require.True(t, slices.ContainsFunc(options, has), name)
	}
}

func TestWhatTheUserSetsStaysFixed(t *testing.T) {
	t.Parallel()
	keepsOptions := func(holds func(core.Options) bool) func(*find.Run) bool {
		return func(r *find.Run) bool {
			return !slices.ContainsFunc(r.Cluster.Nodes(), func(n *core.Node) bool { return !holds(n.Options()) })
		}
	}
	hasNodes := func(count int) func(*find.Run) bool {
		return func(r *find.Run) bool {
			return len(r.Cluster.Nodes()) == count && len(r.Cluster.Nodes()[0].Formed().Voters) == count
		}
	}
	for name, row := range map[string]struct {
		set   func(*find.World)
		holds func(*find.Run) bool
	}{
		"other nodes":     {func(w *find.World) { w.Nodes = 4 }, hasNodes(4)},
		"the usual nodes": {func(w *find.World) { w.Fixed = []string{"nodes"} }, hasNodes(3)},
		"an option": {
			func(w *find.World) { w.Config.Options.MaxInflightMsgs = 7 },
			keepsOptions(func(o core.Options) bool { return o.MaxInflightMsgs == 7 }),
		},
		"options at their defaults": {
			func(w *find.World) { w.Fixed = []string{"prevote", "async-storage-writes"} },
			keepsOptions(func(o core.Options) bool { return !o.PreVote && !o.AsyncStorageWrites }),
		},
		"a list of options": {
			func(w *find.World) { w.Options = []core.Options{w.Config.Options} },
			keepsOptions(func(o core.Options) bool { return o == core.Defaults().Options }),
		},
		"no faults": {
			func(w *find.World) { w.Weather, w.Surprises = []schedule.Hostility{schedule.Calm}, nil },
			func(r *find.Run) bool { return r.Event.Kind() != core.KindCrash && r.Event.Kind() != core.KindCampaign },
		},
		"no changes": {func(w *find.World) { w.Steady = true }, func(r *find.Run) bool { return r.Event.Kind() != core.KindProposeConfChange }},
		"no clients": {func(w *find.World) { w.Clients = 0 }, func(r *find.Run) bool { return len(r.Cluster.Clients()) == 0 }},
		"events":     {func(*find.World) {}, func(r *find.Run) bool { return r.Cluster.Events() <= 120 }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := find.Usual()
			w.Events = 120
			row.set(&w)
			for seed := uint64(14); seed < 30; seed++ {
				require.NoError(t, w.Play(seed, func(r *find.Run) bool {
					require.True(t, row.holds(r), "run %d: %v", seed, r.Event)
					return true
				}))
			}
		})
	}
}

func TestFixedSettingsAreCheckedAndDescribed(t *testing.T) {
	t.Parallel()
	a, b := find.Usual(), find.Usual()
	a.Fixed, b.Fixed = []string{"prevote", "nodes"}, []string{"nodes", "prevote", "nodes"}
	require.NoError(t, a.Validate())
	require.Equal(t, a.String(), b.String())
	require.NotEqual(t, a.String(), find.Usual().String())
	a.Fixed = []string{"prevot"}
	require.ErrorContains(t, a.Validate(), `unknown setting "prevot"`)
}

// Whoever drops a situation from the runs, or from their count, makes "never" mean less.
func TestUsualSearchReachesEverySituation(t *testing.T) {
	t.Parallel()
	panics := goal(t, `any.panic = "removed all voters"`)
	w := find.Usual()
	w.SkipKnownFaults = false
	result, err := find.Search{World: w, Goals: []find.Goal{panics}, Runs: 50}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Zero(t, result.Found[0].Seed)
	require.Greater(t, result.Events, 50*w.Events, "runs that reach something new go on")
	require.Less(t, result.Events, 50*2*w.Events)
	text := result.Coverage.Depth()
	require.Contains(t, text, "  a leader inherited uncommitted entries\n")
	require.NotContains(t, text, "no run reached")
	require.NotContains(t, text, "warning")
}

// refuser is a state machine that understands no request.
type refuser struct{ counter }

func (r *refuser) Apply(index uint64, _ []byte) (fsm.Response, error) {
	r.applied = index
	return fsm.Response{Status: fsm.StatusError}, nil
}

func TestNeverSaysWhatWasNotTested(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		set  func(*find.World)
		want []string
	}{
		"one node":   {func(w *find.World) { w.Nodes = 1 }, []string{"a log was overwritten (prevented by nodes=1)"}},
		"steady":     {func(w *find.World) { w.Steady = true }, []string{"a configuration was joint (prevented by steady=true)"}},
		"few events": {func(w *find.World) { w.Events = 10 }, []string{"(try more runs or more events)", "warning: next to nothing was tested: no state machine"}},
		"no faults": {
			func(w *find.World) { w.Weather, w.Surprises = nil, nil },
			[]string{"(prevented by weather=calm with surprises=0)", "note: targeted faults were off", "warning: next to nothing was tested"},
		},
		"requests that the machine refuses": {
			func(w *find.World) { w.Machine = func() fsm.StateMachine { return &refuser{} } },
			[]string{"nothing was tested: the state machine rejected every request"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, test := find.Usual(), &listener{T: t}
			w.Events = 150
			row.set(&w)
			find.Never(test, w, 8, "term > 1000")
			for _, want := range row.want {
				require.Contains(t, test.logs+test.errors, want)
			}
		})
	}
}
