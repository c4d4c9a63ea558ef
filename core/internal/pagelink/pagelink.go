package pagelink

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/script"
)

// pageAddress is where "make run" and "glassraft serve" serve the web app, unless that port is taken.
const pageAddress = "http://127.0.0.1:8080/"

// Replay replays events as the web app would, with a built-in state machine in place of the user's. caveat says what
// the web app won't be able to show, or is "". The config must be valid. The run's observer is a *check.Checker.
func Replay(config core.Config, events []core.Event, hasOwnMachine bool) (run *history.History, caveat string) {
	if hasOwnMachine {
		config.Machine = core.MachineAppender // It accepts any request.
		caveat = "The page doesn't have your state machine. It shows the messages and logs, but not your machine's state, answers or faults.\n"
	}
	run, err := history.New(config, func() core.Observer { return check.New() })
	if err != nil {
		panic("invariant: the configuration has run before: " + err.Error())
	}
	for i, e := range events {
		if _, err := run.Do(e); err != nil {
			return run, caveat + fmt.Sprintf("The page can follow only the first %d of %d events.\n", i, len(events))
		}
	}
	return run, caveat
}

// Describe returns a message with a link that opens a run at its current event. It returns false if the run is too long
// for a link.
func Describe(run *history.History) (string, bool) {
	short := script.SaveShort(run)
	fragment := script.RunLink(short)
	if len(fragment) > script.LinkLengthMax {
		return "", false
	}
	if _, err := script.LoadShort(short, nil, nil); err != nil { // The web app limits the work that a link may cause.
		return "", false
	}
	return fmt.Sprintf("To see event %d and all before it, run glassraft serve (or make run), and open\n%s#%s", run.Depth(run.At()), pageAddress, fragment), true
}
