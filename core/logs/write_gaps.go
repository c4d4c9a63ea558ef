package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// gap explains a time without a leader.
func (w *writer) gap(g *gap) Incident {
	title := fmt.Sprintf("no %s for %s", g.lack(), w.gapLength(g))
	switch {
	case g.after == nil:
		title = fmt.Sprintf("no %s until the end of the logs", g.lack())
	case g.away != nil:
		title = fmt.Sprintf("%s leads a new term", g.after.leader.name)
	case g.cause == causeHandover:
		title = fmt.Sprintf("%s handed over to %s", g.before.leader.name, g.after.leader.name)
	}
	incident := Incident{When: w.clock(g.from, g.coarse), Title: title, Claims: w.why(g), gap: g}
	add := func(claims ...Claim) { incident.Claims = append(incident.Claims, claims...) }
	add(w.lostElections(g)...)
	if g.after != nil {
		add(w.victory(g.after))
		add(w.unaware(g)...)
	}
	for _, a := range g.absent {
		add(w.comeback(a)...)
	}
	return incident
}

// gapLength writes how long a gap was, as exactly as the logs know.
func (w *writer) gapLength(g *gap) string {
	if w.end == 0 {
		return unknownTime
	}
	if g.least {
		return "at least " + length(g.length())
	}
	if g.vague() {
		return "up to " + length(g.length())
	}
	if !g.coarse {
		return length(g.length())
	}
	low := g.length() / record.Second
	if low == 0 {
		return "up to 1 s"
	}
	return fmt.Sprintf("%d to %d s", low, low+1)
}

// why explains why the leader was lost.
func (w *writer) why(g *gap) []Claim {
	leader := fmt.Sprintf("%s, the leader of term %d,", g.before.leader.name, g.before.term)
	if g.before.term == 0 {
		leader = g.before.leader.name + ", the leader,"
	}
	switch g.cause {
	case causeHandover:
		return []Claim{w.claim(g.proofs, "%s gave up leadership on purpose, as before a planned stop or after the command move-leader.", leader)}
	case causeStopped:
		return w.ending(g.absent[0], leader)
	case causeNoQuorum:
		return w.noMajority(g, leader)
	case causeUnseated:
		return w.unseating(g, leader)
	case causeDisk:
		return append([]Claim{w.claim(g.proofs, "%s waited %s for one write to its disk. etcd reports such a write when it ends, so the line comes late.", leader, length(g.stall)),
			w.claim(w.missed(g), "Until then it sent no heartbeats, and the others stopped waiting for it.")}, w.overtaken(g)...)
	case causePause:
		return append([]Claim{w.claim(g.proofs, "%s sent no heartbeats for %s.", leader, length(g.stall)),
			w.guess(nil, "The line blames a slow disk, but there is no report of a slow write. Probably the whole process froze and answered nobody.")}, w.overtaken(g)...)
	case causeSilence:
		return []Claim{w.claim(g.proofs, "%s could no longer be reached: connections to it got no answer.", leader)}
	}
	switch {
	case g.away == g.before.leader:
		return []Claim{w.claim(g.proofs, "%s heard only now that %s had replaced it. Its log cannot show why, or how long there was no leader.", leader, g.after.leader.name)}
	case g.away != nil:
		return []Claim{w.claim(g.proofs, "The cluster lost %s while %s was away. Its log cannot show why, or how long there was no leader.", leader, g.away.name)}
	case g.by != nil && g.proofs[0].Kind == fact.Ignored:
		return []Claim{w.claim(g.proofs[:1], "%d old vote requests from %s arrived at once, so it had been cut off and had stood for election again and again.", g.proofs[0].Count, g.by.name),
			w.guess(g.proofs[1:], "Probably its higher term unseated %s.", strings.TrimSuffix(leader, ","))}
	case g.by != nil:
		return []Claim{w.claim(g.proofs, "%s had lost %s. When it reached the others again, they had no leader either.", g.by.name, strings.TrimSuffix(leader, ",")),
			w.guess(nil, "Probably they had one until then, and the higher term of %s unseated it.", g.by.name)}
	}
	return []Claim{w.claim(g.proofs, "The others heard nothing more from %s. These logs do not say why.", strings.TrimSuffix(leader, ","))}
}

