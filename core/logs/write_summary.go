package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// summary says the most important things in a few sentences.
func (w *writer) summary() {
	add := func(c Claim) { w.to.Summary = append(w.to.Summary, c) }
	var failures []*gap
	total := record.Time(0)
	for _, g := range w.gaps {
		if g.cause != causeHandover {
			failures = append(failures, g)
			total += g.length()
		}
	}
	if len(failures) == 0 {
		w.calm(add)
	} else {
		worst := slices.MaxFunc(failures, func(a, b *gap) int { return cmp.Compare(a.length(), b.length()) })
		if len(failures) > 1 {
			add(w.claim(nil, "The cluster lost its leader %s and was without a working one for %s altogether.", times(len(failures)), length(total)))
			if reason, n := commonReason(failures); n > 2 {
				add(w.claim(nil, "The most common reason, %s: %s.", times(n), reason))
			}
		}
		add(w.worst(worst, len(failures) > 1))
		for _, c := range append(w.impact(), w.aftermath(worst)...) {
			add(c)
		}
		w.mentionUnexplained(add)
	}
	if n := len(w.reader.broken); n > 0 {
		add(w.claim(nil, "%s could not be read to the end, so this report may miss something.", upper(count(n, "log"))))
	}
	for _, m := range w.members {
		if slow := w.slowLately(m); slow != nil {
			add(w.claim([]*fact.Fact{slow}, "The disk of %s may still be slow.", m.name))
		}
	}
	if w.end == 0 {
		add(w.claim(nil, "The lines have no times, so this report cannot say when or for how long."))
	}
	for _, m := range w.members {
		if m.ahead != 0 {
			add(w.clockDiffers(m))
		}
	}
	if i := slices.IndexFunc(w.files, func(name string) bool { return strings.HasPrefix(name, "S") }); w.o.Anonymous && i >= 0 {
		add(w.claim(nil, "The names are replaced: [%s:108] is line 108 of the log of %[1]s.", w.files[i]))
	}
	told := map[*member]bool{}
	for _, f := range w.facts {
		if f.Kind == fact.ClockDiffers && f.Member != 0 && f.Peer != 0 && !told[w.byID[f.Peer]] && w.byID[f.Peer].ahead == 0 && w.byID[f.Member].ahead == 0 {
			told[w.byID[f.Peer]] = true
			add(w.claim([]*fact.Fact{f}, "The clocks of %s and %s differ by %s; the line does not say which is right.", w.byID[f.Member].name, w.byID[f.Peer].name, length(f.Took)))
		}
	}
}

// commonReason returns the cause that most gaps share.
func commonReason(gaps []*gap) (reason string, n int) {
	counts := map[string]int{}
	for _, g := range gaps {
		text := ""
		switch leader := g.before.leader.name; g.cause {
		case causeStopped:
			text = "the process of " + leader + " ended"
		case causeNoQuorum:
			text = leader + " could not reach a majority"
		case causeUnseated:
			text = g.by.name + " came back with a higher term"
		case causeDisk:
			text = "the disk of " + leader + " was slow"
		case causePause:
			text = leader + " probably froze"
		case causeSilence:
			text = leader + " could not be reached"
		default:
			continue
		}
		counts[text]++
		if counts[text] > n || counts[text] == n && text < reason {
			reason, n = text, counts[text]
		}
	}
	return reason, n
}

// worst says what happened in the longest gap, and why.
func (w *writer) worst(g *gap, several bool) Claim {
	if g.away == g.before.leader {
		return w.claim(g.proofs, "%s replaced %s as the leader, but these logs do not say why, or how long there was none.", g.after.leader.name, g.away.name)
	}
	if g.away != nil {
		return w.claim(g.proofs, "The cluster lost its leader while %s was away, so these logs do not say why, or for how long.", g.away.name)
	}
	begin := fmt.Sprintf("The cluster had no %s for %s", g.lack(), w.gapTime(g))
	switch {
	case w.end == 0:
		begin = "The cluster lost its leader,"
	case g.after == nil && g.cause == causeNoQuorum:
		begin = fmt.Sprintf("No write could succeed from %s on,", w.clock(g.from, true))
	case g.after == nil:
		begin = fmt.Sprintf("The cluster lost its leader at %s,", w.clock(g.from, true))
	case several:
		begin = "The longest time was " + w.gapTime(g)
	case g.cause == causeNoQuorum:
		begin = "No write could succeed for " + w.gapTime(g)
	}
	proofs := g.proofs
	for _, a := range g.absent {
		proofs = append([]*fact.Fact{a.end()}, proofs...)
	}
	because := g.because()
	if strings.HasPrefix(because, ";") {
		begin = strings.TrimSuffix(begin, ",")
	}
	return w.claim(proofs, "%s%s", begin, because)
}

