package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/recording"
	"glassraft/core/say"
)

// writeSummary writes the verdict, the other main troubles, how the cluster is when the logs end, and what limits the report.
func (w *reportWriter) writeSummary() {
	add := func(c Claim) {
		if !slices.ContainsFunc(w.out.Summary, func(o Claim) bool { return o.Text == c.Text }) {
			w.out.Summary = append(w.out.Summary, c)
		}
	}
	addAll := func(claims []Claim) {
		for _, c := range claims {
			add(c)
		}
	}
	for i, f := range w.findings {
		if f.main {
			addAll(w.descriptions[i].summary)
		}
	}
	for i, f := range w.findings {
		if !f.main && len(w.out.Summary) > 0 {
			addAll(w.descriptions[i].effect)
		}
	}
	addAll(w.summariseMixing())
	addAll(w.summariseClearedAlarms())
	switch {
	case len(w.out.Summary) > 0:
	case len(w.leaderships) > 0 && slices.ContainsFunc(w.facts, isFirstStart):
		w.writeAllClear(add)
	case len(w.leaderships) == 0:
		if c := w.describeExcerpt(); !w.unexplained.any() || len(c.Lines) > 0 && !w.unexplained.hasWarnings() {
			add(c)
		}
	}
	if len(w.out.Summary) == 0 && len(w.findings) == 0 && len(w.absences) > 0 && w.allowsAllClear() {
		add(w.claim(nil, "These logs show only planned changes."))
	}
	if len(w.outages) == 0 && len(w.failures()) > 0 && len(w.findings) > 0 && w.openGap() == nil {
		addAll(w.summariseOutages())
	}
	addAll(w.summariseLeader())
	addAll(w.summariseChanges())
	addAll(w.summariseShutdown())
	addAll(w.summariseRisks())
	w.qualifyAllClear()
	w.mentionUnexplained(add)
	if len(w.out.Summary) == 0 {
		add(w.describeExcerpt())
	}
	if n := len(w.reader.readErrors); n > 0 {
		add(w.claim(nil, "%s could not be read to the end, so this report may miss something.", say.Capitalise(english.CountInProse(n, "log"))))
	}
	if w.end == 0 && len(w.facts) > 1 {
		add(w.claim(nil, "The lines have no times, so this report cannot say when or for how long."))
	}
	for _, m := range w.members {
		if m.clockOffset != 0 {
			add(w.explainClockOffset(m))
		}
	}
	if w.anonymous {
		if i := slices.IndexFunc(w.reader.fileWriters(), func(id fact.ID) bool { return w.byID[id] != nil }); i >= 0 {
			add(w.claim(nil, "The names are replaced: [%s:108] is line 108 of the log of %[1]s.", w.files[i]))
		}
	}
	w.out.Summary[0].Status = recording.NoStatus // The verdict stands alone.
}

// risk returns a sentence about something that is still wrong when the logs end, or may be.
func (w *reportWriter) risk(proofs []*fact.Fact, format string, args ...any) Claim {
	c := w.claim(proofs, format, args...)
	c.Status = recording.Risk
	return c
}

// summariseLeader says who leads when the logs end.
func (w *reportWriter) summariseLeader() []Claim {
	r := w.workingLeadership()
	switch g := w.openGap(); {
	case g != nil && g.isOneSided():
		if slices.ContainsFunc(w.members, w.isStillCutOff) {
			return nil // summariseRisks says so.
		}
		return []Claim{w.risk(nil, "No member whose log is here knows a leader at the end.")}
	case g != nil && w.endsLeaderless():
		return []Claim{w.risk(nil, "Nobody leads at the end of these logs.")}
	case g != nil || len(w.leaderships) > 0 && w.final == nil && len(w.shutdown) == 0:
		return []Claim{w.claim(nil, "These logs do not show who leads at their end.")}
	case r == nil:
		return nil
	}
	begins := w.showsFirstElection()
	text, start, end, works := "These logs show one leader: %s, since %s%s.", w.formatStart(r), w.logEndClause(), len(w.findings) > 0
	switch {
	case len(w.failures()) > 0 || len(w.findings) > 0 && w.findings[0].id == idMemberDown && !r.predatesLogs:
		text = "%s has led since %s%s."
	case len(w.gaps) > 0:
		text, works = "Leadership only changed on purpose: %s has led since %s%s.", works || w.allowsAllClear()
	case begins && w.allowsAllClear():
		text, works = "The cluster was never without a leader after its first election: %s has led since %s%s.", true
	case r.confirmed && !begins:
		text, end = "%s won an election at %s%s. These logs do not show why one was necessary.", fmt.Sprintf(", for term %d", r.term)
		works = false
	}
	if w.end == 0 && len(w.failures()) > 0 {
		text, start = "%s leads at the end%s%s.", ""
	}
	c := w.claim([]*fact.Fact{r.began}, text, r.leader.name, start, end)
	witness := func(m *member) bool { return m.hasLog && !w.cannotRun(m) && !slices.Contains(w.missingMembers(), m) }
	if works && slices.ContainsFunc(w.members, witness) && w.current(func(f *finding) bool { return f.rank == cause.Blocking || f.rank == cause.Fatal && len(f.members) == 0 }) == nil {
		c.Status = recording.Working
	}
	return []Claim{c}
}

