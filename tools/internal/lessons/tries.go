package lessons

import (
	"fmt"
	"slices"

	"glassraft/core/script"
)

// lintTries plays every option of every try, and returns what is wrong with them.
func lintTries(file *script.File) (list []string) {
	runner, err := script.NewRunner(file)
	if err != nil {
		return nil // Lint reports this error.
	}
	runner.Mute()
	for o, more := runner.Step(); more; o, more = runner.Step() {
		try, _ := o.Command.Action.(script.Try)
		start := runner.History().At()
		isLaterText := func(c script.Command) bool { return c.Line > o.Command.Line && script.Speaks(c.Action) }
		if try.Options != nil && !slices.ContainsFunc(file.Commands, isLaterText) {
			list = append(list, fmt.Sprintf("line %d: the lesson ends before its try; add a text after it", o.Command.Line))
		}
		for _, option := range try.Options {
			for _, fault := range lintOption(option, runner.PlayOption(option, runner.Weather())) {
				list = append(list, fmt.Sprintf("line %d: option %q: %s", o.Command.Line, option.Text, fault))
			}
			if err := runner.History().Seek(start); err != nil {
				return append(list, err.Error())
			}
		}
	}
	return list
}

func lintOption(option script.Option, played script.Outcome) []string {
	switch {
	case played.Err != nil:
		return []string{played.Err.Error()}
	case played.Events == 0:
		return []string{"nothing happens; give it a command that causes an event"}
	case !option.So.Stated():
		return []string{"it has no condition; say what holds afterwards: - TEXT | CONDITION"}
	case option.Why == "":
		return []string{"it doesn't say what came of it; add a line: why TEXT"}
	}
	evidence := []script.Action{script.Expect{Condition: option.So}}
	for _, line := range option.Commands {
		if action, err := script.ParseCommand(line); err == nil {
			evidence = append(evidence, action)
		}
	}
	return uncheckedClaims(placeholderPattern.ReplaceAllString(option.Why, "…"), evidence)
}
