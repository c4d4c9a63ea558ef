package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// incidentsMax limits the incidents that a report explains. A cluster can lose its leader
// thousands of times, and the worst times say the most.
const incidentsMax = 25

// event is an incident before it is put into words.
type event struct {
	at      record.Time
	harm    record.Time // how long it hurt the cluster
	explain func() Incident
}

// incidents explains the worst of what happened, by time.
func (w *writer) incidents() {
	all := w.events()
	slices.SortStableFunc(all, func(a, b event) int { return cmp.Compare(b.harm, a.harm) })
	if len(all) > incidentsMax {
		w.to.Omitted = len(all) - incidentsMax
		all = all[:incidentsMax]
	}
	slices.SortStableFunc(all, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	for _, e := range all {
		w.to.Incidents = append(w.to.Incidents, e.explain())
	}
}

// events lists everything that happened.
func (w *writer) events() (all []event) {
	add := func(at, harm record.Time, explain func() Incident) { all = append(all, event{at, harm, explain}) }
	told := map[*absence]bool{}
	for _, g := range w.gaps {
		add(g.from, g.length()+record.Day, func() Incident { return w.gap(g) })
		for _, a := range g.absent {
			told[a] = true
		}
	}
	for _, a := range w.absences {
		if !told[a] {
			add(a.from, a.to-a.from, func() Incident { return w.absence(a) })
		}
	}
	for _, l := range w.lonely {
		if until := w.alone(l); until-l.from > w.patience {
			add(l.from, until-l.from, func() Incident { return w.cutOff(l, until) })
		}
	}
	for _, o := range w.outages {
		add(o.from, record.Hour, func() Incident { return w.outage(o) })
	}
	for i := 1; i < len(w.makeups); i++ {
		add(w.makeups[i].at, record.Day, func() Incident { return w.change(w.makeups[i-1], w.makeups[i]) })
	}
	for _, m := range w.members {
		if incident, at := w.slowDisk(m); at > 0 {
			add(at, record.Hour, func() Incident { return incident })
		}
		if len(m.runs) > 0 && w.ranBefore(m) && !slices.ContainsFunc(w.absences, func(a *absence) bool { return a.who == m }) {
			add(m.runs[0].from, record.Second, func() Incident { return w.restarted(m) })
		}
	}
	alarms := map[string]bool{}
	for _, f := range w.facts {
		switch {
		case f.Kind == fact.RestoredSnapshot && f.Member != 0:
			add(f.At, record.Second, func() Incident { return w.copied(f, w.byID[f.Member].name) })
		case f.Kind == fact.SnapshotSent && f.Peer != 0 && !w.byID[f.Peer].logged:
			add(f.At, record.Second, func() Incident { return w.copied(f, w.byID[f.Peer].name) })
		case f.Kind == fact.Alarm && !alarms[f.Text]: // every member repeats it
			alarms[f.Text] = true
			add(f.At, record.Day, func() Incident { return w.alarm(f) })
		}
	}
	return all
}

// alarm explains an alarm.
func (w *writer) alarm(f *fact.Fact) Incident {
	i := Incident{When: w.clock(f.At, f.Coarse), Title: "alarm " + f.Text}
	switch f.Text {
	case "NOSPACE":
		i.Claims = []Claim{w.claim([]*fact.Fact{f}, "The database reached its quota. etcd refuses writes until somebody compacts and defragments it and clears the alarm.")}
	case "CORRUPT":
		i.Claims = []Claim{w.claim([]*fact.Fact{f}, "The data of the members differ. One of them has a damaged copy.")}
	default:
		i.Title = "an unknown alarm"
		i.Claims = []Claim{w.claim([]*fact.Fact{f}, "etcd raised the alarm %s.", w.o.quote(f.Text))}
	}
	return i
}

// copied explains that a member got a snapshot.
func (w *writer) copied(f *fact.Fact, name string) Incident {
	return Incident{When: w.clock(f.At, f.Coarse), Title: name + " got a full copy of the data", Claims: []Claim{
		w.claim([]*fact.Fact{f}, "%s was so far behind that the leader no longer had the entries it lacked.", name)}}
}

// title says that a member went away.
func (a *absence) title() string {
	if a.silent {
		return a.who.name + " could not be reached"
	}
	return a.who.name + " stopped"
}

// absence explains the absence of a member that did not lead.
func (w *writer) absence(a *absence) Incident {
	i := Incident{When: w.clock(a.from, a.broke != nil && a.broke.Coarse), Title: a.title()}
	i.Claims = append(w.ending(a, a.who.name), w.comeback(a)...)
	if until := w.withoutSpare(a); until > a.from {
		when := "Until " + w.clock(until, false)
		if until == w.end {
			when = "From then on"
		}
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{a.broke}, "%s the cluster could not have lost another voter without stopping.", when))
	}
	return i
}

// restarted explains a start whose process before it has no log here.
func (w *writer) restarted(m *member) Incident {
	start := m.own[slices.IndexFunc(m.own, func(f *fact.Fact) bool { return f.Kind == fact.Started })]
	return Incident{When: w.clock(m.runs[0].from, start.Coarse), Title: m.name + " started again", Claims: []Claim{
		w.claim([]*fact.Fact{start}, "It had run before, in term %d. The log of that time is missing; under Kubernetes, kubectl logs --previous shows it.", start.Term)}}
}

