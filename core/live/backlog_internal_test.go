package live

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/core"
	"glassraft/fsm"
)

const ms = time.Millisecond

// slowKV is a key-value machine that takes its time.
type slowKV struct {
	*fsm.KV
	apply, get time.Duration
}

func slowKVs(apply, get time.Duration) func() fsm.StateMachine {
	return func() fsm.StateMachine { return slowKV{fsm.NewKV(), apply, get} }
}

func (m slowKV) Apply(index uint64, request []byte) (fsm.Response, error) {
	time.Sleep(m.apply)
	return m.KV.Apply(index, request)
}

func (m slowKV) Get(key string) (string, bool) {
	time.Sleep(m.get)
	return m.KV.Get(key)
}

// slowCluster returns a leader and its followers, the lower id first. Each write takes them a millisecond.
func slowCluster(t *testing.T, w *faulty, get time.Duration) (leader, first, second *Node) {
	w.inOrder = true
	nodes := founders(t, Config{Peers: ids{1, 2, 3}, Transport: w, Machine: slowKVs(ms, get), SnapshotBytes: 1 << 30})
	leader, _ = roles(t, nodes)
	nodes = slices.DeleteFunc(nodes, func(n *Node) bool { return n == leader })
	return leader, nodes[0], nodes[1]
}

// inParallel calls do from many goroutines, and returns a function that waits for them.
func inParallel(count int, do func()) (wait func()) {
	var callers sync.WaitGroup
	for range count {
		callers.Go(do)
	}
	return callers.Wait
}

func fill(t *testing.T, n *Node, count int, request string) {
	inParallel(100, func() {
		for range count / 100 {
			_, err := n.Write(t.Context(), request)
			assert.NoError(t, err)
		}
	})()
}

// giveBacklog leaves a follower with the leader's whole log, and seconds of work to apply it.
func giveBacklog(t *testing.T, leader, follower *Node) {
	require.NoError(t, follower.Stop())
	fill(t, leader, 5000, "set x 1")
	require.NoError(t, follower.Restart())
	time.Sleep(300 * ms)
	require.Equal(t, leader.Status().Commit, leader.Status().Peers[follower.config.ID].Match)
	require.Less(t, follower.Status().Applied, core.Index(1000))
}

func TestAMemberWithABacklogIsNotFlooded(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, next, behind := slowCluster(t, w, ms)
		giveBacklog(t, l, behind)
		require.NoError(t, l.HandOver(t.Context()))
		w.entryBytes.Store(0)
		request := "set y " + strings.Repeat("v", 4000)
		fill(t, next, 100, request)
		for range 2000 {
			read(t, next, "x")
		}
		require.Less(t, behind.Status().Applied, core.Index(5000))
		require.Len(t, read(t, behind, "y"), 4000)
		require.Less(t, int(w.entryBytes.Load()), 10*100*len(request), "two followers need twice what was written")
	})
}

func TestDeferredMessagesAreLimitedInBytes(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _, behind := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		behind.mu.lock()
		behind.loop.Load().pace(make([]*raftpb.Entry, 1000)) // It accepts nothing for two seconds.
		behind.mu.unlock()
		l.mu.lock()
		template := &raftpb.Message{
			Type: raftpb.MsgApp.Enum(), From: new(uint64(l.config.ID)), To: new(uint64(behind.config.ID)),
			Vote: new(uint64(l.identity)), Responses: l.roster.encoded,
		}
		l.mu.unlock()
		for range 30 {
			require.True(t, behind.receive(template))
		}
		entries := []*raftpb.Entry{{Data: make([]byte, 1<<20)}}
		for index := range uint64(30) {
			m := proto.CloneOf(template)
			m.Index, m.Entries = &index, entries
			require.True(t, behind.receive(m))
		}
		time.Sleep(100 * ms)
		require.NoError(t, behind.mu.lockUntil(t.Context()))
		defer behind.mu.unlock()
		require.Len(t, behind.loop.Load().deferred, 8+1, "8 MiB, and the latest request without entries")
	})
}

func TestAHandOverAvoidsAMemberWithABacklog(t *testing.T) {
	for _, isRemoval := range []bool{false, true} {
		t.Run(fmt.Sprint("removal ", isRemoval), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				l, behind, ready := slowCluster(t, w, 0)
				giveBacklog(t, l, behind)
				ctx := within(t, 500*ms)
				if isRemoval {
					require.Equal(t, NotLeaderError{ready.config.ID}, l.Remove(ctx, l.config.ID))
				} else {
					require.NoError(t, l.HandOver(ctx))
				}
				_, err := ready.Write(ctx, "set x 2")
				require.NoError(t, err)
			})
		})
	}
}

func TestADeferredHandOverExpires(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, behind, other := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		require.NoError(t, other.Stop())
		changed := l.Status().LeaderChanged
		require.ErrorContains(t, l.HandOver(t.Context()), "no other voter took over")
		time.Sleep(10 * time.Second)
		require.False(t, isClosed(changed))
	})
}

func TestAHandOverExpiresDuringALongView(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, viewed, behind := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		defer inParallel(1, func() { _ = viewed.View(t.Context(), func(fsm.StateMachine) { time.Sleep(2 * time.Second) }) })()
		time.Sleep(100 * ms)
		changed := l.Status().LeaderChanged
		require.Error(t, l.HandOver(t.Context()))
		time.Sleep(3 * time.Second)
		require.False(t, isClosed(changed))
	})
}

func TestAHandOverSucceedsWhileFollowersAreSlowerThanTheLeader(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		w.inOrder = true
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w})
		for _, id := range (ids{2, 3}) {
			start(t, Config{ID: id, Transport: w, Machine: slowKVs(time.Duration(id-1)*ms, 0)})
			require.NoError(t, l.AddVoter(t.Context(), id))
		}
		defer inParallel(300, func() {
			for err := error(nil); err == nil; {
				_, err = l.Write(within(t, 5*time.Second), "set x 1")
			}
		})()
		defer l.Stop()
		time.Sleep(2 * time.Second)
		require.NoError(t, l.HandOver(t.Context()))
	})
}

func TestWritesDoNotStarveReads(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _, _ := slowCluster(t, w, 10*time.Microsecond)
		ctx := within(t, 1500*ms)
		defer inParallel(100, func() {
			for ctx.Err() == nil {
				time.Sleep(w.upTo(20 * ms))
				_, _ = l.Write(ctx, "set x 1")
			}
		})()
		time.Sleep(500 * ms)
		inParallel(200, func() {
			_, _, err := l.Read(ctx, "x")
			assert.NoError(t, err)
		})()
	})
}

func TestManyGetsCostNeitherTheLeadershipNorTheWrites(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f, _ := slowCluster(t, w, ms)
		changed, ctx := f.Status().LeaderChanged, within(t, 2*time.Second)
		wait := inParallel(400, func() {
			for ctx.Err() == nil {
				l.Get("x")
			}
		})
		time.Sleep(time.Second)
		_, err := l.Write(within(t, 100*ms), "set x 1")
		wait()
		require.NoError(t, err)
		require.False(t, isClosed(changed))
	})
}
