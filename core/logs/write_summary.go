package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// writeSummary writes the verdict, the other main problems, the cluster's state at the end of the logs, and the
// report's limitations.
func (w *reportWriter) writeSummary() {
	add := func(claims ...Claim) {
		for _, c := range claims {
			if !slices.ContainsFunc(w.out.Summary, func(o Claim) bool { return o.Text == c.Text }) {
				w.out.Summary = append(w.out.Summary, c)
			}
		}
	}
	for i, f := range w.Cluster.Findings {
		if f.Main {
			add(w.descriptions[i].ifMain...)
		}
	}
	for i, f := range w.Cluster.Findings {
		if !f.Main && len(w.out.Summary) > 0 {
			add(w.descriptions[i].ifNotMain...)
		}
	}
	add(w.summariseMixing()...)
	add(w.summariseClearedAlarms()...)
	if len(w.out.Summary) == 0 && len(w.Cluster.Leaderships) == 0 {
		if c := w.describeExcerpt(); !w.Cluster.Unexplained.Any() || len(c.Lines) > 0 && !w.Cluster.Unexplained.HasWarnings() {
			add(c)
		}
	}
	add(w.summariseLeader()...)
	add(w.summariseChanges()...)
	add(w.summariseSnapshots()...)
	add(w.summariseShutdown()...)
	add(w.summariseTimedOutTransfers()...)
	add(w.summariseRisks()...)
	w.mentionUnexplained(add)
	if len(w.out.Summary) == 0 {
		add(w.describeExcerpt())
	}
	if interval := w.Cluster.ShortHeartbeat(); interval > 0 {
		add(w.claim(nil, "The heartbeat interval is %s, far below etcd's default of 100 ms.", wording.FormatDuration(interval)))
	}
	if n := len(w.Cluster.Logs.ReadErrors); n > 0 {
		add(w.claim(nil, "%s could not be read to the end, so this report may be incomplete.", say.Capitalise(english.CountInProse(n, "log"))))
	}
	if w.Cluster.End == 0 && len(w.Cluster.Facts) > 1 {
		add(w.claim(nil, "The log lines have no timestamps, so this report cannot give times or durations."))
	}
	for _, m := range w.Cluster.Members {
		if m.ClockOffset != 0 {
			add(w.explainClockOffset(m))
		}
	}
	if w.Anonymous {
		if i := slices.IndexFunc(w.Cluster.Logs.FileWriters(), func(id fact.ID) bool { return w.Cluster.ByID[id] != nil }); i >= 0 {
			add(w.claim(nil, "Names have been replaced. For example, [%s:108] means line 108 in the log of %[1]s.", w.Files[i]))
		}
	}
	w.out.Summary[0].Status = recording.NoStatus // The verdict is never marked as good news or as a risk.
	w.out.Summary = slices.Concat(w.warnOfUnclearOrder(), w.out.Summary)
}

// risk is like claim, but marks the sentence as a risk: something is, or may be, still wrong when the logs end.
func (w *reportWriter) risk(proofs []*fact.Fact, format string, args ...any) Claim {
	c := w.claim(proofs, format, args...)
	c.Status = recording.Risk
	return c
}

// summariseLeader says who leads when the logs end.
func (w *reportWriter) summariseLeader() []Claim {
	r := w.Cluster.WorkingLeadership()
	switch g := w.Cluster.OpenGap(); {
	case g != nil && g.IsOneSided():
		if slices.ContainsFunc(w.Cluster.Members, w.Cluster.IsStillCutOff) {
			return nil // summariseRisks reports the member that is cut off.
		}
		return []Claim{w.risk(nil, "At the end of these logs, none of the members that wrote them knows of a leader.")}
	case g != nil && w.Cluster.EndsLeaderless():
		return []Claim{w.risk(nil, "The cluster has no leader at the end of these logs.")}
	case g != nil || len(w.Cluster.Leaderships) > 0 && w.Cluster.Final == nil && len(w.Cluster.Shutdown) == 0:
		return []Claim{w.claim(nil, "These logs do not show which member is the leader at the end.")}
	case r == nil:
		return nil
	}
	c := w.claim([]*fact.Fact{r.Began}, "%s is the last leader in these logs.", r.Leader.Name)
	if w.Cluster.End > 0 {
		c.Text = fmt.Sprintf("%s became the leader at %s. %s.", r.Leader.Name, w.FormatStart(r), w.describeNoLaterElection(r.Leader))
	}
	isBlocked := w.Cluster.FirstOngoing(func(f *analysis.Finding) bool {
		return f.Rank == cause.Blocking || f.Rank == cause.Fatal && len(f.Members) == 0
	}) != nil
	if !isBlocked && w.Cluster.ShowsMajority() {
		c.Status = recording.Working
	}
	return []Claim{c}
}

