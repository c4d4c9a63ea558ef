package situation

import (
	"errors"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/wasm/english"
)

// Move is something that the reader can do with one press. A move without events is not possible.
type Move struct {
	Label  say.Text
	Events []core.Event
	Value  int // the new value that it writes to x, or 0
}

func move(label say.Text, e core.Event) Move { return Move{Label: label, Events: []core.Event{e}} }

var errAccepted = errors.New("accepted") // It makes the history forget the trial.

// isImpossible tries a move out of sight, and reports whether the cluster refuses it.
func (f *facts) isImpossible(m Move) bool {
	err := f.History.Try(func() error {
		for _, e := range m.Events {
			if _, err := f.History.Do(e); err != nil {
				return err
			}
		}
		return errAccepted
	})
	return len(m.Events) == 0 || !errors.Is(err, errAccepted)
}

// SendAgain returns the move that sends a write's text to the newest leader. It has no events if there is no leader.
func SendAgain(frame *view.Frame, write check.Status) Move {
	leader, has := frame.Leader()
	if !has || leader.Paused || leader.Stuck {
		return Move{}
	}
	return move("Send again", core.Propose{Node: leader.ID, Request: write.Request})
}

// write sends a new value to the newest leader, or else to a node that is up.
func (f *facts) write() (m Move) {
	if leader, has := f.Frame.Leader(); has {
		m = f.writeAt(leader.ID)
	} else if up := f.nodes(isUp); up != nil {
		m = f.writeAt(up[0])
	}
	m.Label = say.Fill("Write x={value}", m.Value)
	return m
}

func (f *facts) writeAt(id core.NodeID) Move {
	value := f.highestValue() + 1
	request := core.Propose{Node: id, Request: view.SetRequest("x", strconv.Itoa(value))}
	return Move{Label: say.Fill("Write at {node}", id), Events: []core.Event{request}, Value: value}
}

// highestValue returns the highest number that a recent request or a log has for x.
func (f *facts) highestValue() (highest int) {
	note := func(request string) {
		c, _ := fsm.ParseCommand(request)
		if value, err := strconv.ParseInt(c.Value, 10, 32); err == nil && c.Key == "x" {
			highest = max(highest, int(value))
		}
	}
	for _, r := range f.Requests {
		note(r.Request)
	}
	for i := range f.Frame.Nodes {
		for _, e := range f.Frame.Nodes[i].Log.Entries {
			note(e.Text)
		}
	}
	return highest
}

func (f *facts) read(write check.Status) Move {
	c, err := fsm.ParseCommand(write.Request)
	if err != nil {
		return Move{}
	}
	return move(say.Fill("Read {key}", say.Verbatim(english.Clip(c.Key, lettersMax))), core.Read{Node: f.leader.ID, Key: c.Key})
}

func (f *facts) heal() Move {
	if !slices.ContainsFunc(f.Frame.Links, func(l view.Link) bool { return l.Cut }) {
		return Move{}
	}
	return move("Heal the network", core.Heal{})
}

// bringBack restarts the first of some nodes if it is down, and otherwise heals the network.
func (f *facts) bringBack(nodes ...core.NodeID) Move {
	if len(nodes) == 0 || f.node(nodes[0]).Up {
		return f.heal()
	}
	return move(say.Fill("Restart {node}", nodes[0]), core.Restart{Node: nodes[0]})
}

func crash(id core.NodeID) Move { return move(say.Fill("Crash {node}", id), core.Crash{Node: id}) }

func snapshot(n *view.Node) Move {
	m := Move{Label: say.Fill("Snapshot at {node}", n.ID)}
	if n.Applied > n.Log.Snapshot.ID.Index {
		m.Events = append(m.Events, core.TakeSnapshot{Node: n.ID})
	}
	m.Events = append(m.Events, core.Compact{Node: n.ID, Index: n.Applied})
	return m
}

// experiments returns the moves for a healthy cluster: first a write, and then the fault that the run has had less often.
func (f *facts) experiments() []Move {
	id := f.leader.ID
	others := f.nodes(func(n *view.Node) bool { return n.ID != id })
	if others == nil || !slices.ContainsFunc(f.Requests, isWrite) {
		return []Move{f.write(), crash(id)}
	}
	cut := move(say.Fill("Cut off {node}", id), core.Partition{Groups: [][]core.NodeID{{id}, others}})
	done := map[core.EventKind]int{}
	for _, event := range f.History.Line()[:f.Frame.Event] {
		done[f.History.Mark(event).Kind]++
	}
	if done[core.KindCrash] > done[core.KindPartition] {
		return []Move{cut, crash(id)}
	}
	return []Move{crash(id), cut}
}
