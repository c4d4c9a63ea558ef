package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// ForcedCluster has the details of a finding about starts with --force-new-cluster.
type ForcedCluster struct {
	Start     *fact.Fact // the last such start that dropped members, or else the last of all
	Dropped   bool       // that start dropped members
	KeepsFlag *Member    // the member whose last start had the flag; may be nil

	LeftBehind bool      // the others went on with a majority after that member had stopped, so it may lack committed writes
	StillRun   []*Member // the dropped members that still run, if they are a majority of the old cluster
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
			d.findDroppedMajority(forced, d.Memberships[i-1])
			break
		}
	}
	m := d.ByID[last.Member]
	if n := len(m.Processes); n == 0 || m.Processes[n-1].From <= last.At {
		forced.KeepsFlag = m
	}
	found := &Finding{ID: IDForcedRestart, Rank: cause.NoMajority, At: forced.Start.At, Details: forced}
	if found.Over = forced.KeepsFlag == nil && forced.StillRun == nil; forced.StillRun != nil {
		found.Rank = cause.Blocking
	}
	d.addFinding(found)
}

// findDroppedMajority finds out whether the members that a forced cluster has dropped went on without the one that forced it.
func (d *Diagnosis) findDroppedMajority(forced *ForcedCluster, before Membership) {
	m, at := d.ByID[forced.Start.Member], forced.Start.At
	stopped := d.lastStopBefore(m, at)
	ranOn := 0
	var running []*Member
	for _, id := range before.Voters {
		other := d.ByID[id]
		if other == m || len(other.Processes) == 0 {
			continue
		}
		if p := other.processUntil(stopped + reconnectMax); p != nil && p.From < at {
			ranOn++
		}
		if last := other.Processes[len(other.Processes)-1]; last.To > at && last.LastWords() == nil {
			running = append(running, other)
		}
	}
	if forced.LeftBehind = ranOn >= before.Quorum(); len(running) >= before.Quorum() {
		forced.StillRun = running
	}
}

// lastStopBefore returns when a member stopped before the process that runs at a time, or that time if the logs don't show it.
func (d *Diagnosis) lastStopBefore(m *Member, at record.Time) record.Time {
	if p := m.processUntil(at); p != nil {
		if a := d.absenceAt(m, p.From-1); a != nil {
			return a.From
		}
	}
	return at
}

// LostMajority has the absences that had cost the majority before a new cluster was forced.
type LostMajority []*Absence

// addMajorityLostBefore adds a finding with a LostMajority if too many voters had gone while the member that then forced a new cluster
// still ran.
func (d *Diagnosis) addMajorityLostBefore(start *fact.Fact, before Membership) {
	ranUntil := d.lastStopBefore(d.ByID[start.Member], start.At)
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

// Split has the clusters of a finding about servers that should be one, sorted by time.
type Split []*Cluster

// Strays returns the clusters that come from restoring some members of a cluster that still has a leader, and those members.
func (s Split) Strays() (clusters []*Cluster, members []*Member) {
	for _, an := range s {
		if an.survivor == nil {
			continue
		}
		clusters = append(clusters, an)
		for _, m := range an.Members {
			if slices.ContainsFunc(m.Facts, (*fact.Fact).IsRestoredStart) {
				members = append(members, m)
			}
		}
	}
	return clusters, members
}

// addSplit adds a finding with a Split. Its lines are those in which the cluster's leaders were elected.
func (d *Diagnosis) addSplit() {
	if len(d.siblings) == 0 {
		return
	}
	all := slices.DeleteFunc(slices.Clone(d.Neighbours), func(an *Cluster) bool { return an != d.Cluster && !slices.Contains(d.siblings, an) })
	found := &Finding{ID: IDSeparateClusters, Rank: cause.Blocking, At: d.Start, Details: Split(all)}
	for _, an := range all {
		if len(an.Leaderships) > 0 {
			found.Lines = append(found.Lines, an.Leaderships[0].Began)
		}
	}
	d.addFinding(found)
}

// addOrigin adds a finding if the cluster comes from a restore, or has started without data in place of another.
func (d *Diagnosis) addOrigin() {
	restored, empty := slices.IndexFunc(d.Facts, (*fact.Fact).IsRestoredStart), slices.IndexFunc(d.Facts, IsFirstStart)
	switch left := d.membersWithOldData(); {
	case len(d.siblings) > 0: // The split says more.
	case restored >= 0 && len(left) > 0:
		d.addFinding(&Finding{ID: IDPartlyRestored, Rank: cause.Blocking, At: d.Facts[restored].At, Members: left, Lines: d.Facts[restored : restored+1]})
	case restored >= 0:
		d.addFinding(&Finding{ID: IDRestored, Rank: cause.LostLeader, Over: true, At: d.Facts[restored].At, Lines: d.Facts[restored : restored+1]})
	case empty >= 0 && d.predecessor != nil && d.ShowsFirstElection():
		d.addFinding(&Finding{ID: IDNewCluster, Rank: cause.Blocking, At: d.Facts[empty].At, Members: left, Lines: d.Facts[empty : empty+1]})
	}
}

// membersWithOldData returns the members that have run with the data that they had in the cluster's predecessor. With the same token,
// a restore keeps the ids, so nothing stops them from joining.
func (d *Diagnosis) membersWithOldData() (all []*Member) {
	if d.predecessor == nil {
		return nil
	}
	isFresh := func(f *fact.Fact) bool { return f.IsRestoredStart() || IsFirstStart(f) }
	isStart := func(f *fact.Fact) bool { return f.Kind == fact.Started }
	for _, m := range d.Members {
		old := d.predecessor.ByID[m.ID]
		if old == nil || d.WasRemoved(m) || slices.ContainsFunc(m.Facts, isFresh) {
			continue
		}
		ranOn := len(old.Facts) > 0 && old.Facts[len(old.Facts)-1].At > d.Start+clockNoise && d.hasMet(m)
		if ranOn || slices.ContainsFunc(m.Facts, isStart) {
			all = append(all, m)
		}
	}
	return all
}

// hasMet reports whether a peer has been in contact with a member.
func (an *Cluster) hasMet(m *Member) bool { return slices.ContainsFunc(m.peerReports, isContact) }
