package app

import (
	"encoding/json"
	"slices"
)

// SettingsKey is the key of the settings in the browser's storage.
const SettingsKey = "glassraft.settings"

// KeepSettings saves the settings.
type KeepSettings struct{ Value string }

// settings are the user's choices about the page, as JSON. They are not part of a run.
type settings struct {
	Version  int    `json:"version"`
	Theme    string `json:"theme"` // see Look.Theme
	Contrast bool   `json:"contrast"`
	Motion   string `json:"motion"`  // "" as in the system's settings, on or off
	Speed    int    `json:"speed"`   // one of Speeds
	Step     string `json:"step"`    // the ID of one of StepSizes
	Lessons  string `json:"lessons"` // the progress in each lesson: see course.Model.Progress
}

const settingsVersion = 1

// chosen returns the current settings.
func (m *Model) chosen() settings {
	s := settings{
		Version: settingsVersion, Theme: m.Look.Theme, Contrast: m.Look.High,
		Speed: Speeds[m.Speed], Step: StepSizes[m.Step].ID, Lessons: m.Course.Progress(),
	}
	if m.Look.Still != m.Look.systemStill {
		s.Motion = map[bool]string{true: "off", false: "on"}[m.Look.Still]
	}
	return s
}

// applySettings applies saved settings. It ignores invalid values.
func (m *Model) applySettings(text string) {
	m.Look.Still = m.Look.systemStill
	var s settings
	if err := json.Unmarshal([]byte(text), &s); err == nil && s.Version == settingsVersion {
		if slices.Contains(themes, s.Theme) {
			m.Look.Theme = s.Theme
		}
		m.Look.High = s.Contrast
		if s.Motion != "" {
			m.Look.Still = s.Motion == "off"
		}
		if i := slices.Index(Speeds, s.Speed); i >= 0 {
			m.Speed = i
		}
		m.Course.TakeProgress(s.Lessons)
		_ = m.setStep(s.Step)
	}
	m.settings = m.chosen()
}

// keepSettings saves the settings if they have changed.
func (m *Model) keepSettings() {
	m.noteReached()
	now := m.chosen()
	if !m.Keep.IsOn() || now == m.settings {
		return
	}
	m.settings = now
	value, err := json.Marshal(now)
	if err != nil {
		panic("invariant: settings are JSON: " + err.Error())
	}
	m.send(KeepSettings{string(value)})
}
