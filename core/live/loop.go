package live

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

const (
	inboxMax       = 1024 // Further messages are lost, and raft sends them again.
	entryOverhead  = 128  // roughly the bytes that an entry takes besides its data
	logPerSnapshot = 4    // see Config.SnapshotBytes
)

// loop is a node from one start to its stop. It ignores the errors of core's inputs: they mean that raft had no use for a
// message, or that the node is down, which settle notices.
type loop struct {
	*Node
	ctx  context.Context
	stop context.CancelCauseFunc
	done chan struct{}

	calls   queue[*call]
	reports queue[snapshotReport]
	inbox   chan *raftpb.Message
	awake   chan struct{} // says that there are calls or messages

	pending  []*call    // the calls that raft has
	barrier  core.Index // see canAcceptCalls
	isBusy   bool       // several calls were pending when the latest was answered
	logBytes int        // applied since the last snapshot
}

func (n *Node) startLoop() *loop {
	l := &loop{
		Node:  n,
		done:  make(chan struct{}),
		inbox: make(chan *raftpb.Message, inboxMax),
		awake: make(chan struct{}, 1),
	}
	l.ctx, l.stop = context.WithCancelCause(context.Background())
	n.loop.Store(l)
	l.settle() // replays the log
	if slices.Equal(n.core.Membership().Voters, []core.NodeID{n.config.ID}) {
		_ = n.core.Campaign()
		l.settle()
	}
	go l.run(n.core.Up())
	return l
}

func (l *loop) wake() {
	select {
	case l.awake <- struct{}{}:
	default:
	}
}

// run takes turns until the node is down. From then on, the core node belongs to the next loop.
func (l *loop) run(isUp bool) {
	defer close(l.done)
	ticker := time.NewTicker(l.config.ElectionTimeout / ticksPerTimeout)
	defer ticker.Stop()
	for isUp {
		select {
		case <-l.awake:
			if l.isBusy {
				runtime.Gosched() // lets other callers queue up; without it, batches stay small
			}
			isUp = l.turn(false)
		case <-ticker.C:
			isUp = l.turn(true)
		case <-l.ctx.Done():
			isUp = l.turn(false)
		}
	}
	for _, c := range l.calls.close() {
		c.done <- context.Cause(l.ctx)
	}
}

// turn passes all waiting inputs to the node.
func (l *loop) turn(ticks bool) (isUp bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ctx.Err() != nil {
		_ = l.core.Crash(core.CrashClean, 0)
	}
	for range len(l.inbox) {
		_ = l.core.Step(&core.Message{Raft: <-l.inbox})
	}
	if ticks {
		l.tick()
	}
	l.settle()
	if l.takeCalls() {
		l.settle()
		if !l.calls.isEmpty() {
			l.wake()
		}
	}
	return l.core.Up()
}

func (l *loop) tick() {
	_ = l.core.Tick(1)
	for r, ok := l.reports.take(); ok; r, ok = l.reports.take() {
		_ = l.core.ReportSnapshot(r.peer, r.delivered)
	}
	for _, c := range l.pending {
		if c.ctx.Err() != nil {
			l.core.Abandon(c.handle.ID)
		}
	}
}

// settle does all that raft has ready, and answers the callers.
func (l *loop) settle() {
	for l.core.HasReady() {
		_ = l.core.Ready()
	}
	for _, fx := range l.effects {
		switch fx := fx.(type) {
		case core.Applied:
			l.logBytes += len(fx.Entry.GetData()) + entryOverhead
		case core.Logged:
			l.config.Logger.Debug(fx.Line, "node", fx.Node)
		}
	}
	l.effects = slices.Delete(l.effects, 0, len(l.effects))
	l.maybeSnapshot()
	if failure := l.core.MachineFailure(); failure != nil {
		l.fail(failure)
	} else if reason := l.core.DownReason(); reason != "" {
		l.fail(errors.New(reason))
	}
	l.noticeLeader()
	l.finishCalls()
}

func (l *loop) fail(cause error) {
	l.config.Logger.Error("raft node failed", "node", l.config.ID, "error", cause)
	l.stop(fmt.Errorf("%w: %w", ErrStopped, cause))
}

// noticeLeader publishes a change of leader. It abandons the pending calls: raft forgets reads, and may never fill a write's index.
func (l *loop) noticeLeader() {
	old, state := l.leader.Load(), l.core.State()
	if old.id == state.Leader && old.term == state.Term {
		return
	}
	l.leader.Store(&leadership{id: state.Leader, term: state.Term, ended: make(chan struct{})})
	close(old.ended)
	_, last := l.core.Disk().LogState()
	l.barrier = last.Index
	for _, c := range l.pending {
		l.core.Abandon(c.handle.ID)
	}
}

// maybeSnapshot waits longer after a large snapshot, so that a large state is not copied over and over. It compacts
// only up to that snapshot, so that a slow follower can catch up from the log.
func (l *loop) maybeSnapshot() {
	if l.logBytes < l.config.SnapshotBytes {
		return
	}
	previous, size := l.core.Disk().SnapshotSize()
	if l.logBytes < logPerSnapshot*size || l.core.CheckSnapshot() != nil {
		return
	}
	l.logBytes = 0
	if err := l.core.TakeSnapshot(); err != nil {
		l.config.Logger.Error("snapshot failed", "node", l.config.ID, "error", err)
	}
	_ = l.core.Compact(previous.Index) // These entries may be gone already.
}
