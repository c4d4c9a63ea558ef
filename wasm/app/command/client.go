package command

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

func (m *Model) clientActions() []action.Action {
	return []action.Action{
		{
			ID: action.Propose, Label: "Write", Where: action.WhereCluster, Repeatable: true,
			Help:     "Send this request to the selected node, or to the leader",
			Enabled:  m.hasRecipient,
			Commands: m.propose,
		},
		{
			ID: action.ProposeValue, Label: "Write many …", Key: "p", Help: "Ask the cluster to set a key",
			Enabled: m.hasNodeUp,
			Fields: []action.Field{
				m.recipientField(),
				// Translators: the key of a key-value pair.
				{Name: "key", Label: "Key", Default: action.Fixed("x"), Required: true},
				{Name: "value", Label: "Value", CatchAll: true, Default: action.Fixed("1")},
				{Name: "times", Label: "How many times", Kind: action.NumberField, Default: action.Fixed("10"), Hint: "Several requests in a row, with values that count up"},
			},
			Commands: proposeBurst,
		},
		{
			ID: action.Read, Label: "Read", Where: action.WhereCluster, Repeatable: true,
			Help:     "Read this key at the selected node, or at the leader (ReadIndex)",
			Enabled:  m.hasRecipient,
			Commands: m.read,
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

func (m *Model) hasRecipient() bool {
	_, ok := m.Recipient()
	return ok
}

// read asks for the key in the field below the stage.
func (m *Model) read(action.Values) ([]script.Action, error) {
	id, _ := m.Recipient()
	key, err := parseKey(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	return action.Events(core.Read{Node: id, Key: key})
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
