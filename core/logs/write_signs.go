package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
)

// describeCause describes a finding that comes from a row in the table of causes.
func (w *reportWriter) describeCause(f *analysis.Finding, known *analysis.KnownCause) (d description) {
	d.ifMain = w.nameCause(f, known)
	count := 0
	for _, line := range f.Lines {
		count += int(line.Count)
	}
	evidence := "This problem was logged " + wording.FormatOccurrences(count) + w.Span(f.Lines)
	switch quotation := w.Quote(known.Quoted.Quote); {
	case known.Quoted.Took > 0 && known.OwnRank >= cause.Degraded: // The duration says more than the message.
		evidence += ", as in " + quotation
	case quotation != wording.Redacted:
		if f.Main { // dropRepeats removes the quotation from the incident.
			evidence += " (the message is quoted earlier in this report)"
		}
		log := "The log"
		if m := w.Cluster.WriterOf(known.Quoted); m != nil && (len(f.Members) > 1 || !strings.Contains(f.Row.Says, "{member}")) {
			log += " of " + m.Name
		}
		d.ifMain = append(d.ifMain, w.claim([]*fact.Fact{known.Quoted}, "%s says %s.", log, quotation))
	}
	d.ifMain = append(d.ifMain, w.explainCauseEnd(f, known)...)
	isOtherLine := func(line *fact.Fact) bool { return line.Member == 0 || line.Kind != fact.SlowDisk }
	hasOwnIncident := f.ID == analysis.IDSlowDisk && !slices.ContainsFunc(f.Lines, isOtherLine) // see slowDiskIncident
	if !hasOwnIncident && !known.CoveredByCampaigns {
		d.incident = Incident{When: w.When(f.Lines[0]), Title: strings.TrimPrefix(wording.NamesOf(f.Members)+": "+f.Row.Label, ": "), Claims: append(slices.Clone(d.ifMain), w.claim(f.Lines, "%s.", evidence))}
		if f.ID == cause.ClusterIDMismatch && !w.Anonymous {
			d.incident.Claims = append(d.incident.Claims, w.listClusterIDs(f.Lines)...)
		}
	}
	if f.ID == cause.EntriesDiscarded { // Always warn of lost writes, even if other problems rank higher.
		d.ifNotMain = d.ifMain
	}
	return d
}

// nameCause returns the sentence that states a known cause and its consequences.
func (w *reportWriter) nameCause(f *analysis.Finding, known *analysis.KnownCause) []Claim {
	verdict := w.claim(f.Lines, "%s", w.Placeholders(f.Lines)(f.Row.Clause(w.IsEtcd())))
	verdict.Guess = f.Row.Guess
	switch m := known.Founder; {
	case m != nil:
		verdict = w.claim(slices.Concat(w.Cluster.Logs.OwnClusterStarts[m.ID], f.Lines), "%s bootstrapped a cluster of its own, so its cluster ID did not match its peers' cluster ID", m.Name)
	case known.Moved != nil:
		verdict = w.claim(f.Lines, "%s started with a different peer URL from the one registered in the cluster, so its peers kept trying the old URL without success", known.Moved.Name)
	case known.IsStranger && f.ID == cause.ClusterIDMismatch:
		verdict = w.claim(f.Lines, "A process with a different cluster ID contacted this cluster and was rejected")
	}
	var blocked []*analysis.Member
	result := "had no quorum and could not win an election"
	for _, c := range known.Blocked {
		if !w.Cluster.LackedQuorum(c) {
			result = "could not win an election"
		}
		blocked, verdict.Lines = append(blocked, c.Member), append(verdict.Lines, w.LineOf(c.Attempts[0]))
	}
	isOther := func(m *analysis.Member) bool { return !slices.Contains(blocked, m) }
	namesNobody := f.IsObstacle() && known.Founder == nil && !strings.Contains(f.Row.Says, "{")
	switch ends := w.commonEndpoints(f.Lines); {
	case len(blocked) == 0 && namesNobody && len(ends) == 1:
		verdict.Text += ". This affected connections to or from " + wording.NamesOf(ends)
	case len(blocked) == 0:
	case f.Row.IsAboutWriter() && len(blocked) == len(f.Members) && !slices.ContainsFunc(f.Members, isOther):
		verdict.Text += ", and therefore " + result
	default:
		verdict.Text += "; " + wording.NamesOf(blocked) + " " + result
	}
	if f.Over && known.OwnRank < cause.Degraded && !w.Cluster.IsOld(f.Lines) { // A mere lack of further lines doesn't prove that it ended.
		verdict.Text += ". This problem has since ended"
	}
	verdict.Text += "."
	return []Claim{verdict}
}

