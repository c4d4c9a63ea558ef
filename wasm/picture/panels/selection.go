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

// SelectedMessage returns the selected message, or false if no message in flight is selected.
func (m *Model) SelectedMessage() (*view.Message, bool) {
	return m.session.Frame.Message(m.Selection.Message)
}

// InspectedMessage is like SelectedMessage, but also returns a message that is no longer in flight.
func (m *Model) InspectedMessage() (*view.Message, bool) {
	if v, isInFlight := m.SelectedMessage(); isInFlight {
		return v, true
	}
	return m.clicked, m.clicked != nil && m.clicked.ID == m.Selection.Message
}

// InspectMessage selects a message and shows its fields. If it is no longer in flight, it stays selected until the next
// event.
func (m *Model) InspectMessage(v view.Message) {
	m.clicked = &v
	m.inspect(Selection{Message: v.ID})
	if _, isInFlight := m.SelectedMessage(); !isInFlight {
		m.session.Pause()
	}
}

// inspect is like Select, but also shows the details where the panel is hidden or lowered.
func (m *Model) inspect(s Selection) {
	m.Select(s)
	if m.hidesPanels() {
		m.showGlimpse(TabInspector)
	} else {
		m.Raised = true
	}
}

// Select replaces the selection, and opens the inspector unless the current tab should stay open. An empty selection
// closes the inspector.
func (m *Model) Select(s Selection) {
	m.Selection = s
	if m.glimpse == TabInspector {
		m.glimpse = ""
	}
	switch {
	case s == Selection{} && m.Tab == TabInspector:
		m.Open(m.tabAfterInspector())
	// Users select a node to act on it, so keep open the tab that will show the result.
	case s.Node != 0 && showsResults(m.Tab):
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

// PruneSelection deselects items that do not exist in the current frame, and ends the glimpse.
func (m *Model) PruneSelection() {
	m.glimpse = ""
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

// Escape closes the menu, or else clears the selection and the glimpse, or else stops presenting.
func (m *Model) Escape() {
	switch {
	case m.dialogs.Menu != "":
		m.dialogs.CloseMenu()
	case m.appearance.Presenting && m.Selection == (Selection{}) && m.glimpse == "":
		m.appearance.StopPresenting()
	default:
		m.glimpse = ""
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
	switch {
	case name == "" && m.Selection.Requests:
		m.Select(Selection{})
	case name == "":
		m.inspect(Selection{Requests: true})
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
		if v := nextToArrive(m.session.Frame); v != nil {
			m.InspectMessage(*v)
		} else if arrived := m.Arrived(); len(arrived) > 0 {
			m.InspectMessage(arrived[len(arrived)-1])
		}
		return nil
	}
	id, err := core.ParseMsgID(text)
	if err != nil {
		return err
	}
	shown := slices.Concat(m.session.Frame.Messages, m.Arrived())
	if i := slices.IndexFunc(shown, func(v view.Message) bool { return v.ID == id }); i >= 0 && id != m.Selection.Message {
		m.InspectMessage(shown[i])
	} else {
		m.Select(Selection{})
	}
	return nil
}

// nextToArrive returns the message that arrives next, or nil if none is in flight. Messages that the network holds back
// come last.
func nextToArrive(f *view.Frame) (first *view.Message) {
	for i := range f.Messages {
		m := &f.Messages[i]
		if first == nil || arrivesBefore(m, first) {
			first = m
		}
	}
	return first
}

func arrivesBefore(a, b *view.Message) bool {
	if a.Held != b.Held {
		return b.Held
	}
	return a.Due < b.Due
}
