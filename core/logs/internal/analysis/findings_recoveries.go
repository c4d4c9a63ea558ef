package analysis

import (
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// ForcedCluster has the details of a finding about starts with --force-new-cluster.
type ForcedCluster struct {
	Start     *fact.Fact // the last such start that dropped members, or else the last of all
	Dropped   bool       // that start dropped members
	KeepsFlag *Member    // the member whose last start had the flag; may be nil
}

// addForcedRestart adds a finding with a *ForcedCluster.
func (d *Diagnosis) addForcedRestart() {
	var last *fact.Fact
	for _, f := range d.Facts {
		if f.Kind == fact.ForcedRestart && f.Member != 0 {
			last = f
		}
	}
	if last == nil {
		return
	}
	forced := &ForcedCluster{Start: last}
	for i, now := range slices.Backward(d.Memberships) {
		if now.IsForced() {
			forced.Start, forced.Dropped = now.Proof, true
			d.addMajorityLostBefore(now.Proof, d.Memberships[i-1])
			break
		}
	}
	m := d.ByID[last.Member]
	if n := len(m.Processes); n == 0 || m.Processes[n-1].From <= last.At {
		forced.KeepsFlag = m
	}
	d.addFinding(&Finding{ID: IDForcedRestart, Rank: cause.LostLeader, At: forced.Start.At, Details: forced})
}

// LostMajority has the absences that had cost the majority before a new cluster was forced.
type LostMajority []*Absence

// addMajorityLostBefore adds a finding with a LostMajority if too many voters had gone while the member that then forced a new cluster
// still ran.
func (d *Diagnosis) addMajorityLostBefore(start *fact.Fact, before Membership) {
	ranUntil := start.At
	if p := d.ByID[start.Member].processUntil(start.At); p != nil {
		if a := d.absenceAt(d.ByID[start.Member], p.From-1); a != nil {
			ranUntil = a.From
		}
	}
	var gone LostMajority
	for _, a := range d.absentVoters(start.At - 1) {
		if a.Member.ID != start.Member && a.From < ranUntil-d.ElectionTimeout && !a.HasUnknownStart() {
			gone = append(gone, a)
		}
	}
	if !d.KnowsVoters || len(gone) == 0 || len(before.Voters)-len(gone) >= before.Quorum() {
		return
	}
	if g := d.GapAt(start.At); g != nil {
		for _, f := range d.Findings {
			f.follows = f.follows || f.ID == IDLeaderStopped && f.At == g.From
		}
	}
	d.addFinding(&Finding{ID: IDNoMajority, Rank: cause.NoMajority, At: gone[0].From, Details: gone})
}

// SeparateClusters has the names of servers that won the same term with the same id.
type SeparateClusters []string

// addSeparateClusters adds a finding with SeparateClusters. That happens when each server was restored or started as a cluster of one
// with the default peer URL, from which etcd derives the id.
func (d *Diagnosis) addSeparateClusters() {
	type victory struct {
		member fact.ID
		term   uint64
	}
	winners := map[victory]map[string]*fact.Fact{} // the line of each winner, by its name
	var most map[string]*fact.Fact
	for _, f := range d.Facts {
		if f.Kind != fact.BecameLeader {
			continue
		}
		name, key := d.Logs.ProcessOf(f).Name, victory{f.Member, f.Term}
		if name == "" || d.Logs.Streams[f.Stream].Mixed {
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
	names := SeparateClusters(slices.Sorted(maps.Keys(most)))
	found := &Finding{ID: IDSeparateClusters, Rank: cause.Blocking, At: most[names[0]].At, Details: names}
	for _, name := range names {
		found.Lines = append(found.Lines, most[name])
	}
	d.addFinding(found)
}
