package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// period is an interval of time, including both ends.
type period struct{ from, to record.Time }

// periods is a list of intervals. They may overlap until merged has been called.
type periods []period

func (p periods) merged() (all periods) {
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

// contain reports whether a time is in one of the periods, which must be merged.
func (p periods) contain(at record.Time) bool {
	i, _ := slices.BinarySearchFunc(p, at, func(e period, at record.Time) int { return cmp.Compare(e.to, at) })
	return i < len(p) && p[i].from <= at
}

// explanations maps each incident that can explain warnings to the periods in which it applied. Incidents that affect
// the whole cluster have member 0.
type explanations map[explanation]periods

type explanation struct {
	kind   explanationKind
	member fact.ID
}

type explanationKind uint8

const (
	knownAbsence      explanationKind = iota // the member is down, frozen or cut off
	knownMemberChange                        // the member is about to start for the first time, or has just been removed
	knownStart                               // the member has just started, and still reads the list of its peers from its disk
	knownShutdown                            // the member is shutting down after a stop signal
	knownSnapshot                            // the member has just got a snapshot
	knownSlowDisk                            // the member is waiting for a slow disk write
	knownStall                               // the member has lost its leadership over a slow disk write
	knownLeaderless                          // the whole cluster has no leader
	knownQuorumLoss                          // the member steps down as leader because it has lost its quorum
	knownOutage                              // clients' requests fail
)

// startDelayMax is how much later than its peers a new member may start before the warnings about it count
// as a problem.
const startDelayMax = record.Minute

// gatherExplanations collects the explanations for warnings. Probes and timeouts report late, so most periods are
// extended a little.
func gatherExplanations(an *Cluster) explanations {
	all := explanations{}
	add := func(kind explanationKind, id fact.ID, from, to record.Time) {
		all[explanation{kind, id}] = append(all[explanation{kind, id}], period{from, to})
	}
	grace := an.GracePeriod()
	for _, a := range an.Absences {
		to := a.To + grace
		// If the member's last process has a new peer URL, connections to it fail for that reason, not the absence.
		if m := a.Member; m.hasMoved {
			to = min(to, m.Processes[len(m.Processes)-1].From)
		}
		add(knownAbsence, a.Member.ID, a.From-grace, to)
		if a.Ending == EndSignal {
			add(knownShutdown, a.Member.ID, a.Exit.At, a.From)
		}
	}
	for _, l := range an.Leaderless {
		if an.IsIsolation(l) {
			add(knownAbsence, l.Member.ID, l.From-grace, l.To+grace)
		}
	}
	for _, g := range an.Gaps {
		add(knownLeaderless, 0, g.From-an.ElectionTimeout, g.To+grace)
		switch g.Cause {
		case CauseNoQuorum:
			add(knownQuorumLoss, g.Before.Leader.ID, g.Evidence[0].At, g.Evidence[0].At)
		case CauseDisk:
			add(knownStall, g.Before.Leader.ID, an.Start, an.End)
		case CausePause, CauseUnreachable:
			add(knownAbsence, g.Before.Leader.ID, g.From-grace, max(g.To, g.From+g.Stall)+grace)
		}
	}
	for _, f := range an.pauses {
		add(knownAbsence, f.Member, f.At-grace, f.At+grace)
	}
	for _, o := range an.Outages {
		add(knownOutage, 0, o.From, o.To)
	}
	for _, m := range an.Members {
		if m.isNew {
			add(knownMemberChange, m.ID, m.joined-startDelayMax, m.joined+grace)
		}
	}
	for _, f := range an.Facts {
		switch {
		case f.Kind == fact.SlowDisk && f.Member != 0 && f.At > f.Took:
			add(knownSlowDisk, f.Member, f.At-f.Took, f.At+grace)
		case f.Kind == fact.Started:
			add(knownStart, f.Member, f.At, f.At+startupMax)
		case f.Kind == fact.RestoredSnapshot: // The member then replaces all its connections.
			add(knownSnapshot, f.Member, f.At, f.At+grace)
		case f.Kind == fact.RemovedMember && f.Peer != 0 && an.WasRemoved(an.ByID[f.Peer]):
			add(knownMemberChange, f.Peer, f.At-grace, f.At+grace)
		}
	}
	for key, p := range all {
		all[key] = p.merged()
	}
	return all
}

// explain reports whether an incident accounts for a line that was written at the given time.
func (r explanations) explain(f *fact.Fact, at record.Time) bool {
	is := func(kind explanationKind, id fact.ID) bool { return r[explanation{kind, id}].contain(at) }
	switch f.Kind {
	case fact.Disconnected, fact.PeerInactive, fact.Unreachable, fact.PeerSymptom:
		closed := f.Fault == fact.FaultNone || f.Fault == fact.FaultEnded || f.Fault == fact.FaultCancelled || f.Fault == fact.FaultUnknown
		atEitherEnd := func(kind explanationKind) bool { return is(kind, f.Member) || is(kind, f.Peer) }
		isUnknown := f.Fault == fact.FaultUnknown || f.Sign > 0 && f.Cause().ID == cause.PeerUnknown
		isPassing := closed && atEitherEnd(knownSnapshot) || isUnknown && atEitherEnd(knownStart)
		return atEitherEnd(knownAbsence) || is(knownMemberChange, f.Peer) || isPassing
	case fact.StopSymptom, fact.Signal:
		return is(knownShutdown, f.Member)
	case fact.LeaderlessSymptom, fact.SlowRequest, fact.SlowResponse, fact.LateHeartbeat:
		return is(knownLeaderless, 0) || is(knownAbsence, f.Member) || is(knownSlowDisk, f.Member)
	case fact.SlowDisk:
		return is(knownStall, f.Member)
	case fact.FailedRequest, fact.FailedRead, fact.FailedWrite, fact.SlowFailedRead:
		return is(knownOutage, 0)
	case fact.LostQuorum:
		return is(knownQuorumLoss, f.Member) || is(knownShutdown, f.Member)
	}
	return false
}

// minorWarningBurstMax is the largest burst of slightly slow requests, or of slightly late heartbeats, that
// still counts as harmless. It is the capacity of the leaky bucket in isBelowRateLimit, which drains by one
// warning a minute.
const minorWarningBurstMax = 10

// isBelowRateLimit reports whether minor warnings stay below a harmless rate throughout. It uses a leaky
// bucket, because an average would let a quiet day hide a burst.
func isBelowRateLimit(warnings []*fact.Fact) bool {
	slices.SortStableFunc(warnings, func(a, b *fact.Fact) int { return cmp.Compare(a.At, b.At) })
	var backlog, last record.Time // Each warning adds a minute to the backlog, which drains as time passes.
	for _, f := range warnings {
		backlog = max(backlog-(f.At-last), 0) + record.Time(f.Count)*record.Minute
		if last = f.At; backlog > minorWarningBurstMax*record.Minute {
			return false
		}
	}
	return true
}

// unexplainedFacts returns the warnings that are neither harmless nor explained by an incident.
func unexplainedFacts(an *Cluster) (rest []*fact.Fact) {
	causes := gatherExplanations(an)
	var slowRequests, lateHeartbeats []*fact.Fact
	for _, f := range slices.Concat(an.Facts, an.secondary) {
		switch {
		case isPartOfRemoval(an, f):
		case f.Template == 0 && f.Sign > 0:
			rest = append(rest, f)
		case f.Template == 0 || causes.explain(f, an.TimeOf(f)):
		case f.Kind == fact.LateHeartbeat && f.Took < an.StallMin():
			lateHeartbeats = append(lateHeartbeats, f)
		case (f.Kind == fact.SlowRequest || f.Kind == fact.SlowResponse) && f.Took < record.Second:
			slowRequests = append(slowRequests, f)
		default:
			rest = append(rest, f)
		}
	}
	for _, warnings := range [][]*fact.Fact{slowRequests, lateHeartbeats} {
		if len(an.Leaderships) == 0 || !isBelowRateLimit(warnings) {
			rest = append(rest, warnings...)
		}
	}
	return rest
}
