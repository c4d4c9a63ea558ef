package advice

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Repair is a repair that can destroy data, but is safe whatever else has happened.
type Repair uint8

const (
	Replace Repair = iota + 1 // set a member's data aside, and add it as a new member, while the others have a leader and agree
	Force                     // drop a second voter that has never run
	Compact                   // drop the old versions of all keys
)

// Condition is something that a repair depends on, and that only the reader can find out.
type Condition uint8

const (
	Always        Condition = iota
	IfOthersLead            // the other members have a leader
	IfWantedBack            // the removed member should be a member again
	IfHashDiffers           // one member's data differs from that of a majority
	IfNeverRuns             // no member can run at the address that was added
)

// plan is what the gate allows. A report has one plan, because each repair changes what the next one needs.
type plan struct {
	repair    Repair // 0 means that no repair is allowed
	condition Condition
	lost      []analysis.Casualty // the servers whose data is of no use to the cluster

	needsRecovery bool // logs cannot tell whose data to keep
	needsLeader   bool // the members with intact data may be a majority, but the logs do not show them with a leader
}

// decide returns the plan for a cluster. A repair needs evidence that no gentler step can work, and that the trouble still exists
// when the logs end.
func decide(cluster *analysis.Cluster) plan {
	if cluster.Group().Program != record.Etcd {
		return plan{} // Other programs have procedures of their own.
	}
	lost := serversWithLostData(cluster)
	if cluster.Has(func(f *analysis.Finding) bool { return showsDivergedData(cluster, f) }) || hasForcedOutMajority(cluster) {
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

// showsDivergedData reports whether a finding shows that the servers may each have writes that the others lack, and that none of them is
// a working majority of the original cluster.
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

// hasForcedOutMajority reports whether a forced cluster has dropped a majority that went on without it, and has not been rebuilt.
func hasForcedOutMajority(cluster *analysis.Cluster) bool {
	return slices.ContainsFunc(cluster.Findings, func(f *analysis.Finding) bool {
		forced, is := f.Details.(*analysis.ForcedCluster)
		return is && (forced.StillRun != nil || forced.LeftBehind && cluster.MembershipAt(cluster.End).IsForced())
	})
}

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
	case f.Row.MayNeed == cause.ReplaceDiffering && !isManaged(cluster): // No distribution documents a way to find the member.
		return plan{repair: Replace, condition: IfHashDiffers}
	}
	return plan{}
}

// alarmAgeMax is how long before the end of the logs a refused write may be and still show that an alarm is on.
const alarmAgeMax = 10 * record.Minute

// planCompaction allows making room in a full database, if the lines about it are recent and from this cluster, and that has a majority.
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
	hasNoFatalError := func(c analysis.Casualty) bool { return !c.Line.EndsProcess() } // Only the others' logs can confirm that.
	switch {
	case othersLead(cluster, lost):
		p.repair = Replace
	case leavesNoMajority(cluster, lostBeforeLastElection(cluster, lost)): // An election needs a majority, so some of them are back.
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

// leavesNoMajority reports whether the voters are known, and too many of them are lost.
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

// planAddAgain allows adding removed members again. After a forced cluster, their data may be the only copy of some writes.
func planAddAgain(cluster *analysis.Cluster) plan {
	isOther := func(c analysis.Casualty) bool { return c.Line.Cause().MayNeed != cause.AddAgain }
	lost := slices.DeleteFunc(cluster.Casualties(), isOther)
	if len(lost) == 0 || cluster.LacksMajority() || slices.Contains(cluster.Causes, analysis.IDForcedRestart) {
		return plan{}
	}
	return plan{repair: Replace, condition: IfWantedBack, lost: lost}
}

// planForce allows dropping a second voter that has never run, if it cannot simply be started: a host that refuses connections can
// run it. The first voter must have run ever since: after a crash, forcing drops the entries whose commit it has not saved, and after
// any start it gives no status and no backup.
func planForce(cluster *analysis.Cluster, added *analysis.Member) plan {
	isOutOfReach := slices.ContainsFunc(cluster.Campaigns, func(c *analysis.Campaign) bool {
		peers, _ := c.PeersBy()
		return !c.Ended && slices.Contains(slices.Concat(peers[analysis.SilenceTimedOut], peers[analysis.SilenceObstacle]), added.ID)
	})
	isOfFirstVoter := func(a *analysis.Absence) bool { return a.Member != added }
	hasStopped := slices.ContainsFunc(cluster.AbsencesStartingIn(cluster.MembershipAt(cluster.End).At, cluster.End), isOfFirstVoter)
	mayRun := added.HasLog || !isOutOfReach || cluster.Has(func(f *analysis.Finding) bool { return f.Row != nil && f.Row.IsAboutCallers() })
	if mayRun || hasStopped || isManaged(cluster) || len(cluster.ProvenVoters()) != 2 {
		return plan{}
	}
	return plan{repair: Force, condition: IfNeverRuns}
}
