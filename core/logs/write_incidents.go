package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// incidentsMax is the maximum number of incidents in a report. A cluster can lose its leader thousands of
// times, so the report keeps only the most harmful ones.
const incidentsMax = 25

// pendingIncident is an incident whose text has not been written yet.
type pendingIncident struct {
	at      record.Time
	harm    record.Time // the sort key: how long the incident harmed the cluster, plus a weight for its kind
	explain func() Incident
}

// writeIncidents adds the most harmful incidents to the report, in chronological order.
func (w *reportWriter) writeIncidents() {
	all := w.pendingIncidents()
	slices.SortStableFunc(all, func(a, b pendingIncident) int { return cmp.Compare(b.harm, a.harm) })
	if len(all) > incidentsMax {
		w.out.Omitted = len(all) - incidentsMax
		all = all[:incidentsMax]
	}
	slices.SortStableFunc(all, func(a, b pendingIncident) int { return cmp.Compare(a.at, b.at) })
	for _, e := range all {
		w.out.Incidents = append(w.out.Incidents, e.explain())
	}
}

func (w *reportWriter) pendingIncidents() (all []pendingIncident) {
	add := func(at, harm record.Time, explain func() Incident) {
		all = append(all, pendingIncident{at, harm, explain})
	}
	for i, d := range w.descriptions {
		if d.incident.Title != "" {
			add(w.findings[i].at, 2*record.Day, func() Incident { return d.incident })
		}
	}
	explained := map[*absence]bool{}
	for _, g := range w.gaps {
		if g.planned {
			continue
		}
		add(g.from, g.length()+record.Day, func() Incident { return w.gapIncident(g) })
		for _, a := range g.absences {
			explained[a] = true
		}
	}
	for _, a := range w.absences {
		if !explained[a] {
			add(a.from, a.to-a.from, func() Incident { return w.absenceIncident(a) })
		}
	}
	for _, l := range w.leaderless {
		if until := w.isolationEnd(l); w.isIsolation(l) {
			add(l.from, until-l.from, func() Incident { return w.isolationIncident(l, until) })
		}
	}
	for _, o := range w.outages {
		add(o.from, record.Hour, func() Incident { return w.outageIncident(o) })
	}
	for i := 1; i < len(w.memberships); i++ {
		add(w.memberships[i].at, record.Day, func() Incident { return w.membershipIncident(w.memberships[i-1], w.memberships[i]) })
	}
	for _, m := range w.members {
		if incident, at := w.slowDiskIncident(m); at > 0 {
			add(at, record.Hour, func() Incident { return incident })
		}
		if len(m.processes) > 0 && w.logBeginsWithRestart(m) && !slices.ContainsFunc(w.absences, func(a *absence) bool { return a.member == m }) {
			add(m.processes[0].from, record.Second, func() Incident { return w.restartIncident(m) })
		}
	}
	copied := map[*member]*fact.Fact{} // the last line about a snapshot for each member
	for _, f := range w.facts {
		if m := w.snapshotReceiver(f); m != nil {
			// raft logs one snapshot in two lines, the leader logs it too, and the leader may try several times.
			if last := copied[m]; last == nil || f.At-last.At > w.gracePeriod() && f.Last.Index != last.Last.Index {
				add(f.At, record.Second, func() Incident { return w.snapshotIncident(f, m.name) })
			}
			copied[m] = f
		}
	}
	return all
}

// snapshotIncident explains that a member got a snapshot.
func (w *reportWriter) snapshotIncident(f *fact.Fact, name string) Incident {
	return Incident{When: w.formatTime(f.At, f.Coarse), Title: name + " got a full copy of the data", Claims: []Claim{
		w.claim([]*fact.Fact{f}, "%s was so far behind that the leader no longer had the entries it lacked.", name)}}
}

