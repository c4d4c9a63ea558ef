package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// gapIncident returns the incident that explains a period without a leader.
func (w *reportWriter) gapIncident(g *leaderGap) Incident {
	title := fmt.Sprintf("no %s for %s", g.missingNoun(), w.gapLength(g))
	switch {
	case g.isOneSided() && !w.endsLeaderless():
		title = "contact with " + g.before.leader.name + " was lost"
	case g.after == nil && !w.endsLeaderless():
		title = g.before.leader.name + " lost its leadership"
	case g.after == nil:
		title = fmt.Sprintf("no %s until the end of the logs", g.missingNoun())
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

// gapLength formats the length of a gap, as precisely as the logs allow.
func (w *reportWriter) gapLength(g *leaderGap) string {
	if w.end == 0 || g.beganEarlier && g.endedEarlier || (g.beganEarlier || g.endedEarlier) && g.length() < record.Millisecond {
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

// explainCause explains why the leader was lost.
func (w *reportWriter) explainCause(g *leaderGap) []Claim {
	leader := fmt.Sprintf("%s, the leader of term %d,", g.before.leader.name, g.before.term)
	if g.before.term == 0 {
		leader = g.before.leader.name + ", the leader,"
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
		return append([]Claim{w.claim(g.evidence, "%s waited %s for one write to its disk. etcd reports such a write when it ends, so the line comes late.", leader, formatDuration(g.stall)),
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
			w.guess(g.evidence[1:], "Probably its higher term unseated %s.", strings.TrimSuffix(leader, ","))}
	case g.disruptor != nil:
		return []Claim{w.claim(g.evidence, "%s had lost %s. When it reached the others again, they had no leader either.", g.disruptor.name, strings.TrimSuffix(leader, ",")),
			w.guess(nil, "Probably they had one until then, and the higher term of %s unseated it.", g.disruptor.name)}
	}
	return []Claim{w.claim(g.evidence, "The others heard nothing more from %s. These logs do not say why.", strings.TrimSuffix(leader, ","))}
}

// stopPhrase returns a verb phrase that says how a process ended, such as "was told to stop".
func (a *absence) stopPhrase() string {
	switch {
	case a.signal != nil:
		return "was told to stop"
	case a.fatal != nil:
		return "ended with an error"
	case a.timedOut && a.unseen:
		return "could not be reached"
	case a.timedOut:
		return "could no longer be reached"
	case a.unseen:
		return "refused connections"
	case a.isPlanned():
		return "shut down"
	case !a.sudden:
		return "stopped"
	}
	return "stopped suddenly"
}

// explainStop explains how a process ended.
func (w *reportWriter) explainStop(a *absence, subject string) []Claim {
	switch {
	case a.fatal != nil:
		return []Claim{w.claim([]*fact.Fact{a.fatal}, "%s ended with an error: %s.", subject, w.options.quote(a.fatal.Text))}
	case a.signal != nil:
		return []Claim{w.claim([]*fact.Fact{a.signal}, "%s was told to stop at %s by the signal %s.", subject, w.formatTime(a.signal.At, a.signal.Coarse), w.options.quote(a.signal.Text))}
	case a.timedOut:
		return []Claim{w.claim([]*fact.Fact{a.disconnect}, "Connections to %s got no answer. These logs cannot tell whether it was cut off, frozen or switched off.", subject)}
	case a.unseen:
		return []Claim{w.claim([]*fact.Fact{a.fault}, "%s refused connections at %s, and no earlier line shows it running.", subject, w.formatTime(a.fault.At, a.fault.Coarse))}
	case a.closing != nil:
		return []Claim{w.claim([]*fact.Fact{a.closing}, "%s shut down at %s; its log does not say why.", subject, w.formatTime(a.from, a.closing.Coarse))}
	}
	sign := "its log does not say how"
	switch {
	case a.sudden:
		sign = "its log ends without a word"
	case a.beganEarlier():
		sign = "connections to it failed"
	case a.orderly:
		sign = "it closed its connections in good order"
	case a.disconnect != nil:
		sign = "its connections broke"
	}
	if a.hasUnknownStart() {
		return []Claim{w.claim([]*fact.Fact{a.last}, "%s %s between %s and %s: %s.", subject, a.stopPhrase(), w.formatTime(a.from, false), w.formatTime(a.to, false), sign)}
	}
	at := "at"
	if a.beganEarlier() {
		at = "before"
	}
	claims := []Claim{w.claim([]*fact.Fact{a.last, a.disconnect}, "%s %s %s %s: %s.", subject, a.stopPhrase(), at, w.formatTime(a.from, a.disconnect.Coarse), sign)}
	if a.hostWasUp() {
		claims = append(claims, w.claim([]*fact.Fact{a.fault}, "Its host still answered, but refused connections: the process was gone, not the network."))
	}
	return claims
}

// explainReturn says whether and when an absent member came back.
func (w *reportWriter) explainReturn(a *absence) []Claim {
	switch f := w.foundingDuring(a); {
	case f != nil:
		return []Claim{w.claim([]*fact.Fact{f}, "At %s, %s started with another cluster id. It had founded a cluster of its own, so for this one it stayed away.", w.formatTime(f.At, f.Coarse), a.member.name)}
	case slices.Contains(w.shutdown, a):
		return nil
	case !a.returned && a.unseen:
		return []Claim{w.claim(nil, "These logs show no connection to %s.", a.member.name)}
	case !a.returned:
		return []Claim{w.claim(nil, "%s does not come back in these logs.", a.member.name)}
	case a.endedEarlier:
		return []Claim{w.claim(nil, "%s was running again by %s.", a.member.name, w.formatTime(a.to, false))}
	case a.unseen:
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s was running from %s.", a.member.name, w.formatTime(a.to, false))}
	case a.timedOut:
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s could be reached again at %s.", a.member.name, w.formatTime(a.to, false))}
	}
	away := formatDuration(a.to - a.from)
	switch {
	case a.to-a.from < record.Millisecond: // The log has only whole seconds, or no times.
		return []Claim{w.claim(nil, "%s started again at %s.", a.member.name, w.formatTime(a.to, true))}
	case a.hasUnknownStart():
		away = "up to " + away
	case a.beganEarlier():
		away = "at least " + away
	}
	f := w.rejoinFact(a)
	if f == nil || f == a.contact {
		return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s, until %s.", a.member.name, away, w.formatTime(a.to, false))}
	}
	return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s. It started again at %s and %s from %s.", a.member.name, away, w.formatTime(a.to, f.Coarse), w.rolePhrase(f), w.formatTime(f.At, f.Coarse))}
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
		if f.Kind == fact.LearnedLeader || f.Kind == fact.BecameLeader || f.Kind == fact.ChangedLeader {
			return f
		}
	}
	return nil
}

// rolePhrase returns "led" or "followed NAME" for a fact that firstLeaderFact returned.
func (an *analysis) rolePhrase(f *fact.Fact) string {
	if f.Kind == fact.BecameLeader || f.Peer == f.Member {
		return "led"
	}
	return "followed " + an.byID[f.Peer].name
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
			coped = fmt.Sprintf("The cluster coped without %s. ", english.List(names[:last]))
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

// explainElection names the winner of a term and its voters.
func (w *reportWriter) explainElection(r *leadership) Claim {
	t := w.winningCandidacy(r)
	if t == nil || len(t.supporters()) == 0 {
		return w.claim([]*fact.Fact{r.began}, "%s led term %d from %s.", r.leader.name, r.term, w.formatStart(r))
	}
	proofs := []*fact.Fact{r.began}
	var names []string
	for _, v := range t.supporters() {
		names, proofs = append(names, v.voter.name), append(proofs, v.proof)
	}
	slices.Sort(names)
	return w.claim(proofs, "%s won term %d at %s. It had its own vote and %s of %s.", r.leader.name, r.term, w.formatStart(r), english.Choose(len(names), "that", "those"), english.List(names))
}

// formatStart formats the start time of a leadership, with "at the latest" if it may have begun earlier.
func (w *reportWriter) formatStart(r *leadership) string {
	if r.beganEarlier {
		return w.formatTime(r.began.At, r.began.Coarse) + " at the latest"
	}
	return w.formatTime(r.from, r.began.Coarse)
}

// winningCandidacy returns the candidacy that began a leadership, or nil.
func (an *analysis) winningCandidacy(r *leadership) *candidacy {
	if from := an.electionsFrom(r.term); len(from) > 0 && from[0].term == r.term {
		for _, t := range from[0].candidacies {
			if t.candidate == r.leader {
				return t
			}
		}
	}
	return nil
}

// explainLostElections explains the candidacies that failed after the leader was lost.
func (w *reportWriter) explainLostElections(g *leaderGap) (claims []Claim) {
	byMember := map[*member][]*candidacy{}
	for _, t := range g.failed {
		if t.at >= g.from {
			byMember[t.candidate] = append(byMember[t.candidate], t)
		}
	}
	for _, m := range w.members {
		if candidacies := byMember[m]; len(candidacies) > 0 {
			claims = append(claims, w.explainCandidacies(m, candidacies)...)
		}
	}
	splits := 0
	for _, e := range w.electionsFrom(g.before.term + 1) {
		if g.after != nil && e.term >= g.after.term {
			break
		}
		var names []string
		for _, t := range e.candidacies {
			if !t.won && t.at >= g.from {
				names = append(names, t.candidate.name)
			}
		}
		if len(names) < 2 {
			continue
		}
		if splits++; splits <= listedTermsMax {
			claims = append(claims, w.claim(nil, "In term %d, %s stood at the same time and split the votes.", e.term, english.List(names)))
		}
	}
	if splits > listedTermsMax {
		claims = append(claims, w.claim(nil, "The votes were split in %s.", english.CountInProse(splits-listedTermsMax, "more term")))
	}
	return claims
}

// explainCandidacies explains the failed candidacies of one member.
func (w *reportWriter) explainCandidacies(m *member, candidacies []*candidacy) []Claim {
	var terms, refusers []string
	var proofs []*fact.Fact
	reason := ""
	for _, t := range candidacies {
		terms = append(terms, fmt.Sprint(t.term))
		proofs = append(proofs, t.began)
		for _, v := range t.refusals {
			if !slices.Contains(refusers, v.voter.name) {
				refusers = append(refusers, v.voter.name)
				proofs = append(proofs, v.proof)
			}
			reason = cmp.Or(reason, w.refusalReason(t, v))
		}
	}
	noun := english.Choose(len(terms), "term", "terms")
	slices.Sort(refusers)
	if len(refusers) == 0 {
		return []Claim{w.claim(proofs, "%s stood for election in %s %s and got no majority.", m.name, noun, english.List(elideTerms(terms)))}
	}
	claims := []Claim{w.claim(proofs, "%s stood for election in %s %s and lost: %s refused%s.", m.name, noun, english.List(elideTerms(terms)), english.List(refusers), reason)}
	if len(candidacies) > 1 {
		claims = append(claims, w.claim(proofs, "Each attempt made the others wait again before they stood themselves."))
	}
	return claims
}

// refusalReason says why a member refused its vote, from the numbers in its line: a member only votes
// for a log that is at least as up to date as its own, and only once in a term.
func (an *analysis) refusalReason(t *candidacy, v vote) string {
	f := v.proof
	if f.Kind != fact.RefusedVote {
		for _, later := range factsBetween(t.candidate.facts, f.At, f.At+10*an.electionTimeout) { // a later line may show the last entries of both Raft logs
			if later.Peer == v.voter.id && later.PeerLast.Newer(later.Last) && (later.Kind == fact.Voted || later.Kind == fact.RefusedVote) {
				f = &fact.Fact{Last: later.PeerLast, PeerLast: later.Last}
				break
			}
		}
	}
	switch {
	case f.Last.Term == f.PeerLast.Term && f.Last.Index > f.PeerLast.Index:
		return fmt.Sprintf(", because the log of %s ended at entry %d and that of %s at entry %d", t.candidate.name, f.PeerLast.Index, v.voter.name, f.Last.Index)
	case f.Last.Newer(f.PeerLast):
		return fmt.Sprintf(", because the last entry of %s was from term %d and that of %s from term %d", t.candidate.name, f.PeerLast.Term, v.voter.name, f.Last.Term)
	case f.Other != 0 && f.Other != t.candidate.id && an.byID[f.Other] != nil:
		return fmt.Sprintf(", because the vote of term %d had gone to %s", t.term, an.byID[f.Other].name)
	}
	return ""
}
