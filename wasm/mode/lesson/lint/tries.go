package lint

import (
	"slices"

	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/player"
)

// checkTry plays every option of the try that a runner has just passed. command is its index.
func (f *findings) checkTry(file *script.File, command int, runner *script.Runner) {
	try, start := file.Commands[command], runner.History().At()
	if !hasTextAfter(file, command) {
		f.add(try.Line, "the lesson ends before its try; add a text after it")
	}
	var earlier []script.Action
	for _, c := range file.Commands[:command] {
		earlier = append(earlier, c.Action)
	}
	lines := player.OptionLines(file, command)
	for i, option := range try.Action.(script.Try).Options {
		for _, text := range lintOption(option, runner.PlayOption(option, runner.Weather()), earlier) {
			f.add(lines[i], "option %q: %s", option.Text, text)
		}
		if err := runner.History().Seek(start); err != nil {
			panic("invariant: the run has passed its try: " + err.Error())
		}
	}
}

func hasTextAfter(file *script.File, command int) bool {
	return slices.ContainsFunc(file.Commands[command:], func(c script.Command) bool { return script.Speaks(c.Action) })
}

func lintOption(option script.Option, played script.Outcome, earlier []script.Action) []string {
	switch {
	case played.Err != nil:
		return []string{played.Err.Error() + "; correct its commands or its condition"}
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
	return uncheckedClaims(placeholderPattern.ReplaceAllString(option.Why, "…")+"\n"+option.Outcome, evidence, earlier)
}