// summariseChanges tells of planned restarts, new members and the like, unless the cluster has greater troubles.
func (w *reportWriter) summariseChanges() (claims []Claim) {
	if len(w.findings) > 0 && w.findings[0].rank < cause.Degraded {
		if w.findings[0].over { // A change may be what has ended it.
			return w.summariseMembership()
		}
		return nil
	}
	var restarted []string
	var signals []*fact.Fact
	for _, a := range w.absences {
		if a.isGraceful() && w.isPlanned(a) && a.returned {
			if signals = append(signals, a.stopEvidence()); !slices.Contains(restarted, a.member.name) {
				restarted = append(restarted, a.member.name)
			}
		}
	}
	if len(restarted) > 0 {
		claims = append(claims, w.claim(signals, "%s shut down and started again.", say.List(restarted)))
	}
	claims = append(claims, w.summariseMembership()...)
	var behind []*member
	var copies []*fact.Fact
	for _, f := range w.facts {
		if m := w.snapshotReceiver(f); m != nil && !slices.Contains(behind, m) {
			behind, copies = append(behind, m), append(copies, f)
		}
	}
	if len(behind) > 0 {
		claims = append(claims, w.claim(copies, "%s fell far enough behind to need a snapshot from the leader.", namesOf(behind)))
	}
	return append(claims, w.summariseZeroMargins()...)
}

// summariseMembership tells of the changes of the membership.
func (w *reportWriter) summariseMembership() (claims []Claim) {
	var changes []string
	var proofs []*fact.Fact
	for i := 1; i < len(w.memberships); i++ {
		if proofs = append(proofs, w.memberships[i].proof); i <= listedEventsMax {
			changes = append(changes, w.membershipIncident(w.memberships[i-1], w.memberships[i]).Title)
		}
	}
	switch n := len(proofs); {
	case n > listedEventsMax:
		claims = append(claims, w.claim(proofs, "The membership changed %s.", formatOccurrences(n)))
	case n > 0:
		claims = append(claims, w.claim(proofs, "The membership changed: %s.", strings.Join(changes, "; ")))
	}
	if i := slices.IndexFunc(w.gaps, w.followsRemoval); i >= 0 {
		claims = append(claims, w.claim(w.gaps[i].evidence, "The removed member was the leader, so %s.", w.gapEffect(w.gaps[i])))
	}
	return claims
}

// summariseShutdown says that the logs end with planned stops, unless a finding tells of these.
func (w *reportWriter) summariseShutdown() []Claim {
	var stopped []*member
	var proofs []*fact.Fact
	for _, a := range w.shutdown {
		if !w.cannotRun(a.member) {
			stopped, proofs = append(stopped, a.member), append(proofs, a.stopEvidence())
		}
	}
	switch {
	case len(stopped) == 0:
		return nil
	case slices.ContainsFunc(proofs, func(f *fact.Fact) bool { return f.Kind != fact.Signal }):
		return []Claim{w.claim(proofs, "At the end, %s shut down%s.", namesOf(stopped), w.span(proofs))}
	}
	return []Claim{w.claim(proofs, "At the end, %s %s told to stop%s.", namesOf(stopped), english.Choose(len(stopped), "was", "were"), w.span(proofs))}
}