// how says in short how a process ended.
func (a *absence) how() string {
	switch {
	case a.signal != nil:
		return "was told to stop"
	case a.died != nil:
		return "ended with an error"
	case a.silent:
		return "could no longer be reached"
	case a.last == nil:
		return "stopped"
	}
	return "stopped suddenly"
}

// ending explains how a process ended.
func (w *writer) ending(a *absence, who string) []Claim {
	switch {
	case a.died != nil:
		return []Claim{w.claim([]*fact.Fact{a.died}, "%s ended with an error: %s.", who, w.o.quote(a.died.Text))}
	case a.signal != nil:
		return []Claim{w.claim([]*fact.Fact{a.signal}, "%s was told to stop at %s by the signal %s.", who, w.clock(a.signal.At, a.signal.Coarse), w.o.quote(a.signal.Text))}
	case a.silent:
		return []Claim{w.claim([]*fact.Fact{a.broke}, "Connections to %s got no answer. These logs cannot tell whether it was cut off, frozen or switched off.", who)}
	}
	if a.vague() {
		return []Claim{w.claim([]*fact.Fact{a.last}, "%s stopped suddenly between %s and %s: its log ends without a word.", who, w.clock(a.from, false), w.clock(a.to, false))}
	}
	sign := "its connections broke"
	if a.last != nil {
		sign = "its log ends without a word"
	}
	claims := []Claim{w.claim([]*fact.Fact{a.last, a.broke}, "%s %s at %s: %s.", who, a.how(), w.clock(a.from, a.broke != nil && a.broke.Coarse), sign)}
	if a.answered() {
		claims = append(claims, w.claim([]*fact.Fact{a.fault}, "Its host still answered, but refused connections: the process was gone, not the network."))
	}
	return claims
}

// comeback says what happened to a member that was away.
func (w *writer) comeback(a *absence) []Claim {
	if !a.back {
		return []Claim{w.claim(nil, "%s does not come back in these logs.", a.who.name)}
	}
	if a.silent {
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s could be reached again at %s.", a.who.name, w.clock(a.to, false))}
	}
	away := length(a.to - a.from)
	if a.vague() {
		away = "up to " + away
	}
	f := w.joined(a)
	if f == nil || f == a.contact {
		return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s, until %s.", a.who.name, away, w.clock(a.to, false))}
	}
	return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s. It started again at %s and %s from %s.", a.who.name, away, w.clock(a.to, f.Coarse), w.ledOrFollowed(f), w.clock(f.At, f.Coarse))}
}

// joined returns the line that shows a member among the others again after an absence, nil if there is none.
func (s *story) joined(a *absence) *fact.Fact {
	return cmp.Or(s.foundLeader(a.who, a.to), a.contact)
}

// foundLeader returns the first line after a moment in which a member knows a leader, nil if there is none.
func (s *story) foundLeader(m *member, after record.Time) *fact.Fact {
	for _, f := range between(m.own, after, s.end) {
		if f.Kind == fact.Follows || f.Kind == fact.BecameLeader || f.Kind == fact.ChangedLeader {
			return f
		}
	}
	return nil
}

// ledOrFollowed writes what a member did from such a line on.
func (s *story) ledOrFollowed(f *fact.Fact) string {
	if f.Kind == fact.BecameLeader || f.Peer == f.Member {
		return "led"
	}
	return "followed " + s.byID[f.Peer].name
}

// unaware says how long the old leader did not notice that another one led.
func (w *writer) unaware(g *gap) []Claim {
	old, end := g.before.leader, g.before.ended
	if end == nil || end.At <= g.to+w.patience || g.cause == causeStopped {
		return nil
	}
	next, then := w.foundLeader(old, end.At), ""
	if next != nil {
		then = fmt.Sprintf(" Then it %s.", w.ledOrFollowed(next))
	}
	return []Claim{w.claim([]*fact.Fact{end, next}, "Until %s, %s still thought it was the leader, so its clients could not write.%s", w.clock(end.At, end.Coarse), old.name, then)}
}