// describeNoLaterElection says that no further election appears before the logs end. If the leader's own log ends
// earlier, it says so too, because a frozen leader logs nothing.
func (w *reportWriter) describeNoLaterElection(leader *analysis.Member) string {
	text := "No later election appears in " + w.ProgramName() + "'s logs, which end at " + w.FormatTime(w.Cluster.End, true)
	if n := len(leader.Processes); n > 0 && leader.Processes[n-1].To < w.Cluster.End-w.Cluster.ElectionTimeout {
		text += ". The log of " + leader.Name + " ends earlier, at " + w.FormatTime(leader.Processes[n-1].To, true)
	}
	return text
}

// summariseChanges describes planned restarts and membership changes, unless the cluster has a more serious problem.
func (w *reportWriter) summariseChanges() (claims []Claim) {
	if len(w.Cluster.Findings) > 0 && w.Cluster.Findings[0].Rank < cause.Degraded {
		if w.Cluster.Findings[0].Over { // A membership change may be what solved the problem.
			return w.summariseMembership()
		}
		return nil
	}
	var restarted []string
	var signals []*fact.Fact
	for _, a := range w.Cluster.Absences {
		if a.IsGraceful() && w.Cluster.IsPlanned(a) && a.Returned {
			if signals = append(signals, a.StopEvidence()); !slices.Contains(restarted, a.Member.Name) {
				restarted = append(restarted, a.Member.Name)
			}
		}
	}
	if len(restarted) > 0 {
		claims = append(claims, w.claim(signals, "%s shut down and restarted.", say.List(restarted)))
	}
	return append(claims, w.summariseMembership()...)
}

// summariseSnapshots names the members that needed a snapshot.
func (w *reportWriter) summariseSnapshots() []Claim {
	var behind []*analysis.Member
	var proofs []*fact.Fact
	for _, f := range w.Cluster.Facts {
		if m := w.Cluster.SnapshotReceiver(f); m != nil && !slices.Contains(behind, m) {
			behind, proofs = append(behind, m), append(proofs, f)
		}
	}
	if len(behind) == 0 {
		return nil
	}
	return []Claim{w.claim(proofs, "%s fell far enough behind to need a snapshot from the leader.", wording.NamesOf(behind))}
}

// summariseMembership describes the membership changes.
func (w *reportWriter) summariseMembership() (claims []Claim) {
	var changes []string
	var proofs []*fact.Fact
	for i := 1; i < len(w.Cluster.Memberships); i++ {
		if proofs = append(proofs, w.Cluster.Memberships[i].Proof); i <= listedEventsMax {
			changes = append(changes, w.membershipIncident(w.Cluster.Memberships[i-1], w.Cluster.Memberships[i]).Title)
		}
	}
	switch n := len(proofs); {
	case n > listedEventsMax:
		claims = append(claims, w.claim(proofs, "The membership changed %s.", wording.FormatOccurrences(n)))
	case n > 0:
		claims = append(claims, w.claim(proofs, "The membership changed: %s.", strings.Join(changes, "; ")))
	}
	if i := slices.IndexFunc(w.Cluster.Gaps, w.Cluster.FollowsRemoval); i >= 0 {
		claims = append(claims, w.claim(w.Cluster.Gaps[i].Evidence, "The removed member was the leader, so %s.", w.gapEffect(w.Cluster.Gaps[i])))
	}
	return claims
}

// summariseShutdown names the members that were shut down at the end of the logs. It skips members whose stop a finding
// already explains.
func (w *reportWriter) summariseShutdown() []Claim {
	var stopped []*analysis.Member
	var proofs []*fact.Fact
	for _, a := range w.Cluster.Shutdown {
		if !w.Cluster.CannotRun(a.Member) {
			stopped, proofs = append(stopped, a.Member), append(proofs, a.StopEvidence())
		}
	}
	switch {
	case len(stopped) == 0:
		return nil
	case slices.ContainsFunc(proofs, func(f *fact.Fact) bool { return f.Kind != fact.Signal }):
		return []Claim{w.claim(proofs, "At the end of the logs, %s shut down%s.", wording.NamesOf(stopped), w.Span(proofs))}
	}
	return []Claim{w.claim(proofs, "At the end of the logs, %s received a stop signal%s.", wording.NamesOf(stopped), w.Span(proofs))}
}

