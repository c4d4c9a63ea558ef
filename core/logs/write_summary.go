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

// writeSummary writes the main points in a few sentences.
func (w *reportWriter) writeSummary() {
	add := func(c Claim) { w.out.Summary = append(w.out.Summary, c) }
	for _, f := range w.mainFindings() {
		w.out.Summary = append(w.out.Summary, f.summary...)
	}
	var failures []*leaderGap
	total := record.Time(0)
	for _, g := range w.gaps {
		if g.cause != causeTransfer {
			failures = append(failures, g)
			total += g.length()
		}
	}
	if len(failures) == 0 {
		w.summariseStableCluster(add)
	} else {
		worst := slices.MaxFunc(failures, func(a, b *leaderGap) int { return cmp.Compare(a.length(), b.length()) })
		if len(failures) > 1 {
			add(w.claim(nil, "The cluster lost its leader %s and was without a working one for %s altogether.", formatOccurrences(len(failures)), formatDuration(total)))
			if reason, n := commonReason(failures); n > 2 {
				add(w.claim(nil, "The most common reason, %s: %s.", formatOccurrences(n), reason))
			}
		}
		add(w.summariseGap(worst, len(failures) > 1))
		for _, c := range append(w.summariseOutages(), w.summariseRecovery(worst)...) {
			add(c)
		}
		w.mentionUnexplained(add)
	}
	if n := len(w.reader.readErrors); n > 0 {
		add(w.claim(nil, "%s could not be read to the end, so this report may miss something.", english.Capitalise(english.CountInProse(n, "log"))))
	}
	for _, m := range w.members {
		if slow := w.recentSlowWrite(m); slow != nil {
			add(w.claim([]*fact.Fact{slow}, "The disk of %s may still be slow.", m.name))
		}
	}
	if w.end == 0 {
		add(w.claim(nil, "The lines have no times, so this report cannot say when or for how long."))
	}
	for _, m := range w.members {
		if m.clockOffset != 0 {
			add(w.explainClockOffset(m))
		}
	}
	if i := slices.IndexFunc(w.files, func(name string) bool { return strings.HasPrefix(name, "S") }); w.options.Anonymous && i >= 0 {
		add(w.claim(nil, "The names are replaced: [%s:108] is line 108 of the log of %[1]s.", w.files[i]))
	}
}

