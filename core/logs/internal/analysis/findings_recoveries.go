package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// ForcedCluster has the details of a finding about starts with --force-new-cluster.
type ForcedCluster struct {
	Start     *fact.Fact // the last forced restart that dropped members, or else simply the last one
	Dropped   bool       // that start dropped members
	KeepsFlag *Member    // the member whose last start had the flag; may be nil

	LeftBehind bool      // a majority ran on while the writer of Start was down, so it may lack committed writes
	StillRun   []*Member // the dropped members that still run, if they are a majority of the old cluster
}

// addForcedRestart adds a finding with a *ForcedCluster.
func addForcedRestart(an *Cluster) {
	last := lastOf(an.Facts, func(f *fact.Fact) bool { return f.Kind == fact.ForcedRestart && f.Member != 0 })
	if last == nil {
		return
	}
	forced := &ForcedCluster{Start: last}
	for i, now := range slices.Backward(an.Memberships) {
		if now.IsForced() {
			forced.Start, forced.Dropped = now.Proof, true
			addMajorityLostBefore(an, now.Proof, an.Memberships[i-1])
			findDroppedMajority(an, forced, an.Memberships[i-1])
			break
		}
	}
	m := an.ByID[last.Member]
	if n := len(m.Processes); n == 0 || m.Processes[n-1].From <= last.At {
		forced.KeepsFlag = m
	}
	found := &Finding{ID: IDForcedRestart, Rank: cause.NoMajority, At: forced.Start.At, Details: forced}
	if found.Over = forced.KeepsFlag == nil && forced.StillRun == nil; forced.StillRun != nil {
		found.Rank = cause.Blocking
	}
	addFinding(an, found)
}

// findDroppedMajority sets LeftBehind and StillRun. before is the membership before the forced restart.
func findDroppedMajority(an *Cluster, forced *ForcedCluster, before Membership) {
	m, at := an.ByID[forced.Start.Member], forced.Start.At
	stopped := lastStopBefore(an, m, at)
	ranOn := 0
	var running []*Member
	for _, id := range before.Voters {
		other := an.ByID[id]
		if other == m || len(other.Processes) == 0 {
			continue
		}
		if p := other.processAtOrAfter(stopped + reconnectMax); p != nil && p.From < at {
			ranOn++
		}
		if last := other.Processes[len(other.Processes)-1]; last.To > at && last.ExitReason() == nil {
			running = append(running, other)
		}
	}
	if forced.LeftBehind = ranOn >= before.Quorum(); len(running) >= before.Quorum() {
		forced.StillRun = running
	}
}

// lastStopBefore finds the member's process at the given time, and returns when the previous process stopped. It
// returns at if the logs don't show that stop.
func lastStopBefore(an *Cluster, m *Member, at record.Time) record.Time {
	if p := m.processAtOrAfter(at); p != nil {
		if a := absenceAt(an, m, p.From-1); a != nil {
			return a.From
		}
	}
	return at
}

// LostMajority lists the absences that had left the cluster without a majority before a forced restart.
type LostMajority []*Absence

// addMajorityLostBefore adds a finding with a LostMajority if the cluster had already lost its majority before the
// member was stopped for its forced restart.
func addMajorityLostBefore(an *Cluster, start *fact.Fact, before Membership) {
	ranUntil := lastStopBefore(an, an.ByID[start.Member], start.At)
	var gone LostMajority = Filter(absentVoters(an, start.At-1), func(a *Absence) bool {
		return a.Member.ID != start.Member && a.From < ranUntil-an.ElectionTimeout && !a.HasUnknownStart()
	})
	if !an.KnowsVoters || len(gone) == 0 || len(before.Voters)-len(gone) >= before.Quorum() {
		return
	}
	if g := an.GapAt(start.At); g != nil {
		for _, f := range an.Findings {
			f.isConsequence = f.isConsequence || f.ID == IDLeaderStopped && f.At == g.From
		}
	}
	addFinding(an, &Finding{ID: IDNoMajority, Rank: cause.NoMajority, At: gone[0].From, Details: gone})
}