// summariseZeroMargins says for how long the loss of one more voter would have stopped the cluster, if that is over.
func (w *reportWriter) summariseZeroMargins() []Claim {
	var periods []string
	total, end := record.Time(0), record.Time(0)
	for _, a := range w.absences {
		if until := w.zeroMarginEnd(a); until > max(a.from, end) && until < w.end && !slices.Contains(w.shutdown, a) {
			periods = append(periods, fmt.Sprintf("From %s to %s", w.formatTime(a.from, true), w.formatTime(until, true)))
			total, end = total+until-max(a.from, end), until
		}
	}
	switch {
	case len(periods) == 0:
		return nil
	case len(periods) > 1:
		periods[0] = fmt.Sprintf("For %s altogether", formatDuration(total))
	}
	return []Claim{w.claim(nil, "%s, no other voter could have failed without stopping the cluster.", periods[0])}
}

// summariseRisks says what is still wrong with the members when the logs end, or that they are back.
func (w *reportWriter) summariseRisks() (claims []Claim) {
	if missing := w.missingMembers(); len(missing) > 0 && w.workingLeadership() != nil {
		text := fmt.Sprintf("%s %s still missing", namesOf(missing), english.Choose(len(missing), "is", "are"))
		if w.spareVotersAt(w.end) == 0 && slices.Contains(w.membershipAt(w.end).voters, missing[0].id) {
			text += ", so no other voter may fail"
		}
		claims = append(claims, w.risk(nil, "%s.", text))
	}
	for _, m := range w.members {
		if slow := w.recentSlowWrite(m); slow != nil {
			claims = append(claims, w.risk([]*fact.Fact{slow}, "The disk of %s may still be slow.", m.name))
		}
		if w.isStillCutOff(m) {
			claims = append(claims, w.risk(nil, "%s still hears from no leader.", m.name))
		}
	}
	var back []*member
	for _, a := range w.lastAbsences() {
		if !a.returned || w.rejoinFact(a) == nil {
			return claims
		}
		back = append(back, a.member)
	}
	goesOn := w.has(func(f *finding) bool {
		return len(f.members) > 0 || f.rank < cause.NoMajority || f.id == idForcedRestart
	})
	works := !goesOn && w.workingLeadership() != nil && w.allowsAllClear() && !slices.Contains(w.causes, cause.DatabaseFull)
	if len(back) > 0 && len(claims) == 0 && works {
		c := w.claim(nil, "%s %s back.", namesOf(back), english.Choose(len(back), "is", "are"))
		c.Status = recording.Working
		claims = append(claims, c)
	}
	return claims
}

// identifyMembers adds a sentence with the ids and addresses of the members that the top of the report can only call S1, S2 and so on.
func (w *reportWriter) identifyMembers() {
	var parts []string
	for _, m := range w.members {
		named := slices.ContainsFunc(w.out.Summary, func(c Claim) bool { return mentions(c.Text, m.name) }) ||
			slices.ContainsFunc(w.out.Next, func(a Advice) bool { return mentions(a.Text, m.name) })
		if m.numbered && named && !w.anonymous && len(parts) < listedNamesMax {
			text := fmt.Sprintf("%s is the member %x", m.name, m.id)
			if len(parts) > 0 {
				text = fmt.Sprintf("%s is %x", m.name, m.id)
			}
			if address := w.addressOf(m); address != "" {
				text += " at " + address
			}
			parts = append(parts, text)
		}
	}
	if len(parts) > 0 {
		w.out.Summary = append(w.out.Summary, w.claim(nil, "%s.", say.List(parts)))
	}
}

// mentions reports whether a text has a name as a whole word outside backticks.
func mentions(text, name string) bool {
	for i, part := range strings.Split(text, "`") {
		if i%2 == 0 && slices.Contains(strings.FieldsFunc(part, func(r rune) bool { return strings.ContainsRune(" .,:;'()", r) }), name) {
			return true
		}
	}
	return false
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

// logEndClause returns the clause "; the logs end at TIME", or "" if the logs have no timestamps.
func (w *reportWriter) logEndClause() string {
	if w.end == 0 {
		return ""
	}
	return "; the logs end at " + w.formatTime(w.end, true)
}

// summariseMixing says which files hide who wrote their lines, and what the report leaves out for that reason.
func (w *reportWriter) summariseMixing() []Claim {
	if !w.isMixed() {
		return nil
	}
	var names []string
	for _, file := range w.mixedFiles {
		names = append(names, quote.File(w.files[file]))
	}
	open := "tell whether all is well, or whose data needs repair"
	if w.hidesStops {
		open = "tell who stopped, whether that was planned, or whose data needs repair"
	}
	const text = "%s %s the lines of several members, and some do not say who wrote them, so this report cannot %s."
	return []Claim{w.claim(nil, text, listFiles(names), english.Choose(len(w.mixedFiles), "has", "have"), open)}
}
