package find

import (
	"cmp"
	"context"
	"errors"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/internal/pagelink"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/core/verdict"
	"glassraft/fsm"
)

// T is the part of *testing.T that Never uses.
type T interface {
	Helper()
	Context() context.Context
	Logf(format string, args ...any)
	Errorf(format string, args ...any)
}

// Never plays the given number of random runs, and fails the test if the condition ever holds. The error includes a
// shrunk script that makes the condition hold. That script may come from a different run than the one that the error
// names. If a state machine fails in Snapshot or Restore, the error also includes a script. If the web app can
// reproduce the failure, Never logs a link to it. NeverAgain turns the script into a regression test.
//
// If the condition asks for any violation, as "not safe" does, a panic fails the test too; see OrPanic.
//
// Each run applies only a few requests, so Never also tests your own state machine on a single node. It sends 500 of
// the world's requests. If there are several Requests, it then tries one sequence of 400 for each run, and at least 100
// sequences. These repeat a few requests at a time, so that data structures fill up, drain and expire. The single-node
// tests report the state machine's violations and panics if they make the condition true. They don't check the other
// alternatives of the condition, such as one about value(KEY).
//
// Never also fails the test if nothing was tested:
//
//   - The world is invalid, runs is less than 1, or the test's context ends before the search does.
//   - The condition has a constant comparison, or uses a value(KEY) that the state machine can't supply.
//   - The state machine rejects every entry of Requests or, without Requests, every request.
//   - A request in Requests or Begin is malformed for the built-in store.
//   - No run accepted a request, although the world sends some.
//   - World.Machine is not set, although State, Model or Retries is.
//   - The condition is about safety, snapshots of the same index differ, and World.State is not set.
//   - The condition has violated(P), and the world doesn't check the property P at all. The error names the field to
//     set: World.Model for the Linearizability of your own state machine, World.Retries for its Exactly Once,
//     World.Machine for Determinism and Snapshot Restore, and World.Config.CheckSteps for a single-step rule. The
//     condition "not safe" needs none of them.
//   - None of the runs could be judged. A run can't be judged if the condition can't be checked in it or names a node
//     that it lacks, if World.Model can't judge its answers, or if it ends at a known bug of etcd/raft.
//
// The test's log shows the coverage of the runs, after any error. If nothing was found, it also shows Coverage.Depth,
// which warns if the runs tested almost nothing. Notes in the log say which checks were off or inconclusive. In
// particular, the linearizability of your own state machine is checked only with World.Model.
func Never(t T, w World, runs int, condition string) {
	t.Helper()
	c, err := script.ParseCondition(condition)
	if err != nil {
		t.Errorf("%s: %v", condition, err)
		return
	}
	if err = cmp.Or(w.Validate(), w.checkMachine()); err == nil {
		err = cmp.Or(w.CheckCondition(c), w.checkRequests())
	}
	if err != nil {
		t.Errorf("%v", err)
		return
	}
	var failures failedRuns
	search := Search{World: w, Goals: []Goal{failures.recording(When(c))}, Runs: runs}
	result, err := search.Run(t.Context(), Result{})
	if machineFailure(err) != nil {
		seed := uint64(result.Done) + 1 // All runs before the one that failed are done.
		if text, shrinkErr := w.failingScript(t.Context(), seed); shrinkErr == nil {
			t.Errorf("%v\nThis script is shrunk from that run. The same method fails in its last command:\n\n%s", err, text)
			return
		}
	}
	if err != nil {
		t.Errorf("%v", err)
		return
	}
	if result.Found[0].Seed != 0 {
		w.reportFound(t, result.Found[0], c, &failures)
	} else if result.Runs < runs {
		t.Errorf("the search ended after %d of %s: %v", result.Runs, english.Count(runs, "run"), t.Context().Err())
	} else if !w.reportOtherFailure(t, result, c, &failures) {
		return
	}
	w.logResult(t, result, c)
}

