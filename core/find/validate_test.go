package find_test

import (
	"context"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/fsm"
)

func TestEveryEntryRefusesAnInvalidWorld(t *testing.T) {
	t.Parallel()
	step := func(state, _, _ any) (bool, any) { return false, state }
	for want, change := range map[string]func(*find.World){
		"events must be from 1 to 1000000, but is 0":  func(w *find.World) { w.Events = 0 },
		"events must be from 1 to 1000000, but is -1": func(w *find.World) { w.Events = -1 },
		"nodes must be from 1 to 25, but is -1":       func(w *find.World) { w.Nodes = -1 },
		"clients must be from 0 to 20, but is -1":     func(w *find.World) { w.Clients = -1 },
		`unknown setting "prevot"`:                    func(w *find.World) { w.Fixed = []string{"prevot"} },
		`hostility(9)`:                                func(w *find.World) { w.Weather = []schedule.Hostility{9} },
		"Begin[1] is nil":                             func(w *find.World) { w.Begin = []core.Event{core.AddNodes{Count: 1}, nil} },
		"Machine returns nil":                         func(w *find.World) { w.Machine = func() fsm.StateMachine { return nil } },
		"Model has Step, but no ":                     func(w *find.World) { w.Model = porcupine.Model{Step: step} },
		"Model has Init, but no ":                     func(w *find.World) { w.Model = porcupine.Model{Init: func() any { return 0 }} },
	} {
		t.Run(want, func(t *testing.T) {
			w, g, found := lockWorld("", change), goal(t, "leaders = 1"), find.Found{Seed: 1, Events: 50}
			test := &listener{T: t}
			find.Never(test, w, 3, "leaders = 2")
			require.Contains(t, test.errors, want)

			_, err := find.Search{World: w, Runs: 1}.Run(t.Context(), find.Result{})
			require.ErrorContains(t, err, want)
			require.ErrorContains(t, w.Play(1, func(*find.Run) bool { return true }), want)
			_, err = w.Shrink(g, found)
			require.ErrorContains(t, err, want)
			_, err = w.Branch(g, found)
			require.ErrorContains(t, err, want)
			if w.Events != 0 { // A script needs no number of events.
				test = &listener{T: t}
				find.NeverAgain(test, w, singleLeader)
				require.Contains(t, test.errors, want)
			}
		})
	}
}

func TestNeverWarnsIfTheRunsEndAtOnce(t *testing.T) {
	t.Parallel()
	w, test := find.Usual(), &listener{T: t}
	w.Events = 1
	find.Never(test, w, 3, "not safe")
	require.Contains(t, test.logs, "warning: next to nothing was tested")
}

func TestAWorldNeedsNoSettingsThatItDoesNotUse(t *testing.T) {
	t.Parallel()
	begin := []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}}
	find.Never(t, find.World{Config: core.Defaults(), Begin: begin, Events: 20}, 1, "not safe")

	w := find.World{Config: core.Defaults(), Nodes: 1, Events: 20}
	w.Options, w.Config.Options = []core.Options{w.Config.Options}, core.Options{}
	find.Never(t, w, 1, "not safe")

	find.NeverAgain(t, find.World{}, singleLeader)
	find.NeverAgain(t, find.World{Machine: lockWorld("").Machine}, singleLeader)
}

// cancelled is a test whose context has ended, as it has in a function passed to Cleanup.
type cancelled struct{ *listener }

func (c cancelled) Context() context.Context {
	ctx, cancel := context.WithCancel(c.T.Context())
	cancel()
	return ctx
}

func TestNeverDoesNotPassWithoutLooking(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		runs            int
		condition, want string
	}{
		{0, "leaders = 1", "the number of runs must be 1 or more, but is 0"},
		{-1, "leaders = 1", "the number of runs must be 1 or more, but is -1"},
		{1, "term < 0", "can never hold: nothing is less than 0"},
		{1, "S3.term > 1000 or term < 0", "term < 0 can never hold"},
		{1, "not safe = safe or term < 0", "both sides are the same"},
		{1, "not safe or S20.role = leader", "no run could be judged: there is no S20"},
	} {
		test := &listener{T: t}
		find.Never(test, find.Usual(), row.runs, row.condition)
		require.Contains(t, test.errors, row.want, row.condition)
	}

	test := &listener{T: t}
	find.Never(cancelled{test}, find.Usual(), 5, "leaders = 1")
	require.Contains(t, test.errors, "ended after 0 of 5 runs: context canceled")
}

func TestNeverAgainDoesNotPassWithoutLooking(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"glassraft 1\nsay Nothing happens.\n": "no events",
		singleLeader + "expect term < 0\n":    "can never hold",
		singleLeader + "expect S2.term = 1\n": "there is no S2",
	} {
		test := &listener{T: t}
		find.NeverAgain(test, find.Usual(), text)
		require.Contains(t, test.errors, want)
	}
}

func TestSearchesRefuseInvalidArguments(t *testing.T) {
	t.Parallel()
	w, g, found := find.Usual(), goal(t, "leaders = 1"), find.Found{Seed: 1, Events: 50}
	errorOf := func(_ any, err error) error { return err }
	search := func(s find.Search, done int) error {
		s.World = w
		return errorOf(s.Run(t.Context(), find.Result{Done: done}))
	}
	explore := func(s find.Small, g find.Goal, depthMax int) error {
		s.Config = core.Defaults()
		return errorOf(s.Explore(t.Context(), g, depthMax, nil))
	}
	for want, err := range map[string]error{
		"runs must be 1 or more, but is 0":       search(find.Search{}, 0),
		"shards must be 0 or more, but is -2":    search(find.Search{Runs: 1, Shards: -2}, 0),
		"runs done must be 0 or more, but is -1": search(find.Search{Runs: 1}, -1),
		"element 1 of Goals is nil":              search(find.Search{Runs: 1, Goals: []find.Goal{g, nil}}, 0),
		"nodes must be from 1 to 25, but is -1":  explore(find.Small{Nodes: -1}, g, 1),
		"nodes must be from 1 to 25, but is 0":   explore(find.Small{}, g, 1),
		"campaigns must be 0 or more, but is -1": explore(find.Small{Nodes: 1, Campaigns: -1}, g, 1),
		"proposals must be 0 or more, but is -1": explore(find.Small{Nodes: 1, Proposals: -1}, g, 1),
		"crashes must be 0 or more, but is -1":   explore(find.Small{Nodes: 1, Crashes: -1}, g, 1),
		"events must be 1 or more, but is 0":     explore(find.Small{Nodes: 1}, g, 0),
		"Begin[0] is nil":                        explore(find.Small{Begin: []core.Event{nil}}, g, 1),
		"the goal is nil":                        explore(find.Small{Nodes: 1}, nil, 1),
		"goal is nil":                            errorOf(w.Shrink(nil, found)),
		"no run was found":                       errorOf(w.Shrink(g, find.Found{})),
		"Begin is empty":                         errorOf(w.Branch(g, found)),
		"after is nil":                           w.Play(1, nil),
		"events[0] is nil":                       errorOf(find.Way(core.Defaults(), []core.Event{nil})),
		"challenge is nil":                       errorOf(find.Solve(t.Context(), nil, find.ChallengeBounds{}, nil)),
		"moves must be 0 or more, but is -1":     errorOf(find.Solve(t.Context(), nil, find.ChallengeBounds{Moves: -1}, nil)),
		"states must be 0 or more, but is -1":    errorOf(find.Solve(t.Context(), nil, find.ChallengeBounds{States: -1}, nil)),
	} {
		require.ErrorContains(t, err, want)
	}
}
