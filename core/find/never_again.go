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
// those and logs the first, but only if the script still has the title that the search gave it. Otherwise a command that
// fails also fails the test, because it may be mistyped.
//
// Like Never, it logs which checks were off or incomplete, and fails the test if it can't tell whether the bug is there:
//
//   - The condition can't be checked, has a constant comparison or a variable, or names a node that the script lacks.
//   - One of the final expect commands has violated(P), and the world doesn't check the property P at all.
//   - The script expects a wrong answer after a retried request, and World.Retries is not set.
//   - World.State is not set, although the script's say line compares states, or although snapshots of the same index
//     differ.
//   - World.Machine is not set, although State, Model or Retries is.
//   - The script may be about a wrong answer, but no request reaches the state machine.
//   - The state machine's Snapshot fails after every request.
//   - World.Model can't judge an answer, or the state machine rejects every request.
//   - The state machine rejects a request that is neither in World.Requests nor a key-value command, as it would after a
//     command was renamed. Of the other rejections, the first is logged, because rejecting a request may be the fix.
//
// As under "glassraft play", the script also fails for a violation, a panic or a malformed request that it doesn't expect.
func NeverAgain(t T, w World, text string) {
	t.Helper()
	file, err := script.Parse(unindented(text))
	if err == nil {
		err = cmp.Or(file.CheckVersion(), w.validateForScript(), w.checkMachine(), checkNamesNodes(file))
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
	if stated.Stated() && strings.Contains(text, strings.TrimSpace(titleLine(stated))) {
		if skipped := removeImpossibleCommands(w.machine(), file); skipped != nil {
			t.Logf("note: the run no longer goes as in the script, so impossible commands were skipped, first %v", skipped)
		}
	}
	listed := w.Requests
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
	unchecked := verdict.OfRegression(verdict.Regression{File: &whole, Condition: c, Expected: properties}, r.conditionInput(&query{}, false), r.machine)
	if err := cmp.Or(unchecked, r.checkJudged(), w.checkScript(&whole, listed)); err != nil {
		t.Errorf("%v", err)
		return
	}
	played := Result{Runs: 1, Coverage: Coverage{}}
	w.addGaps(played.Coverage, r)
	addRecoveryGap(played.Coverage, r)
	for _, gap := range append(played.Gaps(), played.RecoveryGaps()...) {
		t.Logf("note: %s", gap.Reason)
	}
	if rejections := r.machine.Rejections(); len(rejections) > 0 {
		t.Logf("note: the state machine rejected the request %v", rejections[0])
	}
}

// checkScript plays a script with all its expect commands, and returns its first failure. Commands that fail don't count,
// because those that describe a bug must fail once it is fixed. listed holds the user's World.Requests.
func (w World) checkScript(file *script.File, listed []string) error {
	h, err := history.NewOf(file.Config, w.Machine, func() core.Observer { return check.New() })
	if err != nil {
		return err
	}
	runner := newSilentRunner(h, file)
	judged := verdict.NewScript(runner, file, w.machine())
	runner.Run()
	failures := append(judged.Failures(nil), judged.UnknownRequests(listed)...)
	if len(failures) == 0 {
		return nil
	}
	text := failures[0].In("")
	if w.Machine == nil && len(runner.Malformed()) > 0 {
		text += machineAdvice
	}
	return errors.New(strings.TrimSpace(text))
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

// checkNamesNodes returns an error if a script's final condition has a variable. The condition is checked from the first
// event on, when the variable has no node yet.
func checkNamesNodes(file *script.File) error {
	if len(file.Commands) == 0 {
		return nil
	}
	last := file.Commands[len(file.Commands)-1]
	_, hasVariable := last.Action.(script.OfLeader)
	if _, isExpect := script.Outline(last.Action).(script.Expect); isExpect && hasVariable {
		return fmt.Errorf("line %d: the condition that must never hold can't have a variable; replace the variable with its node, such as S1", last.Line)
	}
	return nil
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
