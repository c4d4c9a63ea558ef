package logs

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// addCostlyAddition adds a finding with the *addition if a new voter cost the majority.
func (d *diagnosis) addCostlyAddition() {
	if a := d.addition; a != nil {
		found := &finding{id: idAddedMember, rank: cause.NoMajority, at: a.added.At, over: a.repaired != nil, details: a}
		found.members, found.lines = []*member{d.byID[a.added.Peer]}, []*fact.Fact{a.added, a.loss}
		d.addFinding(found)
	}
}

// addCampaigns adds a finding with the *campaign for each one in vain. If a known cause keeps the members apart, it accounts for them.
func (d *diagnosis) addCampaigns() {
	obstacle := d.current((*finding).isObstacle)
	told := map[fact.ID]periods{}
	for _, c := range d.campaigns {
		g := d.gapAt(c.attempts[len(c.attempts)-1].At)
		isolated := slices.ContainsFunc(d.leaderless, func(l *leaderlessPeriod) bool {
			return l.member == c.member && l.from <= c.to && l.to >= c.from && d.isIsolation(l)
		})
		if c.ended && (g != nil || isolated) {
			continue // The incident of the lost leader tells of it.
		}
		found := &finding{id: idNoMajority, rank: cause.NoMajority, at: c.from, over: c.ended, members: []*member{c.member}, details: c}
		told[c.member.id] = append(told[c.member.id], period{c.from - d.gracePeriod(), c.to + d.gracePeriod()}).merged()
		if g == nil && d.othersHadLeader(c) {
			found.id, found.rank = idMemberCutOff, cause.Degraded
		}
		switch {
		case c.ended:
		case obstacle != nil && !slices.ContainsFunc(c.silences, func(s silence) bool { return s.reason().isAbsence() }):
			known := obstacle.details.(*knownCause)
			found.follows, known.blocked = true, append(known.blocked, c)
		case d.addition != nil && d.addition.repaired == nil, g != nil && len(g.decisive) > 0, d.cannotRun(c.member):
			found.follows = true
		}
		d.addFinding(found)
	}
	isUntold := func(l *fact.Fact) bool { return l.Peer == 0 || !told[l.Member].contain(d.timeOf(l)) }
	for _, f := range d.findings {
		if f.row != nil && f.row.Peers == cause.Silent && !slices.ContainsFunc(f.lines, isUntold) {
			f.follows, f.details.(*knownCause).toldByCampaigns = true, true
		}
	}
}

// othersHadLeader reports whether another member led while one campaigned.
func (d *diagnosis) othersHadLeader(c *campaign) bool {
	r := d.leaderAt(c.to)
	if r == nil || r.leader == c.member || r == d.leaderAfter(c) {
		return false
	}
	return (r.leader.hasLog || r.from > c.from) && (c.ended || d.final != nil)
}

// ignoredCandidate is the detail of a finding whose lines are the requests for votes that a member with a leader ignored.
type ignoredCandidate struct{}

// addIgnoredCandidates adds a finding with an ignoredCandidate if a member without a log keeps asking for votes, while the one that it
// asks has a leader.
func (d *diagnosis) addIgnoredCandidates() {
	asked := map[fact.ID][]*fact.Fact{}
	for _, f := range d.facts {
		if f.Kind == fact.IgnoredVoteRequest && f.Member != 0 && !d.byID[f.Peer].hasLog {
			asked[f.Peer] = append(asked[f.Peer], f)
		}
	}
	for _, m := range d.members {
		lines := asked[m.id]
		if len(lines) < 3 || len(d.findings) > 0 {
			continue
		}
		first, last := lines[0], lines[len(lines)-1]
		if last.At-first.At < d.silenceMax() { // Old requests can arrive late, and all at once.
			continue
		}
		found := &finding{id: idMemberCutOff, rank: cause.Degraded, at: first.At, lines: lines, details: ignoredCandidate{}}
		found.over, found.members = d.end-last.At > campaignPauseMax, []*member{m}
		d.addFinding(found)
	}
}

// skippedTermsMin is how far a candidate's term must be above that of its last entry to show more than a few split votes.
const skippedTermsMin = 10

// addSkippedTerms adds a finding if an election shows that many others failed before the logs begin. Each leader appends an entry, so
// the candidate has followed none in the terms after that of its last entry.
func (d *diagnosis) addSkippedTerms() {
	i := slices.IndexFunc(d.facts, func(f *fact.Fact) bool { return f.Kind == fact.AskedForVote })
	if i < 0 || len(d.findings) > 0 {
		return
	}
	if f := d.facts[i]; f.Last.Term > 0 && f.Term >= f.Last.Term+skippedTermsMin {
		d.addFinding(&finding{id: idTermsSkipped, rank: cause.Symptom, at: f.At, lines: []*fact.Fact{f}})
	}
}
