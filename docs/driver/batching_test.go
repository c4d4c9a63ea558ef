package main

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const (
	syncDuration = 5 * time.Millisecond
	busyClients  = 50
)

// slowCluster is a cluster whose disks need syncDuration for a sync.
type slowCluster struct {
	cluster
	syncs atomic.Int64 // of all nodes
}

// startSlowCluster returns once the cluster has a leader.
func startSlowCluster(t testing.TB) *slowCluster {
	c := &slowCluster{}
	c.disturb = func(_ uint64, d *disk, env *environment) {
		env.sync = func() {
			time.Sleep(syncDuration)
			d.sync()
			c.syncs.Add(1)
		}
	}
	c.bootstrap()
	t.Cleanup(c.stop)
	c.write(t, "first", busyClients)
	return c
}

// write has busyClients new clients make a number of writes, and waits for all responses.
func (c *slowCluster) write(t testing.TB, prefix string, writes int) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var begun atomic.Int64
	var clients sync.WaitGroup
	for i := range busyClients {
		clients.Go(func() {
			user := &client{cluster: &c.cluster, name: fmt.Sprint(prefix, i)}
			for begun.Add(1) <= int64(writes) {
				if _, err := user.write(ctx, "set x 5"); !assert.NoError(t, err) {
					return
				}
			}
		})
	}
	clients.Wait()
}

// One iteration is one write.
func BenchmarkWritesWithSlowDisks(b *testing.B) {
	c := startSlowCluster(b)
	c.syncs.Store(0)
	b.ResetTimer()
	c.write(b, "user", b.N)
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "writes/s")
	b.ReportMetric(float64(c.syncs.Load())/float64(b.N), "syncs/write")
}

// Without batches, each of the three nodes syncs at least once for each write.
func TestWritesShareSyncs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const writes = 1000
		c := startSlowCluster(t)
		c.syncs.Store(0)
		c.write(t, "user", writes)
		require.Less(t, c.syncs.Load(), int64(writes/2))
	})
}

func TestHeartbeatsAndReadsNeedNoSync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startSlowCluster(t)
		time.Sleep(time.Second) // The slower follower catches up.
		c.syncs.Store(0)
		time.Sleep(100 * tickInterval)
		x, err := (&client{cluster: &c.cluster}).read(t.Context(), "x")
		require.NoError(t, err)
		require.Equal(t, "5", x.Value)
		require.Zero(t, c.syncs.Load())
	})
}

// appendAt returns the leader's request to append one entry, which commits nothing.
func appendAt(index uint64) *raftpb.Message {
	previousTerm := min(index-1, 2) // The founders' snapshot has index 1 and term 1.
	entry := &raftpb.Entry{Term: new(uint64(2)), Index: &index, Data: []byte("append x a")}
	return &raftpb.Message{LogTerm: &previousTerm, Index: new(index - 1), Entries: []*raftpb.Entry{entry}}
}

func TestMessagesThatArriveDuringASyncShareTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, slowDisk := founderDisk([]uint64{1, 2, 3}), make(chan struct{})
		var synced []uint64 // the last index at each sync
		f := startFollower(d, func() {
			<-slowDisk
			last, _ := d.LastIndex()
			synced = append(synced, last)
		})
		for index := uint64(2); index <= 50; index++ {
			f.hear(raftpb.MsgApp, appendAt(index))
		}
		close(slowDisk)
		synctest.Wait()
		f.stop()
		require.Equal(t, []uint64{2, 50}, synced)
	})
}

// floodedRaft is a raft.Node whose inbox gets a new message for each one that it steps. The first step also brings a
// tick and a Ready, and the flood ends when both have been handled.
type floodedRaft struct {
	raft.Node
	inbox          chan []byte
	ticks          chan time.Time
	readys         chan raft.Ready
	steps, handled int
}

const floodMessagesMax = 100_000

