package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// absence is a period in which a member was down or unreachable.
type absence struct {
	member   *member
	from, to record.Time
	ending   ending

	returned     bool // the member came back before the end of the logs
	endedEarlier bool // no log covers the return, so the member came back at some time before to
	seenBreak    bool // a peer logged the moment at which its connection broke

	exit       *fact.Fact // the member's own line about its end; nil if it has none
	last       *fact.Fact // the last fact in the member's own log; nil if that log does not cover the stop
	disconnect *fact.Fact // the first line in which a peer reports a broken connection to the member
	fault      *fact.Fact // the line that best shows the kind of failure
	lastSign   *fact.Fact // the last line in which a peer misses the member
	contact    *fact.Fact // the line in which a peer hears from the member again
}

// ending is how an absence came about.
type ending uint8

const (
	endUnknown      ending = iota // the process ended, but no line shows how
	endSignal                     // it was told to stop
	endError                      // it ended with an error
	endFailedStart                // it ended with an error before its raft node ran
	endRemoval                    // it shut down because the member had just been removed
	endClosing                    // it logged that it shuts down, but not why
	endOrderly                    // its peers saw it close its connections in good order
	endSudden                     // it ended without shutting down
	endSilence                    // connections only timed out, so it may have been cut off, frozen or powered off
	endNeverReached               // like endSilence, and no line shows the member running before
	endNeverRan                   // its host refused connections, and no line shows the member running before
)

// failed reports whether the process ended with an error.
func (a *absence) failed() bool { return a.ending == endError || a.ending == endFailedStart }

// timedOut reports whether connections only timed out, so that the process may have gone on.
func (a *absence) timedOut() bool { return a.ending == endSilence || a.ending == endNeverReached }

// unseen reports whether the member may never have run.
func (a *absence) unseen() bool { return a.ending == endNeverReached || a.ending == endNeverRan }

// isGraceful reports whether the process shut down in good order, as it does when it is told to.
func (a *absence) isGraceful() bool {
	return slices.Contains([]ending{endSignal, endRemoval, endClosing, endOrderly}, a.ending)
}

// isUnaccounted reports whether a process ended, and its log does not say why.
func (a *absence) isUnaccounted() bool {
	return slices.Contains([]ending{endUnknown, endRemoval, endClosing, endOrderly, endSudden}, a.ending)
}

// hasUnknownStart reports whether the start of the absence is unknown. The logs then only show that the
// process ended some time after its last line.
func (a *absence) hasUnknownStart() bool { return a.disconnect == nil && a.exit == nil }

// beganEarlier reports whether the absence began at some unknown time before from: its first sign is not a
// connection that breaks, but an attempt to use one.
func (a *absence) beganEarlier() bool { return a.disconnect != nil && !a.seenBreak && a.exit == nil }

// stopEvidence returns the line that best shows that the process ended.
func (a *absence) stopEvidence() *fact.Fact { return cmp.Or(a.exit, a.disconnect, a.last) }

// provenEnd returns the time until which the member was away for certain.
func (a *absence) provenEnd() record.Time {
	switch {
	case !a.endedEarlier:
		return a.to
	case a.lastSign != nil:
		return max(a.from, a.lastSign.At)
	}
	return a.from
}

// hostWasUp reports whether the member's host stayed up after the process ended, which refused connections
// prove.
func (a *absence) hostWasUp() bool {
	return a.fault != nil && a.fault.Fault == fact.FaultRefused && a.disconnect.Fault != fact.FaultTimeout
}

// ownClusterStartDuring returns the line in which an absent member started in a cluster of its own, or nil.
func (an *analysis) ownClusterStartDuring(a *absence) *fact.Fact {
	for _, f := range an.reader.ownClusterStarts[a.member.id] {
		if f.At >= a.from && (f.At <= a.to || !a.returned) {
			return f
		}
	}
	return nil
}

// logBeginsWithRestart reports whether a member's log begins with a restart, as opposed to the member's very first
// start.
func (an *analysis) logBeginsWithRestart(m *member) bool {
	for _, f := range m.facts {
		if f.Kind == fact.Started {
			return f.Term > 0 && f.At-m.processes[0].from < record.Minute
		}
	}
	return false
}

func (an *analysis) absencesStartingIn(from, to record.Time) []*absence {
	return sliceBetween(an.absences, from, to, func(a *absence) record.Time { return a.from })
}

// absenceAt returns the absence of a member at a time, or nil.
func (an *analysis) absenceAt(m *member, at record.Time) *absence {
	for _, a := range an.absences {
		if a.member == m && a.from <= at && (at < a.to || !a.returned) {
			return a
		}
	}
	return nil
}

// neverJoined reports whether an absence is that of a member that the logs show being added, but never running.
func (an *analysis) neverJoined(a *absence) bool {
	return a.unseen() && !a.returned && !a.member.hasLog && an.wasAddedBetween(a.member, an.start, a.from)
}

// absentVoters returns the absences of voters at a time.
func (an *analysis) absentVoters(at record.Time) (absent []*absence) {
	now := an.membershipAt(at)
	for _, a := range an.absences {
		if a.from <= at && (at < a.provenEnd() || !a.returned) && slices.Contains(now.voters, a.member.id) {
			absent = append(absent, a)
		}
	}
	return absent
}

// lastAbsences returns the last absence of each member that had one and that still belongs to the cluster.
func (an *analysis) lastAbsences() (all []*absence) {
	last := map[*member]*absence{}
	for _, a := range an.absences {
		last[a.member] = a
	}
	for _, m := range an.members {
		if a := last[m]; a != nil && !an.wasRemoved(m) {
			all = append(all, a)
		}
	}
	return all
}

// missingMembers returns the members that are down or out of reach when the logs end.
func (an *analysis) missingMembers() (all []*member) {
	for _, a := range an.lastAbsences() {
		if !a.returned && !slices.Contains(an.shutdown, a) {
			all = append(all, a.member)
		}
	}
	return all
}

// rejoinFact returns the line that shows a member back in the cluster after an absence, or nil.
func (an *analysis) rejoinFact(a *absence) *fact.Fact {
	f := an.firstLeaderFact(a.member, a.to)
	if f == nil || slices.ContainsFunc(an.absencesStartingIn(a.to, f.At), func(next *absence) bool { return next != a && next.member == a.member }) {
		return a.contact
	}
	return f
}

// firstLeaderFact returns the first line after the given time in which a member becomes leader or learns of
// one, or nil.
func (an *analysis) firstLeaderFact(m *member, after record.Time) *fact.Fact {
	for _, f := range factsBetween(m.facts, after, an.end) {
		if f.ShowsLeader() {
			return f
		}
	}
	return nil
}

// isPlanned reports whether a member shut down in good order, and then came back, was removed, or ended the logs.
func (an *analysis) isPlanned(a *absence) bool {
	switch {
	case a.returned && a.ending == endSignal:
		return true
	case a.returned && a.isGraceful(): // Only its peers' logs can show a restart loop then.
		return !an.isRepeated(a)
	case slices.Contains(an.shutdown, a):
		return true
	}
	wasVoter := slices.Contains(an.membershipAt(a.from).voters, a.member.id)
	return an.wasRemoved(a.member) && (a.isGraceful() || !wasVoter)
}