// listClusterIDs returns a claim that lists the cluster IDs in lines, or nil if they have none. It doesn't say which
// member has which ID: a line gives the member that the writer expected at an address, but a different process may have
// answered. The list can be incomplete, because not every line's IDs are parsed.
func (w *reportWriter) listClusterIDs(lines []*fact.Fact) []Claim {
	var ids []string
	for _, f := range lines {
		for _, id := range []fact.ID{f.Cluster, f.PeerCluster} {
			if text := fmt.Sprintf("%x", id); id != 0 && !slices.Contains(ids, text) {
				ids = append(ids, text)
			}
		}
	}
	if ids == nil {
		return nil
	}
	return []Claim{w.claim(lines, "The cluster IDs involved include %s.", say.List(wording.ShortenList(ids, "other")))}
}

// commonEndpoints returns the members that take part in every connection that the lines mention, as the writer or as
// the peer.
func (w *reportWriter) commonEndpoints(lines []*fact.Fact) []*analysis.Member {
	lines = analysis.Filter(lines, func(f *fact.Fact) bool { return f.Peer != 0 })
	return analysis.Filter(w.Cluster.Members, func(m *analysis.Member) bool {
		return len(lines) > 0 && !slices.ContainsFunc(lines, func(f *fact.Fact) bool { return f.Member != m.ID && f.Peer != m.ID })
	})
}

// explainCauseEnd says what the logs show about whether and when the problem ended.
func (w *reportWriter) explainCauseEnd(f *analysis.Finding, known *analysis.KnownCause) []Claim {
	last := f.Lines[len(f.Lines)-1:]
	at, since := w.FormatTime(w.Cluster.TimeOf(last[0]), true), wording.FormatDuration(w.Cluster.End-w.Cluster.TimeOf(last[0]))
	switch {
	case known.Cleared != nil:
		return []Claim{w.explainCleared(known.Cleared)}
	case known.RepairedBy != nil:
		return []Claim{w.risk([]*fact.Fact{known.RepairedBy}, "A repair followed at %s, but these logs do not show whether the alarm has been cleared.", w.FormatTime(w.Cluster.TimeOf(known.RepairedBy), true))}
	case known.IsStale:
		return []Claim{w.risk(last, "The problem was last logged at %s, %s before the logs end. The logs do not show whether an alarm is still active.", at, since)}
	case known.Settled != nil:
		return []Claim{w.claim([]*fact.Fact{known.Settled.Proof}, "A later membership change succeeded at %s.", w.FormatTime(known.Settled.At, true))}
	case f.Over && w.Cluster.End-w.Cluster.TimeOf(last[0]) >= record.Second && last[0].At > 0:
		return []Claim{w.claim(last, "The problem was last logged at %s, %s before the logs end.", at, since)}
	}
	return nil
}

// explainCleared says when an alarm was cleared.
func (w *reportWriter) explainCleared(f *fact.Fact) Claim {
	c := w.claim([]*fact.Fact{f}, "%s", f.Cause().Says)
	if f.At > 0 {
		c.Text += fmt.Sprintf(" This happened at %s.", w.FormatTime(w.Cluster.TimeOf(f), true))
	}
	return c
}

// summariseClearedAlarms mentions the alarms that were cleared, unless a finding already covers the same topic.
func (w *reportWriter) summariseClearedAlarms() (claims []Claim) {
	covered := map[cause.Topic]bool{}
	for _, f := range w.Cluster.Findings {
		if f.Row != nil {
			covered[f.Row.Topic] = true
		}
	}
	for _, f := range slices.Backward(w.Cluster.Signs) {
		if row := f.Cause(); row.EndsTopic && !covered[row.Topic] {
			claims, covered[row.Topic] = append(claims, w.explainCleared(f)), true
		}
	}
	return claims
}

// summariseTimedOutTransfers mentions each member's last leadership transfer that timed out. Even in a planned shutdown,
// it explains why stopping took so long.
func (w *reportWriter) summariseTimedOutTransfers() (claims []Claim) {
	for _, m := range w.Cluster.Members {
		switch start, failure := w.Cluster.TimedOutTransfer(m); {
		case start != nil:
			successor, took := w.Cluster.ByID[start.Peer], wording.FormatDuration(w.Cluster.TimeOf(failure)-start.At)
			claims = append(claims, w.claim([]*fact.Fact{start, failure}, "%s tried to transfer leadership to %s, but the transfer timed out after %s.", m.Name, successor.Name, took))
		case failure != nil:
			claims = append(claims, w.claim([]*fact.Fact{failure}, "%s tried to transfer leadership, but the transfer timed out.", m.Name))
		}
	}
	return claims
}
