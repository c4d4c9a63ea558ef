package panels

import (
	"cmp"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// Selection is the node, message, entry or client that the user has selected.
type Selection struct {
	Node     core.NodeID // the selected node; 0 if there is none
	Message  core.MsgID  // the selected message; the zero value if there is none
	Index    core.Index  // the index of the selected log entry; 0 if there is none
	Snapshot core.NodeID // the node whose snapshot is selected
	Client   core.ClientID
	// Requests is true if the list of all clients' requests is selected, by a click on the request strip's header.
	Requests bool
}

// SelectedNode returns the selected node, or false if none is selected.
func (m *Model) SelectedNode() (*view.Node, bool) { return m.session.Frame.Node(m.Selection.Node) }

// Target returns the node that actions apply to by default: the selected node, or else the leader with the highest
// term. It returns false if there is neither.
func (m *Model) Target() (*view.Node, bool) {
	if n, ok := m.SelectedNode(); ok {
		return n, true
	}
	return m.session.Frame.Leader()
}

// SelectedMessage returns the selected message, or false if none is selected.
func (m *Model) SelectedMessage() (*view.Message, bool) {
	return m.session.Frame.Message(m.Selection.Message)
}

// Select replaces the selection, and opens the inspector unless the current tab should stay open. An empty selection
// closes the inspector.
func (m *Model) Select(s Selection) {
	m.Selection = s
	switch {
	case s == Selection{} && m.Tab == TabInspector:
		m.Open(m.tabAfterInspector())
	// Users select a node to act on it, so keep the story open to show the result.
	case s.Node != 0 && m.Tab == TabStory:
	case slices.Contains([]string{TabScript, TabLesson, TabReference, TabSource}, m.Tab): // These tabs stay open.
	case s != Selection{} && m.Tab != TabInspector:
		m.Tab, m.previousTab = TabInspector, m.Tab
	}
}

// tabAfterInspector returns the tab that opens when the inspector closes.
func (m *Model) tabAfterInspector() string {
	return cmp.Or(m.previousTab, m.session.Traits().HomeTab, TabStory)
}

// toggle selects s, or clears the selection if s is already selected.
func (m *Model) toggle(s Selection) {
	if m.Selection == s {
		s = Selection{}
	}
	m.Select(s)
}

// PruneSelection deselects items that do not exist in the current frame.
func (m *Model) PruneSelection() {
	f, s := m.session.Frame, &m.Selection
	if *s == (Selection{}) {
		return // The inspector stays open: it lists the requests.
	}
	if _, ok := f.Message(s.Message); !ok {
		s.Message = core.MsgID{}
	}
	if _, ok := f.Node(s.Node); !ok {
		s.Node = 0
	}
	if _, ok := f.Node(s.Snapshot); !ok {
		s.Snapshot = 0
	}
	if _, ok := f.Client(s.Client); !ok {
		s.Client = 0
	}
	if *s == (Selection{}) {
		m.Select(Selection{})
	}
}

// Escape closes the menu, or else clears the selection, or else stops presenting.
func (m *Model) Escape() {
	switch {
	case m.dialogs.Menu != "":
		m.dialogs.CloseMenu()
	case m.appearance.Presenting && m.Selection == (Selection{}):
		m.appearance.StopPresenting()
	default:
		m.Select(Selection{})
		m.notices.ClearOutput()
	}
}

func (m *Model) selectNode(text string) error {
	id, err := action.ParseNode(text)
	if _, exists := m.session.Frame.Node(id); exists {
		m.toggle(Selection{Node: id})
	}
	return err
}

func (m *Model) selectSnapshot(text string) error {
	id, err := action.ParseNode(text)
	if _, exists := m.session.Frame.Node(id); exists {
		m.toggle(Selection{Snapshot: id})
	}
	return err
}

func (m *Model) selectEntry(text string) error {
	index, err := strconv.ParseUint(text, 10, 64)
	if err == nil {
		m.toggle(Selection{Index: core.Index(index)})
	}
	return err
}

// selectClient selects a simulated client by name. If name is empty, it toggles Selection.Requests.
func (m *Model) selectClient(name string) error {
	if name == "" {
		m.toggle(Selection{Requests: true})
	}
	for _, c := range m.session.Frame.Clients {
		if c.Name == name {
			m.Select(Selection{Client: c.ID})
		}
	}
	return nil
}

// SelectMessage toggles the selection of the message with an ID. If text is empty, it selects the message that arrives next.
func (m *Model) SelectMessage(text string) error {
	if text == "" {
		if id, ok := nextToArrive(m.session.Frame); ok {
			m.Select(Selection{Message: id})
		}
		return nil
	}
	id, err := core.ParseMsgID(text)
	if err == nil {
		m.toggle(Selection{Message: id})
	}
	return err
}

// nextToArrive returns the message that arrives next, or false if none is in flight. Messages that the network holds back
// come last.
func nextToArrive(f *view.Frame) (core.MsgID, bool) {
	var first *view.Message
	for i := range f.Messages {
		m := &f.Messages[i]
		if first == nil || arrivesBefore(m, first) {
			first = m
		}
	}
	if first == nil {
		return core.MsgID{}, false
	}
	return first.ID, true
}

func arrivesBefore(a, b *view.Message) bool {
	if a.Held != b.Held {
		return b.Held
	}
	return a.Due < b.Due
}
