package script

import (
	"fmt"

	"glassraft/core/internal/syntax"
)

// checkQuestion is called after each command. If the command was the last one of a step that began with a question, it
// checks the conditions of the answers (Choice.So).
func (r *Runner) checkQuestion() error {
	if next := r.Next(); next != nil && !Speaks(next.Action) {
		return nil
	}
	for i := r.next - 1; i >= 0; i-- {
		command := r.file.Commands[i]
		if ask, is := command.Action.(Ask); is {
			return r.checkAnswers(command.Line, ask)
		}
		if Speaks(command.Action) {
			return nil
		}
	}
	return nil
}

func (r *Runner) checkAnswers(line int, ask Ask) error {
	// The error is reported for the last command of the step, so it names the
	// question's line.
	wrong := func(format string, a ...any) error {
		return fmt.Errorf("%w: the question in line %d, %q: %s", ErrExpectation, line, syntax.Clip(ask.Question), fmt.Sprintf(format, a...))
	}
	for _, c := range ask.Choices {
		if !c.So.Stated() {
			continue
		}
		s := r.situation()
		switch holds, unchecked := c.So.Check(s); {
		case unchecked != nil:
			return wrong("the answer %q: %v", c.Text, unchecked)
		case c.Right && !holds:
			return wrong("the right answer %q: %s", c.Text, c.So.Explain(s))
		case !c.Right && holds:
			return wrong("the wrong answer %q is right: %v", c.Text, c.So)
		}
	}
	return nil
}
