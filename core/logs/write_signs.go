package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// describeCause describes the finding for a row of the table of causes.
func (w findingWriter) describeCause(f *finding, known *knownCause) (d description) {
	d.summary = w.nameCause(f, known)
	count := 0
	for _, line := range f.lines {
		count += int(line.Count)
	}
	evidence := fmt.Sprintf("The logs have %s about it%s", english.CountInProse(count, "line"), w.span(f.lines))
	switch quotation := w.quote(known.quoted.Quote); {
	case known.quoted.Took > 0 && known.ownRank >= cause.Degraded: // The duration says more than the message.
		evidence += ": " + quotation
	case quotation != redacted:
		log := "The log"
		if m := w.writerOf(known.quoted); m != nil && (len(f.members) > 1 || !strings.Contains(f.row.Says, "{member}")) {
			log += " of " + m.name
		}
		d.summary = append(d.summary, w.claim([]*fact.Fact{known.quoted}, "%s says %s.", log, quotation))
	}
	d.summary = append(d.summary, w.explainEnd(f, known)...)
	d.aside = d.summary
	isOtherLine := func(line *fact.Fact) bool { return line.Member == 0 || line.Kind != fact.SlowDisk }
	hasOwnIncident := f.id == idSlowDisk && !slices.ContainsFunc(f.lines, isOtherLine) // see slowDiskIncident
	if !hasOwnIncident && !known.toldByCampaigns {
		d.incident = Incident{When: w.when(f.lines[0]), Title: f.row.Label, Claims: []Claim{w.claim(f.lines, "%s.", evidence)}}
	}
	return d
}

// nameCause returns the sentence that names a known cause and what came of it.
func (w findingWriter) nameCause(f *finding, known *knownCause) []Claim {
	verdict := w.claim(f.lines, "%s", w.placeholders(f.lines)(f.row.Clause(w.isEtcd())))
	verdict.Guess = f.row.Guess
	var more []Claim
	switch m := known.founder; {
	case m != nil:
		verdict = w.claim(slices.Concat(w.reader.ownClusterStarts[m.id], f.lines), "%s founded a cluster of its own, so its cluster id differed from that of its peers", m.name)
	case known.isStranger && f.id == cause.ClusterIDMismatch:
		verdict = w.claim(f.lines, "A process with another cluster id called this cluster, whose own members work, and was turned away")
	case known.isStranger:
		more = []Claim{w.guess(f.lines, "The caller was probably not a member: all members are in contact with the leader.")}
	}
	var blocked []*member
	for _, c := range known.blocked {
		blocked, verdict.Lines = append(blocked, c.member), append(verdict.Lines, w.lineOf(c.attempts[0]))
	}
	isOther := func(m *member) bool { return !slices.Contains(blocked, m) }
	switch {
	case len(blocked) == 0:
	case f.row.IsAboutWriter() && len(blocked) == len(f.members) && !slices.ContainsFunc(f.members, isOther):
		verdict.Text += ", and so got no majority"
	default:
		verdict.Text += "; " + namesOf(blocked) + " got no majority"
	}
	verdict.Text += "."
	return append([]Claim{verdict}, more...)
}

// explainEnd says what the logs show about the end of a known cause.
func (w findingWriter) explainEnd(f *finding, known *knownCause) []Claim {
	last := f.lines[len(f.lines)-1:]
	at, since := w.formatTime(w.timeOf(last[0]), true), formatDuration(w.end-w.timeOf(last[0]))
	switch {
	case known.cleared != nil:
		return []Claim{w.explainCleared(known.cleared)}
	case known.isStale:
		return []Claim{w.risk(last, "The last sign of that is at %s, %s before the logs end; they do not show whether an alarm is still on.", at, since)}
	case known.settled != nil:
		return []Claim{w.claim([]*fact.Fact{known.settled.proof}, "A later change succeeded, at %s.", w.formatTime(known.settled.at, true))}
	case f.over && known.ownRank >= cause.Degraded:
		return []Claim{w.claim(last, "The last sign of that is at %s, %s before the logs end.", at, since)}
	case f.over:
		return []Claim{w.claim(last, "That has ended: the logs go on for %s after the last sign of it, at %s.", since, at)}
	}
	return nil
}

// explainCleared says when an alarm was cleared.
func (w *reportWriter) explainCleared(f *fact.Fact) Claim {
	c := w.claim([]*fact.Fact{f}, "%s", f.Cause().Says)
	if f.At > 0 {
		c.Text += fmt.Sprintf(" That was at %s.", w.formatTime(w.timeOf(f), true))
	}
	return c
}

// summariseClearedAlarms tells of the alarms that were cleared, if no finding tells of their trouble.
func (w *reportWriter) summariseClearedAlarms() (claims []Claim) {
	told := map[cause.Topic]bool{}
	for _, f := range w.findings {
		if f.row != nil {
			told[f.row.Topic] = true
		}
	}
	for _, f := range slices.Backward(w.signs) {
		if row := f.Cause(); row.Ends && !told[row.Topic] {
			claims, told[row.Topic] = append(claims, w.explainCleared(f)), true
		}
	}
	return claims
}
