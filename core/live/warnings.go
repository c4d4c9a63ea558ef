package live

import (
	"log/slog"
	"maps"
	"slices"
	"time"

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
	switch voters := l.core.Membership().Voters; {
	case !isOverdue:
	case len(l.roster.awaited) > 0:
		const message = "no leader: a new cluster forms only after all its initial members have started and can reach each other"
		l.warn(warning{level: slog.LevelWarn, message: message}, "waiting_for", slices.Clone(l.roster.awaited))
	case slices.Contains(voters, l.config.ID):
		l.warn(warning{level: slog.LevelWarn, message: "no leader: a majority of the voters may be down or cut off, or this node was removed"}, "voters", voters)
	}
}