func (w *writer) noMajority(g *gap, leader string) []Claim {
	voters := len(w.makeupAt(g.proofs[0].At).voters)
	var claims []Claim
	var names []string
	var ends []*fact.Fact
	for _, a := range g.absent {
		claims = append(claims, w.ending(a, a.who.name)...)
		names, ends = append(names, a.who.name), append(ends, a.end())
	}
	if last := len(names) - 1; last >= 0 {
		coped := ""
		if last > 0 {
			coped = fmt.Sprintf("The cluster coped without %s. ", list(names[:last]))
		}
		claims = append(claims, w.claim(ends, "%sThe loss of %s was one too many: %s of %s voters can neither elect a leader nor accept a write.", coped, names[last], spell(voters-len(names)), spell(voters)))
	}
	return append(claims, w.claim(g.proofs, "%s stepped down at %s, because it could not reach a majority of the %s voters.", leader, w.clock(g.proofs[0].At, g.proofs[0].Coarse), spell(voters)))
}

func (w *writer) unseating(g *gap, leader string) []Claim {
	f := g.proofs[0]
	claims := []Claim{w.claim(g.proofs, "%s had to step down, because %s answered it with the higher term %d.", leader, g.by.name, f.Theirs)}
	for _, l := range w.lonely {
		if l.who == g.by && l.from < g.from && l.to >= g.from {
			claims = append(claims, w.claim([]*fact.Fact{l.lost}, "%s had heard from no leader since %s and had raised its term with every attempt to be elected.", g.by.name, w.clock(l.from, l.lost.Coarse)))
		}
	}
	return claims
}

// overtaken says who raised its term while the leader froze, if nobody won that term.
func (w *writer) overtaken(g *gap) []Claim {
	for _, f := range between(g.before.leader.own, g.from, g.from+stallMax) {
		if f.Kind == fact.HeardHigherTerm && f.Term == g.before.term && (g.after == nil || g.after.term != f.Theirs) {
			return []Claim{w.claim([]*fact.Fact{f}, "Meanwhile %s began term %d. %s stepped down when it heard of that, at %s.",
				w.byID[f.Peer].name, f.Theirs, g.before.leader.name, w.clock(f.At, f.Coarse))}
		}
	}
	return nil
}

// victory says who won a term, and with whose votes.
func (w *writer) victory(r *reign) Claim {
	t := w.tryOf(r)
	if t == nil || len(t.supporters()) == 0 {
		return w.claim([]*fact.Fact{r.began}, "%s led term %d from %s.", r.leader.name, r.term, w.since(r))
	}
	proofs := []*fact.Fact{r.began}
	var names []string
	for _, v := range t.supporters() {
		names, proofs = append(names, v.by.name), append(proofs, v.proof)
	}
	slices.Sort(names)
	return w.claim(proofs, "%s won term %d at %s. It had its own vote and %s of %s.", r.leader.name, r.term, w.clock(r.from, r.began.Coarse), choose(len(names), "that", "those"), list(names))
}

// since writes when a reign began. A member that comes back only knows that somebody leads now.
func (w *writer) since(r *reign) string {
	text := w.clock(r.from, r.began.Coarse)
	if t := w.tryOf(r); r.sure || t != nil && len(t.votes) > 0 || len(w.reigns) > 0 && r == w.reigns[0] {
		return text
	}
	m := w.byID[r.began.Member]
	back := slices.ContainsFunc(w.absences, func(a *absence) bool { return a.who == m && a.back && a.to <= r.from && a.to > r.from-w.soon() }) ||
		slices.ContainsFunc(w.lonely, func(l *lonely) bool { return l.who == m && l.found == r.began && l.cut(w.patience) })
	if back {
		text += " at the latest"
	}
	return text
}

