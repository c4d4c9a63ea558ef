package mirror

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// EventsMax is the largest number of events in an update. The page writes that many in a few milliseconds.
const EventsMax = 500

// View says what the page shows.
type View struct {
	Event       history.EventID  // the event that the page explains; history.Start if there is none
	End         history.EventID  // the last event of the page's branch or, if Locked is set, the event that the page is at
	Fingerprint core.Fingerprint // the page's fingerprint after Event
	Playing     bool             // the run plays, so lines would only flicker
	Locked      bool             // the page can't go to another event now, as in a challenge
}

// Command is a command for the panel. Its zero value is none.
type Command struct{ Name, Argument string }

// These are the names of the commands with which the page leads into the panel.
const (
	CommandRule  = "rule"  // shows the line that implements the rule of Figure 2 with this ID
	CommandReady = "ready" // shows the picture of the Ready
	// CommandQuestions starts to browse the library, at the list of questions.
	CommandQuestions = "questions"
	// CommandDecided shows the line of the rule with this ID that ran in the event or, if none did, the line that decided.
	CommandDecided = "decided"
)

// MajorityIndex can take the place of a rule's ID in CommandDecided. It stands for the line that finds the index that a majority has.
const MajorityIndex = "majority-index"

// Update brings a copy closer to the page.
type Update struct {
	Config  string // if it is not "", the copy starts a new run with this configuration
	Events  string // a line for each new event: the ID of its parent, and the event as in a script
	Behind  int    // the number of events that later updates will bring
	View    View
	Command Command // only if Behind is 0
}

// Sender remembers what a copy has. Its zero value is for a new copy.
type Sender struct {
	// Command goes with the next update that leaves the copy complete.
	Command Command

	history *history.History // the run that the copy has
	sent    int              // how many of its events
	view    View
}

// Next returns the next update, or false if the copy is up to date. Don't call it inside History.Try: a rollback would take
// events back, and their IDs would be used again.
func (s *Sender) Next(h *history.History, view View) (u Update, ok bool) {
	switch {
	case h != s.history:
		s.history, s.sent, u.Config = h, 0, h.Config().String()
	case s.sent == h.Len() && s.view == view && s.Command.Name == "":
		return u, false
	}
	var lines []byte
	for end := min(s.sent+EventsMax, h.Len()); s.sent < end; s.sent++ {
		id := history.EventID(s.sent + 1)
		lines = append(strconv.AppendInt(lines, int64(h.Parent(id)), 10), ' ')
		lines = append(append(lines, h.Event(id).String()...), '\n')
	}
	s.view, u.View, u.Events, u.Behind = view, view, string(lines), h.Len()-s.sent
	if u.Behind == 0 {
		u.Command, s.Command = s.Command, Command{}
	}
	return u, true
}

// Has reports whether the copy is one of this run.
func (s *Sender) Has(h *history.History) bool { return s.history == h }

// Reset forgets the run, so that the next update starts a new one. It keeps the command.
func (s *Sender) Reset() { s.history = nil }

// Copy is the copy of a run. Its zero value has none yet.
type Copy struct {
	History *history.History // Callers may move in it, but must not add events.
}

// Apply adds the events of an update. After an error, the copy is of no use until an update starts a new run.
func (c *Copy) Apply(u Update) error {
	if u.Config != "" {
		if err := c.start(u.Config); err != nil {
			return fmt.Errorf("the run's configuration: %w", err)
		}
	}
	if c.History == nil {
		return errors.New("the run's configuration is missing")
	}
	for line := range strings.Lines(u.Events) {
		id := history.EventID(c.History.Len() + 1)
		if err := c.add(id, strings.TrimSuffix(line, "\n")); err != nil {
			return fmt.Errorf("event %d: %w", id, err)
		}
	}
	return nil
}

func (c *Copy) start(options string) (err error) {
	config := core.BaseConfig()
	for _, option := range strings.Fields(options) {
		name, value, _ := strings.Cut(option, "=")
		if err := config.SetOption(name, value); err != nil {
			return err
		}
	}
	c.History, err = history.New(config, nil)
	return err
}

// add does the event of a line, which must get this ID.
func (c *Copy) add(id history.EventID, line string) error {
	number, text, _ := strings.Cut(line, " ")
	parent, err := strconv.Atoi(number)
	if err != nil {
		return err
	}
	e, err := script.ParseLine(text)
	if err != nil {
		return err
	}
	if err := c.History.Seek(history.EventID(parent)); err != nil {
		return err
	}
	if _, err := c.History.Do(e); err != nil {
		return err
	}
	if c.History.At() != id {
		return errors.New("the run has it already")
	}
	return nil
}
