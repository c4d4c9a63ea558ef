package app

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
)

// Client requests.
var clientActions = []Action{
	{
		ID: "propose", Label: "Propose", Where: WhereCluster, Repeats: true,
		Help:     "Send this request to the selected node, or to the leader",
		Enabled:  func(m *Model) bool { _, ok := m.target(); return ok },
		Commands: (*Model).propose,
	},
	{
		ID: "propose-key", Label: "Propose a value …", Key: "p", Menu: "Client", Help: "Ask the cluster to set a key",
		Enabled: hasNodeUp,
		Fields: []Field{
			toField,
			{Name: "key", Label: "Key", Default: fixed("x"), Needed: true},
			{Name: "value", Label: "Value", Others: true, Default: fixed("1")},
			{Name: "times", Label: "How many times", Kind: FieldNumber, Default: fixed("1"), Hint: "Several requests in a row, with values that count up"},
		},
		Commands: proposeBurst,
	},
	{
		ID: "read", Label: "Read a key …", Menu: "Client", Help: "Read a key from the cluster; the reply is never out of date (ReadIndex)",
		Enabled:  hasNodeUp,
		Fields:   []Field{toField, {Name: "key", Label: "Key", Default: fixed("x"), Needed: true}},
		Commands: commandOf("read"),
	},
	{
		ID: "read-local", Label: "Look at a node's own value …", Menu: "Client", Help: "Read a node's own copy without asking anybody; it may be out of date",
		Enabled: hasNodeUp,
		Fields: []Field{
			{Name: "node", Label: "Node", Kind: FieldSelect, Options: func(m *Model) []Option { return nodeOptions(m, isUp) }, Default: leaderOption},
			{Name: "key", Label: "Key", Default: fixed("x"), Needed: true},
		},
		do: func(m *Model, node string) error { return m.readLocal(node, m.Dialog.Values["key"]) },
	},
	{
		ID: "add-clients", Label: "Simulated clients …", Menu: "Client", Help: "Add clients that write, read, time out and try again on their own",
		Fields: []Field{
			{Name: "count", Label: "How many", Kind: FieldNumber, Default: fixed("2")},
			{Name: "operations", Label: "Requests per client", Kind: FieldNumber, Default: fixed("20"), Hint: "0: no limit"},
			{Name: "reads", Label: "Share of reads", Default: fixed("25%")},
			{Name: "keys", Label: "Keys to use", Kind: FieldNumber, Default: fixed("3")},
		},
		Commands: commandOf("add-clients"),
	},
	{
		ID: "select-client", Help: "Select this client",
		do: (*Model).selectClient,
	},
}

// toField asks which node gets the request. The selected node is only its default: the
// dialog opens anyway, because of its other fields.
var toField = Field{
	Name: "node", Label: "To", Kind: FieldSelect,
	Options: func(m *Model) []Option { return nodeOptions(m, isUp) },
	Default: func(m *Model) string {
		if id, ok := m.target(); ok {
			return fmt.Sprint(uint64(id))
		}
		return ""
	},
}

func isUp(m *Model, id core.NodeID) bool { n, ok := m.Frame.Node(id); return ok && n.Up }

// target returns the node that gets a client's request: the selected one or, if none is
// selected or it is down, the leader. It returns false if there is no leader either.
func (m *Model) target() (core.NodeID, bool) {
	if n, ok := m.Selected(); ok && n.Up {
		return n.ID, true
	}
	if n, ok := m.Frame.Leader(); ok {
		return n.ID, true
	}
	return 0, false
}

// propose sends the request in the field below the stage.
func (m *Model) propose(Values) ([]script.Action, error) {
	id, _ := m.target()
	request := m.Fields[FieldRequest]
	if err := view.CheckRequest(request); err != nil {
		return nil, fieldError(FieldRequest, "%w", err)
	}
	return events(core.Propose{Node: id, Request: request})
}

// burstMax is the largest number of requests at once: more than a viewer can follow, but
// still short enough for a link.
const burstMax = 200

func proposeBurst(_ *Model, v Values) ([]script.Action, error) {
	node, err := parseNode(v["node"])
	if err != nil {
		return nil, err
	}
	times, err := strconv.Atoi(strings.TrimSpace(v["times"]))
	if err != nil || times < 1 || times > burstMax {
		return nil, fieldError("times", "%q (legal: 1 to %d)", v["times"], burstMax)
	}
	requests := make([]core.Event, times)
	for i := range requests {
		request := view.SetRequest(strings.TrimSpace(v["key"]), counted(strings.TrimSpace(v["value"]), i))
		requests[i] = core.Propose{Node: node, Request: request}
	}
	return events(requests...)
}

// counted returns the i-th value of a burst: 5, 6, 7 for a number, and a, a2, a3 for a word.
func counted(value string, i int) string {
	if i == 0 {
		return value
	}
	if n, err := strconv.Atoi(value); err == nil && n <= math.MaxInt-i {
		return strconv.Itoa(n + i)
	}
	return fmt.Sprintf("%s%d", value, i+1)
}

// readLocal shows the value of a key in a node's state machine.
func (m *Model) readLocal(node, key string) error {
	id, err := parseNode(node)
	if err != nil {
		return err
	}
	n, ok := m.Frame.Node(id)
	if !ok || !n.Up {
		return fieldError("node", "%w", core.ErrNodeDown)
	}
	held := "nothing"
	for _, p := range n.Values {
		if p.Key == strings.TrimSpace(key) {
			held = p.Value
		}
	}
	m.Notice = fmt.Sprintf("%s has %s for %s, as of index %d. Nobody else was asked, so it may be old.", n.Name, held, key, n.Applied)
	return nil
}

func (m *Model) selectClient(text string) error {
	for _, c := range m.Frame.Clients {
		if c.Name == text {
			m.selectOnly(Selection{Client: c.ID})
		}
	}
	return nil
}