// because writes the end of the sentence: why the leader was lost.
func (g *gap) because() string {
	leader := g.before.leader.name
	switch g.cause {
	case causeStopped:
		return fmt.Sprintf(" because its leader, %s, %s.", leader, g.absent[0].how())
	case causeNoQuorum:
		last := len(g.absent) - 1
		if last < 0 {
			return fmt.Sprintf(" because %s could not reach a majority.", leader)
		}
		text := fmt.Sprintf(" because %s %s", g.absent[last].who.name, g.absent[last].how())
		if last == 0 {
			return text + "."
		}
		var down []string
		state := "down"
		for _, a := range g.absent[:last] {
			down = append(down, a.who.name)
			if a.silent {
				state = "out of reach"
			}
		}
		return fmt.Sprintf("%s while %s %s %s.", text, list(down), choose(last, "was", "were"), state)
	case causeUnseated:
		return fmt.Sprintf(" because %s came back with a higher term and unseated %s.", g.by.name, leader)
	case causeDisk:
		return fmt.Sprintf(" because a write to the disk of its leader, %s, took %s.", leader, length(g.stall))
	case causePause:
		return fmt.Sprintf(" because its leader, %s, probably froze for %s.", leader, length(g.stall))
	case causeSilence:
		return fmt.Sprintf(" because its leader, %s, could no longer be reached.", leader)
	}
	if g.cause == causeUnknown && g.by != nil {
		return fmt.Sprintf("; probably the higher term of %s, which had been cut off, unseated %s.", g.by.name, leader)
	}
	return fmt.Sprintf("; these logs do not say why %s was lost.", leader)
}

// gapTime writes how long a gap was and when it began, with commas around the time.
func (w *writer) gapTime(g *gap) string {
	from := "from"
	if g.vague() {
		from = "some time after"
	}
	return fmt.Sprintf("%s, %s %s,", w.gapLength(g), from, w.clock(g.from, true))
}

// aftermath says who led after the longest gap, and what would have helped.
func (w *writer) aftermath(g *gap) (claims []Claim) {
	last := w.reigns[len(w.reigns)-1]
	back := ""
	var proofs []*fact.Fact
	for _, a := range g.absent {
		if g.cause == causeNoQuorum && a.back && a.to <= g.to {
			back, proofs = fmt.Sprintf("%s came back at %s, and ", a.who.name, w.clock(a.to, false)), []*fact.Fact{w.joined(a)}
			break
		}
	}
	switch {
	case g.after == nil:
		claims = append(claims, w.claim(nil, "Nobody leads at the end of these logs."))
	case last == g.after && last.ended == nil:
		claims = append(claims, w.claim(append(proofs, last.began), "%s%s has led since %s%s.", back, last.leader.name, w.since(last), w.until()))
	case last.ended == nil:
		claims = append(claims, w.claim([]*fact.Fact{last.began}, "At the end, %s leads.", last.leader.name))
	}
	var attempts []*fact.Fact
	for _, t := range g.tries {
		if t.by == g.by && t.at > g.from {
			attempts = append(attempts, t.began)
		}
	}
	if g.likely() == causeUnseated && len(attempts) > 1 {
		claims = append(claims, w.claim(attempts, "%s could not win, and its attempts kept the others from electing a leader.", g.by.name))
	}
	if g.likely() == causeUnseated && !w.asksFirst() {
		claims = append(claims, w.claim(nil, "Pre-vote prevents this, and it is off here."))
	}
	return claims
}

// until ends a sentence about the last leader: nobody knows what happened after the logs.
func (w *writer) until() string {
	if w.end == 0 {
		return ""
	}
	return "; the logs end at " + w.clock(w.end, true)
}

