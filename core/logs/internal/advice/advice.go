package advice

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
)

// Step is one thing to do. The first sentence of its text is a short instruction.
type Step struct {
	Text   string
	Link   string // a page of the makers' documentation; may be empty
	Lesson string // the URL fragment of a related lesson; may be empty

	replacesData bool   // the step empties or overwrites a member's data folder
	isLastResort bool   // like replacesData, but the remedy's other steps make sense without it
	general      string // the text for programs other than etcd, as in cause.Step
}

// adviser collects the steps for one cluster.
type adviser struct {
	*wording.Voice

	steps []Step
}

// For returns what to do about a cluster, the most urgent first.
func For(v *wording.Voice) []Step {
	w := &adviser{Voice: v}
	w.writeAdvice()
	return w.steps
}

const etcdDocs = "https://etcd.io/docs/latest/"

var usePreVote = Step{Text: "Switch on `--pre-vote`. Pre-vote prevents this, and is the default since 3.5: a member asks whether it could win before it raises its term.", Lesson: "lesson.prevote"}

var restoreCluster = Step{
	Text:         cause.RestoreCluster.Text,
	Link:         etcdDocs + cause.RestoreCluster.Docs,
	isLastResort: true,
}

// forceCluster returns the last resort for a member of a cluster with two voters.
func forceCluster(name string) Step {
	return Step{
		Text: "Force a new cluster only if the other voter is lost for good, or was added and never ran. " +
			"The latest writes can be lost. Make sure that the other voter stays stopped, and keep its data folder. " +
			"Stop " + name + ", copy its data folder, start it once with `--force-new-cluster`, " +
			"and then take the flag out.",
		Link:         etcdDocs + "op-guide/configuration/#unsafe-features",
		isLastResort: true,
	}
}

// findSender returns the advice to trace a stop signal, with the given first sentence.
func findSender(instruction string) Step {
	return Step{Text: instruction + " Under Kubernetes, `kubectl describe pod` shows a liveness probe that fails; under systemd, `journalctl -u etcd` shows a timeout or a stop.", general: instruction}
}

var (
	findCut      = Step{Text: "Find out what cut the member off. The metric `etcd_network_peer_sent_failures_total` shows connections that fail.", Link: etcdDocs + "metrics/", Lesson: "lesson.prevote", general: "Find out what cut the member off."}
	checkNetwork = Step{Text: "Check the network between the members. Look at the metrics `etcd_network_peer_round_trip_time_seconds` and `etcd_network_peer_sent_failures_total`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the network between the members."}
)

// preventionAdvice returns advice on how to find the cause of a gap, and to avoid another.
func (w *adviser) preventionAdvice(g *analysis.LeaderGap) []Step {
	leader := g.Before.Leader.Name
	switch g.LikelyCause() {
	case analysis.CauseStopped:
		if g.After != nil && g.After.Leader != g.Before.Leader && g.Absences[0].Ending != analysis.EndSignal {
			return []Step{{Text: "Expect a short pause whenever a leader dies. The others wait for one election timeout, which `--election-timeout` sets.", Link: etcdDocs + "tuning/", Lesson: "lesson.leader-crash", general: "Expect a short pause whenever a leader dies. The others wait for one election timeout."}}
		}
		return nil
	case analysis.CauseNoQuorum:
		switch {
		case len(g.Absences) == 0:
			return []Step{checkNetwork}
		case slices.ContainsFunc(g.Absences, func(a *analysis.Absence) bool { return a.Ending == analysis.EndSignal }):
			return []Step{{Text: "Restart members one at a time. Before you stop the next one, wait until all are healthy (`etcdctl endpoint health --cluster`).", Lesson: "lesson.checkquorum", general: "Restart members one at a time. Before you stop the next one, wait until all are healthy."}}
		}
		return []Step{{Text: "Set an alert for each member that is down. The metric `etcd_server_has_leader` is not enough: it is 0 on any member that does not know a leader, and stays 1 on the others while they have a majority.", Lesson: "lesson.checkquorum", general: "Set an alert for each member that is down."}}
	case analysis.CauseHigherTerm:
		if w.PreVote {
			return []Step{findCut}
		}
		return []Step{usePreVote, findCut}
	case analysis.CauseDisk:
		all := []Step{{Text: fmt.Sprintf("Check the disk of %s. The 99th percentile of `etcd_disk_wal_fsync_duration_seconds` should be below 10 ms. If it is not, give etcd an SSD of its own; a longer `--election-timeout` only hides the trouble.", leader), Link: etcdDocs + "op-guide/hardware/#disks", Lesson: "lesson.the-leader-that-slept", general: fmt.Sprintf("Check the disk of %s. `iostat -x` shows how long its writes take.", leader)}}
		if r := w.WorkingLeadership(); r != nil && r.Leader != g.Before.Leader && !slices.ContainsFunc(r.Leader.Facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk }) {
			all = append(all, Step{Text: fmt.Sprintf("Leave %s as the leader. If %s leads again while its disk is slow, this can happen again.", r.Leader.Name, leader), general: cause.AsItIs})
		}
		return all
	case analysis.CausePause:
		return []Step{findFreeze(leader)}
	case analysis.CauseUnreachable:
		return []Step{checkNetwork}
	}
	return []Step{{Text: "Check the disks and the network at that time. Look at the metrics `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the disks and the network at that time."}}
}

