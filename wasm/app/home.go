package app

import (
	"fmt"

	"glassraft/wasm/app/course"
	"glassraft/wasm/app/keep"
	"glassraft/wasm/english"
)

// The start page leads back to what the user did last.

// offer offers the newest saved run that the user has worked on and that no tab has open.
func (m *Model) offer() {
	for _, r := range m.Keep.Kept() {
		if !r.Open && !r.Untouched {
			m.Banner = m.wayBack(r)
			return
		}
	}
}

// wayBack returns a banner that leads back to a saved run. A lesson can only be continued once the lessons are
// loaded, so it requests them.
func (m *Model) wayBack(r keep.Kept) Banner {
	open, forget := Act{"open-kept", r.ID}, Button{"Delete it", Act{"forget-kept", r.ID}}
	if r.Lesson == "" {
		return Banner{
			Text:    "A run of " + english.Count(r.Total, "event") + " from " + m.Ago(r.Written) + " is kept.",
			Buttons: []Button{{"Open it", open}, forget},
		}
	}
	m.Course.AskForLessons(m.send)
	step := ""
	if at, ok := m.Course.ReachedIn(course.ParseLink(r.Lesson).Name); ok {
		step = fmt.Sprintf(", step %d of %d", at.Step, at.Steps)
	}
	return Banner{Text: "You were in “" + r.Title + "”" + step + ".", Buttons: []Button{{"Continue", open}}}
}

// goHome shows the start page. The current run stays saved, and a banner leads back to it.
func (m *Model) goHome(string) error {
	run := m.keepable()
	left := keep.Kept{ID: m.saveTouched(), Title: run.Title, Lesson: run.Lesson, Total: m.Total(), Written: m.Keep.Now()}
	if err := m.startAnew(); err != nil {
		return err
	}
	m.Dialog, m.Tab, m.atDoors = nil, m.firstTab(), true
	if left.ID != "" {
		m.Banner = m.wayBack(left)
	}
	return nil
}

// saveTouched saves the current run now and returns its ID. It returns "" if the user has not done anything in it.
func (m *Model) saveTouched() string {
	if !m.Keep.IsOn() || m.Keep.IsUntouched(m.keepable()) {
		return ""
	}
	m.Keep.Write(m.keepable())
	return m.Keep.ID()
}

// firstTab returns the tab that is open at first. On a narrow screen, it is the explanation.
func (m *Model) firstTab() string {
	if m.narrow {
		return TabWhy
	}
	return TabNext
}
