package command

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

func (m *Model) clientActions() []action.Action {
	return []action.Action{
		{
			ID: action.Propose, Label: "Write", Where: action.WhereCluster, Repeatable: true,
			Help:     "Send this request to the selected node, or to the leader",
			Enabled:  func() bool { _, ok := m.Recipient(); return ok },
			Commands: m.propose,
		},
		{
			ID: action.ProposeValue, Label: "Write a value …", Key: "p", Help: "Ask the cluster to set a key",
			Enabled: m.hasNodeUp,
			Fields: []action.Field{
				m.recipientField(),
				// Translators: the key of a key-value pair.
				{Name: "key", Label: "Key", Default: action.Fixed("x"), Required: true},
				{Name: "value", Label: "Value", CatchAll: true, Default: action.Fixed("1")},
				{Name: "times", Label: "How many times", Kind: action.NumberField, Default: action.Fixed("1"), Hint: "Several requests in a row, with values that count up"},
			},
			Commands: proposeBurst,
		},
		{
			ID: action.Read, Label: "Read a key …", Help: "Read a key from the cluster; the reply is never out of date (ReadIndex)",
			Enabled: m.hasNodeUp,
			Fields: []action.Field{
				m.recipientField(),
				{Name: "key", Label: "Key", Default: action.Fixed("x"), Required: true},
			},
			Commands: action.Command("read"),
		},
		{
			ID: action.ReadLocal, Label: "Look at a node's own value …", Help: "Read a node's own copy without asking anybody; it may be out of date",
			Enabled: m.hasNodeUp,
			Fields: []action.Field{
				{
					Name:    "node",
					Label:   "Node",
					Kind:    action.SelectField,
					Options: func() []action.Option { return m.nodeOptions(isUp) },
					Default: m.leaderValue,
				},
				{Name: "key", Label: "Key", Default: action.Fixed("x"), Required: true},
			},
			Submit: func(v action.Values) error { return m.readLocal(v["node"], v["key"]) },
		},
		{
			ID: action.AddClients, Label: "Simulated clients …", Help: "Add clients that write, read, time out and try again on their own",
			Fields: []action.Field{
				{Name: "count", Label: "How many", Kind: action.NumberField, Default: action.Fixed("2")},
				{Name: "operations", Label: "Requests per client", Kind: action.NumberField, Default: action.Fixed("20"), Hint: "0: no limit"},
				{Name: "reads", Label: "Share of reads", Default: action.Fixed("25%")},
				{Name: "keys", Label: "Keys to use", Kind: action.NumberField, Default: action.Fixed("3")},
			},
			Commands: action.Command("add-clients"),
		},
	}
}

// recipientField asks which node gets the request. The selected node is only its default: the
// dialog opens anyway, because of its other fields.
func (m *Model) recipientField() action.Field {
	return action.Field{
		// Translators: the field for the node that receives a request or a message.
		Name: "node", Label: "To", Kind: action.SelectField,
		Options: func() []action.Option { return m.nodeOptions(isUp) },
		Default: func() string {
			if id, ok := m.Recipient(); ok {
				return fmt.Sprint(uint64(id))
			}
			return ""
		},
	}
}

// Recipient returns the node that gets a client's request: the selected one or, if none is
// selected or it is down, the leader. It returns false if there is no leader either.
func (m *Model) Recipient() (core.NodeID, bool) {
	if n, ok := m.panels.SelectedNode(); ok && n.Up {
		return n.ID, true
	}
	if n, ok := m.session.Frame.Leader(); ok {
		return n.ID, true
	}
	return 0, false
}

// propose sends the request in the field below the stage, and prepares the next one.
func (m *Model) propose(action.Values) ([]script.Action, error) {
	id, _ := m.Recipient()
	request, err := parseRequest(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	m.Request = nextRequest(m.Request)
	return action.Events(core.Propose{Node: id, Request: request})
}

// burstMax is the largest number of requests at once: more than a viewer can follow, but
// still short enough for a link.
const burstMax = 200

func proposeBurst(v action.Values) ([]script.Action, error) {
	node, err := action.ParseNode(v["node"])
	if err != nil {
		return nil, err
	}
	times, err := strconv.Atoi(strings.TrimSpace(v["times"]))
	if err != nil || times < 1 || times > burstMax {
		return nil, action.FieldError("times", "{value} (legal: {least} to {most})", action.Quote(v["times"]), 1, burstMax)
	}
	requests := make([]core.Event, times)
	for i := range requests {
		request := view.SetRequest(strings.TrimSpace(v["key"]), burstValue(strings.TrimSpace(v["value"]), i))
		requests[i] = core.Propose{Node: node, Request: request}
	}
	return action.Events(requests...)
}

// burstValue returns the i-th value of a burst: 5, 6, 7 for a number, and a, a2, a3 for a word.
func burstValue(value string, i int) string {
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
	id, err := action.ParseNode(node)
	if err != nil {
		return err
	}
	n, ok := m.session.Frame.Node(id)
	if !ok || !n.Up {
		return core.ArgumentError{Argument: "node", Err: core.ErrNodeDown}
	}
	var held any = say.Text("nothing")
	for _, p := range n.Values {
		if p.Key == strings.TrimSpace(key) {
			held = say.Verbatim(p.Value)
		}
	}
	m.notices.Print(say.Fill("{node} has {value} for {key}, as of index {index}. Nobody else was asked, so it may be old.", n.Name, held, say.Verbatim(key), n.Applied))
	return nil
}
