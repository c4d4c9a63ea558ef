package lessons

import (
	"fmt"
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

// waiting is what a reader does who only presses Play.
const waiting = "run for 3s"

// isOfTask reports whether a command describes the task at the end of a lesson.
func isOfTask(a script.Action) bool {
	switch a.(type) {
	case script.Reach, script.Hint, script.Moves:
		return true
	}
	return false
}

// lintTask checks the task of a lesson, if it has one. Its commands stand below the last text. From the lesson's end, each solution
// meets the goals, and neither waiting nor a shortcut does.
func lintTask(file *script.File) []string {
	var list []string
	fault := func(line int, format string, a ...any) {
		list = append(list, fmt.Sprintf("line %d: ", line)+fmt.Sprintf(format, a...))
	}
	var goals []script.Reach
	var attempts []script.Command
	first, solved := 0, false // the task's first line, and whether it has a solution
	for i, c := range file.Commands {
		if !isOfTask(c.Action) {
			continue
		}
		speaks := func(later script.Command) bool { return script.Speaks(later.Action) }
		if slices.ContainsFunc(file.Commands[i:], speaks) {
			fault(c.Line, "a task belongs below the lesson's last text")
			return list
		}
		if first == 0 {
			first = c.Line
		}
		switch a := c.Action.(type) {
		case script.Reach:
			goals = append(goals, a)
		case script.Moves:
			attempts, solved = append(attempts, c), solved || a.Verb == "solution"
		}
	}
	if first == 0 {
		return nil
	}
	if !slices.ContainsFunc(goals, func(g script.Reach) bool { return !g.Keep }) {
		fault(first, "the task has nothing to reach: reach TEXT | CONDITION")
		return list
	}
	if !solved {
		fault(first, "the task has no solution")
	}

	play, err := taskPlayer(file, goals)
	if err != nil {
		return list // Lint reports this error.
	}
	switch atStart, _ := play(nil); {
	case atStart.Met():
		fault(first, "the goals are met before the reader does anything")
	case atStart.Broken():
		fault(first, "a goal that must be kept doesn't hold at the start")
	default:
		if later, _ := play([]string{waiting}); later.Met() {
			fault(first, "the goals are met by just letting the cluster run")
		}
	}
	for _, c := range attempts {
		moves := c.Action.(script.Moves)
		switch result, err := play(moves.Lines); {
		case err != nil:
			fault(c.Line, "the %s fails: %v", moves.Verb, err)
		case moves.Verb != "solution":
			if result.Met() {
				fault(c.Line, "the %s meets the goals", moves.Verb)
			}
		case !result.Met():
			missed := slices.IndexFunc(result, func(g challenge.Goal) bool { return g.Keep && g.Decided })
			if missed < 0 {
				missed = slices.IndexFunc(result, func(g challenge.Goal) bool { return !g.Keep && !g.Decided })
			}
			fault(c.Line, "the solution misses the goal %q", result[missed].Text)
		}
	}
	return list
}

// taskPlayer runs a lesson. It returns a function that runs commands from the lesson's end, and tracks the goals as the page does.
func taskPlayer(file *script.File, list []script.Reach) (func(commands []string) (challenge.Goals, error), error) {
	lesson, err := script.NewRunner(file)
	if err != nil {
		return nil, err
	}
	lesson.Mute()
	for _, more := lesson.Step(); more; _, more = lesson.Step() {
	}
	h := lesson.History()
	end := h.At()
	return func(commands []string) (challenge.Goals, error) {
		if err := h.Seek(end); err != nil {
			return nil, err
		}
		goals := challenge.NewGoals(list)
		if len(commands) == 0 {
			return goals.After(h, 0), nil
		}
		reader := script.NewRunnerIn(h, &script.File{})
		reader.Mute()
		reader.Watch(func(int) error {
			if !goals.Met() && !goals.Broken() {
				goals = goals.After(h, 0)
			}
			return nil
		})
		for _, line := range commands {
			action, err := script.ParseCommand(line)
			if err == nil {
				err = reader.Do(action).Err
			}
			if err != nil {
				return goals, fmt.Errorf("%s: %w", line, err)
			}
		}
		return goals, nil
	}, nil
}
