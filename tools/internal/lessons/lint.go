package lessons

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
)

// Lint returns a message for each violation of these rules in a lesson:
//
//   - The stated outputs and conditions hold, and no line is longer than lineMax.
//   - It has 1 to 30 steps. A step is a text (say) or a question (ask), with the commands up to
//     the next one. A title, a level, a reference for further reading (see) and a section come
//     before the first step.
//   - A question has 2 to 4 answers, and one of them is right. After the question, something
//     happens or a figure is shown. Unless a figure answers the question, each answer has a
//     condition. When the step ends, only the condition of the right answer holds. It must not
//     hold yet when the question is asked.
//   - The properties, nodes and numbers in a text, a question or a right answer appear in the
//     commands around it: in an expect, a run until, the condition of a right answer, or an event
//     (crash 1). Values in braces come from the run and need no check. A condition that checks a
//     text must hold while the text is read, so no event may come between them.
//   - Each move of the reader (you) causes an event.
//   - Each option of a try causes an event, and its condition then holds. Its commands and its condition name the nodes and
//     numbers of its explanation.
//   - The explanation of an answer (why) names only nodes that the run has.
//   - A task has a solution that meets its goals, and they are not met without it: see lintTask.
//
// Measured values count as checked if a figure shows them: see removeMeasuredValues. Numbers written as words
// need no check, and neither do the numbers of figures, chapters and sections. Whether a sentence
// means what its conditions say is up to its author.
func Lint(text string) []string {
	file, err := script.Parse(text)
	if err != nil {
		return []string{err.Error()}
	}
	var list []string
	fault := func(line int, format string, a ...any) {
		list = append(list, fmt.Sprintf("line %d: ", line)+fmt.Sprintf(format, a...))
	}
	result, err := script.Run(file)
	if err != nil {
		return []string{err.Error()}
	}
	for _, d := range result.Differences {
		list = append(list, d.String())
	}
	for _, note := range file.Notes() {
		fault(note.Line, "%s", note.Text)
	}
	for _, line := range findPrematureAnswers(file) {
		fault(line, "the right answer holds already when the question is asked")
	}
	for _, line := range findIdleMoves(file) {
		fault(line, "the reader's move does nothing")
	}
	n := 0
	for line := range strings.Lines(text) {
		n++
		if len([]rune(strings.TrimRight(line, " \t\n"))) > lineMax {
			fault(n, "longer than %d characters", lineMax)
		}
	}
	steps, head := splitSteps(file)
	for _, required := range requiredHead {
		if !slices.ContainsFunc(head, required.is) {
			fault(1, "no %s before the first step", required.verb)
		}
	}
	if len(steps) == 0 || len(steps) > stepsMax {
		fault(1, "%d steps (legal: 1 to %d; each say and each ask is one)", len(steps), stepsMax)
	}
	return slices.Concat(list, LintWithoutRunning(file), lintWhys(file), lintTries(file), lintTask(file))
}

// requiredHead lists the commands that a lesson must have before its first step.
var requiredHead = []struct {
	verb string
	is   func(script.Action) bool
}{
	{"title", isAction[script.Title]},
	{"level", isAction[script.Grade]},
	{"see", isAction[script.See]},
	{"section", isAction[script.Section]},
}

func isAction[T script.Action](a script.Action) bool {
	_, is := a.(T)
	return is
}

// LintWithoutRunning returns the problems that Lint finds without running the lesson: claims that nothing
// checks, and incomplete questions.
func LintWithoutRunning(file *script.File) []string {
	var list []string
	steps, _ := splitSteps(file)
	for _, s := range steps {
		for _, missing := range s.lint() {
			list = append(list, fmt.Sprintf("line %d: %s", s.line, missing))
		}
	}
	return list
}

// findPrematureAnswers returns the lines of the questions whose right answer already holds when they are
// asked.
func findPrematureAnswers(file *script.File) []int {
	asked := *file
	asked.Commands = nil
	for _, c := range file.Commands {
		asked.Commands = append(asked.Commands, c)
		for _, a := range rightAnswerChecks(c.Action) {
			if not, err := script.ParseCondition("not (" + a.(script.Expect).Condition.String() + ")"); err == nil {
				notYet := script.Command{Line: c.Line, Action: script.Expect{Condition: not}}
				asked.Commands = append(asked.Commands, notYet)
			}
		}
	}
	runner, err := script.NewRunner(&asked)
	if err != nil {
		return nil // Lint reports this error.
	}
	var lines []int
	for i := 0; ; i++ {
		o, more := runner.Step()
		if !more {
			return lines
		}
		if i > 0 && o.Err != nil && len(rightAnswerChecks(asked.Commands[i-1].Action)) > 0 {
			lines = append(lines, o.Command.Line)
		}
	}
}

