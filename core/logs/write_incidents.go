package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// incidentsMax is the maximum number of incidents in a report. A cluster can lose its leader thousands of
// times, so the report keeps only the most harmful ones.
const incidentsMax = 25

// pendingIncident is an incident whose text has not been written yet.
type pendingIncident struct {
	at         record.Time
	importance record.Time // decides which incidents are kept: a duration, a weight for the kind, or their sum
	explain    func() Incident
}

// writeIncidents adds the most harmful incidents to the report, in chronological order.
func (w *reportWriter) writeIncidents() {
	all := w.pendingIncidents()
	slices.SortStableFunc(all, func(a, b pendingIncident) int { return cmp.Compare(b.importance, a.importance) })
	if len(all) > incidentsMax {
		w.out.Omitted = len(all) - incidentsMax
		all = all[:incidentsMax]
	}
	slices.SortStableFunc(all, func(a, b pendingIncident) int { return cmp.Compare(a.at, b.at) })
	for _, e := range all {
		incident := e.explain()
		if incident.When == wording.UnknownTime { // That phrase is only for sentences.
			incident.When = ""
		}
		w.out.Incidents = append(w.out.Incidents, incident)
	}
}

func (w *reportWriter) pendingIncidents() (all []pendingIncident) {
	add := func(at, importance record.Time, explain func() Incident) {
		all = append(all, pendingIncident{at, importance, explain})
	}
	for i, d := range w.descriptions {
		if d.incident.Title != "" {
			add(w.Cluster.Findings[i].At, 2*record.Day, func() Incident { return d.incident })
		}
	}
	explained := map[*analysis.Absence]bool{}
	for _, g := range w.Cluster.Gaps {
		if g.Planned {
			continue
		}
		add(g.From, g.Length()+record.Day, func() Incident { return w.gapIncident(g) })
		for _, a := range g.Absences {
			explained[a] = true
		}
	}
	for _, a := range w.Cluster.Absences {
		if !explained[a] {
			add(a.From, a.To-a.From, func() Incident { return w.absenceIncident(a) })
		}
	}
	for _, l := range w.Cluster.Leaderless {
		if until := w.Cluster.IsolationEnd(l); w.Cluster.IsIsolation(l) {
			add(l.From, until-l.From, func() Incident { return w.isolationIncident(l, until) })
		}
	}
	for _, o := range w.Cluster.Outages {
		add(o.From, record.Hour, func() Incident { return w.outageIncident(o) })
	}
	for i := 1; i < len(w.Cluster.Memberships); i++ {
		add(w.Cluster.Memberships[i].At, record.Day, func() Incident { return w.membershipIncident(w.Cluster.Memberships[i-1], w.Cluster.Memberships[i]) })
	}
	for _, m := range w.Cluster.Members {
		if incident, at := w.slowDiskIncident(m); at > 0 {
			add(at, record.Hour, func() Incident { return incident })
		}
	}
	lastSnapshotLine := map[fact.Kind]map[*analysis.Member]*fact.Fact{fact.SnapshotSent: {}, fact.RestoredSnapshot: {}} // by kind and receiver
	for _, f := range w.Cluster.Facts {
		if m := w.Cluster.SnapshotReceiver(f); m != nil {
			// The leader logs one snapshot in two lines, and may try several times.
			if last := lastSnapshotLine[f.Kind][m]; last == nil || f.At-last.At > w.Cluster.GracePeriod() && f.Last.Index != last.Last.Index {
				add(f.At, record.Second, func() Incident { return w.snapshotIncident(f, m.Name) })
			}
			lastSnapshotLine[f.Kind][m] = f
		}
	}
	return all
}

// snapshotIncident explains that a member got a snapshot, or that the leader began a transfer, which may have failed.
func (w *reportWriter) snapshotIncident(f *fact.Fact, name string) Incident {
	title := name + " received a snapshot"
	if f.Kind == fact.SnapshotSent {
		title = "The leader started sending " + name + " a snapshot"
	}
	return Incident{When: w.FormatTime(f.At, f.Coarse), Title: title, Claims: []Claim{
		w.claim([]*fact.Fact{f}, "%s was so far behind that the leader no longer had the Raft entries that it needed.", name)}}
}

// absenceTitle returns the title of an absence's incident.
func absenceTitle(a *analysis.Absence) string {
	if a.TimedOut() || a.Unseen() {
		return a.Member.Name + " could not be reached"
	}
	if a.HasUnknownStart() {
		return a.Member.Name + " stopped at some point after this time"
	}
	if a.Ending == analysis.EndFailedStart {
		return a.Member.Name + " failed to start"
	}
	return a.Member.Name + " stopped"
}

// absenceIncident explains an absence that is not already part of a gap's incident.
func (w *reportWriter) absenceIncident(a *analysis.Absence) Incident {
	i := Incident{When: w.FormatTime(a.From, a.Disconnect != nil && a.Disconnect.Coarse), Title: absenceTitle(a)}
	i.Claims = append(w.explainStop(a, a.Member.Name), w.explainReturn(a)...)
	if until := w.Cluster.ZeroMarginEnd(a); until > a.From && !slices.Contains(w.Cluster.Shutdown, a) {
		when := "Until " + w.FormatTime(until, false)
		if until == w.Cluster.End {
			when = "From then on"
		}
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{a.Disconnect}, "%s, losing one more voter would have cost the cluster its quorum.", when))
	}
	return i
}

