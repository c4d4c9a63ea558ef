package advice

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Repair is a procedure that can destroy data. If its preconditions hold, each repair is safe whatever else has
// happened to the cluster.
type Repair uint8

const (
	Replace Repair = iota + 1 // move a member's data aside and add it as a new member; the others must have a leader and the same data
	Force                     // use --force-new-cluster to drop a second voter that has never run
	Compact                   // drop the old versions of all keys
)

// Condition is a precondition of a repair that the logs can't show, so the reader has to check it.
type Condition uint8

const (
	Always        Condition = iota
	IfOthersLead            // the other members have a leader
	IfWantedBack            // the removed member should be a member again
	IfHashDiffers           // one member's data differs from that of a majority
	IfNeverRuns             // no member can run at the address that was added
)

// plan is the gate's decision. It allows at most one repair, because each repair changes what a further one would have
// to do.
type plan struct {
	repair    Repair // 0 means that no repair is allowed
	condition Condition
	lost      []analysis.Casualty // the servers that can't rejoin with their current data

	needsRecovery bool // logs cannot tell whose data to keep
	needsLeader   bool // the intact members may be a majority, but the logs don't show that they have a leader
}

// decide returns the plan for a cluster. A repair needs evidence that no gentler step can work, and that the problem
// still exists when the logs end.
func decide(cluster *analysis.Cluster) plan {
	if cluster.Group().Program != record.Etcd {
		return plan{} // Other programs have procedures of their own.
	}
	lost := serversWithLostData(cluster)
	if cluster.HasOngoing(func(f *analysis.Finding) bool { return showsDivergedData(cluster, f) }) || hasForcedOutMajority(cluster) {
		return plan{needsRecovery: true, lost: lost}
	}
	if len(lost) > 0 && !cluster.IsMixed() {
		return planLostData(cluster, lost)
	}
	for _, f := range cluster.Findings {
		if p := planFor(cluster, f); !f.Over && p.repair != 0 {
			return p
		}
	}
	return plan{}
}

// showsDivergedData reports whether a finding shows that each server may have writes that the others lack, and that no
// working majority of the original cluster remains.
func showsDivergedData(cluster *analysis.Cluster, f *analysis.Finding) bool {
	switch details := f.Details.(type) {
	case analysis.Split:
		return len(restoredApart(details)) == 0
	case *analysis.Rollback:
		mayHaveElected := details.Elected != nil || cluster.WorkingLeadership() != nil || cluster.IsMixed()
		return details.Outcome == analysis.WritesAtRisk && mayHaveElected
	}
	return f.ID == analysis.IDPartlyRestored || f.ID == analysis.IDNewCluster
}

// hasForcedOutMajority reports whether --force-new-cluster has dropped a majority that may have newer writes. That is
// the case if the majority is still running. It is also the case if the majority had continued without the forced
// member, unless the membership has changed since the forced start.
func hasForcedOutMajority(cluster *analysis.Cluster) bool {
	return slices.ContainsFunc(cluster.Findings, func(f *analysis.Finding) bool {
		forced, is := f.Details.(*analysis.ForcedCluster)
		return is && (forced.StillRun != nil || forced.LeftBehind && cluster.MembershipAt(cluster.End).IsForced())
	})
}

// planFor returns the plan that a single finding calls for. The empty cases allow no repair.
func planFor(cluster *analysis.Cluster, f *analysis.Finding) plan {
	known, _ := f.Details.(*analysis.KnownCause)
	switch {
	case known != nil && known.IsStale:
	case f.ID == cause.DatabaseFull:
		return planCompaction(cluster, f)
	case cluster.IsMixed(): // The report cannot know whose data a step would destroy.
	case f.ID == analysis.IDAddedMember:
		return planForce(cluster, f.Members[0])
	case known == nil:
	case f.Row.MayNeed == cause.AddAgain:
		return planAddAgain(cluster)
	case f.Row.MayNeed == cause.ReplaceDiffering && !isManaged(cluster): // No distribution documents how to find the differing member.
		return plan{repair: Replace, condition: IfHashDiffers}
	}
	return plan{}
}

// alarmAgeMax is how close to the end of the logs a rejected write must be to show that the alarm is still active.
const alarmAgeMax = 10 * record.Minute

// planCompaction allows compacting a full database, unless the cluster lacks a majority. If any member is known, it
// also requires one of the finding's lines to be both recent and from this cluster.
func planCompaction(cluster *analysis.Cluster, f *analysis.Finding) plan {
	isOwn := func(line *fact.Fact) bool {
		isRecent := line.At == 0 || (cluster.TimeOf(line)-cluster.End).Abs() < alarmAgeMax
		return isRecent && cluster.Sources[cluster.Logs.Streams[line.Stream].File]
	}
	isForeign := len(cluster.Members) > 0 && !slices.ContainsFunc(f.Lines, isOwn)
	if isForeign || cluster.LacksMajority() {
		return plan{}
	}
	return plan{repair: Compact}
}

