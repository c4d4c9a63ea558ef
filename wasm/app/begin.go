package app

import (
	"errors"
	"strings"

	"glassraft/core/script"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/keep"
	"glassraft/wasm/app/link"
)

// What the page starts with: the run of its link, the run that this tab had, or a new cluster.

// Begin is the first message of a page that saves runs.
type Begin struct {
	Page     string       // its address without the fragment
	Fragment string       // the fragment of its address; "" if it has none
	Tab      string       // a name that no other tab has, and that this tab has not had before
	Run      string       // the ID of the run that this tab had; "" if it had none
	Own      bool         // this tab holds the lock of that run; otherwise the run is open in another tab
	Failed   bool         // the page did not finish opening that run last time
	Kept     []keep.Entry // the saved runs
	Settings string       // see KeepSettings; "" if there are none
	Still    bool         // the system asks for less motion
	First    bool         // this is the visitor's first time here, and the page is not embedded in another one
	Safari   bool         // the browser is Safari: see keep.Model
	Narrow   bool         // the panels next to the stage are tabs
	Cores    int          // of the machine
	Now      func() int64 // returns the real time, in ms since 1970
}

// WantsLessons reports whether the page starts in a lesson of the course. If so, it is best to
// load the lessons first.
func (b Begin) WantsLessons() bool {
	if course.IsLink(b.Fragment) {
		return true
	}
	run, err := find(b.Kept, b.Run).Read()
	return err == nil && course.IsLink(run.Lesson) && !run.Own
}

// begin opens the run of the link, or the run that this tab had, or a new cluster, which plays
// at once unless the user wants less motion. If a link cannot be opened, it returns no error:
// a banner says so, which is visible on every screen.
func (m *Model) begin(b Begin) error {
	m.Keep = keep.New(b.Page, b.Tab, b.Now, m.send)
	m.Keep.Safari = b.Safari
	m.Look.systemStill, m.narrow, m.cores = b.Still, b.Narrow, b.Cores
	m.Tab = m.firstTab()
	m.applySettings(b.Settings)
	m.Keep.See(b.Kept)
	m.Keep.Enter("")
	m.Keep.Begin(m.keepable())

	own := find(b.Kept, b.Run)
	switch {
	case b.Fragment != "":
		before := ""
		if run, err := own.Read(); err == nil && !run.Untouched {
			before = b.Run
		}
		if err := m.openLink(b.Fragment, before); err == nil {
			return nil
		}
	case own.Value != "" && b.Failed:
		m.Banner = Banner{
			Text:    "The run saved here did not open last time.",
			Buttons: []Button{{"Open it", Act{"open-kept", b.Run}}, {"Delete it", Act{"forget-kept", b.Run}}},
		}
	case own.Value != "":
		m.bringBack(own, b.Own)
		return nil
	case b.First:
		return m.openMinute("")
	default:
		m.offer()
	}
	if !m.Look.Still {
		m.play(true)
	}
	return nil
}

func find(kept []keep.Entry, id string) keep.Entry {
	for _, e := range kept {
		if e.ID == id {
			return e
		}
	}
	return keep.Entry{}
}

// linked opens the run of a link, and saves the current run before that.
func (m *Model) linked(fragment string) error {
	err := m.openLink(fragment, m.saveTouched())
	if err != nil {
		m.Banner.Buttons = nil // the run is still open
	}
	return note(err)
}

// sentence turns an error into a sentence.
func sentence(err error) string {
	text := err.Error()
	return strings.ToUpper(text[:1]) + text[1:] + "."
}

// openLink opens the run or the lesson of a link. before is the ID of the previous run; "" if
// there was none.
func (m *Model) openLink(fragment, before string) error {
	if m.Keep.IsOn() {
		m.send(DropFragment{})
	}
	m.Banner = Banner{}
	err := m.Whole(func() error {
		if course.IsLink(fragment) {
			return m.openLesson(fragment)
		}
		return m.LoadFragment(fragment)
	})
	switch {
	case err != nil && before == "":
		m.Banner = Banner{Text: sentence(err)}
	case err != nil:
		m.Banner = Banner{Text: sentence(err), Buttons: []Button{{"Open the last run", Act{"open-kept", before}}}}
	case m.Course.Awaited() != "":
		m.beforeLink = before // openWanted opens the lesson
	default:
		m.cameFromLink(before)
	}
	return err
}

// cameFromLink saves the run of a link that was just opened, and offers the way back to the previous run; "" if there was none.
func (m *Model) cameFromLink(before string) {
	if before != "" {
		m.Banner = Banner{
			// The banner may already have a message about the lesson's step.
			Text:    strings.TrimSpace(m.Banner.Text + " This run came from a link. Your earlier run is saved."),
			Buttons: []Button{{"Open that one", Act{"open-kept", before}}},
		}
	}
	m.Keep.Write(m.keepable())
}

// bringBack opens the run that this tab had. If it is also open in another tab, because the
// user duplicated the tab, each tab continues with a run of its own.
func (m *Model) bringBack(e keep.Entry, own bool) {
	run, err := e.Read()
	lesson := false
	var differs *script.Divergence
	if err == nil && !run.Own && m.canReopen(run.Lesson) {
		lesson = m.Whole(func() error { return m.reopenLesson(run) }) == nil
	}
	if err == nil && !lesson {
		differs, err = m.loadSaved(run.Run)
	}
	if err != nil {
		m.Banner = Banner{
			Text:    "A run that was kept cannot be opened again: " + err.Error() + ".",
			Buttons: []Button{{"Delete it", Act{"forget-kept", e.ID}}},
		}
		return
	}
	// If this release behaves differently, the saved run stays complete, and the open part
	// becomes another run.
	m.Keep.Resume(m.keepable(), e.ID, run, own && differs == nil)
	switch {
	case differs != nil:
		return
	case !own:
		m.Banner = Banner{Text: "This is a copy: the run is also open in another tab. From here on, each tab has its own run."}
		return
	}
	m.Banner = Banner{
		Text:    "Your run is back, as you left it.",
		Buttons: []Button{{"Start over", Act{ID: "start-anew"}}},
	}
	if !lesson && run.Lesson != "" {
		m.Banner.Buttons = append([]Button{{"Back to the lesson", Act{"open-lesson", run.Lesson}}}, m.Banner.Buttons...)
	}
}

// canReopen reports whether the lesson of a link can be opened at once, without loading anything.
func (m *Model) canReopen(lesson string) bool {
	return course.IsLink(lesson) && len(m.Course.Lessons) > 0 || link.IsLesson(lesson)
}

// reopenLesson opens the lesson of a run that has no events of its own, at the same step and
// event. It returns an error if the lesson's events have changed since; the caller then opens
// the run instead.
func (m *Model) reopenLesson(run keep.Saved) error {
	if err := m.openLesson(run.Lesson); err != nil {
		return err
	}
	if run.Event > m.Total() { // the event is between this step and the next, or the end
		if err := m.passTo(m.Player.NextStop()); err != nil {
			return err
		}
	}
	if run.Event != m.Frame.Event {
		if err := m.seekIndex(min(run.Event, m.Total())); err != nil {
			return err
		}
	}
	saved, err := script.Load(run.Run, nil) // If it can't be opened whole, the lesson is the better place to continue.
	if err == nil && saved.Fingerprint(saved.At()) != m.history.Fingerprint(m.history.At()) {
		return errors.New("the lesson has other events now")
	}
	return nil
}
