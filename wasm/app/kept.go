package app

import (
	"errors"
	"slices"
	"time"

	"glassraft/wasm/app/keep"
	"glassraft/wasm/english"
)

// The list of saved runs. Package keep decides what is saved and what is deleted.

// KeepNow asks to save the run if it has changed.
type KeepNow struct{}

// DropFragment removes the fragment from the page's address. Otherwise a reload would
// open the link again and not the user's run.
type DropFragment struct{}

// keepable returns the run with what package keep needs to know about it.
func (m *Model) keepable() keep.Run {
	if m.Incident.Open {
		return m.covered.run
	}
	run := keep.Run{History: m.history, Lesson: m.LessonFragment()}
	if m.Player.HasLesson() {
		run.Step = m.Player.Step()
	}
	if run.Lesson != "" {
		run.Title, run.Own = m.Player.Title(), m.history.Len() > m.reached().Events()
	}
	return run
}

// KeepIn returns the real time until KeepNow is due, in milliseconds. It returns false if
// there is nothing to save.
func (m *Model) KeepIn() (ms int64, due bool) {
	if m.minute {
		return 0, false // the user can replay the first minute, so it need not be saved
	}
	return m.Keep.WriteIn(m.keepable())
}

// isKeeping reports whether a message is about saving runs, and not from the user.
func isKeeping(msg Msg) bool {
	switch msg.(type) {
	case KeepNow, keep.Stored, keep.Listed:
		return true
	}
	return false
}

// kept handles the messages about saving runs.
func (m *Model) kept(msg Msg) error {
	switch msg := msg.(type) {
	case KeepNow:
		if !m.minute {
			m.Keep.Write(m.keepable())
		}
	case keep.Stored:
		m.Keep.Wrote(msg)
	case keep.Listed:
		if r := m.Keep.MakeRoom(msg.Entries, m.keepable()); r != nil {
			m.Banner = Banner{
				Text:    "This browser's storage is full. To save this run, the page deleted your oldest one, from " + m.Ago(r.Written) + ".",
				Buttons: []Button{{"Save as a file", Act{ID: "save"}}, {"Saved runs", Act{ID: "kept"}}},
			}
		}
	}
	m.tellRefusal()
	return nil
}

// tellRefusal says once that the run cannot be saved, if the user has done anything in it.
func (m *Model) tellRefusal() {
	if text := m.Keep.Refusal(m.keepable()); text != "" {
		m.Banner = Banner{Text: text, Buttons: []Button{{"Save as a file", Act{ID: "save"}}}}
	}
}

// Ago describes how long ago a moment was, such as "2 hours ago". ms is in ms since 1970.
func (m *Model) Ago(ms int64) string {
	age := time.Duration(m.Keep.Now()-ms) * time.Millisecond
	const day = 24 * time.Hour
	switch {
	case age < time.Minute:
		return "just now"
	case age < time.Hour:
		return english.Count(int(age/time.Minute), "minute") + " ago"
	case age < day:
		return english.Count(int(age/time.Hour), "hour") + " ago"
	}
	return english.Count(int(age/day), "day") + " ago"
}

// keptActions are the actions on saved runs.
var keptActions = []Action{
	{
		ID: "kept", Label: "Saved runs …", Menu: "Run", Help: "Open or delete the runs that this browser has saved",
		do: func(m *Model, _ string) error { m.open(DialogKept); m.send(keep.List{}); return nil },
	},
	{
		ID: "open-kept", Help: "Open a saved run",
		do: func(m *Model, id string) error { m.send(keep.Fetch{ID: id}); return nil },
	},
	{
		ID: "forget-kept", Help: "Delete a saved run",
		do: (*Model).forgetKept,
	},
	{
		ID: "start-anew", Help: "Start over with the usual first cluster; this run stays saved",
		do: func(m *Model, _ string) error { return m.startAnew() },
	},
	{
		ID: "home", Help: "Go to the start page; this run stays saved",
		Enabled: func(m *Model) bool { return m.Keep.CanSave() && !m.minute },
		do:      (*Model).goHome,
	},
	{
		ID: "dismiss", Help: "Close this message",
		do: func(m *Model, _ string) error { m.Banner = Banner{}; return nil },
	},
	{
		ID: "copy-link", Help: "Copy this link",
		do: (*Model).copyLink,
	},
}

// forgetKept deletes a saved run that is not open in any tab.
func (m *Model) forgetKept(id string) error {
	if id == "" || m.Keep.ID() == id {
		return errGone
	}
	if err := m.Keep.Forget(id); err != nil {
		return err
	}
	if slices.ContainsFunc(m.Banner.Buttons, func(b Button) bool { return b.Act.Arg == id }) {
		m.Banner = Banner{}
	}
	return nil
}

// openKept opens a saved run.
func (m *Model) openKept(f keep.Fetched) error {
	if f.Value == "" {
		return errors.New("that run is not kept any more")
	}
	m.Dialog = nil
	if f.ID == m.Keep.ID() {
		return nil
	}
	m.bringBack(f.Entry, f.Ours)
	if f.ID == m.Keep.ID() && m.Player.HasLesson() {
		m.Banner = Banner{} // the lesson itself shows that it is back
	}
	return nil
}

// startAnew starts over with the first cluster of this page.
func (m *Model) startAnew() error {
	if err := m.reset(m.first.config, firstEvents(m.first.nodes)); err != nil {
		return err
	}
	m.Keep.Begin(m.keepable())
	if !m.Look.Still {
		m.play(true)
	}
	return nil
}
