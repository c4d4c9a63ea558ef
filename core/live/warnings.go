package live

import (
	"log/slog"
	"maps"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

const (
	warningPause  = 30 * time.Second    // the minimum time between two identical warnings
	leaderlessMax = 6 * ticksPerTimeout // leaves time for three elections
)

// warning identifies a line of the log, so that it isn't repeated too often.
type warning struct {
	level   slog.Level
	message string
	peer    core.NodeID // 0 if the warning concerns no peer
}

// warn logs a warning, unless it has done so recently.
func (l *loop) warn(w warning, details ...any) {
	maps.DeleteFunc(l.warnedAt, func(_ warning, at time.Time) bool { return time.Since(at) >= warningPause })
	if _, isRecent := l.warnedAt[w]; isRecent {
		return
	}
	l.warnedAt[w] = time.Now()
	logger := l.config.Logger.With("node", l.config.ID)
	if w.peer != 0 {
		logger = logger.With("peer", w.peer)
	}
	logger.Log(l.ctx, w.level, w.message, details...)
}

// logRaftLines passes on what raft has logged, and discards the other effects.
func (l *loop) logRaftLines() {
	for _, fx := range l.effects {
		logged, isLine := fx.(core.Logged)
		if !isLine {
			continue
		}
		switch logged.Level {
		case core.LogError:
			l.warn(warning{level: slog.LevelError, message: logged.Line})
		case core.LogWarn:
			l.warn(warning{level: slog.LevelWarn, message: logged.Line})
		default:
			l.config.Logger.Debug(logged.Line, "node", logged.Node)
		}
	}
	l.effects = slices.Delete(l.effects, 0, len(l.effects))
}

// warnIfLeaderless logs a warning if this node is a voter and has had no leader for leaderlessMax. raft itself warns
// only when a leader steps down.
func (l *loop) warnIfLeaderless() {
	_, hasLeader := l.Leader()
	isOverdue := !hasLeader && l.now-l.leaderChangedAt > leaderlessMax
	if voters := l.core.Membership().Voters; isOverdue && slices.Contains(voters, l.config.ID) {
		l.warn(warning{level: slog.LevelWarn, message: "no leader: a majority of the voters may be down or cut off, or this node was removed"}, "voters", voters)
	}
}

// watchedChange is a recently proposed membership change. The leader logs a warning unless a majority of the voters in
// the resulting configuration responds within an election timeout.
type watchedChange struct {
	member core.NodeID
	voters []core.NodeID // after the change
	at     ticks
}

// watchChange starts watching a membership change. Unless the change adds a voter, it warns immediately if the leader
// already knows that too few of the remaining voters are responding. In any case, checkWatchedChange checks after an
// election timeout.
func (l *loop) watchChange(c *change) {
	voters := slices.DeleteFunc(slices.Clone(l.core.Membership().Voters), func(id core.NodeID) bool { return id == c.id })
	addsVoter := c.kind == raftpb.ConfChangeAddNode
	if addsVoter {
		voters = append(voters, c.id)
	}
	l.watched = &watchedChange{member: c.id, voters: voters, at: l.now}
	if since := l.now - ticksPerTimeout; since > l.leaderChangedAt && !addsVoter {
		l.warnUnlessMajorityAnswered(since)
	}
}

func (l *loop) checkWatchedChange() {
	if l.watched != nil && l.now > l.watched.at+ticksPerTimeout {
		l.warnUnlessMajorityAnswered(l.watched.at)
		l.watched = nil
	}
}

func (l *loop) warnUnlessMajorityAnswered(since ticks) {
	c := l.watched
	silent := slices.DeleteFunc(slices.Clone(c.voters), func(id core.NodeID) bool { return id == l.config.ID || l.hasHeard(id, since) })
	if 2*len(silent) >= len(c.voters) {
		l.warn(warning{slog.LevelWarn, "the change leaves no active majority", c.member}, "voters", c.voters, "silent", silent)
	}
}
