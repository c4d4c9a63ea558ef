package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/say"
)

// gapIncident returns the incident that explains a period without a leader.
func (w *reportWriter) gapIncident(g *leaderGap) Incident {
	title := fmt.Sprintf("no %s for %s", missingNoun(g), w.gapLength(g))
	switch {
	case g.isOneSided() && !w.endsLeaderless():
		title = "contact with " + g.before.leader.name + " was lost"
	case g.after == nil && !w.endsLeaderless():
		title = g.before.leader.name + " lost its leadership"
	case g.after == nil:
		title = fmt.Sprintf("no %s until the end of the logs", missingNoun(g))
	case g.missedBy != nil:
		title = fmt.Sprintf("%s leads a new term", g.after.leader.name)
	case g.cause == causeTransfer:
		title = fmt.Sprintf("%s handed over to %s", g.before.leader.name, g.after.leader.name)
	}
	incident := Incident{When: w.formatTime(g.from, g.coarse), Title: title, Claims: w.explainCause(g), gap: g}
	add := func(claims ...Claim) { incident.Claims = append(incident.Claims, claims...) }
	add(w.explainLostElections(g)...)
	if g.after != nil {
		add(w.explainElection(g.after))
		add(w.explainStaleLeader(g)...)
	}
	for _, a := range g.absences {
		add(w.explainReturn(a)...)
	}
	return incident
}

// explainCause explains why the leader was lost.
func (w *reportWriter) explainCause(g *leaderGap) []Claim {
	last := fmt.Sprintf("%s, the leader of term %d", g.before.leader.name, g.before.term) // for the end of a sentence
	if g.before.term == 0 {
		last = g.before.leader.name + ", the leader"
	}
	leader := last + ","
	if g.cause == causeUnknown && w.isLeaderRemoved(g) {
		return []Claim{w.claim([]*fact.Fact{w.membershipAt(w.removedAt(g.before.leader)).proof}, "%s had just been removed from the cluster.", leader)}
	}
	switch g.cause {
	case causeTransfer:
		switch g.evidence[0].Kind {
		case fact.ChangedLeader:
			return []Claim{w.guess(g.evidence, "Probably %s gave up leadership on purpose: it shut down in good order right after the change.", leader)}
		case fact.Voted:
			return []Claim{w.guess(g.evidence, "Probably %s gave up leadership on purpose: %s asked for votes without a pre-vote, as only a chosen successor does.", leader, g.after.leader.name)}
		}
		return []Claim{w.claim(g.evidence, "%s gave up leadership on purpose, as before a planned stop or after the command move-leader.", leader)}
	case causeStopped:
		return w.explainStop(g.absences[0], leader)
	case causeNoQuorum:
		return w.explainQuorumLoss(g, leader)
	case causeHigherTerm:
		return w.explainStepDown(g, leader)
	case causeDisk:
		return append([]Claim{w.claim(g.evidence, "%s waited %s for one write to its disk. %s reports such a write when it ends, so the line comes late.", leader, formatDuration(g.stall), w.programName()),
			w.claim(w.lostLeaderFacts(g), "Until then it sent no heartbeats, and the others stopped waiting for it.")}, w.explainHigherTerm(g)...)
	case causePause:
		return append([]Claim{w.claim(g.evidence, "%s sent no heartbeats for %s.", leader, formatDuration(g.stall)),
			w.guess(nil, "The line blames a slow disk, but there is no report of a slow write. Probably the whole process froze and answered nobody.")}, w.explainHigherTerm(g)...)
	case causeUnreachable:
		return []Claim{w.claim(g.evidence, "%s could no longer be reached: connections to it got no answer.", leader)}
	}
	switch {
	case g.missedBy == g.before.leader:
		return []Claim{w.claim(g.evidence, "%s heard only now that %s had replaced it. Its log cannot show why, or how long there was no leader.", leader, g.after.leader.name)}
	case g.missedBy != nil:
		return []Claim{w.claim(g.evidence, "The cluster lost %s while %s was away. Its log cannot show why, or how long there was no leader.", leader, g.missedBy.name)}
	case g.disruptor != nil && g.evidence[0].Kind == fact.IgnoredVoteRequest:
		return []Claim{w.claim(g.evidence[:1], "%d old vote requests from %s arrived at once, so it had been cut off and had stood for election again and again.", g.evidence[0].Count, g.disruptor.name),
			w.guess(g.evidence[1:], "Probably its higher term unseated %s.", last)}
	case g.disruptor != nil:
		return []Claim{w.claim(g.evidence, "%s had lost %s. When it reached the others again, they had no leader either.", g.disruptor.name, last),
			w.guess(nil, "Probably they had one until then, and the higher term of %s unseated it.", g.disruptor.name)}
	}
	return []Claim{w.claim(g.evidence, "The others heard nothing more from %s. These logs do not say why.", last)}
}

