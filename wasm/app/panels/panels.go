package panels

import (
	"maps"

	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/stage"
)

// The tabs of the side panel. On narrow screens, the panels next to it are tabs, too.
const (
	TabClients   = "clients"
	TabNext      = "next"
	TabInspector = "inspector"
	TabLesson    = "lesson"
	TabParts     = "parts" // the lesson's table of contents
	TabScript    = "script"
	TabWhy       = "why"
	TabLogs      = "logs"
	TabTimeline  = "timeline"
	TabReport    = "report" // the report on the open etcd logs
)

// Model is the state of the panels.
type Model struct {
	Tab       string // the open tab of the side panel
	Selection Selection
	// LastIndex is the last index that the logs show, or 0 if they follow the newest entry.
	LastIndex core.Index
	Sizes     map[string]stage.Size // the sizes of the page's regions by name, except the stage

	session    *session.Model
	dialogs    *dialog.Model
	notices    *notice.Model
	appearance *appearance.Model
	window     *browser.Window
}

// New returns a Model that works with the given parts of the page.
func New(
	session *session.Model, dialogs *dialog.Model, notices *notice.Model, appearance *appearance.Model, window *browser.Window,
) Model {
	return Model{
		Tab: TabNext, session: session, dialogs: dialogs, notices: notices, appearance: appearance, window: window,
	}
}

// Open opens a tab.
func (m *Model) Open(tab string) { m.Tab = tab }

// Restore opens a tab, and replaces the selection.
func (m *Model) Restore(tab string, selection Selection) { m.Tab, m.Selection = tab, selection }

// ShowDefaultTab opens the tab that is open at first. On a narrow screen, that is the explanation.
func (m *Model) ShowDefaultTab() {
	m.Tab = TabNext
	if m.window.Narrow {
		m.Tab = TabWhy
	}
}

// Resize records the size of a region of the page.
func (m *Model) Resize(region string, size stage.Size) {
	sizes := map[string]stage.Size{}
	maps.Copy(sizes, m.Sizes) // Copy on write: a rollback may restore a model that shares the old map.
	sizes[region] = size
	m.Sizes = sizes
}

// Reset prepares the panels for another run.
func (m *Model) Reset() {
	m.Selection, m.LastIndex = Selection{}, 0
	if m.Tab == TabLesson {
		m.Tab = TabNext
	}
}

// showTab opens a tab. In a lesson, a click on the open tab goes back to the lesson.
func (m *Model) showTab(tab string) error {
	if m.Tab == tab && m.session.Mode().HasLesson() {
		tab = TabLesson
	}
	m.Tab = tab
	return nil
}

// Actions returns the actions that choose what the panels show.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{ID: action.ShowTab, Help: "Show this panel", Do: m.showTab},
		{ID: action.SelectNode, Help: "Select this node; keys 1 to 9 do the same", Do: m.selectNode},
		{ID: action.SelectEntry, Help: "Select this entry", Do: m.selectEntry},
		{ID: action.SelectClient, Help: "Select this client", Do: m.selectClient},
	}
}
