package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// gapIncident returns the incident that explains a period without a leader.
func (w *reportWriter) gapIncident(g *analysis.LeaderGap) Incident {
	title := fmt.Sprintf("no %s for %s", wording.MissingNoun(g), w.GapLength(g))
	switch {
	case g.IsOneSided() && !w.Cluster.EndsLeaderless():
		title = "contact with " + g.Before.Leader.Name + " was lost"
	case g.After == nil && !w.Cluster.EndsLeaderless():
		title = g.Before.Leader.Name + " lost its leadership"
	case g.After == nil:
		title = fmt.Sprintf("no %s until the end of the logs", wording.MissingNoun(g))
	case g.MissedBy != nil:
		title = fmt.Sprintf("%s became the leader in a new term", g.After.Leader.Name)
	case g.Cause == analysis.CauseTransfer:
		title = fmt.Sprintf("%s transferred leadership to %s", g.Before.Leader.Name, g.After.Leader.Name)
	}
	incident := Incident{When: w.FormatTime(g.From, g.Coarse), Title: title, Claims: w.explainLeaderLoss(g), gap: g}
	add := func(claims ...Claim) { incident.Claims = append(incident.Claims, claims...) }
	add(w.explainLostElections(g)...)
	if g.After != nil {
		add(w.explainElection(g.After))
		add(w.explainStaleLeader(g)...)
	}
	for _, a := range g.Absences {
		add(w.explainReturn(a)...)
	}
	return incident
}

// explainLeaderLoss explains why the leader was lost.
func (w *reportWriter) explainLeaderLoss(g *analysis.LeaderGap) []Claim {
	leaderAtEnd := fmt.Sprintf("%s, the leader of term %d", g.Before.Leader.Name, g.Before.Term) // for the end of a sentence
	if g.Before.Term == 0 {
		leaderAtEnd = g.Before.Leader.Name + ", the leader"
	}
	leader := leaderAtEnd + ","
	if g.Cause == analysis.CauseUnknown && w.Cluster.IsLeaderRemoved(g) {
		return []Claim{w.claim([]*fact.Fact{w.Cluster.MembershipAt(w.Cluster.RemovedAt(g.Before.Leader)).Proof}, "%s had just been removed from the cluster.", leader)}
	}
	switch g.Cause {
	case analysis.CauseTransfer:
		switch g.Evidence[0].Kind {
		case fact.ChangedLeader:
			return []Claim{w.guess(g.Evidence, "%s probably transferred leadership on purpose: it shut down gracefully right after the leader changed.", leader)}
		case fact.Voted:
			return []Claim{w.guess(g.Evidence, "%s probably transferred leadership on purpose: %s asked for votes without a pre-vote, which only the target of a leadership transfer does.", leader, g.After.Leader.Name)}
		}
		return []Claim{w.claim(g.Evidence, "%s transferred leadership on purpose, as happens before a planned shutdown or after a move-leader command.", leader)}
	case analysis.CauseStopped:
		return w.explainStop(g.Absences[0], leader)
	case analysis.CauseNoQuorum:
		return w.explainQuorumLoss(g, leader)
	case analysis.CauseHigherTerm:
		return w.explainStepDown(g, leader)
	case analysis.CauseDisk:
		return append([]Claim{w.claim(g.Evidence, "%s waited %s for a single disk write. %s logs a slow write only when it finishes, so the warning appears late in the log.", leader, wording.FormatDuration(g.Stall), w.ProgramName()),
			w.claim(w.Cluster.LostLeaderFacts(g), "During that write, the leader sent no heartbeats, so the other members timed out.")}, w.explainHigherTerm(g)...)
	case analysis.CausePause:
		return append([]Claim{w.claim(g.Evidence, "%s sent no heartbeats for %s.", leader, wording.FormatDuration(g.Stall)),
			w.guess(nil, "The warning blames a slow disk, but no slow disk write was logged. The whole process probably froze and stopped responding.")}, w.explainHigherTerm(g)...)
	case analysis.CauseUnreachable:
		return []Claim{w.claim(g.Evidence, "%s could no longer be reached: connections to it got no response.", leader)}
	}
	switch {
	case g.MissedBy == g.Before.Leader:
		return []Claim{w.claim(g.Evidence, "%s learned only at this point that %s had replaced it. Its log cannot show why, or how long the cluster was without a leader.", leader, g.After.Leader.Name)}
	case g.MissedBy != nil:
		return []Claim{w.claim(g.Evidence, "The cluster lost %s while %s was away. The log of %[2]s cannot show why, or how long the cluster was without a leader.", leader, g.MissedBy.Name)}
	case g.Disruptor != nil && g.Evidence[0].Kind == fact.IgnoredVoteRequest:
		return []Claim{w.claim(g.Evidence[:1], "%d old vote requests from %s arrived at once, which shows that it had been cut off and had started one election after another.", g.Evidence[0].Count, g.Disruptor.Name),
			w.guess(g.Evidence[1:], "Its higher term probably forced %s to step down.", leader)}
	case g.Disruptor != nil:
		return []Claim{w.claim(g.Evidence, "%s had lost contact with %s. When %[1]s reached the other members again, they had no leader either.", g.Disruptor.Name, leaderAtEnd)}
	}
	return []Claim{w.claim(g.Evidence, "The other members stopped hearing from %s. These logs do not show why.", leaderAtEnd)}
}

