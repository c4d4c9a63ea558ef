package scenario

import (
	"cmp"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
)

// Writer writes a run as commands. A position in the run is the number of events that are done.
type Writer struct {
	// Lines are the lines of the script so far. The caller may add lines that cause no events.
	Lines []string

	run          *history.History
	line         []history.EventID // the events to write
	events       []core.Event      // likewise
	watch        func(*history.History) error
	replica      *script.Runner // has executed the commands in Lines
	commands     []written      // the commands among the lines
	singlesUntil int            // writeRun has already tried the events before this position, and doesn't try again
	frame        *view.Frame    // the latest frame that writeRun captured, so that the next needn't read the whole logs
	err          error          // the first error, which stops the writer

	expectedViolations int // the number of violations at the latest call of ExpectViolations
}

// written is a command, and the position at which it ends.
type written struct {
	action script.Action
	end    int
}

// NewWriter returns a Writer for the events up to end. It calls watch between events, and stops if that fails.
func NewWriter(run *history.History, end history.EventID, watch func(*history.History) error) (*Writer, error) {
	replica, err := script.NewRunner(&script.File{Config: run.Config()})
	if err != nil {
		return nil, err
	}
	replica.Mute()
	head := strings.Split(strings.TrimSpace(script.Format(run.Config(), nil)), "\n")
	line, events := make([]history.EventID, run.Depth(end)), make([]core.Event, run.Depth(end))
	for id := end; id != history.Start; id = run.Parent(id) {
		line[run.Depth(id)-1], events[run.Depth(id)-1] = id, run.Event(id)
	}
	return &Writer{run: run, line: line, events: events, watch: watch, replica: replica, Lines: head}, nil
}

// Text returns the script so far.
func (w *Writer) Text() string { return strings.Join(w.Lines, "\n") + "\n" }

// Err returns the error that has stopped the Writer, or nil.
func (w *Writer) Err() error { return w.err }

// Position returns the position that the script has reached.
func (w *Writer) Position() int { return w.cluster().Events() }

func (w *Writer) cluster() *core.Cluster { return w.replica.History().Cluster() }

func (w *Writer) timeTo(position int) core.Time {
	return w.run.Time(w.line[position-1]) - w.cluster().Now()
}

// mayContinue calls watch, which may block to let the browser run, and reports whether there has been no error.
func (w *Writer) mayContinue() bool {
	w.err = cmp.Or(w.err, w.watch(w.replica.History()))
	return w.err == nil
}

// WriteUpTo adds the commands up to a position. It expects each panic at once, before the node can restart.
func (w *Writer) WriteUpTo(end int) {
	for position := w.Position() + 1; position <= end; position++ {
		if w.run.Mark(w.line[position-1]).Milestones&history.Panicked != 0 {
			w.writeEventsTo(position)
			w.tryCommand(script.ExpectPanic, position)
		}
	}
	w.writeEventsTo(end)
}

// ExpectViolations adds a command that expects the violations so far.
func (w *Writer) ExpectViolations() {
	w.tryCommand(script.ExpectViolation, w.Position())
	w.expectedViolations = w.violations()
}

// HasNewViolations reports whether there has been a violation since the latest call of ExpectViolations.
func (w *Writer) HasNewViolations() bool { return w.violations() > w.expectedViolations }

func (w *Writer) violations() int {
	return len(w.replica.History().Observer().(*check.Checker).Violations())
}

func (w *Writer) writeEventsTo(end int) {
	for w.Position() < end && w.mayContinue() {
		w.writeWeather()
		next := w.Position() + 1
		if w.writeBatch(end) || w.writeRun(end) {
			continue
		}
		w.adoptLink()
		if !w.tryCommand(script.LineOf(w.events[next-1], w.cluster().Options()), next) && w.err == nil {
			w.err = say.Error("{name}: {value}", ErrDiffers, say.Fill("event {event} cannot be replayed", next))
		}
	}
}

// isEarly reports whether an event happens without waiting until it is due.
func isEarly(e core.Event) bool {
	switch e := e.(type) {
	case core.Deliver:
		return e.Now
	case core.AppendThread:
		return e.Now
	case core.ApplyThread:
		return e.Now
	}
	return false
}

// writeBatch tries to write several early events as one stabilize or deliver-msgs command, and reports whether it did.
// Such events come from scripts and from package given. It tests the second event, because the first may be a Ready.
func (w *Writer) writeBatch(end int) bool {
	least := w.Position() + 2
	if least > end || !isEarly(w.events[least-1]) {
		return false
	}
	deliverAll := "deliver-msgs"
	for i := range w.cluster().Nodes() {
		deliverAll += fmt.Sprint(" ", i+1)
	}
	return w.tryCommandBetween("stabilize", least, end) || w.tryCommandBetween(deliverAll, least, end)
}

// tryCommand plays a command on the replica. If it reproduces exactly the run's events up to position end, tryCommand
// writes it and returns true. Otherwise it rolls the replica back.
func (w *Writer) tryCommand(line string, end int) bool { return w.tryCommandBetween(line, end, end) }

// tryCommandBetween is like tryCommand, but the command may end at any position from least to most.
func (w *Writer) tryCommandBetween(line string, least, most int) bool {
	command, err := script.ParseCommand(line)
	if err != nil {
		return false
	}
	// Use a copy of the runner, because an error from the Watch callback stops a runner for good.
	runner, h := *w.replica, w.replica.History()
	runner.Watch(func(position int) error {
		isSame := position <= most && h.Event(h.At()).String() == w.events[position-1].String()
		if !isSame || !w.mayContinue() {
			return ErrDiffers
		}
		return nil
	})
	err = h.Try(func() error {
		if runner.Do(command).Err != nil || w.Position() < least {
			return ErrDiffers
		}
		return nil
	})
	if err == nil {
		w.replica = &runner
		w.Lines, w.commands = append(w.Lines, line), append(w.commands, written{command, w.Position()})
	}
	return err == nil
}