// findIdleMoves returns the lines of the reader's moves that cause no event, such as a delivery without
// a message in flight.
func findIdleMoves(file *script.File) []int {
	runner, err := script.NewRunner(file)
	if err != nil {
		return nil // Lint reports this error.
	}
	runner.Mute()
	var lines []int
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if o.Command.You && o.Events == 0 && o.Err == nil {
			lines = append(lines, o.Command.Line)
		}
	}
	return lines
}

// exercisePrefix introduces an exercise for the reader. The text after it is not checked.
const exercisePrefix = "Try it yourself:"

const (
	lineMax  = 90
	stepsMax = 30
)

// step is a text or a question with the commands around it. The commands between two steps belong
// to both.
type step struct {
	line          int
	text          script.Action
	before, after []script.Action // the commands since the previous step, and those up to the next step
}

// splitSteps splits a lesson into its steps. It also returns the commands before the first one.
func splitSteps(file *script.File) (steps []step, head []script.Action) {
	var between []script.Action
	end := func() {
		if len(steps) > 0 {
			between = append(between, rightAnswerChecks(steps[len(steps)-1].text)...)
			steps[len(steps)-1].after = between
		} else {
			head = between
		}
	}
	for _, c := range file.Commands {
		if !script.Speaks(c.Action) {
			if !isOfTask(c.Action) && !isAction[script.Try](c.Action) { // Goals and options are no evidence for a text.
				between = append(between, c.Action)
			}
			continue
		}
		end()
		steps = append(steps, step{line: c.Line, text: c.Action, before: between})
		between = nil
	}
	end()
	return steps, head
}

// rightAnswerChecks returns the conditions of the right answers, which hold when the step ends.
func rightAnswerChecks(words script.Action) []script.Action {
	var list []script.Action
	if ask, is := words.(script.Ask); is {
		for _, c := range ask.Choices {
			if c.Right && c.So.Stated() {
				list = append(list, script.Expect{Condition: c.So})
			}
		}
	}
	return list
}

// supportingCommands returns the commands around the text, except conditions that an event separates from
// it: those may not hold while the text is read.
func (s step) supportingCommands() []script.Action {
	var list []script.Action
	now := true
	for _, a := range slices.Backward(s.before) {
		if !requiredCondition(a).Stated() || now {
			list = append(list, a)
		}
		now = now && script.Eventless(a)
	}
	now = true
	for _, a := range s.after {
		now = now && script.Eventless(a) // The condition of a run until holds only after its events.
		if !requiredCondition(a).Stated() || now {
			list = append(list, a)
		}
	}
	return list
}

// placeholderPattern matches values in braces. They come from the run, so they need no check.
var placeholderPattern = regexp.MustCompile(`\{[^{}]*\}`)

// lint returns the step's unchecked claims and, for a question, any problems with its answers.
func (s step) lint() []string {
	say, is := s.text.(script.Say)
	if is {
		told, _, _ := strings.Cut(say.Text, exercisePrefix)
		text := placeholderPattern.ReplaceAllString(told, "…")
		return uncheckedClaims(removeMeasuredValues(text, s.before), s.supportingCommands())
	}
	ask := s.text.(script.Ask)
	question := placeholderPattern.ReplaceAllString(ask.Question, "…")
	list := uncheckedClaims(removeMeasuredValues(question, s.after), slices.Concat(s.before, s.after))
	right := 0
	shown := showsFigure(s.after)
	for _, c := range ask.Choices {
		if c.Right {
			right++
			list = append(list, uncheckedClaims(removeMeasuredValues(c.Text, s.after), s.after)...)
		}
		if !c.So.Stated() && !shown {
			list = append(list, fmt.Sprintf("answer %q has no condition: - TEXT | CONDITION", c.Text))
		}
	}
	if right != 1 || len(ask.Choices) < 2 || len(ask.Choices) > 4 {
		list = append(list, fmt.Sprintf("%d answers, %d of them right (legal: 2 to 4, and 1)", len(ask.Choices), right))
	}
	if !shown && !slices.ContainsFunc(s.after, func(a script.Action) bool { return !script.Eventless(a) }) {
		list = append(list, "nothing happens after the question")
	}
	return list
}

// lintWhys returns the explanations that name a node which the run never has. An explanation often speaks of what doesn't
// happen, so no condition can check the rest.
func lintWhys(file *script.File) []string {
	nodes := 0
	for _, c := range file.Commands {
		if do, is := c.Action.(script.Do); is {
			if add, is := do.Event.(core.AddNodes); is {
				nodes += add.Count
			}
		}
	}
	var list []string
	for _, c := range file.Commands {
		ask, _ := c.Action.(script.Ask)
		for _, choice := range ask.Choices {
			for _, name := range nodePattern.FindAllString(choice.Why, -1) {
				if n, err := strconv.Atoi(name[1:]); err != nil || n < 1 || n > nodes {
					list = append(list, fmt.Sprintf("line %d: the explanation of %q names %s, which the run doesn't have", c.Line, choice.Text, name))
				}
			}
		}
	}
	return list
}