// isolationIncident explains a period in which one member had no leader while the others had one.
func (w *reportWriter) isolationIncident(l *analysis.LeaderlessPeriod, until record.Time) Incident {
	name := l.Member.Name
	i := Incident{When: w.FormatTime(l.From, l.LostLine.Coarse), Title: fmt.Sprintf("%s had no contact with a leader for %s", name, wording.FormatDuration(until-l.From))}
	add := func(c Claim) { i.Claims = append(i.Claims, c) }
	add(w.claim([]*fact.Fact{l.LostLine, l.FoundLine}, "Clients of %s could not write.", name))
	if !w.Cluster.LeaderStayed(w.Cluster.LeaderAt(l.From), l) {
		add(w.claim(nil, "These logs do not show whether the other members had a leader."))
	}
	if f := w.firstTimeout(l, until); f != nil {
		add(w.claim([]*fact.Fact{f}, "%s was cut off: connections between %s and %s got no response.", name, w.Cluster.ByID[f.Member].Name, w.Cluster.ByID[f.Peer].Name))
	}
	own := analysis.FactsBetween(l.Member.Facts, l.From-record.Second, until)
	rounds := analysis.Filter(own, func(f *fact.Fact) bool { return f.IsAny(fact.BecamePreCandidate, fact.BecameCandidate) })
	attempts := len(analysis.Filter(rounds, func(f *fact.Fact) bool { return f.Kind == fact.BecameCandidate }))
	preVotes := len(rounds) - attempts
	switch {
	case attempts > 0:
		add(w.claim(rounds[:1], "%s started an election %s on its own, and increased its term each time. The higher term disrupts the other members only when it reconnects.", name, wording.FormatOccurrences(attempts)))
	case preVotes > 0:
		add(w.claim(rounds[:1], "%s asked for pre-votes %s, without success. Because pre-vote is enabled, its term stayed the same.", name, wording.FormatOccurrences(preVotes)))
	}
	return i
}

// firstTimeout returns the first line between l.From and until in which a connection to or from l.Member timed out, or
// nil.
func (w *reportWriter) firstTimeout(l *analysis.LeaderlessPeriod, until record.Time) *fact.Fact {
	return analysis.First(analysis.FactsBetween(w.Cluster.Facts, l.From, until), func(f *fact.Fact) bool {
		return f.Fault == fact.FaultTimeout && f.Member != 0 && (f.Member == l.Member.ID || f.Peer == l.Member.ID)
	})
}

// membershipIncident explains a change of the membership.
func (w *reportWriter) membershipIncident(before, after analysis.Membership) Incident {
	var parts []string
	for _, m := range w.Cluster.Members {
		wasVoter, isVoter := slices.Contains(before.Voters, m.ID), slices.Contains(after.Voters, m.ID)
		wasLearner, isLearner := slices.Contains(before.Learners, m.ID), slices.Contains(after.Learners, m.ID)
		switch {
		case isVoter && wasLearner:
			parts = append(parts, m.Name+" was promoted to a voter")
		case isVoter && !wasVoter:
			parts = append(parts, m.Name+" was added as a voter")
		case isLearner && !wasLearner:
			parts = append(parts, m.Name+" was added as a learner (a non-voting member)")
		case (wasVoter || wasLearner) && !isVoter && !isLearner:
			parts = append(parts, m.Name+" was removed")
		}
	}
	if len(parts) == 0 {
		parts = []string{"the membership changed"}
	}
	since := w.FormatTime(after.At, true)
	text := fmt.Sprintf("From %s, the cluster had one voter.", since)
	if n := len(after.Voters); n != 1 {
		text = fmt.Sprintf("From %s, the cluster had %s voters, and needed %s for a quorum.", since, wording.SpellNumber(n), wording.SpellNumber(after.Quorum()))
	}
	if after.IsForced() {
		parts = []string{w.Cluster.ByID[after.Proof.Member].Name + " forced a new cluster"}
	} else if !w.Cluster.KnowsVoters {
		text = "These logs do not show how many voters the cluster had at that time."
	}
	return Incident{When: w.FormatTime(after.At, after.Proof.Coarse), Title: say.List(parts), Claims: []Claim{w.claim([]*fact.Fact{after.Proof}, "%s", text)}}
}

// slowDiskIncident returns the incident for a member's slow disk writes, and the time when they began. The
// time is 0 if there were none, or if the only one is already reported as the cause of a lost leader.
func (w *reportWriter) slowDiskIncident(m *analysis.Member) (Incident, record.Time) {
	slow := analysis.Filter(m.Facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk })
	isCause := func(g *analysis.LeaderGap) bool { return slices.Contains(g.Evidence, slow[0]) }
	if len(slow) == 0 || len(slow) == 1 && slices.ContainsFunc(w.Cluster.Gaps, isCause) {
		return Incident{}, 0
	}
	first, last := slow[0], slow[len(slow)-1]
	begin := first.At - first.Took
	i := Incident{When: w.FormatTime(begin, first.Coarse), Title: "the disk on " + m.Name + " was slow"}
	i.Claims = []Claim{w.claim(slow, "%s took more than a second (up to %s). The last slow write finished at %s.", say.Capitalise(english.CountInProse(len(slow), "disk write")), wording.FormatDuration(slices.MaxFunc(slow, byDuration).Took), w.FormatTime(last.At, last.Coarse))}
	meanwhile := analysis.FactsBetween(m.Facts, begin, last.At+w.Cluster.ElectionTimeout)
	if requests := analysis.Filter(meanwhile, func(f *fact.Fact) bool { return f.Kind == fact.SlowRequest }); len(requests) > 0 {
		waited := slices.MaxFunc(requests, byDuration)
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{waited}, "One request waited %s to be applied.", wording.FormatDuration(waited.Took)))
	}
	return i, begin
}
