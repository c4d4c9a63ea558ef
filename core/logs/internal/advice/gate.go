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
	repair Repair // 0 means that no repair is allowed
	only   Condition
	lost   []analysis.Casualty // the servers whose data is of no use to the cluster

	needsRecovery bool // logs cannot tell whose data to keep
	needsLeader   bool // the members with intact data may be a majority, but the logs do not show them with a leader
}

// decide returns the plan for a cluster. A repair needs evidence that no gentler step can work, and that the trouble still exists
// when the logs end.
func decide(an *analysis.Cluster) plan {
	if an.Group().Program != record.Etcd {
		return plan{} // Other programs have procedures of their own.
	}
	lost := serversWithLostData(an)
	if an.Has(func(f *analysis.Finding) bool { return dividesHistory(an, f) }) || hasForcedOutMajority(an) {
		return plan{needsRecovery: true, lost: lost}
	}
	if len(lost) > 0 && !an.IsMixed() {
		return planLostData(an, lost)
	}
	for _, f := range an.Findings {
		if p := planFor(an, f); !f.Over && p.repair != 0 {
			return p
		}
	}
	return plan{}
}

// dividesHistory reports whether a finding shows that the servers may each have writes that the others lack, and that none of them is
// a working majority of the original cluster.
func dividesHistory(an *analysis.Cluster, f *analysis.Finding) bool {
	switch details := f.Details.(type) {
	case analysis.Split:
		return len(restoredApart(details)) == 0
	case *analysis.Rollback:
		mayHaveElected := details.Elected != nil || an.WorkingLeadership() != nil || an.IsMixed()
		return details.Outcome == analysis.WritesAtRisk && mayHaveElected
	}
	return f.ID == analysis.IDPartlyRestored || f.ID == analysis.IDNewCluster
}

// hasForcedOutMajority reports whether a forced cluster has dropped a majority that went on without it, and has not been rebuilt.
func hasForcedOutMajority(an *analysis.Cluster) bool {
	return slices.ContainsFunc(an.Findings, func(f *analysis.Finding) bool {
		forced, is := f.Details.(*analysis.ForcedCluster)
		return is && (forced.StillRun != nil || forced.LeftBehind && an.MembershipAt(an.End).IsForced())
	})
}

func planFor(an *analysis.Cluster, f *analysis.Finding) plan {
	known, _ := f.Details.(*analysis.KnownCause)
	switch {
	case known != nil && known.IsStale:
	case f.ID == cause.DatabaseFull:
		return planCompaction(an, f)
	case an.IsMixed(): // The report cannot know whose data a step would destroy.
	case f.ID == analysis.IDAddedMember:
		return planForce(an, f.Members[0])
	case known == nil:
	case f.Row.MayNeed == cause.AddAgain:
		return planReturn(an)
	case f.Row.MayNeed == cause.ReplaceDiffering && !isManaged(an): // No distribution documents a way to find the member.
		return plan{repair: Replace, only: IfHashDiffers}
	}
	return plan{}
}

// alarmAgeMax is how long before the end of the logs a refused write may be and still show that an alarm is on.
const alarmAgeMax = 10 * record.Minute

// planCompaction allows making room in a full database, if the lines about it are recent and from this cluster, and that has a majority.
func planCompaction(an *analysis.Cluster, f *analysis.Finding) plan {
	isOwn := func(line *fact.Fact) bool {
		isRecent := line.At == 0 || (an.TimeOf(line)-an.End).Abs() < alarmAgeMax
		return isRecent && an.Sources[an.Logs.Streams[line.Stream].File]
	}
	isForeign := len(an.Members) > 0 && !slices.ContainsFunc(f.Lines, isOwn)
	if isForeign || an.LacksMajority() {
		return plan{}
	}
	return plan{repair: Compact}
}

