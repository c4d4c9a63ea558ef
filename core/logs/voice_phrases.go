package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// formatStart formats the start time of a leadership, with "at the latest" if it may have begun earlier.
func (v *voice) formatStart(r *leadership) string {
	if r.beganEarlier {
		return v.formatTime(r.began.At, r.began.Coarse) + " at the latest"
	}
	return v.formatTime(r.from, r.began.Coarse)
}

// refusalReason says why a member refused its vote, from the numbers in its line: a member only votes
// for a log that is at least as up to date as its own, and only once in a term.
func (v *voice) refusalReason(candidate, voter *member, f *fact.Fact) string {
	if f.Kind != fact.RefusedVote {
		for _, later := range factsBetween(candidate.facts, f.At, f.At+v.gracePeriod()) { // a later line may show the last entries of both Raft logs
			if later.Peer == voter.id && later.PeerLast.Newer(later.Last) && (later.Kind == fact.Voted || later.Kind == fact.RefusedVote) {
				f = &fact.Fact{Last: later.PeerLast, PeerLast: later.Last}
				break
			}
		}
	}
	switch {
	case f.Last.Term == f.PeerLast.Term && f.Last.Index > f.PeerLast.Index:
		return fmt.Sprintf(", because the log of %s ended at entry %d and that of %s at entry %d", candidate.name, f.PeerLast.Index, voter.name, f.Last.Index)
	case f.Last.Newer(f.PeerLast):
		return fmt.Sprintf(", because the last entry of %s was from term %d and that of %s from term %d", candidate.name, f.PeerLast.Term, voter.name, f.Last.Term)
	case f.Other != 0 && f.Other != candidate.id && v.byID[f.Other] != nil:
		return fmt.Sprintf(", because the vote of term %d had gone to %s", f.Term, v.byID[f.Other].name)
	}
	return ""
}

// rolePhrase returns "led" or "followed NAME" for a fact that firstLeaderFact returned.
func (v *voice) rolePhrase(f *fact.Fact) string {
	if f.Kind == fact.BecameLeader || f.Peer == f.Member {
		return "led"
	}
	return "followed " + v.byID[f.Peer].name
}

// missingNoun returns the noun that completes "the cluster had no ...". It is not always "leader", because
// a leader that is frozen or has lost its majority keeps its role for a while.
func missingNoun(g *leaderGap) string {
	switch g.cause {
	case causeNoQuorum:
		return "majority"
	case causeDisk, causePause:
		return "working leader"
	}
	return "leader"
}

// gapLength formats the length of a gap, as precisely as the logs allow.
func (v *voice) gapLength(g *leaderGap) string {
	isEmptyBound := (g.beganEarlier || g.endedEarlier) && g.length() < record.Millisecond
	if v.end == 0 || g.beganEarlier && g.endedEarlier || isEmptyBound {
		return unknownTime
	}
	if g.beganEarlier {
		return "at least " + formatDuration(g.length())
	}
	if g.hasUnknownStart() || g.endedEarlier {
		return "up to " + formatDuration(g.length())
	}
	if !g.coarse {
		return formatDuration(g.length())
	}
	low := g.length() / record.Second
	if low == 0 {
		return "up to 1 s"
	}
	return fmt.Sprintf("%d to %d s", low, low+1)
}

// requestNoun returns "write" or "read" if all requests are of that kind.
func requestNoun(requests []*fact.Fact) string {
	all := func(kinds ...fact.Kind) bool {
		return !slices.ContainsFunc(requests, func(f *fact.Fact) bool { return !slices.Contains(kinds, f.Kind) })
	}
	switch {
	case all(fact.FailedRead, fact.SlowFailedRead):
		return "read"
	case all(fact.FailedWrite):
		return "write"
	}
	return "request"
}
