package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Absence is a period in which a member was down or unreachable.
type Absence struct {
	Member   *Member
	From, To record.Time
	Ending   ending

	Returned     bool // the member came back before the end of the logs
	EndedEarlier bool // no log covers the return, so the member came back at some time before To
	seenBreak    bool // a peer logged the moment at which its connection broke

	Exit           *fact.Fact // the line in which the member logged its exit; nil if there is none
	Last           *fact.Fact // the last fact in the member's own log; nil if that log does not cover the stop
	Disconnect     *fact.Fact // the first line in which a peer reports a broken connection to the member
	Fault          *fact.Fact // the line that best shows the kind of failure
	lastLossReport *fact.Fact // the last line in which a peer fails to reach the member
	Contact        *fact.Fact // the line in which a peer hears from the member again
}

// ending says how the member's process ended, or why the member was unreachable.
type ending uint8

const (
	EndUnknown      ending = iota // the process ended, but no line shows how
	EndSignal                     // it was told to stop
	EndError                      // it ended with an error
	EndFailedStart                // it ended with an error before its raft node ran
	EndRemoval                    // it shut down because the member had just been removed
	EndClosing                    // it logged that it shuts down, but not why
	EndOrderly                    // its peers saw it close its connections gracefully
	EndSudden                     // it ended without shutting down
	EndSilence                    // connections only timed out, so it may have been cut off, frozen or powered off
	EndNeverReached               // like EndSilence, and no line shows the member running before
	EndNeverRan                   // its host refused connections, and no line shows the member running before
)

// Failed reports whether the process ended with an error.
func (a *Absence) Failed() bool { return a.Ending == EndError || a.Ending == EndFailedStart }

// TimedOut reports whether connections only timed out, so that the process may still have been running.
func (a *Absence) TimedOut() bool { return a.Ending == EndSilence || a.Ending == EndNeverReached }

// Unseen reports whether the member may never have run.
func (a *Absence) Unseen() bool { return a.Ending == EndNeverReached || a.Ending == EndNeverRan }

// IsGraceful reports whether the process shut down gracefully.
func (a *Absence) IsGraceful() bool {
	return slices.Contains([]ending{EndSignal, EndRemoval, EndClosing, EndOrderly}, a.Ending)
}

// IsUnaccounted reports whether a process ended, and its log does not say why.
func (a *Absence) IsUnaccounted() bool {
	return slices.Contains([]ending{EndUnknown, EndRemoval, EndClosing, EndOrderly, EndSudden}, a.Ending)
}

// HasUnknownStart reports whether the start of the absence is unknown. The logs then only show that the
// process ended some time after its last line.
func (a *Absence) HasUnknownStart() bool { return a.Disconnect == nil && a.Exit == nil }

// BeganEarlier reports whether the absence began at some unknown time before From: no peer logged the moment at which
// its connection broke, only a later attempt that failed.
func (a *Absence) BeganEarlier() bool { return a.Disconnect != nil && !a.seenBreak && a.Exit == nil }

// StopEvidence returns the line that best shows that the process ended.
func (a *Absence) StopEvidence() *fact.Fact { return cmp.Or(a.Exit, a.Disconnect, a.Last) }

// provenEnd returns the time until which the member was certainly absent.
func (a *Absence) provenEnd() record.Time {
	switch {
	case !a.EndedEarlier:
		return a.To
	case a.lastLossReport != nil:
		return max(a.From, a.lastLossReport.At)
	}
	return a.From
}

// HostWasUp reports whether the member's host stayed up after the process ended, which refused connections
// prove.
func (a *Absence) HostWasUp() bool {
	return a.Fault != nil && a.Fault.Fault == fact.FaultRefused && a.Disconnect.Fault != fact.FaultTimeout
}

// OwnClusterStartDuring returns the line in which an absent member started in a cluster of its own, or nil.
func (an *Cluster) OwnClusterStartDuring(a *Absence) *fact.Fact {
	return First(an.Logs.OwnClusterStarts[a.Member.ID], func(f *fact.Fact) bool { return f.At >= a.From && (f.At <= a.To || !a.Returned) })
}

func (an *Cluster) AbsencesStartingIn(from, to record.Time) []*Absence {
	return sliceBetween(an.Absences, from, to, func(a *Absence) record.Time { return a.From })
}

// absenceAt returns the absence of a member at a time, or nil.
func absenceAt(an *Cluster, m *Member, at record.Time) *Absence {
	return First(an.Absences, func(a *Absence) bool { return a.Member == m && a.From <= at && (at < a.To || !a.Returned) })
}

// NeverJoined reports whether an absence is that of a member that the logs show being added, but never running.
func (an *Cluster) NeverJoined(a *Absence) bool {
	return a.Unseen() && !a.Returned && !a.Member.HasLog && wasAddedBetween(an, a.Member, an.Start, a.From)
}

// absentVoters returns the absences of voters at a time.
func absentVoters(an *Cluster, at record.Time) []*Absence {
	now := an.MembershipAt(at)
	return Filter(an.Absences, func(a *Absence) bool {
		return a.From <= at && (at < a.provenEnd() || !a.Returned) && slices.Contains(now.Voters, a.Member.ID)
	})
}

// LastAbsences returns the last absence of each member that had one and that still belongs to the cluster.
func (an *Cluster) LastAbsences() (all []*Absence) {
	last := map[*Member]*Absence{}
	for _, a := range an.Absences {
		last[a.Member] = a
	}
	for _, m := range an.Members {
		if a := last[m]; a != nil && !an.WasRemoved(m) {
			all = append(all, a)
		}
	}
	return all
}

// MissingMembers returns the members that are down or out of reach when the logs end.
func (an *Cluster) MissingMembers() []*Member {
	open := Filter(an.LastAbsences(), func(a *Absence) bool { return !a.Returned && !slices.Contains(an.Shutdown, a) })
	return Map(open, func(a *Absence) *Member { return a.Member })
}

// RejoinFact returns the line that shows a member back in the cluster after an absence, or nil.
func (an *Cluster) RejoinFact(a *Absence) *fact.Fact {
	f := an.FirstLeaderFact(a.Member, a.To)
	if f == nil || slices.ContainsFunc(an.AbsencesStartingIn(a.To, f.At), func(next *Absence) bool { return next != a && next.Member == a.Member }) {
		return a.Contact
	}
	return f
}

// FirstLeaderFact returns the first line after the given time in which a member becomes leader or learns of
// one, or nil.
func (an *Cluster) FirstLeaderFact(m *Member, after record.Time) *fact.Fact {
	return First(FactsBetween(m.Facts, after, an.End), (*fact.Fact).ShowsLeader)
}

// IsPlanned reports whether an absence looks intended: a graceful restart, a part of the shutdown at the end of the
// logs, or the stop of a member that was removed.
func (an *Cluster) IsPlanned(a *Absence) bool {
	switch {
	case a.Returned && a.Ending == EndSignal:
		return true
	case a.Returned && a.IsGraceful(): // Without a logged signal, only the peers' logs may reveal a restart loop.
		return !isInRestartLoop(an, a)
	case slices.Contains(an.Shutdown, a):
		return true
	}
	wasVoter := slices.Contains(an.MembershipAt(a.From).Voters, a.Member.ID)
	return an.WasRemoved(a.Member) && (a.IsGraceful() || !wasVoter)
}
