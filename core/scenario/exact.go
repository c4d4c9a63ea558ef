package scenario

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// ErrDiffers means that a script doesn't give the run that it was written for.
var ErrDiffers = say.Error("the script gives a different run")

// preparedComments mark where the commands of an actor that prepares the cluster end. Links store them.
var preparedComments = map[history.Actor]string{
	history.FirstLeader: "# The cluster has its first leader.",
	history.GivenLogs:   "# The nodes have the given logs.",
}

// Exact returns the run up to an event as a readable script, followed by the lines in ending. It plays the whole text
// with Replay, and returns ErrDiffers unless that gives the same events with the same effects. It calls watch between
// events, and returns its first error.
func Exact(run *history.History, end history.EventID, ending string, watch func(*history.History) error) (string, error) {
	w, err := NewWriter(run, end, watch)
	if err != nil {
		return "", err
	}
	for i, id := range slices.Backward(w.line) {
		if actor := run.Origin(id).Actor; actor.Prepares() {
			w.WriteUpTo(i + 1)
			w.Lines = append(w.Lines, preparedComments[actor])
			break
		}
	}
	if w.WriteUpTo(run.Depth(end)); w.err != nil {
		return "", w.err
	}
	text := w.Text() + ending
	file, err := script.Parse(text)
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrDiffers, err)
	}
	replayed, err := Replay(file, func() core.Observer { return check.New() }, watch)
	if err != nil {
		return "", err
	}
	isSame := func(e core.Event, id history.EventID) bool { return e.String() == run.Event(id).String() }
	if !slices.EqualFunc(replayed.Events(), w.line, isSame) || replayed.Fingerprint(replayed.At()) != run.Fingerprint(end) {
		return "", ErrDiffers
	}
	return text, nil
}

// Replay turns a script back into a run. Once the cluster is prepared, each fault and request is an action of the user.
// It returns ErrDiffers if a command fails. It calls watch between events, and returns its first error.
func Replay(file *script.File, newObserver func() core.Observer, watch func(*history.History) error) (*history.History, error) {
	if err := file.CheckVersion(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDiffers, err)
	}
	run, err := history.New(file.Config, newObserver)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDiffers, err)
	}
	run.SetBudget(history.Budget)
	runner := script.NewRunnerIn(run, file)
	runner.Mute()
	runner.Watch(func(int) error { return watch(run) })
	preparer, preparedBefore := preparationOf(file)
	for command := runner.Next(); command != nil; command = runner.Next() {
		switch do, isEvent := command.Action.(script.Do); {
		case command.Line < preparedBefore:
			runner.SetActor(preparer)
		case isEvent && !schedule.IsRoutine(do.Event):
			runner.SetActor(history.User)
		default:
			runner.SetActor(history.UserScript)
		}
		outcome, _ := runner.Step()
		if err := runner.Stopped(); err != nil {
			return nil, err
		}
		if outcome.Differs {
			return nil, fmt.Errorf("%w: %w", ErrDiffers, script.LineError{Line: command.Line, Err: outcome.Err})
		}
	}
	return run, nil
}

// preparationOf returns who prepared a script's cluster, and the line of the first command after that, or 0.
func preparationOf(file *script.File) (history.Actor, int) {
	for _, command := range file.Commands {
		for actor, comment := range preparedComments {
			if strings.Contains(command.Comment, comment) {
				return actor, command.Line
			}
		}
	}
	return history.Unknown, 0
}
