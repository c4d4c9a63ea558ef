package settings

import (
	"encoding/json"
	"slices"

	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/session"
)

// Key is the key of the settings in the browser's storage.
const Key = "glassraft.settings"

// storedSettings is the format of the settings, as JSON.
type storedSettings struct {
	Version  int    `json:"version"`
	Theme    string `json:"theme"` // one of appearance.Themes
	Contrast bool   `json:"contrast"`
	Motion   string `json:"motion"`  // "on", "off", or "" to follow the system's preference
	Speed    int    `json:"speed"`   // one of session.Speeds
	Step     string `json:"step"`    // the ID of one of session.StepSizes
	Lessons  string `json:"lessons"` // the progress in each lesson: see course.Model.EncodeProgress
}

const version = 1

// Model keeps the settings in the storage up to date.
type Model struct {
	saved               storedSettings // the settings as last written to the storage
	systemReducedMotion bool           // the system prefers reduced motion

	window     *browser.Window
	appearance *appearance.Model
	session    *session.Model
	course     *course.Model
}

// New returns a Model that works with the given parts of the page.
func New(window *browser.Window, appearance *appearance.Model, session *session.Model, course *course.Model) Model {
	return Model{window: window, appearance: appearance, session: session, course: course}
}

// Load applies the text from the storage, and ignores invalid values.
func (m *Model) Load(text string, systemReducedMotion bool) {
	m.systemReducedMotion, m.appearance.ReducedMotion = systemReducedMotion, systemReducedMotion
	var s storedSettings
	if err := json.Unmarshal([]byte(text), &s); err == nil && s.Version == version {
		if slices.Contains(appearance.Themes, s.Theme) {
			m.appearance.Theme = s.Theme
		}
		m.appearance.HighContrast = s.Contrast
		if s.Motion != "" {
			m.appearance.ReducedMotion = s.Motion == "off"
		}
		if i := slices.Index(session.Speeds, s.Speed); i >= 0 {
			m.session.Speed = i
		}
		m.course.DecodeProgress(s.Lessons)
		_ = m.session.SetStepSize(s.Step)
	}
	m.saved = m.current()
}

// Save saves the settings if they have changed.
func (m *Model) Save() {
	now := m.current()
	if !m.window.Started() || now == m.saved {
		return
	}
	m.saved = now
	value, err := json.Marshal(now)
	if err != nil {
		panic("invariant: settings are JSON: " + err.Error())
	}
	m.window.Send(browser.SaveSettings{Value: string(value)})
}

// MarkDirty makes the next Save write the settings even without a change.
func (m *Model) MarkDirty() { m.saved = storedSettings{} }

func (m *Model) current() storedSettings {
	s := storedSettings{
		Version: version, Theme: m.appearance.Theme, Contrast: m.appearance.HighContrast,
		Speed: session.Speeds[m.session.Speed], Step: session.StepSizes[m.session.Step].ID, Lessons: m.course.EncodeProgress(),
	}
	switch {
	case m.appearance.ReducedMotion == m.systemReducedMotion:
	case m.appearance.ReducedMotion:
		s.Motion = "off"
	default:
		s.Motion = "on"
	}
	return s
}