// planLostData allows replacing the lost servers if the others can supply their data.
func planLostData(cluster *analysis.Cluster, lost []analysis.Casualty) plan {
	p := plan{lost: lost}
	hasNoFatalError := func(c analysis.Casualty) bool { return !c.Line.EndsProcess() } // Such a loss is only inferred, so the other members' logs must confirm it.
	switch {
	case othersLead(cluster, lost):
		p.repair = Replace
	// The last election needed a majority, which was impossible without these servers. So some of them must be back.
	case leavesNoMajority(cluster, lostBeforeLastElection(cluster, lost)):
		return plan{}
	case leavesNoMajority(cluster, lost):
		p.needsRecovery = true
	case cluster.LacksMajority() || slices.ContainsFunc(lost, hasNoFatalError):
		p.needsLeader = true
	default:
		p.repair, p.condition = Replace, IfOthersLead
	}
	return p
}

// othersLead reports whether the cluster has a leader and a majority without the lost servers when the logs end.
func othersLead(cluster *analysis.Cluster, lost []analysis.Casualty) bool {
	r := cluster.WorkingLeadership()
	if r == nil || !r.Leader.HasLog || cluster.SpareVotersAt(cluster.End) < 0 || leavesNoMajority(cluster, lost) {
		return false
	}
	mayBeLeader := func(c analysis.Casualty) bool { return c.Member == nil || c.Member == r.Leader }
	return !slices.ContainsFunc(lost, mayBeLeader)
}

// leavesNoMajority reports whether too few voters remain for a majority without the lost servers. It returns false if
// the voters are unknown.
func leavesNoMajority(cluster *analysis.Cluster, lost []analysis.Casualty) bool {
	voters := cluster.ProvenVoters()
	left := slices.DeleteFunc(slices.Clone(voters), func(m *analysis.Member) bool { return isLost(m, lost) })
	unnamed := analysis.Filter(lost, func(c analysis.Casualty) bool { return c.Member == nil })
	return voters != nil && len(left)-min(len(unnamed), len(cluster.MembersWithoutLog())) <= len(voters)/2
}

// lostBeforeLastElection returns the lost servers that had failed before the last leader began to lead.
func lostBeforeLastElection(cluster *analysis.Cluster, lost []analysis.Casualty) []analysis.Casualty {
	if len(cluster.Leaderships) == 0 {
		return nil
	}
	elected := cluster.Leaderships[len(cluster.Leaderships)-1].From
	return slices.DeleteFunc(slices.Clone(lost), func(c analysis.Casualty) bool { return c.Line.At == 0 || cluster.TimeOf(c.Line) >= elected })
}

// planAddAgain allows adding removed members back. It refuses if a cluster was forced, because the dropped members may
// then have the only copy of some writes.
func planAddAgain(cluster *analysis.Cluster) plan {
	isOther := func(c analysis.Casualty) bool { return c.Line.Cause().MayNeed != cause.AddAgain }
	lost := slices.DeleteFunc(cluster.Casualties(), isOther)
	if len(lost) == 0 || cluster.LacksMajority() || slices.Contains(cluster.Causes, analysis.IDForcedRestart) {
		return plan{}
	}
	return plan{repair: Replace, condition: IfWantedBack, lost: lost}
}

// planForce allows using --force-new-cluster to drop the second of two voters, if that voter was added but has never
// run. Its address must be unreachable: if the host merely refuses connections, the reader can simply start the member
// there.
//
// The first voter must not have stopped since the addition. After a crash, forcing discards the entries that the voter
// had not yet saved as committed. And after any restart without a quorum, it can't provide a status or a backup.
func planForce(cluster *analysis.Cluster, added *analysis.Member) plan {
	isOutOfReach := slices.ContainsFunc(cluster.Campaigns, func(c *analysis.Campaign) bool {
		peers, _ := c.PeersByReason()
		return !c.Ended && slices.Contains(slices.Concat(peers[analysis.SilenceTimedOut], peers[analysis.SilenceObstacle]), added.ID)
	})
	isOfFirstVoter := func(a *analysis.Absence) bool { return a.Member != added }
	hasStopped := slices.ContainsFunc(cluster.AbsencesStartingIn(cluster.MembershipAt(cluster.End).At, cluster.End), isOfFirstVoter)
	mayRun := added.HasLog || !isOutOfReach || cluster.HasOngoing(func(f *analysis.Finding) bool { return f.Row != nil && f.Row.IsAboutCallers() })
	if mayRun || hasStopped || isManaged(cluster) || len(cluster.ProvenVoters()) != 2 {
		return plan{}
	}
	return plan{repair: Force, condition: IfNeverRuns}
}