// tryOf returns the attempt that began a reign.
func (s *story) tryOf(r *reign) *try {
	if from := s.electionsFrom(r.term); len(from) > 0 && from[0].term == r.term {
		for _, t := range from[0].tries {
			if t.by == r.leader {
				return t
			}
		}
	}
	return nil
}

// lostElections explains the attempts that failed after the leader was lost.
func (w *writer) lostElections(g *gap) (claims []Claim) {
	byMember := map[*member][]*try{}
	for _, t := range g.tries {
		if t.at >= g.from {
			byMember[t.by] = append(byMember[t.by], t)
		}
	}
	for _, m := range w.members {
		if tries := byMember[m]; len(tries) > 0 {
			claims = append(claims, w.lost(m, tries)...)
		}
	}
	splits := 0
	for _, e := range w.electionsFrom(g.before.term + 1) {
		if g.after != nil && e.term >= g.after.term {
			break
		}
		var names []string
		for _, t := range e.tries {
			if !t.won && t.at >= g.from {
				names = append(names, t.by.name)
			}
		}
		if len(names) < 2 {
			continue
		}
		if splits++; splits <= termsMax {
			claims = append(claims, w.claim(nil, "In term %d, %s stood at the same time and split the votes.", e.term, list(names)))
		}
	}
	if splits > termsMax {
		claims = append(claims, w.claim(nil, "The votes were split in %s.", count(splits-termsMax, "more term")))
	}
	return claims
}

// lost explains the lost elections of one member.
func (w *writer) lost(m *member, tries []*try) []Claim {
	var terms, refusers []string
	var proofs []*fact.Fact
	reason := ""
	for _, t := range tries {
		terms = append(terms, fmt.Sprint(t.term))
		proofs = append(proofs, t.began)
		for _, v := range t.refusal {
			if !slices.Contains(refusers, v.by.name) {
				refusers = append(refusers, v.by.name)
				proofs = append(proofs, v.proof)
			}
			reason = cmp.Or(reason, w.reason(t, v))
		}
	}
	noun := choose(len(terms), "term", "terms")
	slices.Sort(refusers)
	if len(refusers) == 0 {
		return []Claim{w.claim(proofs, "%s stood for election in %s %s and got no majority.", m.name, noun, list(firstAndLast(terms)))}
	}
	claims := []Claim{w.claim(proofs, "%s stood for election in %s %s and lost: %s refused%s.", m.name, noun, list(firstAndLast(terms)), list(refusers), reason)}
	if len(tries) > 1 {
		claims = append(claims, w.claim(proofs, "Each attempt made the others wait again before they stood themselves."))
	}
	return claims
}

// reason says why a member refused its vote. The numbers in its line tell: it only votes for
// a log that is at least as new as its own, and once in a term.
func (s *story) reason(t *try, v vote) string {
	f := v.proof
	if f.Kind != fact.Refused {
		for _, later := range between(t.by.own, f.At, f.At+10*s.patience) { // a later line may show the end of both logs
			if later.Peer == v.by.id && later.PeerLast.Newer(later.Last) && (later.Kind == fact.Voted || later.Kind == fact.Refused) {
				f = &fact.Fact{Last: later.PeerLast, PeerLast: later.Last}
				break
			}
		}
	}
	switch {
	case f.Last.Term == f.PeerLast.Term && f.Last.Index > f.PeerLast.Index:
		return fmt.Sprintf(", because the log of %s ended at entry %d and that of %s at entry %d", t.by.name, f.PeerLast.Index, v.by.name, f.Last.Index)
	case f.Last.Newer(f.PeerLast):
		return fmt.Sprintf(", because the last entry of %s was from term %d and that of %s from term %d", t.by.name, f.PeerLast.Term, v.by.name, f.Last.Term)
	case f.Other != 0 && f.Other != t.by.id && s.byID[f.Other] != nil:
		return fmt.Sprintf(", because the vote of term %d had gone to %s", t.term, s.byID[f.Other].name)
	}
	return ""
}
