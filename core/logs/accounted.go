package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// period is a time in which some kinds of warnings are to be expected.
type period struct{ from, to record.Time }

// periods may overlap until they are joined.
type periods []period

func (p periods) joined() (all periods) {
	slices.SortFunc(p, func(a, b period) int { return cmp.Compare(a.from, b.from) })
	for _, next := range p {
		if last := len(all) - 1; last >= 0 && next.from <= all[last].to {
			all[last].to = max(all[last].to, next.to)
		} else {
			all = append(all, next)
		}
	}
	return all
}

// have reports whether a moment is in one of the joined periods.
func (p periods) have(at record.Time) bool {
	i, _ := slices.BinarySearchFunc(p, at, func(e period, at record.Time) int { return cmp.Compare(e.to, at) })
	return i < len(p) && p[i].from <= at
}

// reasons say when a story tells of something that brings warnings with it. Member 0 stands for the cluster.
type reasons map[reason]periods

type reason struct {
	what state
	who  fact.ID
}

type state uint8

const (
	stateAway       state = iota // down, frozen or cut off
	stateChanging                // about to start for the first time, or just removed
	stateStopping                // on purpose
	stateSlowDisk                // in the middle of a slow write
	stateLeaderless              // the whole cluster
	stateNoQuorum                // the moment in which a leader steps down
	stateFailing                 // requests of clients
)

// startMax is how much later than the others a new member may start without that being trouble.
const startMax = record.Minute

// reasons collects the reasons for warnings. Probes and timeouts report late, so most last a little longer.
func (s *story) reasons() reasons {
	all := reasons{}
	add := func(what state, who fact.ID, from, to record.Time) {
		all[reason{what, who}] = append(all[reason{what, who}], period{from, to})
	}
	soon := s.soon()
	for _, a := range s.absences {
		add(stateAway, a.who.id, a.from-soon, a.to+soon)
		if a.signal != nil {
			add(stateStopping, a.who.id, a.signal.At, a.from)
		}
	}
	for _, l := range s.lonely {
		if s.alone(l)-l.from > s.patience {
			add(stateAway, l.who.id, l.from-soon, l.to+soon)
		}
	}
	for _, g := range s.gaps {
		add(stateLeaderless, 0, g.from-s.patience, g.to+soon)
		switch g.cause {
		case causeNoQuorum:
			add(stateNoQuorum, g.before.leader.id, g.proofs[0].At, g.proofs[0].At)
		case causePause, causeSilence:
			add(stateAway, g.before.leader.id, g.from-soon, max(g.to, g.from+g.stall)+soon)
		}
	}
	for _, o := range s.outages {
		add(stateFailing, 0, o.from, o.to)
	}
	for _, m := range s.members {
		if at, is := s.firstStart(m); is {
			add(stateChanging, m.id, at-startMax, at+soon)
		}
	}
	for _, f := range s.facts {
		switch {
		case f.Kind == fact.SlowDisk && f.Member != 0 && f.At > f.Took:
			add(stateSlowDisk, f.Member, f.At-f.Took, f.At+soon)
		case f.Kind == fact.RemovedMember && f.Peer != 0 && s.removed(s.byID[f.Peer]):
			add(stateChanging, f.Peer, f.At-soon, f.At+soon)
		}
	}
	for key, p := range all {
		all[key] = p.joined()
	}
	return all
}

// firstStart returns when a new member started, if it then found the others.
func (s *story) firstStart(m *member) (at record.Time, is bool) {
	if i := slices.IndexFunc(m.own, isFirstStart); i >= 0 {
		return m.own[i].At, s.foundLeader(m, m.own[i].At) != nil
	}
	i := slices.IndexFunc(m.complaints, isContact)
	if m.logged || i < 0 {
		return 0, false
	}
	at = m.complaints[i].At
	return at, slices.ContainsFunc(between(s.facts, at-startMax, at), isFirstStart)
}

func isFirstStart(f *fact.Fact) bool { return f.Kind == fact.Started && f.Term == 0 }

// explain reports whether the story tells of the reason for a line, which was written at a moment.
func (r reasons) explain(f *fact.Fact, at record.Time) bool {
	is := func(what state, who fact.ID) bool { return r[reason{what, who}].have(at) }
	switch f.Kind {
	case fact.BrokeOff, fact.PeerInactive, fact.Unreachable, fact.AboutPeer:
		return is(stateAway, f.Peer) || is(stateAway, f.Member) || is(stateChanging, f.Peer)
	case fact.Stopping:
		return is(stateStopping, f.Member)
	case fact.Leaderless, fact.SlowRequest, fact.SlowAnswer, fact.LateHeartbeat:
		return is(stateLeaderless, 0) || is(stateAway, f.Member) || is(stateSlowDisk, f.Member)
	case fact.SlowDisk:
		return is(stateSlowDisk, f.Member)
	case fact.FailedRequest, fact.FailedRead, fact.FailedWrite, fact.BrokenRead:
		return is(stateFailing, 0)
	case fact.LostQuorum:
		return is(stateNoQuorum, f.Member)
	case fact.ClockDiffers:
		return f.Member != 0 && f.Peer != 0 // The summary tells of it.
	}
	return f.Kind == fact.Alarm
}

// hiccupsMax is how many slightly slow requests, and how many slightly late heartbeats, are harmless at once: every cluster has
// some. Each minute allows one more.
const hiccupsMax = 10

// fewEnough reports whether hiccups are harmless in every stretch of time. A quiet day must not excuse a burst.
func fewEnough(hiccups []*fact.Fact) bool {
	slices.SortStableFunc(hiccups, func(a, b *fact.Fact) int { return cmp.Compare(a.At, b.At) })
	var backlog, last record.Time // Each hiccup adds a minute to the backlog, which drains as time passes.
	for _, f := range hiccups {
		backlog = max(backlog-(f.At-last), 0) + record.Time(f.Count)*record.Minute
		if last = f.At; backlog > hiccupsMax*record.Minute {
			return false
		}
	}
	return true
}

// unaccounted returns the worrying lines that the story does not explain and that are not harmless.
func (s *story) unaccounted() (rest []*fact.Fact) {
	reasons := s.reasons()
	var slowRequests, lateHeartbeats []*fact.Fact
	for _, f := range slices.Concat(s.facts, s.asides) {
		at := f.At
		if m := s.byID[f.Member]; m != nil && f.Kind.IsAside() {
			at -= m.ahead // alignClocks corrects only the others
		}
		switch {
		case f.Remark == 0 || reasons.explain(f, at):
		case f.Kind == fact.LateHeartbeat && f.Took < s.patience/2:
			lateHeartbeats = append(lateHeartbeats, f)
		case (f.Kind == fact.SlowRequest || f.Kind == fact.SlowAnswer) && f.Took < record.Second:
			slowRequests = append(slowRequests, f)
		default:
			rest = append(rest, f)
		}
	}
	for _, hiccups := range [][]*fact.Fact{slowRequests, lateHeartbeats} {
		if len(s.reigns) == 0 || !fewEnough(hiccups) {
			rest = append(rest, hiccups...)
		}
	}
	return rest
}