// alone returns until when a running member had no leader while the others had one.
func (s *story) alone(l *lonely) record.Time {
	until := l.to
	for _, g := range s.gapsFrom(l.from) {
		if g.from > l.to {
			break
		}
		if g.from <= l.from && (l.from <= g.to || g.before.leader == l.who) {
			return l.from // the others had none either
		}
		until = min(until, max(g.from, l.from))
	}
	if r := s.leaderAt(l.from); r == nil || !s.stillLed(r, l) && !l.cut(s.patience) {
		return l.from
	}
	return until
}

// gapsFrom returns the gaps from the last one that began before a moment.
func (s *story) gapsFrom(at record.Time) []*gap {
	next, _ := slices.BinarySearchFunc(s.gaps, at+1, func(g *gap, at record.Time) int { return cmp.Compare(g.from, at) })
	return s.gaps[max(next-1, 0):]
}

// stillLed reports whether a leader kept its place while another member had lost it.
func (s *story) stillLed(r *reign, l *lonely) bool {
	return r.leader.logged || l.found != nil && l.found.Term == r.term
}

// cutOff explains the time in which one member had no leader and the others had.
func (w *writer) cutOff(l *lonely, until record.Time) Incident {
	name := l.who.name
	i := Incident{When: w.clock(l.from, l.lost.Coarse), Title: fmt.Sprintf("%s heard from no leader for %s", name, length(until-l.from))}
	add := func(c Claim) { i.Claims = append(i.Claims, c) }
	if r := w.leaderAt(l.from); w.stillLed(r, l) {
		working := ""
		if w.understood() {
			working = ", and they kept working"
		}
		add(w.claim([]*fact.Fact{l.lost, l.found}, "Meanwhile %s went on leading the others%s. Clients of %s could not write.", r.leader.name, working, name))
	} else {
		add(w.claim([]*fact.Fact{l.lost}, "Clients of %s could not write. Nobody answered it, so its log cannot tell whether the others had a leader.", name))
	}
	if f := w.noAnswer(l, until); f != nil {
		add(w.claim([]*fact.Fact{f}, "It was cut off: connections between %s and %s got no answer.", w.byID[f.Member].name, w.byID[f.Peer].name))
	} else {
		add(w.guess([]*fact.Fact{l.lost}, "Probably %s was cut off from them.", name))
	}
	questions, attempts := 0, 0
	var first *fact.Fact
	for _, f := range between(l.who.own, l.from-record.Second, until) {
		switch f.Kind {
		case fact.BecamePre:
			questions++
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
		add(w.claim([]*fact.Fact{first}, "It stood for election %s, alone, and raised its term each time. That harms the others only when it comes back.", times(attempts)))
	case questions > 0:
		add(w.claim([]*fact.Fact{first}, "It asked %s whether it could win an election and got no answer. Thanks to pre-vote its term stayed the same, so its return disturbed nobody.", times(questions)))
	}
	return i
}

// noAnswer returns the first line about a connection of a member that got no answer.
func (w *writer) noAnswer(l *lonely, until record.Time) *fact.Fact {
	for _, f := range between(w.facts, l.from, until) {
		if f.Fault == fact.FaultSilence && f.Member != 0 && (f.Member == l.who.id || f.Peer == l.who.id) {
			return f
		}
	}
	return nil
}

// change explains a change of the membership.
func (w *writer) change(before, after makeup) Incident {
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
		text = fmt.Sprintf("From then on, the cluster had %s voters. %s of them are a majority.", spell(n), upper(spell(after.quorum())))
	}
	return Incident{When: w.clock(after.at, after.proof.Coarse), Title: list(parts), Claims: []Claim{w.claim([]*fact.Fact{after.proof}, "%s", text)}}
}

// slowDisk explains slow writes, unless they are only the one that lost the leader its place.
func (w *writer) slowDisk(m *member) (Incident, record.Time) {
	var slow []*fact.Fact
	longest := record.Time(0)
	for _, f := range m.own {
		if f.Kind == fact.SlowDisk {
			slow, longest = append(slow, f), max(longest, f.Took)
		}
	}
	if len(slow) == 0 || len(slow) == 1 && w.proofs().near(slow[0]) {
		return Incident{}, 0
	}
	first, last := slow[0], slow[len(slow)-1]
	begin := first.At - first.Took
	i := Incident{When: w.clock(begin, first.Coarse), Title: "the disk of " + m.name + " was slow"}
	i.Claims = []Claim{w.claim(slow, "%s took more than a second, up to %s. The last one ended at %s.", upper(count(len(slow), "disk write")), length(longest), w.clock(last.At, last.Coarse))}
	i.Claims = append(i.Claims, w.over(m, last.At, w.soon(), "slow write", "the disk may still be slow")...)
	var waited *fact.Fact
	for _, f := range between(m.own, begin, last.At+w.patience) {
		if f.Kind == fact.SlowRequest && (waited == nil || f.Took > waited.Took) {
			waited = f
		}
	}
	if waited != nil {
		i.Claims = append(i.Claims, w.claim([]*fact.Fact{waited}, "One request waited %s to be applied.", length(waited.Took)))
	}
	others := 0
	for _, o := range w.members {
		if o != m && o.logged && !slices.ContainsFunc(o.own, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk }) {
			others++
		}
	}
	if others > 0 {
		i.Claims = append(i.Claims, w.claim(nil, "Only this member reports slow writes, so the cause is its own disk, not the load on the cluster."))
	}
	return i, begin
}
