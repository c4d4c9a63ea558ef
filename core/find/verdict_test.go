package find_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/fsm"
)

func TestAConditionMustNameOnlyPropertiesThatTheWorldChecks(t *testing.T) {
	t.Parallel()
	withoutMachine := func(w *find.World) { w.Machine = nil }
	withKV := func(w *find.World) { w.Machine = func() fsm.StateMachine { return fsm.NewKV() } }
	withoutSteps := func(w *find.World) { w.Config.CheckSteps = false }
	stepRule := check.StepRules()[0].String()
	for name, row := range map[string]struct {
		world             find.World
		property, missing string
	}{
		"no model":                  {lockWorld(""), "Linearizability", "World.Model"},
		"a model":                   {lockWorld("", withModel), "Linearizability", ""},
		"the built-in model":        {find.Usual(), "Linearizability", ""},
		"the store as Machine":      {lockWorld("", withKV, func(w *find.World) { w.Requests = nil }), "Linearizability", ""},
		"no machine to restore":     {lockWorld("", withoutMachine), "Snapshot Restore", "World.Machine"},
		"no machine to compare":     {lockWorld("", withoutMachine), "Determinism", "World.Machine"},
		"a machine":                 {lockWorld(""), "Snapshot Restore", ""},
		"no checks of single steps": {lockWorld("", withoutSteps), stepRule, "check-steps=true, or World.Config.CheckSteps"},
		"checks of single steps":    {lockWorld(""), stepRule, ""},
		"retries":                   {lockWorld("", withRetries), "Exactly Once", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			violated := "violated(" + row.property + ")"
			start := singleLeader + "propose 1 lock a\nstabilize\n"
			if row.world.Machine == nil || row.world.Requests == nil { // The built-in store needs a valid request.
				start = singleLeader + "propose 1 set a 1\nstabilize\n"
			}
			searched, last, earlier := &listener{T: t}, &listener{T: t}, &listener{T: t}
			find.Never(searched, row.world, 1, "term > 1000 or not "+violated+" = 0")
			find.NeverAgain(last, row.world, start+"expect "+violated+" > 0\n")
			find.NeverAgain(earlier, row.world, start+"expect "+violated+" > 0\nexpect "+failure+"\n")
			for _, test := range []*listener{searched, last, earlier} {
				if row.missing == "" {
					require.Empty(t, test.errors)
				} else {
					require.Contains(t, test.errors, violated+" can't be checked: set "+row.missing)
				}
			}
		})
	}
}

func TestTheBuiltInAppenderHasNoModel(t *testing.T) {
	t.Parallel()
	const condition, want = "violated(Linearizability) > 0", "set World.Machine and World.Model"
	w, test := find.Usual(), &listener{T: t}
	find.NeverAgain(test, w, "glassraft 1\nconfig machine=appender\nadd-nodes 1 voters=(1)\nexpect "+condition)
	require.Contains(t, test.errors, want)
	w.Config.Machine = core.MachineAppender
	require.Contains(t, never(t, w, condition).errors, want)
}

// Never leaves check-steps out of a script that fails without it, even if the condition names a rule for single steps.
func TestNeverAgainChecksSingleStepsIfTheWorldOrTheScriptDoes(t *testing.T) {
	t.Parallel()
	end := "add-nodes 1 voters=(1)\nexpect violated(" + check.StepRules()[0].String() + ") > 0\n"
	find.NeverAgain(t, find.Usual(), "glassraft 1\n"+end)
	find.NeverAgain(t, find.World{}, "glassraft 1\nconfig check-steps=true\n"+end)
}

// unreadable is a store whose Get panics if the key has a value.
type unreadable struct{ *fsm.KV }

func (u unreadable) Get(key string) (string, bool) {
	if _, has := u.KV.Get(key); has {
		panic("unreadable")
	}
	return "", false
}

// A panic in Get violates Linearizability even without a model.
func TestTheScriptOfAPanicInGetNeedsNoModel(t *testing.T) {
	t.Parallel()
	w, test := find.Usual(), &listener{T: t}
	w.Machine = func() fsm.StateMachine { return unreadable{fsm.NewKV()} }
	text := scriptOf(t, w)
	require.Contains(t, text, "expect violated(Linearizability) > 0")
	find.NeverAgain(test, w, text)
	require.Contains(t, test.errors, "panicked in Get")
	w.Machine = func() fsm.StateMachine { return &store{KV: fsm.NewKV()} }
	find.NeverAgain(t, w, text)
}

