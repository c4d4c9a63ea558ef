package paper_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

// inBothModes tests a claim with synchronous and with asynchronous storage writes.
func inBothModes(t *testing.T, claim func(t *testing.T, o core.Options)) {
	t.Helper()
	t.Parallel()
	for name, async := range map[string]bool{"synchronous writes": false, "asynchronous writes": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := core.Defaults().Options
			o.AsyncStorageWrites = async
			claim(t, o)
		})
	}
}

// world is a cluster with a checker that observes every event.
type world struct {
	*coretest.World
	checker *check.Checker
}

// newWorld returns a cluster with the given number of voters, in which nothing has
// happened yet. Its network and its disks take no time, so time passes only with
// ticks.
func newWorld(t *testing.T, nodes int, o core.Options) *world {
	t.Helper()
	config := core.Defaults()
	config.Link, config.Disk, config.Options = core.Link{}, core.Disk{}, o
	return newWorldOf(t, nodes, config)
}

// newWorldOf is newWorld with another configuration. If nodes is 0, the test has to
// add the nodes.
func newWorldOf(t *testing.T, nodes int, config core.Config) *world {
	t.Helper()
	config.Options.Without |= without
	w := &world{World: coretest.New(t, config), checker: check.New()}
	w.Observe = func(e core.Event, effects core.Effects) {
		w.checker.Observe(w.C, e, effects)
		for _, v := range w.checker.Violations() { // Some tests provoke a stale read, and check the answer themselves.
			require.Equal(t, check.Linearizability, v.Property, "%v: %s", e, v.Reason)
		}
	}
	w.AddVoters(nodes)
	return w
}

// ledWorld returns a new world in which S1 leads term 1, and its empty entry is
// committed on all nodes.
func ledWorld(t *testing.T, nodes int, o core.Options) *world {
	t.Helper()
	w := newWorld(t, nodes, o)
	w.lead(1)
	return w
}

func (w *world) state(id core.NodeID) core.State {
	return w.Node(id).State()
}

// mail selects messages in flight. Zero fields match all messages.
type mail struct {
	kind     raftpb.MessageType // MsgHup, the zero value, is never in flight
	from, to core.NodeID
}

func (s mail) is(m *core.Message) bool {
	return (s.kind == 0 || s.kind == m.Raft.GetType()) && (s.from == 0 || s.from == m.From()) && (s.to == 0 || s.to == m.To())
}

// find returns the matching messages in flight, in the order of sending.
func (w *world) find(s mail) []*core.Message {
	var list []*core.Message
	for _, m := range w.C.InFlight() {
		if s.is(m) {
			list = append(list, m)
		}
	}
	return list
}

// first returns the first matching message, which must exist.
func (w *world) first(s mail) *core.Message {
	list := w.find(s)
	require.NotEmpty(w.T, list, "no such message: %v", s)
	return list[0]
}

// deliver delivers the matching messages. There must be at least one. It does
// not deliver the messages that follow from them.
func (w *world) deliver(s mail) {
	w.first(s)
	for _, m := range w.find(s) {
		w.Do(core.Deliver{Msg: m.ID})
	}
}

// drop loses the matching messages, if there are any, except held ones.
func (w *world) drop(s mail) {
	for _, m := range w.find(s) {
		if !m.Held {
			w.Do(core.Drop{Msg: m.ID})
		}
	}
}

// settleAmong is Settle, but loses all messages except those between the named nodes.
func (w *world) settleAmong(ids ...core.NodeID) {
	w.Lose = func(m *core.Message) bool { return !slices.Contains(ids, m.From()) || !slices.Contains(ids, m.To()) }
	w.Settle()
	w.Lose = nil
}

// campaign makes a node start an election, and reports whether it leads afterwards.
// Only the named voters get its request and answer it, or all nodes if none are named.
// All other messages in flight are dropped, except held ones. A new leader has not done
// or sent anything yet.
func (w *world) campaign(id core.NodeID, voters ...core.NodeID) bool {
	if len(voters) == 0 {
		voters = coretest.IDs(len(w.C.Nodes()))
	}
	w.drop(mail{})
	w.Do(core.Campaign{Node: id})
	w.Finish(id)
	for _, kind := range []raftpb.MessageType{raftpb.MsgPreVote, raftpb.MsgVote} {
		for _, m := range w.find(mail{kind: kind, from: id}) {
			if slices.Contains(voters, m.To()) {
				w.Do(core.Deliver{Msg: m.ID})
				w.Finish(m.To())
			}
		}
		for _, m := range w.find(mail{to: id}) {
			w.Do(core.Deliver{Msg: m.ID})
			if !w.Node(id).IsLeader() {
				w.Finish(id)
			}
		}
	}
	w.drop(mail{})
	return w.Node(id).IsLeader()
}

// lead makes a node the leader, and lets all others learn about it.
func (w *world) lead(id core.NodeID) {
	require.True(w.T, w.campaign(id), "%v does not lead", id)
	w.Settle()
}

// beat makes a leader send its next heartbeats, and does everything that follows.
func (w *world) beat(leader core.NodeID) {
	require.True(w.T, w.Node(leader).IsLeader(), "%v does not lead", leader)
	w.Do(core.Tick{Node: leader, Count: w.Node(leader).Options().HeartbeatTick})
	w.Settle()
}

// isolate cuts each of these nodes off from all others, and repairs every other link.
func (w *world) isolate(ids ...core.NodeID) {
	var groups [][]core.NodeID
	for _, id := range ids {
		groups = append(groups, []core.NodeID{id})
	}
	w.Do(core.Partition{Groups: groups})
}

// restart restarts a node. It crashes the node first if it is up.
func (w *world) restart(id core.NodeID) {
	if w.Node(id).Up() {
		w.Do(core.Crash{Node: id})
	}
	w.Do(core.Restart{Node: id})
	w.Finish(id)
}

func (w *world) change(id core.NodeID, c core.ConfChange) core.HandleID {
	return w.Ask(id, core.ProposeConfChange{Node: id, Change: c})
}
