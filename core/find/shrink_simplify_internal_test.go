package find

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestEventsHaveSimplerForms(t *testing.T) {
	type ids = []core.NodeID
	options, id := &core.Options{PreVote: true}, core.MsgID{From: 2, Seq: 5}
	change := func(changes string, transition core.Transition) core.Event {
		return core.ProposeConfChange{Node: 2, Change: core.ConfChange{Changes: changes, Transition: transition}}
	}
	// Each row has an event, followed by its simpler forms.
	for name, row := range map[string][]core.Event{
		"ready":     {core.Ready{Node: 2}},
		"tick":      {core.Tick{Node: 2, Count: 7}, core.Campaign{Node: 2}, core.Tick{Node: 2, Count: 1}, core.Tick{Node: 2, Count: 50}, core.Tick{Node: 2, Count: 150}},
		"propose":   {core.Propose{Node: 2}, core.Propose{Node: 2, Request: "set x 1"}, core.Propose{Node: 2, Request: "set x 2"}, core.Propose{Node: 2, Request: "append x a"}},
		"read":      {core.Read{Node: 2, Key: "long"}, core.Read{Node: 2, Key: "x"}},
		"crash":     {core.Crash{Node: 2, How: core.CrashTorn, Keep: 3}, core.Crash{Node: 2}, core.Crash{Node: 2, How: core.CrashTorn}},
		"restart":   {core.Restart{Node: 2}, core.Restart{Node: 2}},
		"deliver":   {core.Deliver{Msg: id}, core.Deliver{Msg: id, Now: true}},
		"one voter": {core.AddNodes{Count: 3, Voters: ids{1}, Options: options}, core.AddNodes{Count: 3, Voters: ids{1}}},
		"two voters": {
			core.AddNodes{Count: 3, Voters: ids{1, 3}, Learners: ids{2}, Options: options},
			core.AddNodes{Count: 3, Voters: ids{1, 3}, Learners: ids{2}},
			core.AddNodes{Count: 3, Voters: ids{1}, Learners: ids{2, 3}, Options: options},
			core.AddNodes{Count: 3, Voters: ids{3}, Learners: ids{1, 2}, Options: options},
		},
		"membership": {
			change("v4 r1", core.TransitionExplicit),
			change("l4 r1", core.TransitionExplicit), change("r1", 0), change("v4 l1", core.TransitionExplicit), change("v4", 0), change("v4 r1", 0),
		},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, row[1:], append([]core.Event{}, simplerEvents(row[0])...)) })
	}
}

func TestOnlyTicksOfTheSameNodeMerge(t *testing.T) {
	tick := func(id core.NodeID, count int) core.Event { return core.Tick{Node: id, Count: count} }
	s := shrinker{
		ctx: t.Context(), initial: runOf(t), goal: func(r *Run) bool { return r.Event == core.Crash{Node: 3} },
		best: planOf(tick(1, 1), tick(1, 2), tick(1, 4), tick(2, 3), core.Crash{Node: 3}),
	}
	require.True(t, s.mergeTicks())
	require.Equal(t, []core.Event{tick(1, 7), tick(2, 3), core.Crash{Node: 3}}, s.best.events())
	require.False(t, s.mergeTicks())
}