func (r *floodedRaft) Step(context.Context, *raftpb.Message) error {
	if r.steps == 0 {
		r.ticks <- time.Now()
		r.readys <- raft.Ready{}
	}
	r.steps++
	if r.handled < 2 && r.steps < floodMessagesMax {
		r.inbox <- nil
	}
	return nil
}

func (r *floodedRaft) Tick()                    { r.handled++ }
func (r *floodedRaft) Advance()                 { r.handled++ }
func (r *floodedRaft) Ready() <-chan raft.Ready { return r.readys }
func (r *floodedRaft) Stop()                    {}

func TestAFloodOfMessagesStarvesNeitherTicksNorReadys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &floodedRaft{inbox: make(chan []byte, 10), ticks: make(chan time.Time, 1), readys: make(chan raft.Ready, 1)}
		for range cap(r.inbox) {
			r.inbox <- nil
		}
		env := environment{ticks: r.ticks, sync: func() {}}
		n := &node{raft: r, disk: emptyDisk(), env: env, inbox: r.inbox, done: make(chan struct{})}
		go n.run(t.Context())
		synctest.Wait()
		require.Less(t, r.steps, floodMessagesMax)
	})
}

// raft doesn't ask for a sync here, because the term is the same and there are no entries.
func TestASnapshotIsSyncedBeforeItIsAcknowledged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, slowDisk := founderDisk([]uint64{1, 2, 3}), make(chan struct{}, 1)
		f := startFollower(d, func() { <-slowDisk; d.sync() })
		defer f.stop()
		slowDisk <- struct{}{}
		f.hear(raftpb.MsgHeartbeat, &raftpb.Message{})
		<-f.sent

		snapshot, err := d.Snapshot()
		require.NoError(t, err)
		snapshot.Metadata.Index, snapshot.Metadata.Term = new(uint64(9)), new(uint64(2))
		f.hear(raftpb.MsgSnap, &raftpb.Message{Snapshot: snapshot})
		assert.Empty(t, f.sent)
		close(slowDisk)
		response := &raftpb.Message{}
		require.NoError(t, proto.Unmarshal(<-f.sent, response))
		require.EqualValues(t, 9, response.GetIndex())
		require.EqualValues(t, 9, d.synced.SnapshotIndex())
	})
}

// A crash loses a commit index that came alone, but never one that a snapshot or a compaction relies on.
func TestANodeRestartsAfterItLostACommitIndex(t *testing.T) {
	const last = 3 * snapshotIntervalEntries
	for commit := uint64(2); commit <= last; commit++ {
		synctest.Test(t, func(t *testing.T) {
			d := founderDisk([]uint64{1, 2, 3})
			f := startFollower(d, d.sync)
			for index := uint64(2); index <= last; index++ {
				f.hear(raftpb.MsgApp, appendAt(index))
			}
			for index := uint64(2); index <= commit; index++ {
				f.hear(raftpb.MsgHeartbeat, &raftpb.Message{Commit: &index})
			}
			f.stop()

			d = d.reopen()
			f = startFollower(d, d.sync)
			assert.Equal(t, commit-(commit-1)%snapshotIntervalEntries, max(f.raft.Status().GetCommit(), 1))
			f.hear(raftpb.MsgHeartbeat, &raftpb.Message{Commit: &commit})
			f.stop()
			x, _ := f.machine.Get("x")
			require.Len(t, x, int(commit-1), "each entry appends one letter")
		})
	}
}

func TestAnAppliedChangeSurvivesACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := founderDisk([]uint64{1, 2, 3})
		f := startFollower(d, d.sync)
		m := appendAt(2)
		kind, data := addLearner(4)
		m.Entries[0].Type, m.Entries[0].Data = &kind, data
		f.hear(raftpb.MsgApp, m)
		f.hear(raftpb.MsgHeartbeat, &raftpb.Message{Commit: new(uint64(2))})
		f.stop()

		d = d.reopen()
		f = startFollower(d, d.sync)
		defer f.stop()
		require.Contains(t, f.raft.Status().Config.Learners, uint64(4))
	})
}