// reportOtherFailure follows a search in which the condition never held. It fails the test for a bug that shows on a
// single node, or else for a panic, or else if too little was checked. It reports whether the runs' coverage is relevant.
func (w World) reportOtherFailure(t T, result Result, c script.Condition, failures *failedRuns) (coverageMatters bool) {
	t.Helper()
	summary := result.summary(c)
	if w.Machine != nil {
		differ, err := w.exerciseMachine(t, c, result)
		if err != nil {
			t.Errorf("%v", err)
			return false
		}
		_, isKV := w.Machine().(*fsm.KV)
		summary.SnapshotsDiffer = summary.SnapshotsDiffer || differ
		// This comes after the search, because a faulty Apply or Restore violates Exactly Once even without retries.
		summary.LacksRetries = !isKV && !w.Retries
	}
	if orPanic, panicsCount := OrPanic(c); panicsCount && result.Panicked.Seed != 0 {
		w.reportFound(t, result.Panicked, orPanic, failures)
	} else if unchecked := verdict.OfRandom(c, summary); unchecked != nil {
		t.Errorf("%v: %v", c, unchecked)
	}
	return true
}

// logResult logs what the runs of a search have covered, and what they have left unchecked.
func (w World) logResult(t T, result Result, c script.Condition) {
	t.Helper()
	depth := ""
	if result.Found[0].Seed == 0 { // A match ends the search early, so low coverage would mean nothing.
		depth = cmp.Or(result.Coverage.Depth(), shallowWarning+"the runs ended as soon as they were set up\n")
	}
	t.Logf("%s with %s\n%v%s", english.Count(result.Runs, "run"), english.Count(result.Events, "event"), result.Coverage, depth)
	gaps := result.Gaps()
	if c.AboutSteps() && result.Found[0].Seed == 0 {
		gaps = append(gaps, result.StepGaps()...)
	}
	if unjudged := result.Unjudged(c); unjudged.Runs > 0 && result.Found[0].Seed == 0 {
		gaps = append(gaps, unjudged)
	}
	for _, gap := range append(gaps, result.RecoveryGaps()...) {
		if w.Retries && gap.Reason == gapReasons[checksOwnMachine] {
			gap.Reason = "Linearizability was not checked"
			if w.State == nil {
				gap.Reason += ", and retries only for their effect on the answers"
			}
		}
		t.Logf("note: %v", gap)
	}
	if w.Machine != nil && result.Coverage[checksOwnMachine] > 0 {
		t.Logf("note: set World.Model to have the answers of your state machine judged")
		if !w.Retries {
			t.Logf(retriesNote)
		}
	}
	for _, fault := range result.KnownFaults() {
		t.Logf("note: %v", fault)
	}
}

// reportFound fails a test with the shortest script that it can make of a run in which the condition holds.
func (w World) reportFound(t T, found Found, c script.Condition, failures *failedRuns) {
	t.Helper()
	failure, failed := failures.of(w, found)
	if failed {
		if text := shrinkInputs(t.Context(), w.machine(), failure.inputs, When(c), c); text != "" {
			t.Errorf("%v in run %d. Requests from that run show a bug of the state machine on a single node:\n\n%s", c, found.Seed, text)
			return
		}
	}
	witness, err := w.Shrink(When(c), found)
	if failed && errors.Is(err, errNotReproducible) {
		t.Errorf("%v in run %d, but not when it is replayed: the state machine is not deterministic. These were its requests:\n\n%s",
			c, found.Seed, singleNodeScript(failure.inputs)+scriptEnd(machineBug{reason: failure.reason}, c))
		return
	}
	if err != nil {
		t.Errorf("run %d: %v: %v", found.Seed, c, err)
		return
	}
	text := witness.Script(c)
	t.Errorf("%v in run %d. This script, shrunk from that run or from another, makes the condition hold too:\n\n%s", c, witness.Seed, text)
	w.logLink(t, text, c)
}

// logLink logs a link that opens a script's run in the web app. It logs nothing if the failure depends on the user's
// state machine, which the web app can't run. Errors are ignored, because the script itself has already been reported.
func (w World) logLink(t T, text string, c script.Condition) {
	t.Helper()
	file, err := script.Parse(text)
	if err != nil {
		return
	}
	cutQuietPhase(file)
	cutCondition(file)
	played, err := history.NewOf(file.Config, w.Machine, func() core.Observer { return check.New() })
	if err != nil {
		return
	}
	runner := script.NewRunnerIn(played, file)
	runner.Mute()
	runner.Run()
	run, caveat := pagelink.Replay(file.Config, played.Events(), w.Machine != nil)
	if w.Machine != nil {
		if _, shows, _ := replayUntil(nil, run.Config(), run.Events(), When(c)); !shows {
			return
		}
	}
	link, fits := pagelink.Describe(run)
	if !fits {
		link = "The run is too long for a link. To see it, paste the script on the page."
	}
	t.Logf("%s%s", caveat, link)
}

const retriesNote = "note: set World.Retries to have retried requests checked, if the state machine has sessions"
