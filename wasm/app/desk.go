package app

import (
	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/stage"
)

// Desk holds what the user has open.
type Desk struct {
	Tab    string  // the tab of the side panel: TabNext or another of them
	Menu   string  // the open menu; "" if none is open
	Dialog *Dialog // the open dialog; nil if none is open. Replace it, never change it
	Fields map[string]string
	Sizes  map[string]stage.Size // the sizes of the page's parts, without the stage
	Pan    Pan                   // of the logs
}

// The tabs of the side panel. On narrow screens, the panels next to it are tabs, too.
const (
	TabClients  = "clients"
	TabNext     = "next"
	TabInspect  = "inspector"
	TabLesson   = "lesson"
	TabParts    = "parts" // the parts of the lesson
	TabScript   = "script"
	TabWhy      = "why"
	TabLogs     = "logs"
	TabTimeline = "timeline"
	TabReport   = "report" // about the open logs
)

// The text fields outside dialogs.
const (
	FieldRequest = "request"
	FieldScript  = "script" // the editor
)

// Pan is the visible part of the logs: the columns up to index Last, or up to the newest if it is 0.
type Pan struct{ Last core.Index }

// Look is how the page looks, whatever it shows.
type Look struct {
	Theme   string // "" as in the system's settings, light or dark
	Present bool   // for a projector: only the stage, logs, explanation and timeline, in larger type
	Blank   bool   // the screen is black, until the next action
	Still   bool   // no animation
	High    bool   // high contrast
	Tall    bool   // outside lessons, the panel below the logs has their room, too

	systemStill bool // the system asks for less motion
}

// Talk is what the page tells the user apart from the run.
type Talk struct {
	Refused string // why the request in the field below the stage was refused; "" if it was not
	Error   string // why the last action failed; "" if it succeeded
	Notice  string // the output of the last action; "" if it had none
	Banner  Banner // about the page itself
}

// Banner is a message about the page itself, shown above everything else, with buttons
// for what the user can do about it. The zero value shows nothing.
type Banner struct {
	Text    string
	Buttons []Button
}

// Button does an action under a label of its own.
type Button struct {
	Label string
	Act   Act
}

// Selection is the node, message, entry or client that the user has selected.
type Selection struct {
	Node    core.NodeID // 0 if none is selected
	Message core.MsgID  // the zero value if none is selected
	Index   core.Index  // an entry's index; 0 if none is selected
	Client  core.ClientID
}

// in returns the selection without what is missing in a frame.
func (s Selection) in(f *view.Frame) Selection {
	if _, ok := f.Message(s.Message); !ok {
		s.Message = core.MsgID{}
	}
	if _, ok := f.Node(s.Node); !ok {
		s.Node = 0
	}
	if _, ok := f.Client(s.Client); !ok {
		s.Client = 0
	}
	return s
}

// Selected returns the selected node, or false if none is selected.
func (m *Model) Selected() (*view.Node, bool) { return m.Frame.Node(m.Node) }

// SelectedMessage returns the selected message, or false if none is selected.
func (m *Model) SelectedMessage() (*view.Message, bool) { return m.Frame.Message(m.Message) }