// explainStaleLeader says for how long the old leader did not notice that it had been replaced.
func (w *reportWriter) explainStaleLeader(g *leaderGap) []Claim {
	old, end := g.before.leader, g.before.ended
	if end == nil || g.before.term == 0 || end.At <= g.to+w.electionTimeout {
		return nil
	}
	gaveUp := func(f *fact.Fact) bool {
		return f.Kind == fact.LostLeader && f.Peer == old.id || f.Kind == fact.ChangedLeader && f.Other == old.id
	}
	if !slices.ContainsFunc(factsBetween(old.facts, end.At, end.At+w.electionTimeout), gaveUp) {
		return nil // The line may be from the next process, and every process begins as a follower.
	}
	next, then := w.firstLeaderFact(old, end.At), ""
	if next != nil {
		then = fmt.Sprintf(" Then it %s.", w.rolePhrase(next))
	}
	return []Claim{w.claim([]*fact.Fact{end, next}, "Until %s, %s still thought it was the leader, so its clients could not write.%s", w.formatTime(end.At, end.Coarse), old.name, then)}
}

func (w *reportWriter) explainQuorumLoss(g *leaderGap, leader string) []Claim {
	voters := len(w.membershipAt(g.evidence[0].At).voters)
	var claims []Claim
	var names []string
	var ends []*fact.Fact
	for _, a := range g.absences {
		claims = append(claims, w.explainStop(a, a.member.name)...)
	}
	for _, a := range g.decisive {
		names, ends = append(names, a.member.name), append(ends, a.stopEvidence())
	}
	if last := len(names) - 1; last >= 0 {
		coped := ""
		if last > 0 {
			coped = fmt.Sprintf("The cluster coped without %s. ", say.List(names[:last]))
		}
		claims = append(claims, w.claim(ends, "%sThe loss of %s was one too many: %s of %s voters can neither elect a leader nor accept a write.", coped, names[last], spellNumber(voters-len(names)), spellNumber(voters)))
	}
	return append(claims, w.claim(g.evidence, "%s stepped down at %s, because it could not reach a majority of the %s voters.", leader, w.formatTime(g.evidence[0].At, g.evidence[0].Coarse), spellNumber(voters)))
}

func (w *reportWriter) explainStepDown(g *leaderGap, leader string) []Claim {
	f := g.evidence[0]
	claims := []Claim{w.claim(g.evidence, "%s had to step down, because %s answered it with the higher term %d.", leader, g.disruptor.name, f.PeerTerm)}
	for _, l := range w.leaderless {
		if l.member == g.disruptor && l.from < g.from && l.to >= g.from {
			claims = append(claims, w.claim([]*fact.Fact{l.lostLine}, "%s had heard from no leader since %s and had raised its term with every attempt to be elected.", g.disruptor.name, w.formatTime(l.from, l.lostLine.Coarse)))
		}
	}
	return claims
}

// explainHigherTerm names the member that raised its term while the leader was frozen, if that term had
// no winner.
func (w *reportWriter) explainHigherTerm(g *leaderGap) []Claim {
	for _, f := range factsBetween(g.before.leader.facts, g.from, g.from+stallMax) {
		if f.Kind == fact.HeardHigherTerm && f.Term == g.before.term && (g.after == nil || g.after.term != f.PeerTerm) {
			return []Claim{w.claim([]*fact.Fact{f}, "Meanwhile %s began term %d. %s stepped down when it heard of that, at %s.",
				w.byID[f.Peer].name, f.PeerTerm, g.before.leader.name, w.formatTime(f.At, f.Coarse))}
		}
	}
	return nil
}
