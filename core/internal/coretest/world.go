package coretest

import (
	"slices"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
)

// StepsMax is the number of steps after which StepUntil and Settle fail the test. No test needs this many.
const StepsMax = 50_000

// World is a test harness: a cluster, and a record of its events and effects.
type World struct {
	T       require.TestingT
	C       *core.Cluster
	Events  []core.Event
	Effects []core.Effect
	Results map[core.HandleID]core.Result // results of the requests that have ended

	Schedule schedule.Options               // how the next event is chosen
	Observe  func(core.Event, core.Effects) // called after each event; may be nil

	Cut  map[core.NodeID]bool     // nodes whose messages are lost
	Lose func(*core.Message) bool // selects other messages to lose; may be nil
	Keep func(*core.Message) bool // selects messages that Settle leaves in flight; may be nil
}

// New returns a World without nodes.
func New(t require.TestingT, config core.Config) *World {
	c, err := core.NewCluster(config)
	require.NoError(t, err)
	return &World{T: t, C: c, Results: map[core.HandleID]core.Result{}, Cut: map[core.NodeID]bool{}}
}

// AddVoters adds the first n nodes as voters. All of them are followers. If n is 0, the cluster stays empty.
func (w *World) AddVoters(n int) {
	if n > 0 {
		w.Do(core.AddNodes{Count: n, Voters: IDs(n)})
	}
}

// IDs returns the ids of S1 to Sn.
func IDs(n int) []core.NodeID {
	list := make([]core.NodeID, n)
	for i := range list {
		list[i] = core.NodeID(i + 1)
	}
	return list
}

// Of returns the effects of type T.
func Of[T core.Effect](effects []core.Effect) []T {
	var list []T
	for _, fx := range effects {
		if fx, ok := fx.(T); ok {
			list = append(list, fx)
		}
	}
	return list
}

// Try applies an event. It returns an error if the cluster refuses it.
func (w *World) Try(e core.Event) (core.Effects, error) {
	effects, err := w.C.Do(e)
	if err != nil {
		return nil, err
	}
	w.Events = append(w.Events, e)
	first := len(w.Effects)
	w.Effects = append(w.Effects, effects...)
	effects = slices.Clip(w.Effects[first:]) // return our copy, because the cluster reuses its slice
	for _, done := range Of[core.RequestDone](effects) {
		_, twice := w.Results[done.Handle]
		require.False(w.T, twice, "%v ended twice", done.Handle)
		w.Results[done.Handle] = done.Result
	}
	if w.Observe != nil {
		w.Observe(e, effects)
	}
	return effects, nil
}

// Do applies an event, and fails the test if the cluster refuses it.
func (w *World) Do(e core.Event) core.Effects {
	effects, err := w.Try(e)
	require.NoError(w.T, err)
	return effects
}

// Node returns a node, which must exist.
func (w *World) Node(id core.NodeID) *core.Node {
	n, err := w.C.Node(id)
	require.NoError(w.T, err)
	return n
}

// Next applies the next event that the schedule chooses. It returns false if there is none.
func (w *World) Next() bool {
	e, ok := w.Schedule.Next(w.C)
	if ok {
		w.Do(w.dropIfLost(e))
	}
	return ok
}

// StepUntil calls step until the condition holds.
func (w *World) StepUntil(predicate func() bool, step func()) {
	for range StepsMax {
		if predicate() {
			return
		}
		step()
	}
	require.Fail(w.T, "it never came to that")
}

// RunUntil lets virtual time pass until the condition holds.
func (w *World) RunUntil(predicate func() bool) {
	w.StepUntil(predicate, func() { require.True(w.T, w.Next(), "nothing happens any more") })
}

// RunFor lets this much virtual time pass.
func (w *World) RunFor(span core.Time) {
	end := w.C.Now() + span
	w.RunUntil(func() bool { return w.C.Now() >= end })
}

