package logs

import (
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// forcedCluster has the details of a finding about starts with --force-new-cluster.
type forcedCluster struct {
	start     *fact.Fact // the last such start that dropped members, or else the last of all
	dropped   bool       // that start dropped members
	keepsFlag *member    // the member whose last start had the flag; may be nil
}

// addForcedRestart adds a finding with a *forcedCluster.
func (d *diagnosis) addForcedRestart() {
	var last *fact.Fact
	for _, f := range d.facts {
		if f.Kind == fact.ForcedRestart && f.Member != 0 {
			last = f
		}
	}
	if last == nil {
		return
	}
	forced := &forcedCluster{start: last}
	for i, now := range slices.Backward(d.memberships) {
		if now.isForced() {
			forced.start, forced.dropped = now.proof, true
			d.addMajorityLostBefore(now.proof, d.memberships[i-1])
			break
		}
	}
	m := d.byID[last.Member]
	if n := len(m.processes); n == 0 || m.processes[n-1].from <= last.At {
		forced.keepsFlag = m
	}
	d.addFinding(&finding{id: idForcedRestart, rank: cause.LostLeader, at: forced.start.At, details: forced})
}

// lostMajority has the absences that had cost the majority before a new cluster was forced.
type lostMajority []*absence

// addMajorityLostBefore adds a finding with a lostMajority if too many voters had gone while the member that then forced a new cluster
// still ran.
func (d *diagnosis) addMajorityLostBefore(start *fact.Fact, before membership) {
	ranUntil := start.At
	if p := d.byID[start.Member].processUntil(start.At); p != nil {
		if a := d.absenceAt(d.byID[start.Member], p.from-1); a != nil {
			ranUntil = a.from
		}
	}
	var gone lostMajority
	for _, a := range d.absentVoters(start.At - 1) {
		if a.member.id != start.Member && a.from < ranUntil-d.electionTimeout && !a.hasUnknownStart() {
			gone = append(gone, a)
		}
	}
	if !d.knowsVoters || len(gone) == 0 || len(before.voters)-len(gone) >= before.quorum() {
		return
	}
	if g := d.gapAt(start.At); g != nil {
		for _, f := range d.findings {
			f.follows = f.follows || f.id == idLeaderStopped && f.at == g.from
		}
	}
	d.addFinding(&finding{id: idNoMajority, rank: cause.NoMajority, at: gone[0].from, details: gone})
}

// separateClusters has the names of servers that won the same term with the same id.
type separateClusters []string

// addSeparateClusters adds a finding with separateClusters. That happens when each server was restored or started as a cluster of one
// with the default peer URL, from which etcd derives the id.
func (d *diagnosis) addSeparateClusters() {
	type victory struct {
		member fact.ID
		term   uint64
	}
	winners := map[victory]map[string]*fact.Fact{} // the line of each winner, by its name
	var most map[string]*fact.Fact
	for _, f := range d.facts {
		if f.Kind != fact.BecameLeader {
			continue
		}
		name, key := d.reader.processOf(f).name, victory{f.Member, f.Term}
		if name == "" || d.reader.streams[f.Stream].mixed {
			continue
		}
		if winners[key] == nil {
			winners[key] = map[string]*fact.Fact{}
		}
		winners[key][name] = f
		if len(winners[key]) > len(most) {
			most = winners[key]
		}
	}
	if len(most) < 2 {
		return
	}
	names := separateClusters(slices.Sorted(maps.Keys(most)))
	found := &finding{id: idSeparateClusters, rank: cause.Blocking, at: most[names[0]].At, details: names}
	for _, name := range names {
		found.lines = append(found.lines, most[name])
	}
	d.addFinding(found)
}