// absenceTitle returns the title of an absence's incident.
func absenceTitle(a *absence) string {
	if a.timedOut() || a.unseen() {
		return a.member.name + " could not be reached"
	}
	if a.hasUnknownStart() {
		return a.member.name + " stopped some time later"
	}
	if a.ending == endFailedStart {
		return a.member.name + " failed to start"
	}
	return a.member.name + " stopped"
}

// absenceIncident explains the absence of a member that did not lead.
func (w *reportWriter) absenceIncident(a *absence) Incident {
	i := Incident{When: w.formatTime(a.from, a.disconnect != nil && a.disconnect.Coarse), Title: absenceTitle(a)}
	i.Claims = append(w.explainStop(a, a.member.name), w.explainReturn(a)...)
	if until := w.zeroMarginEnd(a); until > a.from && !slices.Contains(w.shutdown, a) {
		when := "Until " + w.formatTime(until, false)
		if until == w.end {
			when = "From then on"
		}
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{a.disconnect}, "%s the cluster could not have lost another voter without stopping.", when))
	}
	return i
}

// restartIncident explains a restart whose previous process is not in the logs.
func (w *reportWriter) restartIncident(m *member) Incident {
	start := m.facts[slices.IndexFunc(m.facts, func(f *fact.Fact) bool { return f.Kind == fact.Started })]
	return Incident{When: w.formatTime(m.processes[0].from, start.Coarse), Title: m.name + " started again", Claims: []Claim{
		w.claim([]*fact.Fact{start}, "It had run before, in term %d. The log of that time is missing; under Kubernetes, `kubectl logs --previous` shows it.", start.Term)}}
}

// isolationIncident explains a period in which one member had no leader while the others had one.
func (w *reportWriter) isolationIncident(l *leaderlessPeriod, until record.Time) Incident {
	name := l.member.name
	i := Incident{When: w.formatTime(l.from, l.lostLine.Coarse), Title: fmt.Sprintf("%s heard from no leader for %s", name, formatDuration(until-l.from))}
	add := func(c Claim) { i.Claims = append(i.Claims, c) }
	if r := w.leaderAt(l.from); w.leaderStayed(r, l) {
		working := ""
		if w.allowsAllClear() {
			working = ", and they kept working"
		}
		add(w.claim([]*fact.Fact{l.lostLine, l.foundLine}, "Meanwhile %s went on leading the others%s. Clients of %s could not write.", r.leader.name, working, name))
	} else {
		add(w.claim([]*fact.Fact{l.lostLine}, "Clients of %s could not write. Nobody answered it, so its log cannot tell whether the others had a leader.", name))
	}
	if f := w.firstTimeout(l, until); f != nil {
		add(w.claim([]*fact.Fact{f}, "It was cut off: connections between %s and %s got no answer.", w.byID[f.Member].name, w.byID[f.Peer].name))
	} else if w.wasProbablyCutOff(l) {
		add(w.guess([]*fact.Fact{l.lostLine}, "Probably %s was cut off from them.", name))
	}
	preVotes, attempts := 0, 0
	var first *fact.Fact
	for _, f := range factsBetween(l.member.facts, l.from-record.Second, until) {
		switch f.Kind {
		case fact.BecamePreCandidate:
			preVotes++
		case fact.BecameCandidate:
			attempts++
		default:
			continue
		}
		if first == nil {
			first = f
		}
	}
	switch {
	case attempts > 0:
		add(w.claim([]*fact.Fact{first}, "It stood for election %s, alone, and raised its term each time. That harms the others only when it comes back.", formatOccurrences(attempts)))
	case preVotes > 0 && l.foundLine == nil:
		add(w.claim([]*fact.Fact{first}, "It asked %s whether it could win an election, in vain.", formatOccurrences(preVotes)))
	case preVotes > 0:
		add(w.claim([]*fact.Fact{first}, "It asked %s whether it could win an election and got no answer. Thanks to pre-vote its term stayed the same, so its return disturbed nobody.", formatOccurrences(preVotes)))
	}
	return i
}

