package lint

import (
	"errors"
	"slices"

	"glassraft/core/script"
)

// checkRun plays a lesson once, and each of its options and solutions on a branch.
func (f *findings) checkRun(file *script.File) {
	runner, err := script.NewRunner(file)
	if err != nil {
		f.add(1, "%v; correct the config line", err)
		return
	}
	textLine := 0 // of the current step
	for i, c := range file.Commands {
		o, _ := runner.Step()
		if script.Speaks(c.Action) {
			textLine = c.Line
		}
		holds := func(check script.Action) bool { return runner.Do(check).Err == nil }
		switch isUnmet := errors.Is(o.Err, script.ErrExpectation); {
		case !o.Differs:
		case o.Err == nil:
			f.add(c.Line, "the output differs; correct or remove the lines below ----, or let glassraft play -rewrite update them")
		case !isUnmet:
			f.add(c.Line, "%v; correct this command, or those that lead up to it", o.Err)
		case !requiredCondition(c.Action).Stated() || holds(script.Expect{Condition: requiredCondition(c.Action)}):
			// The runner checks a question's answers with the last command of its step.
			f.add(textLine, "%v; put the + at the answer that comes true, or correct its condition or the commands below it", o.Err)
		case isAction[script.RunUntil](c.Action):
			f.add(c.Line, "%v; correct the condition, or give it more time, as in: within 30s", o.Err)
		default:
			f.add(c.Line, "%v; make the condition and its text say what really happens, or change the commands above it", o.Err)
		}
		if c.You && o.Events == 0 && o.Err == nil {
			f.add(c.Line, "the reader's move does nothing; remove it, or let its messages be sent first, as with process-ready")
		}
		if slices.ContainsFunc(rightAnswerChecks(c.Action), holds) {
			f.add(c.Line, "the right answer holds already when the question is asked; ask before the commands that make it true")
		}
		if isAction[script.Try](c.Action) {
			f.checkTry(file, i, runner)
		}
	}
	f.checkTask(file, runner.History())
}
