package live

import (
	"log/slog"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

const (
	entryOverhead  = 128 // roughly the bytes that an entry takes besides its data
	logPerSnapshot = 4   // see Config.SnapshotBytes

	// The log that is retained for a member catching up from a snapshot is limited to the larger of these two.
	catchUpBytes     = 64 << 20
	catchUpIntervals = 4 // in multiples of the log growth between two snapshots

	backoffMax = 8 * ticksPerTimeout // Each attempt to send a snapshot may copy the whole machine.
)

// snapshotReport says whether a snapshot has reached a peer. Until raft knows, it pauses replication to that peer.
type snapshotReport struct {
	peer      core.NodeID
	delivered bool
}

// backoff delays the report of a failed snapshot, and so raft's next attempt.
type backoff struct {
	length ticks
	until  ticks // when to report the failure to raft; 0 once it has been reported
}

// reportSnapshots tells raft what became of the snapshots that it has sent.
func (l *loop) reportSnapshots() {
	for r, ok := l.reports.take(); ok; r, ok = l.reports.take() {
		if r.delivered {
			delete(l.backoffs, r.peer)
			_ = l.core.ReportSnapshot(r.peer, true)
			continue
		}
		l.warn(warning{slog.LevelWarn, "snapshot not delivered", r.peer})
		delete(l.restoring, r.peer)
		length := min(2*l.backoffs[r.peer].length+1, backoffMax)
		l.backoffs[r.peer] = backoff{length: length, until: l.now + length}
	}
	for peer, b := range l.backoffs {
		if b.until != 0 && b.until <= l.now {
			l.backoffs[peer] = backoff{length: b.length}
			_ = l.core.ReportSnapshot(peer, false)
		}
	}
}

// maybeSnapshot takes a snapshot if the log has grown enough. The threshold grows with the size of the previous
// snapshot, so that a large state is not copied over and over. The log is compacted only up to the previous snapshot,
// so that a slow follower can still catch up from the log.
func (l *loop) maybeSnapshot() {
	if l.logBytes < l.config.SnapshotBytes {
		return
	}
	previous, size := l.core.Disk().SnapshotSize()
	intervalBytes := max(l.config.SnapshotBytes, logPerSnapshot*size)
	if l.logBytes < intervalBytes || l.core.CheckSnapshot() != nil {
		return
	}
	l.logBytes = 0
	if err := l.core.TakeSnapshot(); err != nil {
		l.warn(warning{level: slog.LevelError, message: "snapshot failed"}, "error", err)
	}
	index := l.compactionLimit(previous.Index, max(catchUpBytes, catchUpIntervals*intervalBytes))
	_ = l.core.Compact(index) // These entries may be gone already.
}

// compactionLimit returns how far the log may be compacted, which is at most wanted. It retains the entries that
// members need after the snapshots that they were sent. It stops tracking members that have caught up or are more than
// bytesMax behind.
func (l *loop) compactionLimit(wanted core.Index, bytesMax int) core.Index {
	index := wanted
	for peer, progress := range l.peers() {
		sent, isRestoring := l.restoring[peer]
		if !isRestoring {
			continue
		}
		resumesAt := max(sent, progress.Match)
		switch {
		case progress.Match >= max(sent, wanted):
			delete(l.restoring, peer)
		case l.bytesBetween(resumesAt, wanted) > bytesMax:
			l.warn(warning{slog.LevelWarn, "member is too far behind, and will need another snapshot", peer})
			delete(l.restoring, peer)
		default:
			index = min(index, resumesAt)
		}
	}
	return index
}

// bytesBetween returns the size of the entries in the range (after, last], or 0 if a snapshot has replaced them.
func (l *loop) bytesBetween(after, last core.Index) int {
	if last <= after {
		return 0
	}
	entries, _ := l.entriesBetween(after, last)
	return sizeOf(entries)
}

func sizeOf(entries []*raftpb.Entry) (size int) {
	for _, e := range entries {
		size += len(e.GetData()) + entryOverhead
	}
	return size
}