// summariseRisks says what is still wrong with the members when the logs end.
func (w *reportWriter) summariseRisks() (claims []Claim) {
	if missing := w.Cluster.MissingMembers(); len(missing) > 0 && w.Cluster.WorkingLeadership() != nil {
		text := fmt.Sprintf("%s %s still missing", wording.NamesOf(missing), english.Choose(len(missing), "is", "are"))
		if w.Cluster.SpareVotersAt(w.Cluster.End) == 0 && slices.Contains(w.Cluster.MembershipAt(w.Cluster.End).Voters, missing[0].ID) {
			text += ", so the cluster cannot afford to lose another voter"
		}
		claims = append(claims, w.risk(nil, "%s.", text))
	}
	for _, m := range w.Cluster.Members {
		if slow := w.Cluster.RecentSlowWrite(m); slow != nil {
			claims = append(claims, w.risk([]*fact.Fact{slow}, "The disk on %s may still be slow.", m.Name))
		}
		if w.Cluster.IsStillCutOff(m) {
			claims = append(claims, w.risk(nil, "%s still has no contact with a leader.", m.Name))
		}
	}
	return claims
}

// identifyMembers adds a sentence with the IDs and addresses of the members whose names are unknown, if the summary or
// the advice refers to them as S1, S2 and so on.
func (w *reportWriter) identifyMembers() {
	var parts []string
	for _, m := range w.Cluster.Members {
		named := slices.ContainsFunc(w.out.Summary, func(c Claim) bool { return mentions(c.Text, m.Name) }) ||
			slices.ContainsFunc(w.out.Next, func(a Advice) bool { return mentions(a.Text, m.Name) })
		if m.Numbered && named && !w.Anonymous && len(parts) < wording.ListedNamesMax {
			text := fmt.Sprintf("%s is member %x", m.Name, m.ID)
			if address := w.AddressOf(m); address != "" {
				text += " at " + address
			}
			parts = append(parts, text)
		}
	}
	if len(parts) > 0 {
		w.out.Summary = append(w.out.Summary, w.claim(nil, "In this report, %s.", say.List(parts)))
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
func (w *reportWriter) explainClockOffset(m *analysis.Member) Claim {
	direction := "ahead of"
	if m.ClockOffset < 0 {
		direction = "behind"
	}
	const quarter = 15 * record.Minute // all time zone offsets are multiples of this
	if off := (m.ClockOffset+quarter/2+100*record.Day)%quarter - quarter/2; m.ClockOffset.Abs() > quarter && off.Abs() < record.Minute {
		return w.claim(nil, "The log of %s is in another time zone, %s %s the other logs. This report corrects for the difference.", m.Name, wording.FormatDuration(m.ClockOffset.Abs()), direction)
	}
	text := fmt.Sprintf("The clock of %s is %s %s the other members' clocks", m.Name, wording.FormatDuration(m.ClockOffset.Abs()), direction)
	if m.ClockError > 0 {
		text += fmt.Sprintf(" (give or take %s)", wording.FormatDuration(m.ClockError))
	}
	return w.claim(nil, "%s. This report corrects for the difference.", text)
}

// summariseMixing names the mixed files, and says what the report cannot tell because of them.
func (w *reportWriter) summariseMixing() []Claim {
	if !w.Cluster.IsMixed() {
		return nil
	}
	names := analysis.Map(w.Cluster.MixedFiles, func(file int) string { return quote.File(w.Files[file]) })
	limitation := "tell whether the cluster is healthy, or whose data needs repair"
	if w.Cluster.HidesStops {
		limitation = "tell which member stopped, whether the stop was planned, or whose data needs repair"
	}
	const text = "%s may mix lines from several members, or come from a host that has a copy of another member's data directory. " +
		"Some lines do not show which member wrote them, so this report cannot %s."
	return []Claim{w.claim(nil, text, wording.ListFiles(names), limitation)}
}
