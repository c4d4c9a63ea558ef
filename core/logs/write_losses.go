package logs

import (
	"fmt"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// describeLostLeader describes the worst period without a leader, and counts the others.
func (w *reportWriter) describeLostLeader(g *analysis.LeaderGap) description {
	d := description{ifMain: w.summariseGap(g)}
	switch failures := w.Cluster.UnplannedGaps(); {
	case len(failures) > 1:
		text := fmt.Sprintf("The cluster lost its leader %s%s.", wording.FormatOccurrences(len(failures)), w.totalLengthClause(failures))
		d.ifNotMain = []Claim{{Text: text}}
		if reason, n := commonReason(failures); n > 2 {
			text += fmt.Sprintf(" The most common reason (%s) was that %s.", wording.FormatOccurrences(n), reason)
		}
		d.ifMain = append(d.ifMain, Claim{Text: text})
	case g.After != nil && g.MissedBy == nil && !w.Cluster.FollowsAddition(g):
		d.ifNotMain = []Claim{w.claim(g.Evidence, "%s.", say.Capitalise(w.gapEffect(g)))}
	}
	return d
}

// totalLengthClause says how long the gaps lasted in total. It counts only the gaps whose length the logs prove.
func (w *reportWriter) totalLengthClause(gaps []*analysis.LeaderGap) string {
	total, bound := record.Time(0), ""
	for _, g := range gaps {
		proven := w.Cluster.IsProven(g)
		if proven {
			total += g.Length()
		}
		if !proven || g.BeganEarlier || g.After == nil {
			bound = "at least "
		}
	}
	if total < record.Millisecond {
		return ""
	}
	return fmt.Sprintf(" and had no working leader for a total of %s%s", bound, wording.FormatDuration(total))
}

// gapReasons are short clauses that say why a leader was lost. %s is the leader or, for CauseHigherTerm, the member
// with the higher term.
var gapReasons = map[analysis.GapCause]string{
	analysis.CauseStopped:     "%s stopped",
	analysis.CauseNoQuorum:    "%s could not reach a quorum",
	analysis.CauseHigherTerm:  "%s came back with a higher term",
	analysis.CauseDisk:        "the disk on %s was slow",
	analysis.CausePause:       "%s probably froze",
	analysis.CauseUnreachable: "%s could not be reached",
}

// commonReason returns the most frequent cause of the gaps as a clause, and the number of gaps with that
// cause.
func commonReason(gaps []*analysis.LeaderGap) (reason string, n int) {
	counts := map[string]int{}
	for _, g := range gaps {
		if gapReasons[g.Cause] == "" {
			continue
		}
		culprit := g.Before.Leader
		if g.Cause == analysis.CauseHigherTerm {
			culprit = g.Disruptor
		}
		text := fmt.Sprintf(gapReasons[g.Cause], culprit.Name)
		counts[text]++
		if counts[text] > n || counts[text] == n && text < reason {
			reason, n = text, counts[text]
		}
	}
	return reason, n
}

// summariseGap says why the cluster lost its leader, and for how long.
func (w *reportWriter) summariseGap(g *analysis.LeaderGap) []Claim {
	leader, effect, proofs := g.Before.Leader.Name, w.gapEffect(g), g.Evidence
	for _, a := range g.Absences {
		proofs = append([]*fact.Fact{a.StopEvidence()}, proofs...)
	}
	var text string
	switch {
	case g.MissedBy == g.Before.Leader:
		text = fmt.Sprintf("%s replaced %s as the leader, but these logs do not show why, or how long the cluster was without a leader", g.After.Leader.Name, leader)
	case g.MissedBy != nil:
		text = fmt.Sprintf("The cluster lost its leader while %s was away, so these logs do not show why, or for how long", g.MissedBy.Name)
	case g.Cause == analysis.CauseDisk && g.After != nil && w.Cluster.End > 0:
		text = fmt.Sprintf("A slow disk on %s left the cluster without a working leader for %s", leader, w.GapLength(g))
	case g.Cause == analysis.CauseUnknown && g.IsOneSided():
		text = fmt.Sprintf("%s, %s. These logs do not show why", effect, leader)
	case g.Cause == analysis.CauseUnreachable && g.IsOneSided():
		text = fmt.Sprintf("%s, %s, which could no longer be reached", effect, leader)
	case g.Cause == analysis.CauseNoQuorum && len(g.Decisive) > 0:
		text = causeClause(g) + ", so there was no quorum and " + effect
	case g.Cause != analysis.CauseUnknown:
		text = causeClause(g) + ", so " + effect
	case g.Disruptor != nil:
		text = fmt.Sprintf("%s. The probable cause is that %s, which had been cut off, came back with a higher term and forced %s to step down", say.Capitalise(effect), g.Disruptor.Name, leader)
	default:
		text = fmt.Sprintf("%s. These logs do not show why %s lost its leadership", say.Capitalise(effect), leader)
	}
	claims := []Claim{w.claim(proofs, "%s.", text)}
	own := analysis.Filter(g.Failed, func(t *analysis.Candidacy) bool { return t.Candidate == g.Disruptor && t.At > g.From })
	attempts := analysis.Map(own, func(t *analysis.Candidacy) *fact.Fact { return t.Began })
	if g.LikelyCause() == analysis.CauseHigherTerm && len(attempts) > 1 {
		claims = append(claims, w.claim(attempts, "%s could not win an election, and its attempts kept the other members from electing a leader.", g.Disruptor.Name))
	}
	return claims
}

// gapEffect returns a clause that says what a gap meant for the cluster.
func (w *reportWriter) gapEffect(g *analysis.LeaderGap) string {
	from := w.FormatTime(g.From, true)
	switch {
	case g.IsOneSided():
		return serversOf(w.Cluster) + " lost contact with the leader"
	case w.Cluster.End == 0:
		return "the cluster lost its leader"
	case g.After == nil && g.HasUnknownStart():
		return "the cluster lost its leader some time after " + from
	case g.After == nil && g.Cause == analysis.CauseNoQuorum && w.Cluster.EndsLeaderless():
		return fmt.Sprintf("no write could succeed from %s onward", from)
	case g.After == nil:
		return fmt.Sprintf("the cluster lost its leader at %s", from)
	case g.Cause == analysis.CauseNoQuorum:
		return "no write could succeed for " + w.GapLength(g)
	}
	return fmt.Sprintf("the cluster had no %s for %s", wording.MissingNoun(g), w.GapLength(g))
}

// causeClause returns the beginning of a sentence that says why the leader was lost. The cause must be known.
func causeClause(g *analysis.LeaderGap) string {
	leader := g.Before.Leader.Name
	switch g.Cause {
	case analysis.CauseStopped:
		return fmt.Sprintf("The leader, %s, %s", leader, stopPhrase(g.Absences[0]))
	case analysis.CauseNoQuorum:
		last := len(g.Decisive) - 1
		if last < 0 {
			return fmt.Sprintf("The leader, %s, could not reach a quorum", leader)
		}
		text := g.Decisive[last].Member.Name + " " + stopPhrase(g.Decisive[last])
		if last == 0 {
			return text
		}
		var down []string
		state := "down"
		for _, a := range g.Decisive[:last] {
			down = append(down, a.Member.Name)
			if a.TimedOut() {
				state = "unreachable"
			}
		}
		return fmt.Sprintf("%s while %s %s %s", text, say.List(down), english.Choose(last, "was", "were"), state)
	case analysis.CauseHigherTerm:
		return fmt.Sprintf("%s came back with a higher term and forced %s to step down", g.Disruptor.Name, leader)
	case analysis.CauseDisk:
		return fmt.Sprintf("A disk write on the leader, %s, took %s", leader, wording.FormatDuration(g.Stall))
	case analysis.CausePause:
		return fmt.Sprintf("The leader, %s, probably froze for %s", leader, wording.FormatDuration(g.Stall))
	}
	return fmt.Sprintf("The leader, %s, could no longer be reached", leader)
}

// describeDowntime describes the members that stopped or could not be reached.
func (w *reportWriter) describeDowntime(down *analysis.Downtime) description {
	a := down.Worst
	text := a.Member.Name + " " + stopPhrase(a)
	if w.Cluster.NeverJoined(a) {
		text = a.Member.Name + " was added to the cluster but never responded"
	} else if w.Cluster.End > 0 && !a.HasUnknownStart() && (!a.BeganEarlier() || a.TimedOut()) {
		text += " at " + w.FormatTime(a.From, true)
	}
	d := onlyIfMain(w.claim([]*fact.Fact{a.StopEvidence()}, "%s.", text))
	if down.Count > 1 {
		d.ifMain = append(d.ifMain, w.claim(nil, "The logs show %d such periods in which a member was down or unreachable, not counting planned stops and those explained elsewhere in this report.", down.Count))
	}
	return d
}

// describeIsolation describes a member that had no leader while the others may have had one.
func (w *reportWriter) describeIsolation(l *analysis.LeaderlessPeriod) description {
	const text = "%s lost contact with the leader for %s, so its clients could not write."
	return onlyIfMain(w.claim([]*fact.Fact{l.LostLine}, text, l.Member.Name, wording.FormatDuration(w.Cluster.IsolationEnd(l)-l.From)))
}
