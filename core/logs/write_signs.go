package logs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// signFindings returns a finding for each row of the table of causes that some line shows, in the table's order.
func (w *reportWriter) signFindings() (all []*finding) {
	byRow := map[uint16][]*fact.Fact{}
	for _, f := range w.signs {
		if !f.Cause().Ends {
			byRow[f.Sign] = append(byRow[f.Sign], f)
		}
	}
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		slices.SortStableFunc(byRow[row], func(a, b *fact.Fact) int { return cmp.Compare(w.timeOf(a), w.timeOf(b)) })
		found := w.signFinding(byRow[row])
		if slices.ContainsFunc(all, func(earlier *finding) bool { return w.standsFor(earlier, found) }) {
			found.rank, found.follows = cause.Symptom, true
		}
		all = append(all, found)
	}
	return all
}

// standsFor reports whether two findings are sides of one trouble, which the earlier one names. One member's failure is never
// that of another.
func (w *reportWriter) standsFor(earlier, found *finding) bool {
	if earlier.over || earlier.follows || found.row.Topic == 0 || earlier.row.Topic != found.row.Topic || earlier.rank > found.rank {
		return false
	}
	if found.rank != cause.Fatal {
		return true
	}
	told := w.writerNames(earlier.lines)
	for name := range w.writerNames(found.lines) {
		if !told[name] {
			return false
		}
	}
	return true
}