// commonReason returns the most frequent cause of the gaps as a clause, and the number of gaps with that
// cause.
func commonReason(gaps []*leaderGap) (reason string, n int) {
	counts := map[string]int{}
	for _, g := range gaps {
		text := ""
		switch leader := g.before.leader.name; g.cause {
		case causeStopped:
			text = "the process of " + leader + " ended"
		case causeNoQuorum:
			text = leader + " could not reach a majority"
		case causeHigherTerm:
			text = g.disruptor.name + " came back with a higher term"
		case causeDisk:
			text = "the disk of " + leader + " was slow"
		case causePause:
			text = leader + " probably froze"
		case causeUnreachable:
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

// summariseGap says what happened in the longest gap, and why.
func (w *reportWriter) summariseGap(g *leaderGap, several bool) Claim {
	if g.missedBy == g.before.leader {
		return w.claim(g.evidence, "%s replaced %s as the leader, but these logs do not say why, or how long there was none.", g.after.leader.name, g.missedBy.name)
	}
	if g.missedBy != nil {
		return w.claim(g.evidence, "The cluster lost its leader while %s was away, so these logs do not say why, or for how long.", g.missedBy.name)
	}
	begin := fmt.Sprintf("The cluster had no %s for %s", g.missingNoun(), w.gapTime(g))
	switch {
	case w.end == 0:
		begin = "The cluster lost its leader,"
	case g.after == nil && g.cause == causeNoQuorum:
		begin = fmt.Sprintf("No write could succeed from %s on,", w.formatTime(g.from, true))
	case g.after == nil && g.hasUnknownStart():
		begin = fmt.Sprintf("The cluster lost its leader some time after %s,", w.formatTime(g.from, true))
	case g.after == nil:
		begin = fmt.Sprintf("The cluster lost its leader at %s,", w.formatTime(g.from, true))
	case several:
		begin = "The longest time was " + w.gapTime(g)
	case g.cause == causeNoQuorum:
		begin = "No write could succeed for " + w.gapTime(g)
	}
	proofs := g.evidence
	for _, a := range g.absences {
		proofs = append([]*fact.Fact{a.stopEvidence()}, proofs...)
	}
	because := g.causeClause()
	if strings.HasPrefix(because, ";") {
		begin = strings.TrimSuffix(begin, ",")
	}
	return w.claim(proofs, "%s%s", begin, because)
}

// causeClause returns the end of a sentence that says why the leader was lost.
func (g *leaderGap) causeClause() string {
	leader := g.before.leader.name
	switch g.cause {
	case causeStopped:
		return fmt.Sprintf(" because its leader, %s, %s.", leader, g.absences[0].stopPhrase())
	case causeNoQuorum:
		last := len(g.decisive) - 1
		if last < 0 {
			return fmt.Sprintf(" because %s could not reach a majority.", leader)
		}
		text := fmt.Sprintf(" because %s %s", g.decisive[last].member.name, g.decisive[last].stopPhrase())
		if last == 0 {
			return text + "."
		}
		var down []string
		state := "down"
		for _, a := range g.decisive[:last] {
			down = append(down, a.member.name)
			if a.timedOut {
				state = "out of reach"
			}
		}
		return fmt.Sprintf("%s while %s %s %s.", text, english.List(down), english.Choose(last, "was", "were"), state)
	case causeHigherTerm:
		return fmt.Sprintf(" because %s came back with a higher term and unseated %s.", g.disruptor.name, leader)
	case causeDisk:
		return fmt.Sprintf(" because a write to the disk of its leader, %s, took %s.", leader, formatDuration(g.stall))
	case causePause:
		return fmt.Sprintf(" because its leader, %s, probably froze for %s.", leader, formatDuration(g.stall))
	case causeUnreachable:
		return fmt.Sprintf(" because its leader, %s, could no longer be reached.", leader)
	}
	if g.cause == causeUnknown && g.disruptor != nil {
		return fmt.Sprintf("; probably the higher term of %s, which had been cut off, unseated %s.", g.disruptor.name, leader)
	}
	return fmt.Sprintf("; these logs do not say why %s was lost.", leader)
}

// gapTime formats the length and the start of a gap, such as "1.4 s, from 16:06:15,".
func (w *reportWriter) gapTime(g *leaderGap) string {
	from := "from"
	if g.hasUnknownStart() {
		from = "some time after"
	}
	return fmt.Sprintf("%s, %s %s,", w.gapLength(g), from, w.formatTime(g.from, true))
}

// summariseRecovery says who led after the longest gap, and what would have helped.
func (w *reportWriter) summariseRecovery(g *leaderGap) (claims []Claim) {
	last := w.leaderships[len(w.leaderships)-1]
	back := ""
	var proofs []*fact.Fact
	for _, a := range g.absences {
		if g.cause == causeNoQuorum && a.returned && a.to <= g.to {
			back, proofs = fmt.Sprintf("%s came back at %s, and ", a.member.name, w.formatTime(a.to, false)), []*fact.Fact{w.rejoinFact(a)}
			break
		}
	}
	switch {
	case w.finalLeadership() == nil:
		claims = append(claims, w.claim(nil, "Nobody leads at the end of these logs."))
	case last == g.after && last.ended == nil:
		claims = append(claims, w.claim(append(proofs, last.began), "%s%s has led since %s%s.", back, last.leader.name, w.formatStart(last), w.logEndClause()))
	case last.ended == nil:
		claims = append(claims, w.claim([]*fact.Fact{last.began}, "At the end, %s leads.", last.leader.name))
	}
	var attempts []*fact.Fact
	for _, t := range g.failed {
		if t.candidate == g.disruptor && t.at > g.from {
			attempts = append(attempts, t.began)
		}
	}
	if g.likelyCause() == causeHigherTerm && len(attempts) > 1 {
		claims = append(claims, w.claim(attempts, "%s could not win, and its attempts kept the others from electing a leader.", g.disruptor.name))
	}
	if g.likelyCause() == causeHigherTerm && !w.usesPreVote() {
		claims = append(claims, w.claim(nil, "Pre-vote prevents this, and it is off here."))
	}
	return claims
}

// logEndClause returns the clause "; the logs end at TIME", or "" if the logs have no timestamps.
func (w *reportWriter) logEndClause() string {
	if w.end == 0 {
		return ""
	}
	return "; the logs end at " + w.formatTime(w.end, true)
}

// summariseStableCluster summarises logs in which the cluster never lost a leader.
func (w *reportWriter) summariseStableCluster(add func(Claim)) {
	begins := slices.ContainsFunc(w.facts, isFirstStart)
	complete := begins && w.allowsAllClear()
	if len(w.leaderships) == 0 {
		add(w.claim(nil, "These logs do not show a leader."))
	} else {
		r := w.leaderships[len(w.leaderships)-1]
		text, end := "These logs show one leader: %s, since %s%s.", w.logEndClause()
		switch {
		case len(w.gaps) > 0:
			text = "Leadership only changed on purpose: %s has led since %s%s."
		case complete:
			text = "The cluster was never without a leader after its first election: %s has led since %s%s."
		case r.confirmed && !begins:
			text, end = "%s won an election at %s%s. These logs do not show why one was necessary.", ""
		}
		add(w.claim([]*fact.Fact{r.began}, text, r.leader.name, w.formatTime(r.from, r.began.Coarse), end))
	}
	if begins {
		w.writeAllClear(add)
	}
	w.mentionUnexplained(add)
	w.listIncidents(add)
	w.summariseZeroMargins(add)
}

// Limits for the summary of a cluster that never lost a leader.
const (
	groupedAbsencesMin = 3  // this many or more similar absences are summarised in one sentence
	listedIncidentsMax = 10 // the maximum number of incidents that the summary lists individually
)

// listIncidents adds a sentence to the summary for each incident. Repeated absences of one member share a
// sentence.
func (w *reportWriter) listIncidents(add func(Claim)) {
	byTitle := map[string][]*absence{}
	for _, a := range w.absences {
		byTitle[a.title()] = append(byTitle[a.title()], a)
	}
	rest := len(w.out.Incidents) + w.out.Omitted
	for _, a := range w.absences {
		if same := byTitle[a.title()]; len(same) >= groupedAbsencesMin && same[0] == a {
			last := same[len(same)-1]
			add(w.claim([]*fact.Fact{a.stopEvidence(), last.stopEvidence()}, "%s %s between %s and %s.", a.title(), formatOccurrences(len(same)), w.formatTime(a.from, true), w.formatTime(last.from, true)))
			rest -= len(same)
		}
	}
	listed := 0
	for _, i := range w.out.Incidents {
		if len(byTitle[i.Title]) < groupedAbsencesMin && listed < listedIncidentsMax {
			add(Claim{Text: fmt.Sprintf("%s: %s.", i.When, i.Title), Lines: i.Claims[0].Lines})
			listed++
		}
	}
	if rest > listed {
		add(w.claim(nil, "There %s %s.", english.Choose(rest-listed, "was", "were"), english.CountInProse(rest-listed, "more incident")))
	}
}

// summariseZeroMargins says when the loss of one more voter would have stopped the cluster.
func (w *reportWriter) summariseZeroMargins(add func(Claim)) {
	var periods []string
	total, end := record.Time(0), record.Time(0)
	for _, a := range w.absences {
		if until := w.zeroMarginEnd(a); until > max(a.from, end) {
			periods = append(periods, fmt.Sprintf("From %s to %s", w.formatTime(a.from, true), w.formatTime(until, true)))
			total, end = total+until-max(a.from, end), until
		}
	}
	if len(periods) >= groupedAbsencesMin {
		periods = []string{fmt.Sprintf("For %s altogether", formatDuration(total))}
	}
	for _, period := range periods {
		add(w.claim(nil, "%s, no other voter could have failed without stopping the cluster.", period))
	}
}

// explainClockOffset says how far a member's clock differs from the others.
func (w *reportWriter) explainClockOffset(m *member) Claim {
	direction := "ahead of"
	if m.clockOffset < 0 {
		direction = "behind"
	}
	const quarter = 15 * record.Minute // all time zone offsets are multiples of this
	if off := (m.clockOffset+quarter/2+100*record.Day)%quarter - quarter/2; m.clockOffset.Abs() > quarter && off.Abs() < record.Minute {
		return w.claim(nil, "The log of %s is in another time zone, %s %s the others; this report corrects its times.", m.name, formatDuration(m.clockOffset.Abs()), direction)
	}
	text := fmt.Sprintf("The clock of %s is %s %s the others", m.name, formatDuration(m.clockOffset.Abs()), direction)
	if m.clockError > 0 {
		text += fmt.Sprintf(" (give or take %s)", formatDuration(m.clockError))
	}
	return w.claim(nil, "%s; this report corrects its times.", text)
}

// usesPreVote reports whether the logs show a pre-vote.
func (an *analysis) usesPreVote() bool {
	return slices.ContainsFunc(an.facts, func(f *fact.Fact) bool { return f.PreVote || f.Kind == fact.BecamePreCandidate })
}
