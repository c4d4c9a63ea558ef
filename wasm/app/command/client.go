package command

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/wasm/app/action"
)

func (m *Model) clientActions() []action.Action {
	return []action.Action{
		{
			ID: action.Propose, Label: "Write", Where: action.WhereCluster, Repeatable: true,
			Help:     "Send this request to the selected node, or to the leader",
			Enabled:  m.hasNodeUp,
			Commands: m.propose,
		},
		{
			ID: action.ProposeValue, Label: "Write many …", SubmitLabel: "Write", Key: "p", Help: "Write many values to a key, one after another",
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
			ID: action.ProposeTwice, Label: "Send a write twice", Repeatable: true,
			Help:     "Retry a write, like a client that has missed the answer. Its session lets the state machine skip the duplicate",
			Enabled:  m.hasNodeUp,
			Commands: m.proposeTwice,
		},
		{
			ID: action.Read, Label: "Read", Where: action.WhereCluster, Repeatable: true,
			Help:     "Read this key at the selected node, or at the leader (ReadIndex)",
			Enabled:  m.hasNodeUp,
			Commands: m.read,
		},
	}
}

// recipientField asks which node gets the request.
func (m *Model) recipientField() action.Field {
	return action.Field{
		// Translators: the field for the node that receives a request or a message.
		Name: "node", Label: "To", Kind: action.SelectField,
		Options: func() []action.Option { return m.nodeOptions(isUp) },
		Default: func() string { return fmt.Sprint(uint64(m.Recipient())) },
	}
}

// Recipient returns the node that gets a request: the selected node if it is up, or else the leader, or else the first node that is up.
// It returns 0 if all nodes are down.
func (m *Model) Recipient() core.NodeID {
	if n, selected := m.panels.SelectedNode(); selected && n.Up {
		return n.ID
	}
	for i := range m.session.Frame.Nodes {
		if n := &m.session.Frame.Nodes[i]; n.Up {
			return cmp.Or(m.leaderID(), n.ID)
		}
	}
	return 0
}

// read returns the command that reads the key in the request field.
func (m *Model) read(action.Values) ([]script.Action, error) {
	key, err := parseKey(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	return action.Events(core.Read{Node: m.Recipient(), Key: key})
}

// propose returns the command that sends the request in the request field, and advances the field from x=5 to x=6.
func (m *Model) propose(action.Values) ([]script.Action, error) {
	request, err := parseRequest(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	m.Request = nextRequest(m.Request) // If the node refuses the event, the transaction undoes this.
	return action.Events(core.Propose{Node: m.Recipient(), Request: request})
}

// proposeTwice is like propose, but sends the request twice, as a client's retry would. Both copies have the same
// client session and a new sequence number, so the state machine can detect the duplicate.
func (m *Model) proposeTwice(action.Values) ([]script.Action, error) {
	text, err := parseRequest(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	request, _ := fsm.ParseRequest([]byte(text)) // parseRequest has checked it.
	request.Client, request.Sequence = cmp.Or(request.Client, "anna"), max(request.Sequence, 1)
	for _, e := range m.session.History().Events() {
		if write, is := e.(core.Propose); is {
			if earlier, _ := fsm.ParseRequest([]byte(write.Request)); earlier.Client == request.Client {
				request.Sequence = max(request.Sequence, earlier.Sequence+1)
			}
		}
	}
	m.Request = nextRequest(m.Request)
	write := core.Propose{Node: m.Recipient(), Request: string(request.Encode())}
	return action.Events(write, write)
}

// burstMax limits the requests of one "Write many". It is more than a user can follow, but the run still fits in a
// link.
const burstMax = 200

func proposeBurst(v action.Values) ([]script.Action, error) {
	node, err := action.ParseNode(v["node"])
	if err != nil {
		return nil, err
	}
	times, err := action.ParseAmount(v, "times", action.Count, 1, burstMax)
	if err != nil {
		return nil, err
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
