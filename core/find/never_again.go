package find

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/internal/machine"
	"glassraft/core/internal/stack"
	"glassraft/core/script"
	"glassraft/core/verdict"
)

// NeverAgain plays a script that Never has printed, with the world's Machine, State, Model and Retries. It fails the
// test if the condition in the script's last line holds at any moment, so the test fails until the bug is fixed. If the
// script doesn't end with an expect command, the condition is "not safe or any.panic != none". If the condition asks for
// any violation, a panic fails the test too; see OrPanic. The world may omit Config, Nodes and Events.
//
// A fix can make commands impossible, such as the delivery of a message that is no longer sent. NeverAgain skips
// those and logs the first, but only in a script from a search, whose title is the condition in its last line. Otherwise
// a command that fails also fails the test, because it may be mistyped.
//
// Like Never, it logs which checks were off or incomplete, and fails the test if it can't tell whether the bug is there:
//
//   - The condition can't be checked, has a constant comparison, or names a node that the script lacks.
//   - One of the final expect commands has violated(P), and the world doesn't check the property P at all.
//   - The script expects a wrong answer after a retried request, and World.Retries is not set.
//   - World.State is not set, although the script's say line compares states, or although snapshots of the same index
//     differ.
//   - World.Machine is not set, although State, Model or Retries is.
//   - The script may be about a wrong answer, but no request reaches the state machine.
//   - The state machine's Snapshot fails after every request.
//   - World.Model can't judge an answer, or the state machine rejects every request. If it rejects only some, the first
//     is logged, because rejecting it may be the fix.
//
// As under "glassraft play", the script also fails for a violation, a panic or a malformed request that it doesn't expect.
func NeverAgain(t T, w World, text string) {
	t.Helper()
	file, err := script.Parse(unindented(text))
	if err == nil {
		err = cmp.Or(file.CheckVersion(), w.validateForScript(), w.checkMachine())
	}
	if err != nil {
		t.Errorf("%v", err)
		return
	}
	cutQuietPhase(file)
	whole := *file
	whole.Commands = slices.Clone(file.Commands)
	stated, properties := cutCondition(file)
	c := mustParse(anyFailure)
	if stated.Stated() {
		c, _ = OrPanic(stated)
	}
	if err := c.CheckVaries(); err != nil {
		t.Errorf("%v", err)
		return
	}
	if len(file.Commands) == 0 {
		t.Errorf("the script has no commands to play")
		return
	}
	if slices.ContainsFunc(properties, check.Property.IsStepRule) {
		// The scripts that Never prints omit check-steps if the bug shows without it.
		file.Config.CheckSteps = file.Config.CheckSteps || w.Config.CheckSteps
	}
	properties = slices.DeleteFunc(properties, func(p check.Property) bool {
		phrase, has := machineFailurePhrases[p]
		return has && strings.Contains(text, phrase)
	})
	if stated.Stated() && strings.Contains(text, strings.TrimSpace(titleLine(stated))) {
		if skipped := removeImpossibleCommands(w.machine(), file); skipped != nil {
			t.Logf("note: the run no longer goes as in the script, so impossible commands were skipped, first %v", skipped)
		}
	}
	w.Requests = nil // Check all of the script's requests against the model, even those that aren't in Requests.
	r, reached, err := playUntilGoal(w.machine(), file, When(c), triesFinal)
	switch {
	case reached:
		failure := cmp.Or(describeFailure(r), r.stuck().Reason) + onNewLines(panicStack(r))
		t.Errorf("%v at event %d of the script. %s", c, r.Cluster.Events(), failure)
		return
	case err != nil:
		t.Errorf("%v%s", err, onNewLines(stack.In(err)))
		return
	}
	if err := cmp.Or(w.checkShowsBug(r, text, c, properties), r.checkJudged(), w.checkScript(&whole)); err != nil {
		t.Errorf("%v", err)
		return
	}
	played := Result{Runs: 1, Coverage: Coverage{}}
	w.addGaps(played.Coverage, r)
	addRecoveryGap(played.Coverage, r)
	for _, gap := range append(played.Gaps(), played.RecoveryGaps()...) {
		t.Logf("note: %s", gap.Reason)
	}
	if request, response, found := r.machine.FirstRejected(); found {
		t.Logf("note: the state machine rejected the request %q with %v", request, response)
	}
}