// Rejecting a request may be the fix for a bug, but the request may also have been renamed.
func TestNeverAgainAcceptsOnlyRejectionsThatAreListedOrStated(t *testing.T) {
	t.Parallel()
	w, test := find.World{Machine: func() fsm.StateMachine { return struct{ *fsm.KV }{fsm.NewKV()} }}, &listener{T: t}
	find.NeverAgain(test, w, proposals("set a 1"))
	require.NotContains(t, test.logs, "rejected")

	text := proposals("set a 1", "@a/1 lock a", "lock b")
	require.Contains(t, againErrors(t, w, text), `rejected "@a/1 lock a"`)
	require.Contains(t, againErrors(t, w, text+"expect S1.answer != ok\nstabilize\n"), `rejected "@a/1 lock a"`)
	w.Requests = []string{"lock a"}
	require.Contains(t, againErrors(t, w, text), `rejected "lock b"`)
	require.Empty(t, againErrors(t, w, text+"expect S1.answer != ok\nstabilize\n"))
	w.Requests = []string{"lock a", "lock b"}
	find.NeverAgain(test, w, text)
	require.Empty(t, test.errors)
	require.Contains(t, test.logs, `note: the state machine rejected the request "@a/1 lock a"`)
	require.Contains(t, againErrors(t, w, proposals("get a", "lock a")), "rejected every request")
}

func TestNeverJudgesTheListedRequestsApartFromThoseOfTheClients(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Machine, w.Requests = func() fsm.StateMachine { return &store{KV: fsm.NewKV()} }, []string{"increment"}
	require.Regexp(t, `rejected every request .*"increment"`, never(t, w, failure).errors)
	w.Requests = []string{"increment", "set x 1"}
	test := never(t, w, failure)
	require.Empty(t, test.errors)
	require.Contains(t, test.logs, `note: the state machine always rejected "increment"`)
}

func TestOnlyASayLineTellsNeverAgainWhatFoundTheBug(t *testing.T) {
	t.Parallel()
	find.NeverAgain(t, lockWorld(""), proposals("lock a", "lock Ohio has the state fair"))
}

func TestNeverFailsIfNoRunAcceptedARequest(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Events = 5
	require.Contains(t, never(t, w, failure).errors, "no run accepted a request")
	w.Clients, w.Surprises = 0, nil
	require.Empty(t, never(t, w, failure).errors, "this world sends none")

	w = find.Usual()
	calm(&w)
	w.Client.Reads = 1000
	find.Never(t, w, 1, failure)
}

func TestAForgottenMachineFailsTheTest(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Requests = []string{"lock a", "@anna/1 unlock a"}
	again := &listener{T: t}
	find.NeverAgain(again, w, singleLeader+"propose 1 lock a\nstabilize\n")
	require.Contains(t, again.errors, "set World.Machine")

	for _, row := range []struct {
		more    []string
		machine core.Machine
		fails   bool
	}{{nil, core.MachineKV, true}, {[]string{"get a"}, core.MachineKV, true}, {nil, core.MachineAppender, false}} {
		w, test := w, &listener{T: t}
		w.Requests, w.Config.Machine = append(row.more, w.Requests...), row.machine
		find.Never(test, w, 1, "not safe")
		require.Equal(t, row.fails, strings.Contains(test.errors, "set World.Machine"), test.errors)
		require.Equal(t, row.fails, test.errors != "")
	}
}

func TestNeverPointsToRequestsIfEveryRequestWasRejected(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &refuser{} }
	test := never(t, w, failure)
	require.Contains(t, test.errors, "World.Requests")
	require.NotContains(t, test.errors, " get ", "a read can't change the state")
}

func TestNeverCountsTheRunsThatItCouldNotJudge(t *testing.T) {
	t.Parallel()
	w, test := find.Usual(), &listener{T: t}
	w.Events = 100
	find.Never(test, w, 20, "S5.term > 1000") // Only some runs have five nodes.
	require.Empty(t, test.errors)
	require.Regexp(t, `note: in \d+ runs, the condition couldn't be judged: there is no S5`, test.logs)
	require.NotContains(t, never(t, w, "S1.term > 1000").logs, "couldn't be judged")
}
