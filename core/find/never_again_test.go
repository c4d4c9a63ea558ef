package find_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/fsm"
)

const removesItself = singleLeader + "propose-conf-change 1 r1\n"

// againErrors returns the errors of NeverAgain.
func againErrors(t *testing.T, w find.World, text string) string {
	t.Helper()
	test := &listener{T: t}
	find.NeverAgain(test, w, text)
	return test.errors
}

// printedScript returns the script with which Never fails for a condition.
func printedScript(t *testing.T, w find.World, runs int, condition string) string {
	t.Helper()
	test := &listener{T: t}
	find.Never(test, w, runs, condition)
	_, text, found := strings.Cut(test.errors, "\n\n")
	require.True(t, found, test.errors)
	return text
}

// requirePasses requires that a script passes under glassraft play.
func requirePasses(t *testing.T, text string) {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.RecordProblems()
	require.Empty(t, runner.Run().Differences, text)
	require.Empty(t, runner.Unexpected(), text)
}

func TestOnlyAConditionForAnyViolationExtendsToPanics(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"not safe": true, "safe = false": true, "violated > 0": true, "leaders = 3 or not safe": true, "not (safe and recovers)": true,
		"safe": false, "violated > 1": false, "violated(Log Matching) > 0": false, "not safe and leader = none": false,
		"not safe and not recovers": false, "safe or not safe": false, "leaders = 2": false,
	} {
		c, err := script.ParseCondition(text)
		require.NoError(t, err)
		extended, seeks := find.OrPanic(c)
		require.Equal(t, want, seeks, text)
		require.Equal(t, want, extended.Mentions("panic"), text)
	}
}

func TestNeverNotSafeFailsAfterAPanic(t *testing.T) {
	t.Parallel()
	w := worldAfter(t, removesItself)
	w.Events = 30
	text := printedScript(t, w, 3, "not safe")
	require.True(t, strings.HasSuffix(text, "\nexpect "+failure+"\n"), text)
	requirePasses(t, text)
	require.Contains(t, againErrors(t, w, removesItself+"stabilize\nexpect not safe"), "removed all voters")
}

func TestAKnownPanicIsStillSkipped(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.SeekKnownFaults = true
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, "not safe")}, Runs: 20}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Positive(t, result.Coverage["effect NodePanicked"])
	require.Zero(t, result.Panicked)
	require.Zero(t, result.UnexaminedPanics())
}

func TestAScriptExpectsTheProblemsOnTheWayToItsCondition(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ begin, condition, want string }{
		"a violation": {"glassraft 1\nconfig without=one-vote\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\ncampaign 2\nstabilize\n", "up = 3", script.ExpectViolation},
		"a panic":     {removesItself + "stabilize\nrestart 1\n", "S1.up", script.ExpectPanic},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := worldAfter(t, row.begin)
			c, err := script.ParseCondition(row.condition + " and events = " + fmt.Sprint(len(w.Begin)))
			require.NoError(t, err)
			text := find.Witness{Config: w.Config, Events: w.Begin}.Script(c)
			require.Contains(t, text, "\n"+row.want+"\n")
			require.True(t, strings.HasSuffix(text, "\nexpect "+c.String()+"\n"), text)
			requirePasses(t, text)
		})
	}
}

// Without the panic, the node is still up when the script restarts it.
func TestNeverAgainSkipsWhatAFixHasMadeImpossible(t *testing.T) {
	t.Parallel()
	const rest = "stabilize\n" + script.ExpectPanic + "\nrestart 1\ndeliver 1.9 now\n"
	require.Contains(t, againErrors(t, find.Usual(), removesItself+rest+"expect not safe\n"), "removed all voters")
	test := &listener{T: t}
	find.NeverAgain(test, find.Usual(), singleLeader+rest+"title not safe\nexpect not safe\n")
	require.Empty(t, test.errors)
	require.Contains(t, test.logs, "impossible commands were skipped, first line 7: ")
	require.Contains(t, againErrors(t, find.Usual(), singleLeader+"restart 1\n"), "is already running", "this script describes no bug")
	require.Contains(t, againErrors(t, find.Usual(), singleLeader+"restart 2\ntitle not safe\nexpect not safe\n"), "there is no S2")
	require.Contains(t, againErrors(t, find.Usual(), singleLeader+"deliver 1.9 now\nexpect not safe\n"), "is not in flight", "no search wrote this script")
}

// An injected bug stands in for one in the library. To fix it, the test removes its option from the script.
func TestTheScriptOfALibraryBugPassesOnceItIsFixed(t *testing.T) {
	t.Parallel()
	for _, option := range []string{"break=applied-too-high", "without=one-vote", "without=vote-log-check"} {
		t.Run(option, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse("glassraft 1\nconfig " + option)
			require.NoError(t, err)
			w := find.Usual()
			w.Config.Options.Breaks, w.Config.Options.Without = file.Config.Options.Breaks, file.Config.Options.Without
			text := printedScript(t, w, 200, "not safe")
			requirePasses(t, text)
			require.NotEmpty(t, againErrors(t, w, text))
			find.NeverAgain(t, w, regexp.MustCompile(` (break|without)=\S+`).ReplaceAllString(text, ""))
		})
	}
}

