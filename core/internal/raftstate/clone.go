package raftstate

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/memstore"
)

// Clone copies a RawNode and gives the copy another storage and logger. The library's API cannot do that: a node that
// restarts from its storage loses its role, its votes, its followers' progress and its unsent messages.
//
// The copy shares entries, snapshots, hard states and contexts, because raft never writes to them. It also shares the
// queued messages, of which there may be millions. raft writes to a message only before it queues it, so the caller must
// copy one before another raft forwards it.
//
// Cloning writes nothing to the storage or the logger. It returns the error of [CheckLayout], if there is one.
func Clone(rn *raft.RawNode, storage raft.Storage, logger raft.Logger) (*raft.RawNode, error) {
	if errLayout != nil {
		return nil, errLayout
	}
	from := mirrorOf(rn)
	blank, err := newBlankRawNode(from.raft.state == raft.StateLeader, logger)
	if err != nil {
		return nil, err
	}
	to := mirrorOf(blank)
	if reflect.ValueOf(to.raft.tick).Pointer() != reflect.ValueOf(from.raft.tick).Pointer() {
		return nil, fmt.Errorf("%w: raft.tick of a %v is not what it was", ErrLibraryChanged, from.raft.state)
	}
	// Copy into the structs of the blank node instead of allocating new ones, because its tick
	// function is bound to them.
	r := to.raft
	log, reads, tick := r.raftLog, r.readOnly, r.tick
	*to = *from
	*r = *from.raft
	*log = *from.raft.raftLog
	*reads = *from.raft.readOnly
	to.raft, r.raftLog, r.readOnly, r.tick = r, log, reads, tick

	softState := *from.prevSoftSt
	to.prevSoftSt = &softState
	to.stepsOnAdvance = slices.Clone(from.stepsOnAdvance)

	r.readStates = slices.Clone(r.readStates)
	r.msgs = slices.Clone(r.msgs)
	r.msgsAfterAppend = slices.Clone(r.msgsAfterAppend)
	r.pendingReadIndexMessages = slices.Clone(r.pendingReadIndexMessages)
	copyTracker(&r.trk)
	r.logger, log.logger, log.unstable.logger = logger, logger, logger
	r.traceLogger = nil // copies are not traced

	log.storage = storage
	log.unstable.entries = slices.Clip(slices.Clone(log.unstable.entries))

	reads.acks = maps.Clone(reads.acks)
	reads.unconfirmedReads = slices.Clone(reads.unconfirmedReads)
	return blank, nil
}

// copyTracker replaces the tracker's maps and progress with copies. The library's
// Config.Clone is no use here, because it omits AutoLeave.
func copyTracker(trk *tracker.ProgressTracker) {
	for i := range trk.Voters {
		trk.Voters[i] = maps.Clone(trk.Voters[i])
	}
	trk.Learners = maps.Clone(trk.Learners)
	trk.LearnersNext = maps.Clone(trk.LearnersNext)
	trk.Votes = maps.Clone(trk.Votes)
	progress := make(tracker.ProgressMap, len(trk.Progress))
	for id, pr := range trk.Progress {
		pr2 := *pr
		pr2.Inflights = pr.Inflights.Clone()
		progress[id] = &pr2
	}
	trk.Progress = progress
}

// newBlankRawNode returns a new leader or follower for Clone to overwrite. Clone needs it for its raft.tick, a method
// value (tickHeartbeat for leaders, tickElection for all others) that cannot be rebound to another raft from outside
// the library. To get a leader's tick, the blank node wins an election as the only voter. The alternatives would be to
// build the closure by hand or to link to an unexported method.
func newBlankRawNode(leads bool, logger raft.Logger) (*raft.RawNode, error) {
	const id = 1
	var confState *raftpb.ConfState
	if leads {
		confState = &raftpb.ConfState{Voters: []uint64{id}}
	}
	rn, err := raft.NewRawNode(&raft.Config{
		ID:              id,
		ElectionTick:    2,
		HeartbeatTick:   1,
		MaxInflightMsgs: 1,
		Storage:         memstore.New(confState),
		Logger:          quietLogger{logger},
	})
	if err != nil || !leads {
		return rn, err
	}
	if err := rn.Campaign(); err != nil {
		return nil, err
	}
	rn.Advance(rn.Ready()) // this delivers the node's own vote, which makes it the leader
	return rn, nil
}

// quietLogger discards a blank node's log lines: formatting them would cost more than the copy itself.
type quietLogger struct{ raft.Logger }

func (quietLogger) Infof(string, ...any)  {}
func (quietLogger) Debugf(string, ...any) {}