// explainStaleLeader says for how long the old leader did not notice that it had been replaced.
func (w *reportWriter) explainStaleLeader(g *analysis.LeaderGap) []Claim {
	old, end := g.Before.Leader, g.Before.Ended
	if end == nil || g.Before.Term == 0 || end.At <= g.To+w.Cluster.ElectionTimeout {
		return nil
	}
	gaveUp := func(f *fact.Fact) bool {
		return f.Kind == fact.LostLeader && f.Peer == old.ID || f.Kind == fact.ChangedLeader && f.Other == old.ID
	}
	if !slices.ContainsFunc(analysis.FactsBetween(old.Facts, end.At, end.At+w.Cluster.ElectionTimeout), gaveUp) {
		return nil // The line may be from the next process, and every process begins as a follower.
	}
	next, then := w.Cluster.FirstLeaderFact(old, end.At), ""
	if next != nil {
		then = fmt.Sprintf(" Then it %s.", w.RolePhrase(next))
	}
	return []Claim{w.claim([]*fact.Fact{end, next}, "Until %s, %s still thought it was the leader, so its clients could not write.%s", w.FormatTime(end.At, end.Coarse), old.Name, then)}
}

func (w *reportWriter) explainQuorumLoss(g *analysis.LeaderGap, leader string) []Claim {
	voters := len(w.Cluster.MembershipAt(g.Evidence[0].At).Voters)
	var claims []Claim
	var names []string
	var ends []*fact.Fact
	for _, a := range g.Absences {
		claims = append(claims, w.explainStop(a, a.Member.Name)...)
	}
	for _, a := range g.Decisive {
		names, ends = append(names, a.Member.Name), append(ends, a.StopEvidence())
	}
	if last := len(names) - 1; last >= 0 {
		claims = append(claims, w.claim(ends, "Losing %s cost the cluster its quorum: with %s of %s voters left, it could neither elect a leader nor accept writes.", names[last], strings.Replace(wording.SpellNumber(voters-len(names)), "no", "none", 1), wording.SpellNumber(voters)))
	}
	return append(claims, w.claim(g.Evidence, "%s stepped down at %s, because it could not reach a majority of the %s voters.", leader, w.FormatTime(g.Evidence[0].At, g.Evidence[0].Coarse), wording.SpellNumber(voters)))
}

func (w *reportWriter) explainStepDown(g *analysis.LeaderGap, leader string) []Claim {
	f := g.Evidence[0]
	claims := []Claim{w.claim(g.Evidence, "%s had to step down, because %s responded with a higher term (%d).", leader, g.Disruptor.Name, f.PeerTerm)}
	for _, l := range w.Cluster.Leaderless {
		if l.Member == g.Disruptor && l.From < g.From && l.To >= g.From {
			claims = append(claims, w.claim([]*fact.Fact{l.LostLine}, "%s had been without a leader since %s, and had increased its term with every election that it started.", g.Disruptor.Name, w.FormatTime(l.From, l.LostLine.Coarse)))
		}
	}
	return claims
}

// explainHigherTerm names the member that started a new term while the leader was frozen, unless that is the next
// leader's term.
func (w *reportWriter) explainHigherTerm(g *analysis.LeaderGap) []Claim {
	for _, f := range analysis.FactsBetween(g.Before.Leader.Facts, g.From, g.From+analysis.StallMax) {
		if f.Kind == fact.HeardHigherTerm && f.Term == g.Before.Term && (g.After == nil || g.After.Term != f.PeerTerm) {
			return []Claim{w.claim([]*fact.Fact{f}, "Meanwhile, %s started term %d. %s stepped down when it learned of that term, at %s.",
				w.Cluster.ByID[f.Peer].Name, f.PeerTerm, g.Before.Leader.Name, w.FormatTime(f.At, f.Coarse))}
		}
	}
	return nil
}
