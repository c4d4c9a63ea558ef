package wording

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// FormatStart formats the start time of a leadership, with "at the latest" if it may have begun earlier.
func (v *Voice) FormatStart(r *analysis.Leadership) string {
	if r.BeganEarlier {
		return v.FormatTime(r.Began.At, r.Began.Coarse) + " at the latest"
	}
	return v.FormatTime(r.From, r.Began.Coarse)
}

// RefusalReason returns a clause (", because ...") that says why voter refused to vote for candidate, or "" if the logs
// don't show it. It uses the numbers in the line f: a member only votes for a log that is at least as up to date as its
// own, and only once in a term.
func (v *Voice) RefusalReason(candidate, voter *analysis.Member, f *fact.Fact) string {
	if f.Kind != fact.RefusedVote {
		for _, later := range analysis.FactsBetween(candidate.Facts, f.At, f.At+v.Cluster.GracePeriod()) { // a later line may show the last entries of both Raft logs
			if later.Peer == voter.ID && later.PeerLast.Newer(later.Last) && (later.Kind == fact.Voted || later.Kind == fact.RefusedVote) {
				f = &fact.Fact{Last: later.PeerLast, PeerLast: later.Last}
				break
			}
		}
	}
	switch {
	case f.Last.Term == f.PeerLast.Term && f.Last.Index > f.PeerLast.Index:
		return fmt.Sprintf(", because %s's Raft log ended at entry %d, while %s's ended at entry %d", candidate.Name, f.PeerLast.Index, voter.Name, f.Last.Index)
	case f.Last.Newer(f.PeerLast):
		return fmt.Sprintf(", because %s's last Raft entry was from term %d, while %s's was from term %d", candidate.Name, f.PeerLast.Term, voter.Name, f.Last.Term)
	case f.Other != 0 && f.Other != candidate.ID && v.Cluster.ByID[f.Other] != nil:
		return fmt.Sprintf(", because the vote in term %d had already gone to %s", f.Term, v.Cluster.ByID[f.Other].Name)
	}
	return ""
}

// RolePhrase returns "was the leader" or "followed NAME" for a fact that FirstLeaderFact returned.
func (v *Voice) RolePhrase(f *fact.Fact) string {
	if f.Kind == fact.BecameLeader || f.Peer == f.Member {
		return "was the leader"
	}
	return "followed " + v.Cluster.ByID[f.Peer].Name
}

// MissingNoun returns the noun that completes "the cluster had no ...". It is not always "leader", because
// a leader that is frozen or has lost its majority keeps its role for a while.
func MissingNoun(g *analysis.LeaderGap) string {
	switch g.Cause {
	case analysis.CauseNoQuorum:
		return "quorum"
	case analysis.CauseDisk, analysis.CausePause:
		return "working leader"
	}
	return "leader"
}

// GapLength formats the length of a gap, as precisely as the logs allow.
func (v *Voice) GapLength(g *analysis.LeaderGap) string {
	isEmptyBound := (g.BeganEarlier || g.EndedEarlier) && g.Length() < record.Millisecond
	if v.Cluster.End == 0 || g.BeganEarlier && g.EndedEarlier || isEmptyBound {
		return UnknownTime
	}
	if g.BeganEarlier {
		return "at least " + FormatDuration(g.Length())
	}
	if g.HasUnknownStart() || g.EndedEarlier {
		return "up to " + FormatDuration(g.Length())
	}
	if !g.Coarse {
		return FormatDuration(g.Length())
	}
	low := g.Length() / record.Second
	if low == 0 {
		return "up to 1 s"
	}
	return fmt.Sprintf("%d to %d s", low, low+1)
}

// RequestNoun returns "write" or "read" if all requests are of that kind, and otherwise "request".
func RequestNoun(requests []*fact.Fact) string {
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
