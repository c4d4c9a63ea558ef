package core_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/tools/suite"
)

// world is a cluster with its trace and the encoding of each message when it was sent.
type world struct {
	*coretest.World
	trace   []byte
	sent    map[*core.Message][]byte
	observe func(core.Event, core.Effects) // sees each event; may be nil
}

type option func(*core.Config)

func seed(s uint64) option                { return func(c *core.Config) { c.Seed = s } }
func with(set func(*core.Options)) option { return func(c *core.Config) { set(&c.Options) } }

func latency(lowest, top core.Time) option {
	return func(c *core.Config) { c.Link = core.Link{LatencyMin: lowest, LatencyMax: top} }
}
func async(o *core.Options)        { o.AsyncStorageWrites = true }
func queued(o *core.Options)       { o.AsyncStorageWrites, o.QueueResponses = true, true }
func fresh(o *core.Options)        { o.FreshSnapshots, o.DurableMachine = true, true }
func unreported(o *core.Options)   { o.ReportSnapshots = false }
func durable(o *core.Options)      { o.DurableMachine = true }
func preVote(o *core.Options)      { o.PreVote = true }
func checkQuorum(o *core.Options)  { o.CheckQuorum = true }
func noForwarding(o *core.Options) { o.DisableProposalForwarding = true }
func tight(o *core.Options)        { o.ElectionTickTop = o.ElectionTick }
func small(o *core.Options)        { o.MaxSizePerMsg, o.MaxCommittedSizePerReady, o.MaxInflightMsgs = 0, 1, 1 }

// emptyWorld returns a world without nodes.
func emptyWorld(t require.TestingT, options ...option) *world { return newWorld(t, 0, options...) }

// newWorld returns a world with this many voters, all of them followers.
func newWorld(t require.TestingT, nodes int, options ...option) *world {
	config := core.Defaults()
	for _, set := range options {
		set(&config)
	}
	w := &world{World: coretest.New(t, config), sent: map[*core.Message][]byte{}}
	w.Observe = w.note
	w.AddVoters(nodes)
	return w
}

// ledWorld returns a world that has settled with S1 as the leader of term 1. Its network
// has no latency, so settling takes no time.
func ledWorld(t require.TestingT, nodes int, options ...option) *world {
	w := newWorld(t, nodes, append([]option{latency(0, 0)}, options...)...)
	w.Elect(1)
	return w
}

// fallBehind restarts S3 when only a snapshot from S1, the leader, can bring it up to date.
func fallBehind(w *world) {
	w.Do(core.Crash{Node: 3})
	w.Propose(1, "set x 5")
	w.Settle()
	w.Do(core.TakeSnapshot{Node: 1})
	w.Do(core.Compact{Node: 1, Index: 2})
	w.Do(core.Restart{Node: 3})
}

func (w *world) note(e core.Event, effects core.Effects) {
	w.trace = core.AppendTrace(w.trace, w.C.Events(), w.C.Now(), e, effects)
	for _, fx := range coretest.Of[core.MessageSent](effects) {
		w.sent[fx.Message] = marshal(w.T, fx.Message.Raft)
	}
	if w.observe != nil {
		w.observe(e, effects)
	}
}

// requireRefused requires that the event fails with this error and leaves the cluster
// unchanged.
func (w *world) requireRefused(e core.Event, text string) {
	before := w.dump()
	effects, err := w.C.Do(e)
	require.EqualError(w.T, err, text)
	require.Nil(w.T, effects)
	require.Equal(w.T, before, w.dump())
}

func (w *world) change(id core.NodeID, changes string) core.HandleID {
	return w.Ask(id, core.ProposeConfChange{Node: id, Change: core.ConfChange{Changes: changes}})
}

// requireValue requires the same value on each of the nodes.
func (w *world) requireValue(key, want string, nodes ...core.NodeID) {
	for _, id := range nodes {
		require.Equal(w.T, want, w.Value(id, key), "%s on %v", key, id)
	}
}

func (w *world) messageOf(kind raftpb.MessageType) *core.Message {
	return w.Message(ofType(kind))
}

// deliverAll delivers the messages that are in flight now, but not those that they cause.
func (w *world) deliverAll() {
	for _, m := range slices.Clone(w.C.InFlight()) {
		w.Deliver(m)
	}
}

// ofType returns a predicate for messages of one type.
func ofType(kind raftpb.MessageType) func(*core.Message) bool {
	return func(m *core.Message) bool { return m.Raft.GetType() == kind }
}

// kinds returns the kinds of the effects, without log lines.
func kinds(effects []core.Effect) []core.EffectKind {
	var list []core.EffectKind
	for _, fx := range effects {
		if fx.Kind() != core.KindLogged {
			list = append(list, fx.Kind())
		}
	}
	return list
}

func marshal(t require.TestingT, m proto.Message) []byte {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	require.NoError(t, err)
	return b
}

// checkMany checks a property on ten times as many inputs as usual.
func checkMany(t *testing.T, property func(*rapid.T)) {
	suite.Check(t, func(t *rapid.T) {
		for range 10 {
			property(t)
		}
	})
}