// planLostData allows replacing the lost servers if the others can supply their data.
func planLostData(an *analysis.Cluster, lost []analysis.Casualty) plan {
	p := plan{lost: lost}
	isInferred := func(c analysis.Casualty) bool { return !c.Line.EndsProcess() } // Only the others' logs can confirm that.
	switch {
	case othersLead(an, lost):
		p.repair = Replace
	case leavesNoMajority(an, lostBeforeLastElection(an, lost)): // An election needs a majority, so some of them are back.
		return plan{}
	case leavesNoMajority(an, lost):
		p.needsRecovery = true
	case an.LacksMajority() || slices.ContainsFunc(lost, isInferred):
		p.needsLeader = true
	default:
		p.repair, p.only = Replace, IfOthersLead
	}
	return p
}

// othersLead reports whether the cluster has a leader and a majority without the lost servers when the logs end.
func othersLead(an *analysis.Cluster, lost []analysis.Casualty) bool {
	r := an.WorkingLeadership()
	if r == nil || !r.Leader.HasLog || an.SpareVotersAt(an.End) < 0 || leavesNoMajority(an, lost) {
		return false
	}
	mayBeLeader := func(c analysis.Casualty) bool { return c.Member == nil || c.Member == r.Leader }
	return !slices.ContainsFunc(lost, mayBeLeader)
}

// leavesNoMajority reports whether the voters are known, and too many of them are lost.
func leavesNoMajority(an *analysis.Cluster, lost []analysis.Casualty) bool {
	voters := an.ProvenVoters()
	left := slices.DeleteFunc(slices.Clone(voters), func(m *analysis.Member) bool { return isLost(m, lost) })
	unnamed := analysis.Filter(lost, func(c analysis.Casualty) bool { return c.Member == nil })
	return voters != nil && len(left)-min(len(unnamed), len(an.MembersWithoutLog())) <= len(voters)/2
}

// lostBeforeLastElection returns the lost servers that had failed before the last leader began to lead.
func lostBeforeLastElection(an *analysis.Cluster, lost []analysis.Casualty) []analysis.Casualty {
	if len(an.Leaderships) == 0 {
		return nil
	}
	elected := an.Leaderships[len(an.Leaderships)-1].From
	return slices.DeleteFunc(slices.Clone(lost), func(c analysis.Casualty) bool { return c.Line.At == 0 || an.TimeOf(c.Line) >= elected })
}

// planReturn allows adding removed members again. After a forced cluster, their data may be the only copy of some writes.
func planReturn(an *analysis.Cluster) plan {
	isOther := func(c analysis.Casualty) bool { return c.Line.Cause().MayNeed != cause.AddAgain }
	lost := slices.DeleteFunc(an.Casualties(), isOther)
	if len(lost) == 0 || an.LacksMajority() || slices.Contains(an.Causes, analysis.IDForcedRestart) {
		return plan{}
	}
	return plan{repair: Replace, only: IfWantedBack, lost: lost}
}

// planForce allows dropping a second voter that has never run, if it cannot simply be started: a host that refuses connections can
// run it. The first voter must have run ever since: after a crash, forcing drops the entries whose commit it has not saved, and after
// any start it gives no status and no backup.
func planForce(an *analysis.Cluster, added *analysis.Member) plan {
	isOutOfReach := slices.ContainsFunc(an.Campaigns, func(c *analysis.Campaign) bool {
		peers, _ := c.PeersBy()
		return !c.Ended && slices.Contains(slices.Concat(peers[analysis.SilenceTimedOut], peers[analysis.SilenceObstacle]), added.ID)
	})
	isOfFirst := func(a *analysis.Absence) bool { return a.Member != added }
	hasStopped := slices.ContainsFunc(an.AbsencesStartingIn(an.MembershipAt(an.End).At, an.End), isOfFirst)
	mayRun := added.HasLog || !isOutOfReach || an.Has(func(f *analysis.Finding) bool { return f.Row != nil && f.Row.IsAboutCallers() })
	if mayRun || hasStopped || isManaged(an) || len(an.ProvenVoters()) != 2 {
		return plan{}
	}
	return plan{repair: Force, only: IfNeverRuns}
}