// checkShowsBug returns an error if the run of a script lacks a check that could show its bug. text is the script, c is
// its condition, and expected holds the properties that its last lines name.
func (w World) checkShowsBug(r *Run, text string, c script.Condition, expected []check.Property) error {
	mayBeAboutModel := slices.Contains(expected, check.Linearizability) || len(expected) == 0 && c.AboutSafety()
	switch {
	case r.Cluster.Events() == 0:
		return errors.New("the script has no events to play")
	case mayBeAboutModel && r.machine.JudgesAnswers() && len(r.machine.Inputs()) == 0:
		return errors.New("no request reached the state machine, so World.Model judged nothing: send one to a leader and stabilize, or remove Model")
	case w.lacksRetries(r, expected):
		return errors.New("the script's bug shows in a retried request, which is not checked: set World.Retries")
	case w.Machine != nil && w.State == nil && strings.Contains(text, statePhrase):
		return errors.New("the script's bug shows in the replicas' states, which are not compared: set World.State")
	}
	for _, p := range expected {
		if err := r.conditionInput(&query{}, false).CheckProperty(p); err != nil {
			return err
		}
	}
	return nil
}

// checkScript plays a script with all its expect commands, and returns its first failure. Commands that fail don't count,
// because those that describe a bug must fail once it is fixed.
func (w World) checkScript(file *script.File) error {
	h, err := history.NewOf(file.Config, w.Machine, func() core.Observer { return check.New() })
	if err != nil {
		return err
	}
	runner := newSilentRunner(h, file)
	judged := verdict.NewScript(runner, file, w.machine())
	runner.Run()
	failures := judged.Failures(nil)
	if len(failures) == 0 {
		return nil
	}
	text := failures[0].In("")
	if w.Machine == nil && len(runner.Malformed()) > 0 {
		text += machineAdvice
	}
	return errors.New(strings.TrimSpace(text))
}

// lacksRetries reports whether a script's run has a retry, and expects a violation that only World.Retries would find
// in it. Retries at the built-in store are always checked.
func (w World) lacksRetries(r *Run, expected []check.Property) bool {
	isAboutAnswers := slices.Contains(expected, check.ExactlyOnce) || slices.Contains(expected, check.Linearizability)
	checksRetries := w.Machine == nil || w.Retries || r.Checker.JudgesAnswers()
	return isAboutAnswers && !checksRetries && r.machine.HasRepeatedRequest()
}

// removeImpossibleCommands removes the commands that fail because the run goes differently than when the script was
// written. It returns the error of the first, or nil.
func removeImpossibleCommands(spec *machine.Spec, file *script.File) (first error) {
	h, err := history.NewOf(file.Config, spec.Factory(), func() core.Observer { return check.New() })
	if err != nil {
		return nil // Playing the script reports it.
	}
	runner := newSilentRunner(h, file)
	var possible []script.Command
	for o, more := runner.Step(); more; o, more = runner.Step() {
		isImpossible := isStaleEvent(o.Err) || errors.Is(o.Err, core.ErrNodeUp) || errors.Is(o.Err, core.ErrNodeNotPaused)
		if o.Differs && isImpossible && o.Events == 0 {
			first = cmp.Or(first, fmt.Errorf("line %d: %w", o.Command.Line, o.Err))
		} else {
			possible = append(possible, *o.Command)
		}
	}
	file.Commands = possible
	return first
}

// machineFailurePhrases are in the say lines of the scripts that Never prints for a failure of Get or Apply. Such a
// script expects a violation of the phrase's property, but needs neither Model nor Retries to show it.
var machineFailurePhrases = map[check.Property]string{
	check.Linearizability: "the state machine panicked in Get",
	check.ExactlyOnce:     "cannot apply entry",
}

// statePhrase is in the say line of a script that Never prints for a bug that only World.State has shown.
const statePhrase = " has the state "

// unindented removes the indentation of a text's first line from all lines, because go test indents what it prints.
func unindented(text string) string {
	text = strings.TrimLeft(text, "\r\n")
	indent := text[:len(text)-len(strings.TrimLeft(text, " \t"))]
	return strings.TrimRight(strings.ReplaceAll(text[len(indent):], "\n"+indent, "\n"), " \t")
}

// cutQuietPhase removes the commands that writeQuietPhase has added to a script.
func cutQuietPhase(file *script.File) {
	if n := len(file.Commands); n >= 2 {
		if _, is := file.Commands[n-2].Action.(script.Quiet); is {
			file.Commands = file.Commands[:n-2]
		}
	}
}

// cutCondition removes the commands that describe the failure: those at the end of a script, and those that expect a
// panic or a violation on the way. It returns the condition of the last expect command, if the script ends with one, and
// the properties that the expect commands at its end name.
func cutCondition(file *script.File) (c script.Condition, properties []check.Property) {
	last := len(file.Commands) - 1
	for i, command := range slices.Backward(file.Commands) {
		expect, is := command.Action.(script.Expect)
		if !is {
			break
		}
		if i == last {
			c = expect.Condition
		}
		properties = append(properties, expect.Condition.Properties()...)
		file.Commands = file.Commands[:i]
	}
	file.Commands = slices.DeleteFunc(file.Commands, func(command script.Command) bool {
		text := command.Action.String()
		return text == script.ExpectPanic || text == script.ExpectViolation
	})
	return c, properties
}
