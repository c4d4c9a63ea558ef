package export

import (
	"bufio"
	"encoding/json"
	"io"

	"glassraft/core"
	"glassraft/core/script"
)

// These types define the JSON of one line of a trace. Other programs rely on the field
// names.
type (
	traceLine struct {
		Event   int           `json:"event"`   // number of the event, from 1
		Time    core.Time     `json:"time_us"` // virtual time after the event, in microseconds
		Script  string        `json:"script"`  // the event as a script command
		Kind    string        `json:"kind"`    // the command's verb
		Effects []traceEffect `json:"effects"` // the event's effects, in the order in which they happened
	}

	traceEffect struct {
		Kind    string        `json:"kind"`
		Nodes   []string      `json:"nodes,omitempty"`  // the nodes that the effect concerns, such as "S1"
		Client  string        `json:"client,omitempty"` // the client that the effect concerns, such as "c1"
		Message *traceMessage `json:"message,omitempty"`
		Text    string        `json:"text"` // the effect as core.AppendTrace prints it
	}

	traceMessage struct {
		ID   string `json:"id"` // such as "1.17", or "1.17+1" for the first duplicate of that message
		From string `json:"from"`
		To   string `json:"to"`
		Type string `json:"type"` // the name of the raftpb.MessageType
		Term uint64 `json:"term"` // 0 if messages of this type have no term
	}
)

// Trace writes the run as JSON lines, one for each event: its number, the virtual time, the event and its effects.
// Ticks that only let time pass (core.Silent) are included, with an empty list of effects. Invalid UTF-8 is replaced,
// as JSON requires.
//
// It returns an error if the configuration is invalid (see core.NewCluster), if an event is not possible (see
// core.Cluster.Do), or if writing to w fails. The lines before the error are still written.
func Trace(w io.Writer, config core.Config, events []core.Event) error {
	c, err := core.NewCluster(config)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	lines := json.NewEncoder(out)
	lines.SetEscapeHTML(false)
	err = replay(c, events, func(n int, e core.Event, effects core.Effects) error {
		line := traceLine{
			Event: n, Time: c.Now(), Script: script.LineOf(e, c.Options()), Kind: e.Kind().String(),
			Effects: make([]traceEffect, len(effects)),
		}
		for i, fx := range effects {
			line.Effects[i] = newTraceEffect(fx)
		}
		return lines.Encode(line)
	})
	return flush(out, err)
}

// flush flushes the writer, even if the run failed with err. It returns err or, if that is
// nil, the error of flushing.
func flush(out *bufio.Writer, err error) error {
	if flushErr := out.Flush(); err == nil {
		err = flushErr
	}
	return err
}

func newTraceEffect(fx core.Effect) traceEffect {
	k := effectInfos[fx.Kind()]
	t := traceEffect{Kind: k.name, Text: string(fx.AppendTrace(nil))}
	if k.nodes != nil {
		for _, id := range k.nodes(fx) {
			t.Nodes = append(t.Nodes, id.String())
		}
	}
	if k.client != nil {
		t.Client = k.client(fx).String()
	}
	if k.message != nil {
		m := k.message(fx)
		t.Message = &traceMessage{
			ID: m.ID.String(), From: m.From().String(), To: m.To().String(),
			Type: m.Raft.GetType().String(), Term: m.Raft.GetTerm(),
		}
	}
	return t
}
