package logs

import (
	"fmt"
	"slices"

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
		title = fmt.Sprintf("%s leads a new term", g.After.Leader.Name)
	case g.Cause == analysis.CauseTransfer:
		title = fmt.Sprintf("%s handed over to %s", g.Before.Leader.Name, g.After.Leader.Name)
	}
	incident := Incident{When: w.FormatTime(g.From, g.Coarse), Title: title, Claims: w.explainCause(g), gap: g}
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

// explainCause explains why the leader was lost.
func (w *reportWriter) explainCause(g *analysis.LeaderGap) []Claim {
	last := fmt.Sprintf("%s, the leader of term %d", g.Before.Leader.Name, g.Before.Term) // for the end of a sentence
	if g.Before.Term == 0 {
		last = g.Before.Leader.Name + ", the leader"
	}
	leader := last + ","
	if g.Cause == analysis.CauseUnknown && w.Cluster.IsLeaderRemoved(g) {
		return []Claim{w.claim([]*fact.Fact{w.Cluster.MembershipAt(w.Cluster.RemovedAt(g.Before.Leader)).Proof}, "%s had just been removed from the cluster.", leader)}
	}
	switch g.Cause {
	case analysis.CauseTransfer:
		switch g.Evidence[0].Kind {
		case fact.ChangedLeader:
			return []Claim{w.guess(g.Evidence, "Probably %s gave up leadership on purpose: it shut down in good order right after the change.", leader)}
		case fact.Voted:
			return []Claim{w.guess(g.Evidence, "Probably %s gave up leadership on purpose: %s asked for votes without a pre-vote, as only a chosen successor does.", leader, g.After.Leader.Name)}
		}
		return []Claim{w.claim(g.Evidence, "%s gave up leadership on purpose, as before a planned stop or after the command move-leader.", leader)}
	case analysis.CauseStopped:
		return w.explainStop(g.Absences[0], leader)
	case analysis.CauseNoQuorum:
		return w.explainQuorumLoss(g, leader)
	case analysis.CauseHigherTerm:
		return w.explainStepDown(g, leader)
	case analysis.CauseDisk:
		return append([]Claim{w.claim(g.Evidence, "%s waited %s for one write to its disk. %s reports such a write when it ends, so the line comes late.", leader, wording.FormatDuration(g.Stall), w.ProgramName()),
			w.claim(w.Cluster.LostLeaderFacts(g), "Until then it sent no heartbeats, and the others stopped waiting for it.")}, w.explainHigherTerm(g)...)
	case analysis.CausePause:
		return append([]Claim{w.claim(g.Evidence, "%s sent no heartbeats for %s.", leader, wording.FormatDuration(g.Stall)),
			w.guess(nil, "The line blames a slow disk, but there is no report of a slow write. Probably the whole process froze and answered nobody.")}, w.explainHigherTerm(g)...)
	case analysis.CauseUnreachable:
		return []Claim{w.claim(g.Evidence, "%s could no longer be reached: connections to it got no answer.", leader)}
	}
	switch {
	case g.MissedBy == g.Before.Leader:
		return []Claim{w.claim(g.Evidence, "%s heard only now that %s had replaced it. Its log cannot show why, or how long there was no leader.", leader, g.After.Leader.Name)}
	case g.MissedBy != nil:
		return []Claim{w.claim(g.Evidence, "The cluster lost %s while %s was away. Its log cannot show why, or how long there was no leader.", leader, g.MissedBy.Name)}
	case g.Disruptor != nil && g.Evidence[0].Kind == fact.IgnoredVoteRequest:
		return []Claim{w.claim(g.Evidence[:1], "%d old vote requests from %s arrived at once, so it had been cut off and had stood for election again and again.", g.Evidence[0].Count, g.Disruptor.Name),
			w.guess(g.Evidence[1:], "Probably its higher term unseated %s.", last)}
	case g.Disruptor != nil:
		return []Claim{w.claim(g.Evidence, "%s had lost %s. When it reached the others again, they had no leader either.", g.Disruptor.Name, last)}
	}
	return []Claim{w.claim(g.Evidence, "The others heard nothing more from %s. These logs do not say why.", last)}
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
		claims = append(claims, w.claim(ends, "The loss of %s was one too many: %s of %s voters can neither elect a leader nor accept a write.", names[last], wording.SpellNumber(voters-len(names)), wording.SpellNumber(voters)))
	}
	return append(claims, w.claim(g.Evidence, "%s stepped down at %s, because it could not reach a majority of the %s voters.", leader, w.FormatTime(g.Evidence[0].At, g.Evidence[0].Coarse), wording.SpellNumber(voters)))
}

func (w *reportWriter) explainStepDown(g *analysis.LeaderGap, leader string) []Claim {
	f := g.Evidence[0]
	claims := []Claim{w.claim(g.Evidence, "%s had to step down, because %s answered it with the higher term %d.", leader, g.Disruptor.Name, f.PeerTerm)}
	for _, l := range w.Cluster.Leaderless {
		if l.Member == g.Disruptor && l.From < g.From && l.To >= g.From {
			claims = append(claims, w.claim([]*fact.Fact{l.LostLine}, "%s had heard from no leader since %s and had raised its term with every attempt to be elected.", g.Disruptor.Name, w.FormatTime(l.From, l.LostLine.Coarse)))
		}
	}
	return claims
}

// explainHigherTerm names the member that raised its term while the leader was frozen, if that term had
// no winner.
func (w *reportWriter) explainHigherTerm(g *analysis.LeaderGap) []Claim {
	for _, f := range analysis.FactsBetween(g.Before.Leader.Facts, g.From, g.From+analysis.StallMax) {
		if f.Kind == fact.HeardHigherTerm && f.Term == g.Before.Term && (g.After == nil || g.After.Term != f.PeerTerm) {
			return []Claim{w.claim([]*fact.Fact{f}, "Meanwhile %s began term %d. %s stepped down when it heard of that, at %s.",
				w.Cluster.ByID[f.Peer].Name, f.PeerTerm, g.Before.Leader.Name, w.FormatTime(f.At, f.Coarse))}
		}
	}
	return nil
}