func findFreeze(names string) Step {
	return Step{Text: fmt.Sprintf("Find out what froze %s. A virtual machine that is paused or moved, swapping and CPU throttling can all stop a whole process.", names), Lesson: "lesson.the-leader-that-slept", general: cause.AsItIs}
}

// stepsMax is the number of steps after which the advice begins no further remedy. It never cuts one short.
const stepsMax = 4

// writeAdvice lists the next steps: the remedies for what keeps the cluster from working, the repairs that are still needed, the ways
// to find and prevent the causes, and the lines to collect.
func (w *adviser) writeAdvice() {
	add := func(remedy ...Step) {
		if len(w.steps) >= stepsMax {
			return
		}
		for _, a := range w.safeSteps(remedy) {
			if a, fits := w.fitToProgram(a); fits && !slices.Contains(w.steps, a) {
				w.steps = append(w.steps, a)
			}
		}
	}
	if w.IsMixed() {
		add(separateLogs)
	}
	urgent := func(f *analysis.Finding) bool {
		return !f.Over && f.Rank <= cause.NoMajority && (f.ID != analysis.IDNoMajority || len(f.Members) > 0)
	}
	for _, f := range w.Findings {
		if f.Main && urgent(f) {
			add(w.remedy(f)...)
		}
	}
	add(w.repairAdvice()...)
	add(w.generalAdvice()...)
	add(w.stopAdvice()...)
	for _, f := range w.Findings {
		if f.Main && !urgent(f) {
			add(w.remedy(f)...)
		}
	}
	if len(w.Findings) == 0 && w.Unexplained.HasWarnings() && !w.IsMixed() {
		add(Step{Text: "Search etcd's issues for the lines that this report cannot explain.", general: "Search the program's issues for the lines that this report cannot explain."})
	}
	if n := len(w.Outages); n > 0 && wording.RequestNoun(w.Outages[n-1].Failed) == "write" && w.WorkingLeadership() != nil {
		text := "A write that times out may still take effect."
		if applied := w.Outages[n-1].AppliedAnyway; len(applied) > 0 {
			text = fmt.Sprintf("Here, at least %s took effect after all.", english.CountInProse(len(applied), "such write"))
		}
		add(Step{Text: "Read before you repeat a failed write. " + text, general: cause.AsItIs})
	}
	if len(w.Outages) > 0 && slices.ContainsFunc(w.Leaderless, w.IsIsolation) {
		add(Step{Text: "Give clients the addresses of all members. They can then use another one when theirs is cut off.", general: cause.AsItIs})
	}
	if slices.ContainsFunc(w.Absences, func(a *analysis.Absence) bool {
		return w.WasRemoved(a.Member) && !w.IsPlanned(a) && w.ZeroMarginEnd(a) == w.End
	}) {
		add(Step{Text: "Replace a dead member soon. Until then, no other may fail.", Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	}
	if slices.ContainsFunc(w.Members, func(m *analysis.Member) bool { return m.ClockOffset != 0 }) && !slices.Contains(w.Causes, cause.ClockDrift) {
		add(Step{Text: "Correct the clocks (`timedatectl`, `chronyc tracking`). Raft does not need them, but people who read logs do.", general: cause.AsItIs})
	}
	if a, is := w.collectAdvice(); is && !w.IsMixed() {
		a, _ = w.fitToProgram(a)
		w.steps = append(w.steps, a)
	} else if !w.IsEtcd() && len(w.steps) > 0 && len(w.MembersWithoutLog()) > 0 {
		w.steps = append(w.steps, Step{Text: "Add the logs of the other members from the same minutes."})
	}
	if len(w.steps) == 0 && len(w.Gaps) == 1 && len(w.Findings) == 0 && w.AllowsAllClear() {
		if g := w.Gaps[0]; g.Cause != analysis.CauseTransfer && w.IsLeaderRemoved(g) {
			add(Step{Text: "Next time, hand over before you remove the leader. `etcdctl move-leader ID` saves the wait for an election.", Lesson: "lesson.hand-over"})
		} else {
			add(Step{Text: "Expect only a brief pause from a planned handover. It costs no election timeout.", Lesson: "lesson.hand-over", general: cause.AsItIs})
		}
	}
}

// repairAdvice returns advice on the members that are missing or cut off when the logs end, unless a finding has a remedy for them.
func (w *adviser) repairAdvice() (all []Step) {
	if w.Current(func(f *analysis.Finding) bool {
		return f.Main && (f.ID == analysis.IDAddedMember || f.IsObstacle() && f.Rank != cause.Client)
	}) != nil {
		return nil
	}
	for _, m := range w.Members {
		if w.IsStillCutOff(m) {
			all = append(all, Step{Text: fmt.Sprintf("Let clients use members other than %s for now. It cannot serve them without a leader.", m.Name), general: cause.AsItIs})
		}
	}
	var missing []*analysis.Member
	advised := w.Current(func(f *analysis.Finding) bool { return f.Main && f.ID == analysis.IDNoMajority && len(f.Members) > 0 }) != nil
	for _, a := range w.LastAbsences() {
		if w.NeverJoined(a) {
			all = append(all, Step{Text: fmt.Sprintf("Start %s %s. It needs `--initial-cluster-state=existing`; if it runs already, that address is wrong or blocked. If it was added by mistake, take it out with `etcdctl member remove ID`.", a.Member.Name, w.addedAt(a.Member)), Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member", Lesson: "lesson.add-a-node"})
		} else if isNews := !advised || a.Last != nil && !a.TimedOut(); isNews && slices.Contains(w.MissingMembers(), a.Member) && !w.CannotRun(a.Member) {
			missing = append(missing, a.Member)
		}
	}
	voters, spare := len(w.MembershipAt(w.End).Voters), w.SpareVotersAt(w.End)
	switch {
	case len(missing) == 0:
	case voters == 1 && spare < 0:
		all = append(all, Step{Text: fmt.Sprintf("Start %s again. It is the only voter.", wording.NamesOf(missing)), general: cause.AsItIs})
	case voters > 0 && spare < 0:
		enough := "The cluster has no majority until then."
		if -spare < len(missing) {
			enough = say.Capitalise(english.CountInProse(-spare, "member")) + english.Choose(-spare, " is", " are") + " enough for a majority."
		}
		all = append(all, Step{Text: fmt.Sprintf("Bring back %s. %s", wording.NamesOf(missing), enough), general: cause.AsItIs}, restoreCluster)
	default:
		all = append(all, Step{Text: fmt.Sprintf("Bring back or replace %s. A member that still has its data catches up by itself; one without must be removed and added again.", wording.NamesOf(missing)), Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node", general: fmt.Sprintf("Bring back %s. A member that still has its data catches up by itself.", wording.NamesOf(missing))})
	}
	return all
}

// stopAdvice says where to look for the reason why processes ended, if the logs lack it.
func (w *adviser) stopAdvice() []Step {
	var stopped []*analysis.Member
	for _, a := range w.Absences {
		hasReason := w.IsPlanned(a) || w.IsStopExplained(a.Member) || w.OwnClusterStartDuring(a) != nil
		if a.IsUnaccounted() && !hasReason && !slices.Contains(stopped, a.Member) {
			stopped = append(stopped, a.Member)
		}
	}
	var all []Step
	if slices.ContainsFunc(w.LastAbsences(), func(a *analysis.Absence) bool {
		return a.Ending == analysis.EndSignal && !a.Returned && !w.IsStopExplained(a.Member)
	}) {
		instruction := "Find out who sent the stop signal."
		if len(w.Shutdown) > 0 {
			instruction = "If the stop was not planned, find out who sent the signal."
		}
		all = append(all, findSender(instruction))
	}
	if len(stopped) == 0 {
		return all
	}
	return append(all, Step{Text: fmt.Sprintf("Find out why %s stopped. See `journalctl -u etcd`, the kernel's log (`dmesg`, \"Out of memory\") or, under Kubernetes, `kubectl describe pod` (\"Last State\").", wording.NamesOf(stopped)), general: fmt.Sprintf("Find out why %s stopped. See the last lines of its log, and the kernel's log (`dmesg`, \"Out of memory\").", wording.NamesOf(stopped))})
}

var separateLogs = Step{
	Text: "Give each member's log as a file of its own, in place of the mixed one. One file also works if each line " +
		"begins with its pod or host, as with `kubectl logs --prefix`. Until then, change no member's data folder.",
	general: cause.AsItIs,
}

// safeSteps returns the steps of a remedy that are safe to give. If the report may not know whose data a step would
// destroy, it leaves out a last resort, and the whole of a repair that needs such a step.
func (w *adviser) safeSteps(remedy []Step) []Step {
	if !w.IsMixed() {
		return remedy
	}
	if slices.ContainsFunc(remedy, func(a Step) bool { return a.replacesData }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(remedy), func(a Step) bool { return a.isLastResort })
}