// Settle delivers messages and finishes the work of all nodes until nothing is left to do. Messages to paused nodes stay in
// flight.
func (w *World) Settle() {
	for range StepsMax {
		if w.Finish() {
			continue
		}
		i := slices.IndexFunc(w.C.InFlight(), func(m *core.Message) bool {
			to, err := w.C.Node(m.To())
			return !m.Held && (err != nil || !to.Paused()) && (w.Keep == nil || !w.Keep(m))
		})
		if i < 0 {
			return
		}
		w.Deliver(w.C.InFlight()[i])
	}
	require.Fail(w.T, "it does not settle")
}

// Finish does all pending work of the named nodes, or of all nodes if none is named. It returns false if there was none.
func (w *World) Finish(ids ...core.NodeID) (worked bool) {
	if len(ids) == 0 {
		ids = IDs(len(w.C.Nodes()))
	}
	for _, id := range ids {
		for e := nextWork(w.Node(id)); e != nil; e = nextWork(w.Node(id)) {
			w.Do(e)
			worked = true
		}
	}
	return worked
}

// nextWork returns the next event for a node that has work to do, or nil.
func nextWork(n *core.Node) core.Event {
	appends, applies := n.Pending()
	switch {
	case n.Paused():
	case n.HasReady():
		return core.Ready{Node: n.ID()}
	case len(appends) > 0:
		return core.AppendThread{Node: n.ID()}
	case len(applies) > 0:
		return core.ApplyThread{Node: n.ID()}
	}
	return nil
}

// Deliver delivers a message, or drops it if Cut or Lose selects it.
func (w *World) Deliver(m *core.Message) core.Effects {
	return w.Do(w.dropIfLost(core.Deliver{Msg: m.ID}))
}

// dropIfLost replaces a Deliver with a Drop if Cut or Lose selects the message.
func (w *World) dropIfLost(e core.Event) core.Event {
	d, ok := e.(core.Deliver)
	if !ok {
		return e
	}
	m := w.Message(func(m *core.Message) bool { return m.ID == d.Msg })
	if !m.Local() && (w.Cut[m.From()] || w.Cut[m.To()] || w.Lose != nil && w.Lose(m)) {
		return core.Drop{Msg: d.Msg}
	}
	return e
}

// Message returns the first message in flight that matches the predicate. There must be one.
func (w *World) Message(predicate func(*core.Message) bool) *core.Message {
	i := slices.IndexFunc(w.C.InFlight(), predicate)
	require.GreaterOrEqual(w.T, i, 0, "no such message in flight")
	return w.C.InFlight()[i]
}

// Elect makes a node the leader.
func (w *World) Elect(id core.NodeID) {
	w.Do(core.Campaign{Node: id})
	w.Settle()
	require.True(w.T, w.Node(id).IsLeader(), "%v does not lead", id)
}

// Leaders returns the nodes that think they lead.
func (w *World) Leaders() []core.NodeID {
	var list []core.NodeID
	for _, n := range w.C.Nodes() {
		if n.IsLeader() {
			list = append(list, n.ID())
		}
	}
	return list
}

// Ask sends a request to a node: a Propose, Read or ProposeConfChange.
func (w *World) Ask(id core.NodeID, e core.Event) core.HandleID {
	w.Do(e)
	return w.Node(id).Asked().ID
}

func (w *World) Propose(id core.NodeID, request string) core.HandleID {
	return w.Ask(id, core.Propose{Node: id, Request: request})
}

func (w *World) Read(id core.NodeID, key string) core.HandleID {
	return w.Ask(id, core.Read{Node: id, Key: key})
}

// Result returns the result of a request as text, such as "answered ok".
func (w *World) Result(h core.HandleID) string { return w.Results[h].String() }

// Value returns the key's value on a node, or "-" if it has none.
func (w *World) Value(id core.NodeID, key string) string {
	if v, found := w.Node(id).Get(key); found {
		return v
	}
	return "-"
}