// signFinding writes the finding for the lines of one row, which must be sorted by time.
func (w *reportWriter) signFinding(lines []*fact.Fact) *finding {
	first, last := lines[0], lines[len(lines)-1]
	row := first.Cause()
	found := &finding{id: row.ID, rank: row.Rank, row: row, lines: lines, at: w.timeOf(first), over: w.isOver(lines), members: w.writersOf(lines)}
	count, quoted := 0, first
	for _, f := range lines {
		if count += int(f.Count); f.Kind == fact.FatalError && quoted.Kind != fact.FatalError || quoted.Kind == fact.Alarm && f.Kind != fact.Alarm {
			quoted = f
		}
	}
	if quoted.Kind == fact.FatalError {
		found.rank = cause.Fatal
	}
	fill := w.placeholders(lines)
	found.clause = fill(row.Clause(w.isEtcd()))
	found.summary = []Claim{w.claim(lines, "%s.", found.clause)}
	found.summary[0].Guess = row.Guess
	if i := slices.IndexFunc(w.members, func(m *member) bool { return len(w.reader.ownClusterStarts[m.id]) > 0 }); i >= 0 && row.ID == cause.ClusterIDMismatch {
		m := w.members[i]
		found.clause = m.name + " founded a cluster of its own, so its cluster id differed from that of its peers"
		found.summary[0] = w.claim(slices.Concat(w.reader.ownClusterStarts[m.id], lines), "%s.", found.clause)
	}
	remedy := row.Remedy
	if !found.over && w.isFromStranger(lines) {
		found.rank = cause.Client
		found.summary = append(found.summary, w.guess(lines, "The caller was probably not a member: all members are in contact with the leader."))
		if row.ID == cause.ClusterIDMismatch {
			found.clause = "A process with another cluster id called this cluster, whose own members work, and was turned away"
			found.summary = []Claim{w.claim(lines, "%s.", found.clause)}
			remedy = []cause.Step{cause.StopStranger}
		}
	}
	evidence := fmt.Sprintf("The logs have %s about it%s", english.CountInProse(count, "line"), w.span(lines))
	if quotation := w.options.quote(quoted.Quote); quoted.Took > 0 && found.rank >= cause.Degraded { // The duration says more than the message.
		evidence += ": " + quotation
	} else {
		log := "The log"
		if m := w.writerOf(quoted); m != nil && (len(found.members) > 1 || !strings.Contains(row.Says, "{member}")) {
			log += " of " + m.name
		}
		if quotation != redacted {
			found.summary = append(found.summary, w.claim([]*fact.Fact{quoted}, "%s says %s.", log, quotation))
		}
	}
	found.aside = slices.Clone(found.summary)
	if row.ID != idSlowDisk || slices.ContainsFunc(lines, func(f *fact.Fact) bool { return f.Member == 0 || f.Kind != fact.SlowDisk }) { // see slowDiskIncident
		found.incident = Incident{When: w.when(first), Title: row.Label, Claims: []Claim{w.claim(lines, "%s.", evidence)}}
	}
	switch cleared := w.clearedBy(last); {
	case cleared != nil:
		found.summary, found.aside = append(found.summary, w.explainCleared(cleared)), append(found.aside, w.explainCleared(cleared))
		remedy = cleared.Cause().Remedy
	case !found.over && row.RaisesAlarm() && found.rank != cause.Fatal && w.isOld(lines):
		found.summary = append(found.summary, w.risk([]*fact.Fact{last}, "The last sign of that is at %s, %s before the logs end; they do not show whether an alarm is still on.", w.formatTime(w.timeOf(last), true), formatDuration(w.end-w.timeOf(last))))
		remedy = []cause.Step{cause.CheckAlarm}
	case found.over:
		ended := w.claim([]*fact.Fact{last}, "That has ended: the logs go on for %s after the last sign of it, at %s.", formatDuration(w.end-w.timeOf(last)), w.formatTime(w.timeOf(last), true))
		if found.rank >= cause.Degraded {
			ended.Text = fmt.Sprintf("The last sign of that is at %s, %s before the logs end.", w.formatTime(w.timeOf(last), true), formatDuration(w.end-w.timeOf(last)))
		}
		found.summary, found.aside = append(found.summary, ended), append(found.aside, ended)
		if found.rank < cause.Degraded || row.Destroys() || row.Peers != 0 {
			return found
		}
	}
	for _, step := range remedy {
		if w.rulesOut(step, found) {
			continue
		}
		advice := Advice{Text: fill(step.Text), general: fill(step.General)}
		advice.replacesData = step.Destroys && row.ID != cause.DatabaseFull
		if step.Docs != "" {
			advice.Link = etcdDocs + step.Docs
		}
		found.advice = append(found.advice, advice)
	}
	return found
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

// rulesOut reports whether the logs show that a step is the wrong one of two ways to repair a member: the only member cannot be
// replaced, and a cluster that works without it needs no restore.
func (w *reportWriter) rulesOut(step cause.Step, found *finding) bool {
	switch {
	case step == cause.ReplaceMember:
		return len(w.members) == 1 && len(w.leaderships) > 0 && len(w.membershipAt(w.end).voters) == 1
	case step == cause.RestoreCluster:
		r := w.finalLeadership()
		return found.rank == cause.Fatal && r != nil && r.leader.hasLog && len(found.members) > 0 && !slices.Contains(found.members, r.leader) && w.spareVotersAt(w.end) >= 0
	}
	return false
}

// listedNamesMax limits the members that a sentence names.
const listedNamesMax = 5

// placeholders returns a function that fills in the placeholders of a row's sentence from its lines.
func (w *reportWriter) placeholders(lines []*fact.Fact) func(string) string {
	about := map[writer]bool{}
	longest := record.Time(0)
	for _, f := range lines {
		about[writer{name: w.memberName(f.Peer)}] = true
		longest = max(longest, f.Took)
	}
	writers, named := listWriters(w.writerNames(lines))
	peers, _ := listWriters(about)
	took := "too long"
	if longest > 0 {
		took = formatDuration(longest)
	}
	member, peer := cmp.Or(writers, "this member"), cmp.Or(peers, "a peer")
	if writers == "" && w.isMixed() {
		member = "a member"
	}
	if named > 1 && writers == peers {
		peer = "the others"
	}
	replacer := strings.NewReplacer("{member}", member, "{peer}", peer, "{took}", took)
	return func(text string) string {
		name := strings.HasPrefix(text, "{member}") && named > 0 || strings.HasPrefix(text, "{peer}") && peers != "" && peer != "the others"
		if text = replacer.Replace(text); name || text == "" { // A name keeps its small letter.
			return text
		}
		return say.Capitalise(text)
	}
}