// firstTimeout returns the first line about a connection of the member that timed out, or nil.
func (w *reportWriter) firstTimeout(l *leaderlessPeriod, until record.Time) *fact.Fact {
	for _, f := range factsBetween(w.facts, l.from, until) {
		if f.Fault == fact.FaultTimeout && f.Member != 0 && (f.Member == l.member.id || f.Peer == l.member.id) {
			return f
		}
	}
	return nil
}

// membershipIncident explains a change of the membership.
func (w *reportWriter) membershipIncident(before, after membership) Incident {
	var parts []string
	for _, m := range w.members {
		voted, votes := slices.Contains(before.voters, m.id), slices.Contains(after.voters, m.id)
		learned, learns := slices.Contains(before.learners, m.id), slices.Contains(after.learners, m.id)
		switch {
		case votes && learned:
			parts = append(parts, m.name+" was promoted to a voter")
		case votes && !voted:
			parts = append(parts, m.name+" was added as a voter")
		case learns && !learned:
			parts = append(parts, m.name+" was added as a learner, without a vote")
		case (voted || learned) && !votes && !learns:
			parts = append(parts, m.name+" was removed")
		}
	}
	if len(parts) == 0 {
		parts = []string{"the membership changed"}
	}
	text := "From then on, the cluster had one voter."
	if n := len(after.voters); n != 1 {
		text = fmt.Sprintf("From then on, the cluster had %s voters. %s of them are a majority.", spellNumber(n), say.Capitalise(spellNumber(after.quorum())))
	}
	if after.isForced() {
		parts = []string{w.byID[after.proof.Member].name + " forced a new cluster"}
	} else if !w.knowsVoters {
		text = "These logs do not show how many voters the cluster had then."
	}
	return Incident{When: w.formatTime(after.at, after.proof.Coarse), Title: say.List(parts), Claims: []Claim{w.claim([]*fact.Fact{after.proof}, "%s", text)}}
}

// slowDiskIncident returns the incident for a member's slow disk writes, and the time when they began. The
// time is 0 if there were none, or if the only one is already reported as the cause of a lost leader.
func (w *reportWriter) slowDiskIncident(m *member) (Incident, record.Time) {
	var slow []*fact.Fact
	longest := record.Time(0)
	for _, f := range m.facts {
		if f.Kind == fact.SlowDisk {
			slow, longest = append(slow, f), max(longest, f.Took)
		}
	}
	if len(slow) == 0 || len(slow) == 1 && w.gapEvidenceSeconds().near(slow[0]) {
		return Incident{}, 0
	}
	first, last := slow[0], slow[len(slow)-1]
	begin := first.At - first.Took
	i := Incident{When: w.formatTime(begin, first.Coarse), Title: "the disk of " + m.name + " was slow"}
	i.Claims = []Claim{w.claim(slow, "%s took more than a second, up to %s. The last one ended at %s.", say.Capitalise(english.CountInProse(len(slow), "disk write")), formatDuration(longest), w.formatTime(last.At, last.Coarse))}
	i.Claims = append(i.Claims, w.explainRecurrence(m, last.At, w.gracePeriod(), "slow write", "the disk may still be slow")...)
	var waited *fact.Fact
	for _, f := range factsBetween(m.facts, begin, last.At+w.electionTimeout) {
		if f.Kind == fact.SlowRequest && (waited == nil || f.Took > waited.Took) {
			waited = f
		}
	}
	if waited != nil {
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{waited}, "One request waited %s to be applied.", formatDuration(waited.Took)))
	}
	covers := func(o *member) bool { return o != m && len(o.facts) > 0 && o.facts[0].At <= last.At }
	if slices.ContainsFunc(w.members, covers) && !slices.ContainsFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk && f.Member != m.id }) {
		i.Claims = append(i.Claims, w.guess(nil, "Only this member reports slow writes, so the cause is probably its own disk, not the load on the cluster."))
	}
	return i, begin
}