// allergic has no sessions. If it is buggy, it panics when it gets a request with a session twice.
type allergic struct {
	fsm.Appender
	isBuggy bool
	seen    []string
}

func (a *allergic) Apply(index uint64, request []byte) (fsm.Response, error) {
	if a.isBuggy && strings.HasPrefix(string(request), "@") && slices.Contains(a.seen, string(request)) {
		panic("seen before")
	}
	a.seen = append(a.seen, string(request))
	return a.Appender.Apply(index, request)
}

func TestTheScriptOfAPanicInApplyNeedsNoRetries(t *testing.T) {
	t.Parallel()
	w := worldAfter(t, singleLeader+"propose 1 @a/1 x\npropose 1 @a/1 x\n")
	w.Events = 30
	w.Machine = func() fsm.StateMachine { return &allergic{isBuggy: true} }
	text := printedScript(t, w, 3, "violated(Exactly Once) > 0")
	require.NotEmpty(t, againErrors(t, w, text))
	w.Machine = func() fsm.StateMachine { return &allergic{} }
	find.NeverAgain(t, w, text)
}

func TestNeverAgainAsksForTheFieldThatFoundTheBug(t *testing.T) {
	t.Parallel()
	for quirk, row := range map[string]struct {
		found, played []func(*find.World)
		want          string
	}{
		"silent, omits a field": {[]func(*find.World){withState}, nil, "set World.State"},
		"no sessions":           {[]func(*find.World){withRetries}, nil, "set World.Retries"},
		"executes a retry":      {[]func(*find.World){withRetries, withModel}, []func(*find.World){withModel}, "The model doesn't allow"},
	} {
		t.Run(quirk, func(t *testing.T) {
			t.Parallel()
			text := scriptOf(t, lockWorld(quirk, row.found...))
			require.Contains(t, againErrors(t, lockWorld(quirk, row.played...), text), row.want)
		})
	}
}

func TestTheBuiltInStoreNeedsNoRetries(t *testing.T) {
	t.Parallel()
	const text = singleLeader + "propose 1 @a/1 set x 1\npropose 1 @a/1 set x 1\nstabilize\nexpect violated(Exactly Once) > 0\n"
	find.NeverAgain(t, find.Usual(), text)
	find.NeverAgain(t, find.World{Machine: func() fsm.StateMachine { return fsm.NewKV() }}, text)
}

func TestNeverAsksForStateIfSnapshotsDiffer(t *testing.T) {
	t.Parallel()
	require.Contains(t, never(t, lockWorld("timestamp"), failure).errors, "set World.State")
	require.Empty(t, never(t, lockWorld("timestamp"), "term > 1000").errors, "the states don't matter to this condition")
}

func TestFieldsThatNeedAMachineFailWithoutOne(t *testing.T) {
	t.Parallel()
	for _, set := range []func(*find.World){withState, withModel, withRetries} {
		w := find.Usual()
		set(&w)
		require.Contains(t, never(t, w, failure).errors, "set World.Machine")
		require.Contains(t, againErrors(t, w, singleLeader), "set World.Machine")
	}
}

func TestNeverNeedsRetriesForExactlyOnce(t *testing.T) {
	t.Parallel()
	test := &listener{T: t}
	find.Never(test, lockWorld("no sessions"), 2, "violated(Exactly Once) > 0")
	require.Contains(t, test.errors, "can't be checked: set World.Retries")
}

func TestNeverAgainFailsIfTheModelHadNothingToJudge(t *testing.T) {
	t.Parallel()
	const leaderless = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\npropose 1 count\nstabilize\n"
	w := lockWorld("", withModel)
	for _, ending := range []string{"expect not safe\n", "expect violated(Linearizability) > 0\nexpect not safe\n"} {
		require.Contains(t, againErrors(t, w, leaderless+ending), "no request reached the state machine")
	}
	find.NeverAgain(t, w, leaderless+"expect violated(Election Safety) > 0\nexpect not safe\n")
}

func TestANodeThatJoinsLaterDoesNotKeepARunFromBeingJudged(t *testing.T) {
	t.Parallel()
	find.NeverAgain(t, find.Usual(), singleLeader+"add-nodes 1\nstabilize\nexpect not S2.up\n")
}

// As an ordinary expect, the line would pass for as long as the bug is there.
func TestNeverAgainRejectsAVariableInItsCondition(t *testing.T) {
	t.Parallel()
	require.Contains(t, againErrors(t, find.World{}, singleLeader+"expect leader = $leader\n"), "replace the variable with its node")
	require.Contains(t, againErrors(t, find.World{}, singleLeader+"expect leader = S1\n"), "leader = S1 at event")
	require.Empty(t, againErrors(t, find.World{}, singleLeader+"propose $leader set x 1\n"))
}

func TestNeverAgainSkipsOnlyInAScriptFromASearchIfTheConditionIsLong(t *testing.T) {
	t.Parallel()
	const mistyped = "deliver 1.9 now\n"
	const expect = "expect violated(Election Safety) > 0 or violated(Log Matching) > 0 or leaders > 2\n"
	require.Contains(t, againErrors(t, find.Usual(), singleLeader+mistyped+expect), "is not in flight")
	require.Empty(t, againErrors(t, find.Usual(), singleLeader+mistyped+"title The result of a search\n"+expect))
}
