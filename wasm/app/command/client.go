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
	recipient := []action.Field{m.askOnlyWithoutTarget(m.recipientField())}
	return []action.Action{
		{
			ID: action.Propose, Label: "Write", Where: action.WhereCluster, Repeatable: true,
			Help:       "Send this request to the selected node, or to the leader",
			Enabled:    m.hasRecipient,
			Fields:     recipient,
			CheckFirst: true,
			Commands:   m.propose,
			After:      func() { m.Request = nextRequest(m.Request) },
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
			Help:       "Read this key at the selected node, or at the leader (ReadIndex)",
			Enabled:    m.hasRecipient,
			Fields:     recipient,
			CheckFirst: true,
			Commands:   m.read,
		},
	}
}

// recipientField asks which node gets the request.
func (m *Model) recipientField() action.Field {
	return action.Field{
		// Translators: the field for the node that receives a request or a message.
		Name: "node", Label: "To", Kind: action.SelectField,
		Options: func() []action.Option { return m.nodeOptions(isUp) },
		Default: func() string {
			if m.hasRecipient() {
				return fmt.Sprint(uint64(m.defaultNode()))
			}
			return fmt.Sprint(uint64(m.leaderID()))
		},
	}
}

// hasRecipient reports whether the selected node can take a request or, if none is selected, any node can.
func (m *Model) hasRecipient() bool { return m.hasTarget(isUp) }

// read asks for the key in the field below the stage.
func (m *Model) read(v action.Values) ([]script.Action, error) {
	node, err := action.ParseNode(v["node"])
	if err != nil {
		return nil, err
	}
	key, err := parseKey(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	return action.Events(core.Read{Node: node, Key: key})
}

// propose sends the request in the field below the stage.
func (m *Model) propose(v action.Values) ([]script.Action, error) {
	node, err := action.ParseNode(v["node"])
	if err != nil {
		return nil, err
	}
	request, err := parseRequest(m.Request)
	if err != nil {
		return nil, core.ArgumentError{Argument: RequestField, Err: err}
	}
	return action.Events(core.Propose{Node: node, Request: request})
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
