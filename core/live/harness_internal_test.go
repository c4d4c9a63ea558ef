package live

import (
	"cmp"
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

type ids = []core.NodeID

// faulty drops the messages that its filter names. If rough, it also loses, delays and repeats some.
type faulty struct {
	Network
	filter      atomic.Pointer[func(*raftpb.Message) bool]
	rough       atomic.Bool
	seed        uint64
	draws       atomic.Uint64
	snapshots   atomic.Int64
	inOrder     bool         // it delivers at once, so no message overtakes another
	extraCopies int          // of each message, if inOrder is set
	entryBytes  atomic.Int64 // of the entries in the append requests that it has carried
}

func (f *faulty) drop(filter func(*raftpb.Message) bool) { f.filter.Store(&filter) }

func (f *faulty) isolate(id core.NodeID) {
	f.drop(func(m *raftpb.Message) bool { return m.GetFrom() == uint64(id) || m.GetTo() == uint64(id) })
}

func (f *faulty) Send(m *raftpb.Message, done func(bool)) {
	filter := f.filter.Load()
	isCut := filter != nil && (*filter)(m)
	if isCut || f.rough.Load() && f.draw(20) == 0 {
		done(false)
		return
	}
	if m.GetType() == raftpb.MsgSnap {
		f.snapshots.Add(1)
	}
	if m.GetType() == raftpb.MsgApp {
		for _, e := range m.GetEntries() {
			f.entryBytes.Add(int64(len(e.GetData())))
		}
	}
	if f.inOrder {
		for range f.extraCopies {
			f.Network.Send(m, func(bool) {})
		}
		f.Network.Send(m, done)
		return
	}
	time.AfterFunc(f.upTo(5*time.Millisecond), func() { f.Network.Send(m, done) })
	if f.rough.Load() && f.draw(10) == 0 {
		time.AfterFunc(f.upTo(2*time.Second), func() { f.Network.Send(m, func(bool) {}) })
	}
}

func start(t *testing.T, c Config) *Node {
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	n, err := Start(c)
	require.NoError(t, err)
	t.Cleanup(func() { n.Stop() })
	return n
}

func cluster(t *testing.T, w Transport, peers ...core.NodeID) []*Node {
	return founders(t, Config{Peers: peers, Transport: w, SnapshotBytes: 2000})
}

func founders(t *testing.T, c Config) (nodes []*Node) {
	for _, c.ID = range c.Peers {
		nodes = append(nodes, start(t, c))
	}
	return nodes
}

func roles(t *testing.T, nodes []*Node) (leader, follower *Node) {
	for range 50 {
		time.Sleep(200 * time.Millisecond)
		for i, n := range nodes {
			if n.IsLeader() {
				time.Sleep(100 * time.Millisecond)
				return n, nodes[(i+1)%len(nodes)]
			}
		}
	}
	t.Fatal("no leader")
	return
}

func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

func write(t *testing.T, n *Node, request string) {
	t.Helper()
	r, err := n.Write(within(t, 10*time.Second), request)
	require.NoError(t, err)
	require.Equal(t, fsm.StatusOK, r.Status)
}

func read(t *testing.T, n *Node, key string) string {
	t.Helper()
	v, _, err := n.Read(within(t, 10*time.Second), key)
	require.NoError(t, err)
	return v
}

func (f *faulty) heal() { f.filter.Store(nil) }

func (f *faulty) draw(bound int) int {
	return int(core.Draw(f.seed, f.draws.Add(1), 0, 0) % uint64(bound))
}

func (f *faulty) upTo(d time.Duration) time.Duration { return time.Duration(f.draw(int(d)) + 1) }

// simulate runs a test in virtual time. It fails if a goroutine outlives the nodes.
func simulate(t *testing.T, test func(*testing.T, *faulty)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(t, &faulty{}) })
}
