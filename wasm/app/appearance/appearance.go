package appearance

import (
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/web"
)

// Model is the page's appearance.
type Model struct {
	Theme           string // one of Themes
	HighContrast    bool
	ReducedMotion   bool // show each step at once, without animation
	NoCharacterKeys bool // letters, digits and symbols are not shortcuts
	Presenting      bool // presentation mode: show only the stage, logs, caption and timeline, in a larger font
	BlackScreen     bool // the screen is blanked during a presentation, until the next action
	TallPanel       bool // hide the card, to give the Story and Why tabs more room
	Tools           bool // show the playback controls and the tabs even in a lesson

	// BeforePresenting, if set, loads what the user is editing. If it fails, the presentation doesn't start.
	BeforePresenting func() error

	window *browser.Window
}

const (
	themeSystem = "" // follows the system's setting
	themeLight  = "light"
	themeDark   = "dark"
)

// Themes are the valid values of Model.Theme.
var Themes = []string{themeSystem, themeLight, themeDark}

// New returns the default appearance.
func New(window *browser.Window) Model { return Model{window: window} }

// Actions returns the actions that change the appearance, and those that open the pages for presenters and teachers.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.ToggleTheme, Label: "Light or dark", Help: "Switch between light and dark",
			Do: action.Simple(m.switchTheme),
		},
		{
			ID: action.ToggleContrast, Label: "High contrast", Help: "Use stronger lines and text",
			On: func() bool { return m.HighContrast },
			Do: action.Simple(func() { m.HighContrast = !m.HighContrast }),
		},
		{
			ID: action.ToggleTallPanel, Label: "Larger panel", Help: "Hide the card to enlarge the panel, or show it again",
			On: func() bool { return m.TallPanel },
			Do: action.Simple(func() { m.TallPanel = !m.TallPanel }),
		},
		{
			ID: action.ToggleMotion, Label: "No motion", Help: "Show each step at once, without animation",
			On: func() bool { return m.ReducedMotion },
			Do: action.Simple(func() { m.ReducedMotion = !m.ReducedMotion }),
		},
		{
			ID: action.ToggleCharacterKeys, Label: "No character shortcuts", Help: "Ignore letters, digits and symbols as keyboard shortcuts, for example while you dictate",
			On: func() bool { return m.NoCharacterKeys },
			Do: action.Simple(func() { m.NoCharacterKeys = !m.NoCharacterKeys }),
		},
		{
			ID: action.TogglePresenting, Label: "Present", Key: "Shift+P", Help: "Show only the cluster and one sentence, in large type, for a projector",
			On: func() bool { return m.Presenting },
			Do: action.NoArg(m.togglePresenting),
		},
		{
			ID: action.BlackScreen, Label: "Black screen", Key: "b", Help: "Make the screen black while presenting; any key brings the page back",
			Enabled: func() bool { return m.Presenting },
			Do:      action.Simple(func() { m.BlackScreen = true }),
		},
		{
			ID: action.OpenSpeakerNotes, Label: "Speaker's notes …", Help: "A second window for the presenter: the current text, your notes and the next step",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenNotes{}) }),
		},
		{
			ID: action.OpenManual, Label: "Manual", Help: "The manual for students, teachers and engineers",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenGuide{Name: "help"}) }),
		},
		{
			ID: action.OpenTeachingGuide, Label: "Teaching guide", Help: "How to prepare a class, present and share",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenGuide{Name: "teaching"}) }),
		},
		{
			ID: action.OpenDifferences, Label: "Paper, library and etcd", Help: "A table of where the Raft paper, the library and etcd differ",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenGuide{Name: "differences"}) }),
		},
		{
			ID: action.OpenLicences, Label: say.Fill("Licences of version {version}", web.Version),
			Help: "The licences of Glassraft and of the software that it contains",
			Do:   action.Simple(func() { m.window.Send(browser.OpenLicences{}) }),
		},
		{
			ID: action.OpenOfflineSettings, Label: "Offline use …", Help: "Choose whether this browser keeps the page, so that it also opens without a network",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenOffline{}) }),
		},
	}
}

// switchTheme toggles between light and dark. If the new theme matches the system's, it selects themeSystem.
func (m *Model) switchTheme() {
	system, other := themeLight, themeDark
	if m.window.PrefersDark != nil && m.window.PrefersDark() {
		system, other = themeDark, themeLight
	}
	if m.Theme == themeSystem || m.Theme == system {
		m.Theme = other
	} else {
		m.Theme = themeSystem
	}
}

func (m *Model) togglePresenting() error {
	m.Presenting = !m.Presenting
	if !m.Presenting || m.BeforePresenting == nil {
		return nil
	}
	return m.BeforePresenting()
}

// HidesPanels reports whether the page has no tabs and panels.
func (m *Model) HidesPanels() bool { return m.Presenting || m.window.Embedded }

// StopPresenting turns presentation mode off.
func (m *Model) StopPresenting() { m.Presenting = false }

// EndBlackScreen shows the page again.
func (m *Model) EndBlackScreen() { m.BlackScreen = false }
