package playcmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// runTextsOnly runs a script. The result's Text has only what a reader sees: the texts with their values filled in and, if
// the runner explains events, the explanations between them, indented.
func runTextsOnly(runner *script.Runner) script.Result {
	var result script.Result
	var b strings.Builder
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if o.Differs {
			result.Differences = append(result.Differences, script.Difference{Line: o.Command.Line, Err: o.Err})
		}
		for line := range strings.Lines(o.Explanations) {
			b.WriteString("    " + line)
		}
		if try, is := o.Command.Action.(script.Try); is {
			o.Command.Action = withResults(runner, try)
		}
		if text := readerText(o); text != "" {
			if b.Len() > 0 && !strings.HasSuffix(b.String(), "\n\n") {
				b.WriteString("\n")
			}
			b.WriteString(text + "\n\n")
		}
	}
	if b.Len() > 0 {
		result.Text = cli.WrapText(strings.TrimRight(b.String(), "\n") + "\n")
	}
	return result
}

// withResults plays the options of the try that a runner has just passed, and fills in the values of their explanations.
func withResults(runner *script.Runner, try script.Try) script.Try {
	start := runner.History().At()
	try.Options = slices.Clone(try.Options)
	for i, option := range try.Options {
		try.Options[i].Why = cmp.Or(runner.PlayOption(option, runner.Weather()).Said, option.Why)
		if err := runner.History().Seek(start); err != nil {
			panic("invariant: the run has passed its try: " + err.Error())
		}
	}
	return try
}

// readerText returns the text that a command shows to the reader of a lesson, or "" if there is none.
func readerText(o script.Outcome) string {
	switch a := o.Command.Action.(type) {
	case script.Title:
		return "# " + a.Text
	case script.Section:
		return "## " + a.Text
	case script.Goal:
		return "Goal: " + a.Text
	case script.See:
		return "See: " + a.Text
	case script.Challenge:
		return a.Task
	case script.Reach:
		return "Goal: " + a.Text
	case script.Hint:
		return "Hint: " + a.Text
	case script.Teaches:
		return a.Text
	case script.Impossible:
		text := "This is impossible because"
		for _, reason := range a.Reasons {
			mark := "-"
			if reason.Right {
				mark = "+"
			}
			text += strings.TrimRight(fmt.Sprintf("\n  %s %s\n    %s", mark, reason.Text, reason.Why), " \n")
		}
		return text
	case script.Say:
		return strings.Join(script.Say{Text: o.Said}.Paragraphs(), "\n")
	case script.Ask:
		text := strings.ReplaceAll(o.Said, "\n", " ")
		whys := strings.Split(o.Whys, "\n")
		for i, choice := range a.Choices {
			mark := "-"
			if choice.Right {
				mark = "+"
			}
			text += fmt.Sprintf("\n  %s %s", mark, choice.Text)
			if choice.Why != "" {
				text += "\n    " + whys[i]
			}
		}
		if a.Lesson != "" {
			text += "\nLesson: " + a.Lesson
		}
		return text
	case script.Try:
		text := o.Said
		for _, option := range a.Options {
			text += "\n  - " + option.Text
			for _, line := range []string{option.Outcome, option.Why} {
				text += strings.TrimRight("\n    "+line, " \n")
			}
		}
		return text
	}
	return ""
}
