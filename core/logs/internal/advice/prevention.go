package advice

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

var usePreVote = Step{Text: "Enable `--pre-vote`. With pre-vote, a member checks whether it could win an election before it increases its term, which prevents this problem. It has been the default since etcd 3.5.", Lesson: "lesson.prevote"}

var (
	findPartition = Step{Text: "Find out what cut the member off. The `etcd_network_peer_sent_failures_total` metric shows failing connections.", Link: etcdDocs + "metrics/", Lesson: "lesson.prevote", general: "Find out what cut the member off."}
	checkNetwork  = Step{Text: "Check the network between the members. Look at the metrics `etcd_network_peer_round_trip_time_seconds` and `etcd_network_peer_sent_failures_total`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the network between the members."}
)

// preventionAdvice returns advice on how to find the cause of a gap, and to avoid another.
func (w *adviser) preventionAdvice(g *analysis.LeaderGap) []Step {
	leader := g.Before.Leader.Name
	switch g.LikelyCause() {
	case analysis.CauseStopped:
		if g.After != nil && g.After.Leader != g.Before.Leader && g.Absences[0].Ending != analysis.EndSignal {
			return []Step{{Text: "Expect a short pause whenever a leader dies. The other members wait for one election timeout, which `--election-timeout` sets.", Link: etcdDocs + "tuning/", Lesson: "lesson.leader-crash", general: "Expect a short pause whenever a leader dies. The other members wait for one election timeout."}}
		}
		return nil
	case analysis.CauseNoQuorum:
		switch {
		case len(g.Absences) == 0:
			return []Step{checkNetwork}
		case slices.ContainsFunc(g.Absences, func(a *analysis.Absence) bool { return a.Ending == analysis.EndSignal }):
			return []Step{{Text: "Restart members one at a time. Don't stop the next member until all members are healthy (`etcdctl endpoint health --cluster`).", Lesson: "lesson.checkquorum", general: "Restart members one at a time. Don't stop the next member until all members are healthy."}}
		}
		return []Step{{Text: "Set an alert that fires when any member is down. The `etcd_server_has_leader` metric is not enough: it is 0 on a member that doesn't know of a leader, but stays 1 on the other members as long as they have a quorum.", Lesson: "lesson.checkquorum", general: "Set an alert that fires when any member is down."}}
	case analysis.CauseHigherTerm:
		if w.Cluster.PreVote {
			return []Step{findPartition}
		}
		return []Step{usePreVote, findPartition}
	case analysis.CauseDisk:
		return []Step{{Text: fmt.Sprintf("Check the disk on %s. The 99th percentile of `etcd_disk_wal_fsync_duration_seconds` should be below 10 ms. If it is not, give etcd a dedicated SSD. A longer `--election-timeout` only hides the problem.", leader), Link: etcdDocs + "op-guide/hardware/#disks", Lesson: "lesson.the-leader-that-slept", general: fmt.Sprintf("Check the disk on %s. `iostat -x` shows how long writes take.", leader)}}
	case analysis.CausePause:
		return []Step{findFreeze(leader)}
	case analysis.CauseUnreachable:
		return []Step{checkNetwork}
	}
	return []Step{{Text: "Check the disks and the network for problems at that time. Look at the metrics `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the disks and the network for problems at that time."}}
}

func findFreeze(names string) Step {
	return Step{Text: fmt.Sprintf("Find out what froze %s. Swapping, CPU throttling, and pausing or migrating a virtual machine can all stall a whole process.", names), Lesson: "lesson.the-leader-that-slept", general: cause.AsItIs}
}

var addLearner = Step{
	Text:   "Add the next member as a learner. With `etcdctl member add NAME --peer-urls URL --learner`, the new member doesn't vote until you promote it.",
	Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member-as-learner",
	Lesson: "lesson.add-a-node",
}

// heartbeatAdvice returns the advice for a heartbeat interval far below the default, if heartbeats were late or a leader was lost.
func (w *adviser) heartbeatAdvice() []Step {
	mayResult := func(id string) bool {
		return id == cause.LateHeartbeat || id == analysis.IDLeaderFrozen || id == analysis.IDLeaderLost
	}
	if w.Cluster.ShortHeartbeat() == 0 || !slices.ContainsFunc(w.Cluster.Causes, mayResult) {
		return nil
	}
	return []Step{{
		Text: "Raise `--heartbeat-interval` to the default of 100 ms, on all members. An ordinary disk write can take longer than the current interval. " +
			"`--election-timeout` should be ten times the heartbeat interval.",
		Link: etcdDocs + "tuning/#time-parameters",
	}}
}

// minorAdvice returns the least important steps, such as tips for clients and precautions for the future.
func (w *adviser) minorAdvice() (all []Step) {
	if slices.Contains(w.Cluster.Causes, analysis.IDAddedMember) {
		all = append(all, addLearner)
	}
	if slices.ContainsFunc(w.Cluster.Gaps, w.Cluster.FollowsRemoval) {
		all = append(all, Step{Text: "Next time, transfer leadership before you remove the leader. `etcdctl --endpoints LEADER_URL move-leader ID` avoids the wait for an election.", Lesson: "lesson.hand-over"})
	}
	if w.plan.repair == Compact {
		all = append(all, fromTable(cause.KeepQuota, w.Placeholders(nil)))
	}
	if len(w.Cluster.Findings) == 0 && w.Cluster.Unexplained.HasWarnings() && !w.Cluster.IsMixed() {
		const rest = " issue tracker for the lines that this report cannot explain."
		all = append(all, Step{Text: "Search etcd's" + rest, general: "Search the program's" + rest})
	}
	if n := len(w.Cluster.Outages); n > 0 && wording.RequestNoun(w.Cluster.Outages[n-1].Failed) == "write" && w.Cluster.WorkingLeadership() != nil {
		text := "A write that times out may still take effect."
		if applied := w.Cluster.Outages[n-1].AppliedAnyway; len(applied) > 0 {
			text = fmt.Sprintf("In these logs, at least %s took effect anyway.", english.CountInProse(len(applied), "failed write"))
		}
		all = append(all, Step{Text: "Read the key before you retry a failed write. " + text, general: cause.AsItIs})
	}
	if len(w.Cluster.Outages) > 0 && slices.ContainsFunc(w.Cluster.Leaderless, w.Cluster.IsIsolation) {
		all = append(all, Step{Text: "Give clients the addresses of all members. A client can then switch to another member when its current member is cut off.", general: cause.AsItIs})
	}
	leftNoMargin := func(a *analysis.Absence) bool {
		return w.Cluster.WasRemoved(a.Member) && !w.Cluster.IsPlanned(a) && w.Cluster.ZeroMarginEnd(a) == w.Cluster.End
	}
	if slices.ContainsFunc(w.Cluster.Absences, leftNoMargin) {
		all = append(all, Step{Text: "Add a member to replace the removed member. Until you do, the cluster cannot afford to lose another member.", Link: addLearner.Link, Lesson: addLearner.Lesson})
	}
	if slices.ContainsFunc(w.Cluster.Members, func(m *analysis.Member) bool { return m.ClockOffset != 0 }) && !slices.Contains(w.Cluster.Causes, cause.ClockDrift) {
		all = append(all, Step{Text: "Correct the clocks (`timedatectl`, `chronyc tracking`). Raft does not need accurate clocks, but they make logs easier to compare.", general: cause.AsItIs})
	}
	return all
}