// Split lists separate clusters whose servers were meant to form one cluster, sorted by time.
type Split []*Cluster

// Strays returns the clusters that were created by restoring some members of a cluster that still has a leader. It also
// returns the restored members.
func (s Split) Strays() (clusters []*Cluster, members []*Member) {
	for _, an := range s {
		if an.survivor == nil {
			continue
		}
		clusters = append(clusters, an)
		isRestored := func(m *Member) bool { return slices.ContainsFunc(m.Facts, (*fact.Fact).IsRestoredStart) }
		members = append(members, Filter(an.Members, isRestored)...)
	}
	return clusters, members
}

// addSplit adds a finding with a Split. Its lines show the first leader of each cluster.
func addSplit(an *Cluster) {
	if len(an.siblings) == 0 {
		return
	}
	all := slices.DeleteFunc(slices.Clone(an.Neighbours), func(other *Cluster) bool { return other != an && !slices.Contains(an.siblings, other) })
	found := &Finding{ID: IDSeparateClusters, Rank: cause.Blocking, At: an.Start, Details: Split(all)}
	for _, part := range all {
		if len(part.Leaderships) > 0 {
			found.Lines = append(found.Lines, part.Leaderships[0].Began)
		}
	}
	an.Findings = slices.Insert(an.Findings, 0, found) // Put it first, because it explains the cluster id mismatches.
}

// addOrigin adds a finding if the cluster was restored from a snapshot, or was bootstrapped without data to replace an
// earlier cluster.
func addOrigin(an *Cluster) {
	restored, empty := slices.IndexFunc(an.Facts, (*fact.Fact).IsRestoredStart), slices.IndexFunc(an.Facts, IsFirstStart)
	switch left := membersWithOldData(an); {
	case len(an.siblings) > 0: // addSplit has already reported this.
	case restored >= 0 && len(left) > 0:
		addFinding(an, &Finding{ID: IDPartlyRestored, Rank: cause.Blocking, At: an.Facts[restored].At, Members: left, Lines: an.Facts[restored : restored+1]})
	case restored >= 0:
		addFinding(an, &Finding{ID: IDRestored, Rank: cause.LostLeader, Over: true, At: an.Facts[restored].At, Lines: an.Facts[restored : restored+1]})
	case empty >= 0 && an.predecessor != nil && an.ShowsFirstElection():
		addFinding(an, &Finding{ID: IDNewCluster, Rank: cause.Blocking, At: an.Facts[empty].At, Members: left, Lines: an.Facts[empty : empty+1]})
	}
}

// membersWithOldData returns the members that were neither restored nor wiped, and so still run with their data from
// the cluster's predecessor. A restore with the same --initial-cluster-token keeps the ids, so nothing stops such
// members from joining.
func membersWithOldData(an *Cluster) (all []*Member) {
	if an.predecessor == nil {
		return nil
	}
	isFresh := func(f *fact.Fact) bool { return f.IsRestoredStart() || IsFirstStart(f) }
	isStart := func(f *fact.Fact) bool { return f.Kind == fact.Started }
	for _, m := range an.Members {
		old := an.predecessor.ByID[m.ID]
		if old == nil || an.WasRemoved(m) || slices.ContainsFunc(m.Facts, isFresh) {
			continue
		}
		ranOn := len(old.Facts) > 0 && old.Facts[len(old.Facts)-1].At > an.Start+clockNoise && hasPeerContact(an, m)
		if ranOn || slices.ContainsFunc(m.Facts, isStart) {
			all = append(all, m)
		}
	}
	return all
}

// hasPeerContact reports whether a peer has been in contact with a member.
func hasPeerContact(an *Cluster, m *Member) bool {
	return slices.ContainsFunc(m.peerReports, isContact)
}
