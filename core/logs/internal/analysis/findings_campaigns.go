package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// addQuorumBreakingAddition adds a finding with the *Addition if a new voter cost the majority.
func addQuorumBreakingAddition(an *Cluster) {
	if a := an.addition; a != nil {
		found := &Finding{ID: IDAddedMember, Rank: cause.NoMajority, At: a.Added.At, Over: a.Repaired != nil, Details: a}
		found.Members, found.Lines = []*Member{an.ByID[a.Added.Peer]}, []*fact.Fact{a.Added, a.Loss}
		addFinding(an, found)
	}
}

// addCampaigns adds a finding with a *Campaign for each failed campaign. If a known cause, such as a bad certificate,
// keeps the members from connecting, the finding is marked as a consequence of that cause.
func addCampaigns(an *Cluster) {
	obstacle := an.FirstOngoing((*Finding).IsObstacle)
	covered := map[fact.ID]periods{}
	for _, c := range an.Campaigns {
		g := an.GapAt(c.Attempts[len(c.Attempts)-1].At)
		isolated := slices.ContainsFunc(an.Leaderless, func(l *LeaderlessPeriod) bool {
			return l.Member == c.Member && l.From <= c.To && l.To >= c.From && an.IsIsolation(l)
		})
		if c.Ended && (g != nil || isolated) {
			continue // The report of the gap or the isolation covers this campaign.
		}
		found := &Finding{ID: IDNoMajority, Rank: cause.NoMajority, At: c.From, Over: c.Ended, Members: []*Member{c.Member}, Details: c}
		covered[c.Member.ID] = append(covered[c.Member.ID], period{c.From - an.GracePeriod(), c.To + an.GracePeriod()}).merged()
		if g == nil && othersHadLeader(an, c) {
			found.ID, found.Rank = idMemberCutOff, cause.Degraded
		}
		switch {
		case c.Ended:
		case obstacle != nil && !slices.ContainsFunc(c.Silences, func(s Silence) bool { return s.Reason().IsAbsence() }):
			known := obstacle.Details.(*KnownCause)
			found.isConsequence, known.Blocked = true, append(known.Blocked, c)
		case an.addition != nil && an.addition.Repaired == nil, g != nil && len(g.Decisive) > 0, an.CannotRun(c.Member):
			found.isConsequence = true
		}
		addFinding(an, found)
	}
	// A finding that only says that peers are unreachable adds nothing if the campaigns cover all its lines.
	isUncovered := func(l *fact.Fact) bool { return l.Peer == 0 || !covered[l.Member].contain(an.TimeOf(l)) }
	for _, f := range an.Findings {
		if f.Row != nil && f.Row.Peers == cause.Silent && !slices.ContainsFunc(f.Lines, isUncovered) {
			f.isConsequence, f.Details.(*KnownCause).CoveredByCampaigns = true, true
		}
	}
}

// othersHadLeader reports whether another member led while one campaigned.
func othersHadLeader(an *Cluster, c *Campaign) bool {
	r := an.LeaderAt(c.To)
	if r == nil || r.Leader == c.Member {
		return false
	}
	endedCampaign := c.Ended && r.From >= c.Attempts[len(c.Attempts)-1].At-an.ElectionTimeout
	return !endedCampaign && (r.Leader.HasLog || r.From > c.From) && (c.Ended || an.Final != nil)
}

// IgnoredCandidate marks a finding whose lines show a member ignoring vote requests because it still has a leader.
type IgnoredCandidate struct{}

// addIgnoredCandidates adds a finding with an IgnoredCandidate if a member whose log is missing keeps requesting votes
// from members that still have a leader.
func addIgnoredCandidates(an *Cluster) {
	asked := map[fact.ID][]*fact.Fact{}
	for _, f := range an.Facts {
		if f.Kind == fact.IgnoredVoteRequest && f.Member != 0 && !an.ByID[f.Peer].HasLog {
			asked[f.Peer] = append(asked[f.Peer], f)
		}
	}
	for _, m := range an.Members {
		lines := asked[m.ID]
		if len(lines) < 3 || len(an.Findings) > 0 {
			continue
		}
		first, last := lines[0], lines[len(lines)-1]
		if last.At-first.At < an.silenceMax() { // Old requests can arrive late, and all at once.
			continue
		}
		found := &Finding{ID: idMemberCutOff, Rank: cause.Degraded, At: first.At, Lines: lines, Details: IgnoredCandidate{}}
		found.Over, found.Members = an.End-last.At > campaignPauseMax, []*Member{m}
		addFinding(an, found)
	}
}

// skippedTermsMin is how far a candidate's term must be above that of its last entry to show more than a few split votes.
const skippedTermsMin = 10

// addSkippedTerms adds a finding if the first vote request shows that many elections failed before the logs begin.
// Every new leader appends an entry, so a candidate whose last entry is many terms old has followed no leader in those
// terms.
func addSkippedTerms(an *Cluster) {
	i := slices.IndexFunc(an.Facts, func(f *fact.Fact) bool { return f.Kind == fact.AskedForVote })
	if i < 0 || len(an.Findings) > 0 {
		return
	}
	if f := an.Facts[i]; f.Last.Term > 0 && f.Term >= f.Last.Term+skippedTermsMin {
		addFinding(an, &Finding{ID: IDTermsSkipped, Rank: cause.Symptom, At: f.At, Lines: []*fact.Fact{f}})
	}
}