// calm sums up logs in which the cluster never lost a leader.
func (w *writer) calm(add func(Claim)) {
	begins := slices.ContainsFunc(w.facts, isFirstStart)
	complete := begins && w.understood()
	if len(w.reigns) == 0 {
		add(w.claim(nil, "These logs do not show a leader."))
	} else {
		r := w.reigns[len(w.reigns)-1]
		text, end := "These logs show one leader: %s, since %s%s.", w.until()
		switch {
		case len(w.gaps) > 0:
			text = "Leadership only changed on purpose: %s has led since %s%s."
		case complete:
			text = "The cluster was never without a leader after its first election: %s has led since %s%s."
		case r.sure && !begins:
			text, end = "%s won an election at %s%s. These logs do not show why one was necessary.", ""
		}
		add(w.claim([]*fact.Fact{r.began}, text, r.leader.name, w.clock(r.from, r.began.Coarse), end))
	}
	if begins {
		w.allClear(add)
	}
	w.mentionUnexplained(add)
	w.listIncidents(add)
	w.withoutSpares(add)
}

// Limits for the summary of a cluster that never lost a leader.
const (
	repeatsMin = 3  // so often must a member go away that one sentence names all times
	listedMax  = 10 // incidents with a sentence of their own
)

// listIncidents names each incident. A member that goes away again and again gets one sentence.
func (w *writer) listIncidents(add func(Claim)) {
	byTitle := map[string][]*absence{}
	for _, a := range w.absences {
		byTitle[a.title()] = append(byTitle[a.title()], a)
	}
	rest := len(w.to.Incidents) + w.to.Omitted
	for _, a := range w.absences {
		if same := byTitle[a.title()]; len(same) >= repeatsMin && same[0] == a {
			last := same[len(same)-1]
			add(w.claim([]*fact.Fact{a.end(), last.end()}, "%s %s between %s and %s.", a.title(), times(len(same)), w.clock(a.from, true), w.clock(last.from, true)))
			rest -= len(same)
		}
	}
	listed := 0
	for _, i := range w.to.Incidents {
		if len(byTitle[i.Title]) < repeatsMin && listed < listedMax {
			add(Claim{Text: fmt.Sprintf("%s: %s.", i.When, i.Title), Lines: i.Claims[0].Lines})
			listed++
		}
	}
	if rest > listed {
		add(w.claim(nil, "There %s %s.", choose(rest-listed, "was", "were"), count(rest-listed, "more incident")))
	}
}

// withoutSpares says when the loss of one more voter would have stopped the cluster.
func (w *writer) withoutSpares(add func(Claim)) {
	var periods []string
	total, end := record.Time(0), record.Time(0)
	for _, a := range w.absences {
		if until := w.withoutSpare(a); until > max(a.from, end) {
			periods = append(periods, fmt.Sprintf("From %s to %s", w.clock(a.from, true), w.clock(until, true)))
			total, end = total+until-max(a.from, end), until
		}
	}
	if len(periods) >= repeatsMin {
		periods = []string{fmt.Sprintf("For %s altogether", length(total))}
	}
	for _, period := range periods {
		add(w.claim(nil, "%s, no other voter could have failed without stopping the cluster.", period))
	}
}

// clockDiffers says how much a member's clock differs.
func (w *writer) clockDiffers(m *member) Claim {
	direction := "ahead of"
	if m.ahead < 0 {
		direction = "behind"
	}
	const quarter = 15 * record.Minute // every zone is a multiple of it
	if off := (m.ahead+quarter/2+100*record.Day)%quarter - quarter/2; m.ahead.Abs() > quarter && off.Abs() < record.Minute {
		return w.claim(nil, "The log of %s is in another time zone, %s %s the others; this report corrects its times.", m.name, length(m.ahead.Abs()), direction)
	}
	text := fmt.Sprintf("The clock of %s is %s %s the others", m.name, length(m.ahead.Abs()), direction)
	if m.within > 0 {
		text += fmt.Sprintf(" (give or take %s)", length(m.within))
	}
	return w.claim(nil, "%s; this report corrects its times.", text)
}

// asksFirst reports whether members ask before they stand for election (pre-vote).
func (s *story) asksFirst() bool {
	return slices.ContainsFunc(s.facts, func(f *fact.Fact) bool { return f.Pre || f.Kind == fact.BecamePre })
}
