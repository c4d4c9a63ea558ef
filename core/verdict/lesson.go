package verdict

import (
	"errors"
	"fmt"
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

// OfLesson returns the failures of a script's tries and its task, which the script's own run skips. If it has any, OfLesson
// plays it again, so that their branches stay out of that run. watch is as for script.Runner.Watch, and may be nil.
func OfLesson(file *script.File, watch func(events int) error) (list []Failure) {
	hasBranches := slices.ContainsFunc(file.Commands, func(c script.Command) bool {
		_, isTry := c.Action.(script.Try)
		return isTry || script.InTask(c.Action)
	})
	if !hasBranches {
		return nil
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		return []Failure{{Err: err}}
	}
	runner.Mute()
	runner.Watch(watch)
	for i, c := range file.Commands {
		runner.Step()
		if try, is := c.Action.(script.Try); is {
			for j, line := range file.OptionLines(i) {
				if err := OfOption(runner, try.Options[j]); err != nil {
					list = append(list, Failure{Line: line, Err: err})
				}
			}
		}
	}
	return append(list, NewTask(file, runner, watch).Failures()...)
}

// OfOption plays an option of the try that a runner has just passed, and returns to the try. It returns an error if a
// command fails, if nothing happens, or if the option's condition doesn't hold at the end.
func OfOption(runner *script.Runner, option script.Option) error {
	start := runner.History().At()
	played := runner.PlayOption(option, runner.Weather())
	if err := runner.History().Seek(start); err != nil {
		panic("invariant: the run has passed its try: " + err.Error())
	}
	switch {
	case played.Err != nil:
		return fmt.Errorf("option %q: %w; correct the option's commands or its condition", option.Text, played.Err)
	case played.Events == 0:
		return fmt.Errorf("nothing happens in the option %q; indent a command below it that changes the cluster, such as: crash 1", option.Text)
	}
	return nil
}

// Task is the exercise at the end of a lesson.
type Task struct {
	Line        int // its first line; 0 if the lesson has no task
	HasSolution bool

	isMisplaced bool // a text follows its first line
	goals       []script.Reach
	attempts    []script.Command // the solutions and shortcuts
	lesson      *script.Runner
	watch       func(events int) error
}

// NewTask returns the task of a lesson that a runner has played to its end. watch is as for OfLesson.
func NewTask(file *script.File, lesson *script.Runner, watch func(events int) error) *Task {
	t := &Task{lesson: lesson, watch: watch}
	for _, c := range file.Commands {
		if t.Line == 0 && script.InTask(c.Action) {
			t.Line = c.Line
		}
		t.isMisplaced = t.isMisplaced || t.Line > 0 && script.Speaks(c.Action)
		switch a := c.Action.(type) {
		case script.Reach:
			t.goals = append(t.goals, a)
		case script.Moves:
			t.attempts, t.HasSolution = append(t.attempts, c), t.HasSolution || a.Verb == solutionVerb
		}
	}
	return t
}

// Failures returns the reasons why the task is wrong. It must come after the last text, and be undecided when it begins.
// Each solution must meet its goals, and no shortcut may.
func (t *Task) Failures() (list []Failure) {
	switch {
	case t.Line == 0:
		return nil
	case t.isMisplaced:
		return []Failure{{Line: t.Line, Err: errors.New("this line is part of a task, which must end the lesson; move it below the last say or ask")}}
	case !slices.ContainsFunc(t.goals, func(g script.Reach) bool { return !g.Keep }):
		return []Failure{{Line: t.Line, Err: errors.New("the task has no reach line; add a goal, such as: reach S2 is the leader | leader = S2")}}
	}
	switch atStart, _ := t.Play(); { // Without commands, there is no error.
	case atStart.Met():
		list = []Failure{{Line: t.Line, Err: errors.New("the goals are met before the reader does anything; add a goal whose condition is still false at the end of the lesson")}}
	case atStart.Broken():
		list = []Failure{{Line: t.Line, Err: errors.New("a keep goal is already false when the task begins; correct its condition, or change keep to reach")}}
	}
	for _, c := range t.attempts {
		if err := t.checkAttempt(c.Action.(script.Moves)); err != nil {
			list = append(list, Failure{Line: c.Line, Err: err})
		}
	}
	return list
}

// checkAttempt returns an error if a solution misses the goals, or if a shortcut meets them.
func (t *Task) checkAttempt(moves script.Moves) error {
	switch goals, err := t.Play(moves.Lines...); {
	case err != nil:
		return fmt.Errorf("the %s fails at %w; correct that command", moves.Verb, err)
	case moves.Verb != solutionVerb && goals.Met():
		return fmt.Errorf("the %s meets the goals, but it is meant to fail; add a goal that it misses, or remove it", moves.Verb)
	case moves.Verb == solutionVerb && !goals.Met():
		missed := slices.IndexFunc(goals, func(g challenge.Goal) bool { return g.Keep && g.Decided })
		if missed < 0 {
			missed = slices.IndexFunc(goals, func(g challenge.Goal) bool { return !g.Keep && !g.Decided })
		}
		return fmt.Errorf("the solution misses the goal %q; correct the goal or the commands, and add a line such as run for 1s if time has to pass", goals[missed].Text)
	}
	return nil
}

// Play runs a reader's commands, tracks the goals as the page does, and returns to the lesson's end.
func (t *Task) Play(commands ...string) (challenge.Goals, error) {
	h, goals := t.lesson.History(), challenge.NewGoals(t.goals)
	if len(commands) == 0 {
		return goals.After(h, 0), nil
	}
	end := h.At()
	defer func() { _ = h.Seek(end) }() // Seek fails only for an unknown event.
	reader := t.lesson.ForReader()
	reader.Mute()
	reader.Watch(func(events int) error {
		if !goals.Met() && !goals.Broken() {
			goals = goals.After(h, 0)
		}
		if t.watch == nil {
			return nil
		}
		return t.watch(events)
	})
	for _, line := range commands {
		action, err := reader.ParseCommand(line)
		if err == nil {
			err = reader.Do(action).Err
		}
		if err != nil {
			return goals, fmt.Errorf("%q (%w)", line, err)
		}
	}
	return goals, nil
}
