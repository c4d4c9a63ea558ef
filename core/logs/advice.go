package logs

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/say"
)

// step is one thing to do. The first sentence of its text is a short instruction.
type step struct {
	Text   string
	Link   string // a page of the makers' documentation; may be empty
	Lesson string // the URL fragment of a related lesson; may be empty

	replacesData bool   // the step empties or overwrites a member's data folder
	isLastResort bool   // like replacesData, but the remedy's other steps make sense without it
	general      string // the text for programs other than etcd, as in cause.Step
}

// adviser collects the steps for one cluster.
type adviser struct {
	*voice

	steps []step
}

// advise returns what to do about a cluster, the most urgent first.
func advise(v *voice) []step {
	w := &adviser{voice: v}
	w.writeAdvice()
	return w.steps
}

const etcdDocs = "https://etcd.io/docs/latest/"

var usePreVote = step{Text: "Switch on `--pre-vote`. Pre-vote prevents this, and is the default since 3.5: a member asks whether it could win before it raises its term.", Lesson: "lesson.prevote"}

var restoreCluster = step{
	Text:         cause.RestoreCluster.Text,
	Link:         etcdDocs + cause.RestoreCluster.Docs,
	isLastResort: true,
}

// forceCluster returns the last resort for a member of a cluster with two voters.
func forceCluster(name string) step {
	return step{
		Text: "Force a new cluster only if the other voter is lost for good, or was added and never ran. " +
			"The latest writes can be lost. Make sure that the other voter stays stopped, and keep its data folder. " +
			"Stop " + name + ", copy its data folder, start it once with `--force-new-cluster`, " +
			"and then take the flag out.",
		Link:         etcdDocs + "op-guide/configuration/#unsafe-features",
		isLastResort: true,
	}
}

// findSender returns the advice to trace a stop signal, with the given first sentence.
func findSender(instruction string) step {
	return step{Text: instruction + " Under Kubernetes, `kubectl describe pod` shows a liveness probe that fails; under systemd, `journalctl -u etcd` shows a timeout or a stop.", general: instruction}
}

var (
	findCut      = step{Text: "Find out what cut the member off. The metric `etcd_network_peer_sent_failures_total` shows connections that fail.", Link: etcdDocs + "metrics/", Lesson: "lesson.prevote", general: "Find out what cut the member off."}
	checkNetwork = step{Text: "Check the network between the members. Look at the metrics `etcd_network_peer_round_trip_time_seconds` and `etcd_network_peer_sent_failures_total`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the network between the members."}
)

// preventionAdvice returns advice on how to find the cause of a gap, and to avoid another.
func (w *adviser) preventionAdvice(g *leaderGap) []step {
	leader := g.before.leader.name
	switch g.likelyCause() {
	case causeStopped:
		if g.after != nil && g.after.leader != g.before.leader && g.absences[0].ending != endSignal {
			return []step{{Text: "Expect a short pause whenever a leader dies. The others wait for one election timeout, which `--election-timeout` sets.", Link: etcdDocs + "tuning/", Lesson: "lesson.leader-crash", general: "Expect a short pause whenever a leader dies. The others wait for one election timeout."}}
		}
		return nil
	case causeNoQuorum:
		switch {
		case len(g.absences) == 0:
			return []step{checkNetwork}
		case slices.ContainsFunc(g.absences, func(a *absence) bool { return a.ending == endSignal }):
			return []step{{Text: "Restart members one at a time. Before you stop the next one, wait until all are healthy (`etcdctl endpoint health --cluster`).", Lesson: "lesson.checkquorum", general: "Restart members one at a time. Before you stop the next one, wait until all are healthy."}}
		}
		return []step{{Text: "Set an alert for each member that is down. The metric `etcd_server_has_leader` is not enough: it is 0 on any member that does not know a leader, and stays 1 on the others while they have a majority.", Lesson: "lesson.checkquorum", general: "Set an alert for each member that is down."}}
	case causeHigherTerm:
		if w.preVote {
			return []step{findCut}
		}
		return []step{usePreVote, findCut}
	case causeDisk:
		all := []step{{Text: fmt.Sprintf("Check the disk of %s. The 99th percentile of `etcd_disk_wal_fsync_duration_seconds` should be below 10 ms. If it is not, give etcd an SSD of its own; a longer `--election-timeout` only hides the trouble.", leader), Link: etcdDocs + "op-guide/hardware/#disks", Lesson: "lesson.the-leader-that-slept", general: fmt.Sprintf("Check the disk of %s. `iostat -x` shows how long its writes take.", leader)}}
		if r := w.workingLeadership(); r != nil && r.leader != g.before.leader && !slices.ContainsFunc(r.leader.facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk }) {
			all = append(all, step{Text: fmt.Sprintf("Leave %s as the leader. If %s leads again while its disk is slow, this can happen again.", r.leader.name, leader), general: cause.AsItIs})
		}
		return all
	case causePause:
		return []step{findFreeze(leader)}
	case causeUnreachable:
		return []step{checkNetwork}
	}
	return []step{{Text: "Check the disks and the network at that time. Look at the metrics `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash", general: "Check the disks and the network at that time."}}
}

func findFreeze(names string) step {
	return step{Text: fmt.Sprintf("Find out what froze %s. A virtual machine that is paused or moved, swapping and CPU throttling can all stop a whole process.", names), Lesson: "lesson.the-leader-that-slept", general: cause.AsItIs}
}

// stepsMax is the number of steps after which the advice begins no further remedy. It never cuts one short.
const stepsMax = 4

// writeAdvice lists the next steps: the remedies for what keeps the cluster from working, the repairs that are still needed, the ways
// to find and prevent the causes, and the lines to collect.
func (w *adviser) writeAdvice() {
	add := func(remedy ...step) {
		if len(w.steps) >= stepsMax {
			return
		}
		for _, a := range w.safeSteps(remedy) {
			if a, fits := w.fitToProgram(a); fits && !slices.Contains(w.steps, a) {
				w.steps = append(w.steps, a)
			}
		}
	}
	if w.isMixed() {
		add(separateLogs)
	}
	urgent := func(f *finding) bool {
		return !f.over && f.rank <= cause.NoMajority && (f.id != idNoMajority || len(f.members) > 0)
	}
	for _, f := range w.findings {
		if f.main && urgent(f) {
			add(w.remedy(f)...)
		}
	}
	add(w.repairAdvice()...)
	add(w.generalAdvice()...)
	add(w.stopAdvice()...)
	for _, f := range w.findings {
		if f.main && !urgent(f) {
			add(w.remedy(f)...)
		}
	}
	if len(w.findings) == 0 && w.unexplained.hasWarnings() && !w.isMixed() {
		add(step{Text: "Search etcd's issues for the lines that this report cannot explain.", general: "Search the program's issues for the lines that this report cannot explain."})
	}
	if n := len(w.outages); n > 0 && requestNoun(w.outages[n-1].failed) == "write" && w.workingLeadership() != nil {
		text := "A write that times out may still take effect."
		if applied := w.outages[n-1].appliedAnyway; len(applied) > 0 {
			text = fmt.Sprintf("Here, at least %s took effect after all.", english.CountInProse(len(applied), "such write"))
		}
		add(step{Text: "Read before you repeat a failed write. " + text, general: cause.AsItIs})
	}
	if len(w.outages) > 0 && slices.ContainsFunc(w.leaderless, w.isIsolation) {
		add(step{Text: "Give clients the addresses of all members. They can then use another one when theirs is cut off.", general: cause.AsItIs})
	}
	if slices.ContainsFunc(w.absences, func(a *absence) bool {
		return w.wasRemoved(a.member) && !w.isPlanned(a) && w.zeroMarginEnd(a) == w.end
	}) {
		add(step{Text: "Replace a dead member soon. Until then, no other may fail.", Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	}
	if slices.ContainsFunc(w.members, func(m *member) bool { return m.clockOffset != 0 }) && !slices.Contains(w.causes, cause.ClockDrift) {
		add(step{Text: "Correct the clocks (`timedatectl`, `chronyc tracking`). Raft does not need them, but people who read logs do.", general: cause.AsItIs})
	}
	if a, is := w.collectAdvice(); is && !w.isMixed() {
		a, _ = w.fitToProgram(a)
		w.steps = append(w.steps, a)
	} else if !w.isEtcd() && len(w.steps) > 0 && len(w.membersWithoutLog()) > 0 {
		w.steps = append(w.steps, step{Text: "Add the logs of the other members from the same minutes."})
	}
	if len(w.steps) == 0 && len(w.gaps) == 1 && len(w.findings) == 0 && w.allowsAllClear() {
		if g := w.gaps[0]; g.cause != causeTransfer && w.isLeaderRemoved(g) {
			add(step{Text: "Next time, hand over before you remove the leader. `etcdctl move-leader ID` saves the wait for an election.", Lesson: "lesson.hand-over"})
		} else {
			add(step{Text: "Expect only a brief pause from a planned handover. It costs no election timeout.", Lesson: "lesson.hand-over", general: cause.AsItIs})
		}
	}
}

// repairAdvice returns advice on the members that are missing or cut off when the logs end, unless a finding has a remedy for them.
func (w *adviser) repairAdvice() (all []step) {
	if w.current(func(f *finding) bool {
		return f.main && (f.id == idAddedMember || f.isObstacle() && f.rank != cause.Client)
	}) != nil {
		return nil
	}
	for _, m := range w.members {
		if w.isStillCutOff(m) {
			all = append(all, step{Text: fmt.Sprintf("Let clients use members other than %s for now. It cannot serve them without a leader.", m.name), general: cause.AsItIs})
		}
	}
	var missing []*member
	advised := w.current(func(f *finding) bool { return f.main && f.id == idNoMajority && len(f.members) > 0 }) != nil
	for _, a := range w.lastAbsences() {
		if w.neverJoined(a) {
			all = append(all, step{Text: fmt.Sprintf("Start %s %s. It needs `--initial-cluster-state=existing`; if it runs already, that address is wrong or blocked. If it was added by mistake, take it out with `etcdctl member remove ID`.", a.member.name, w.addedAt(a.member)), Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member", Lesson: "lesson.add-a-node"})
		} else if isNews := !advised || a.last != nil && !a.timedOut(); isNews && slices.Contains(w.missingMembers(), a.member) && !w.cannotRun(a.member) {
			missing = append(missing, a.member)
		}
	}
	voters, spare := len(w.membershipAt(w.end).voters), w.spareVotersAt(w.end)
	switch {
	case len(missing) == 0:
	case voters == 1 && spare < 0:
		all = append(all, step{Text: fmt.Sprintf("Start %s again. It is the only voter.", namesOf(missing)), general: cause.AsItIs})
	case voters > 0 && spare < 0:
		enough := "The cluster has no majority until then."
		if -spare < len(missing) {
			enough = say.Capitalise(english.CountInProse(-spare, "member")) + english.Choose(-spare, " is", " are") + " enough for a majority."
		}
		all = append(all, step{Text: fmt.Sprintf("Bring back %s. %s", namesOf(missing), enough), general: cause.AsItIs}, restoreCluster)
	default:
		all = append(all, step{Text: fmt.Sprintf("Bring back or replace %s. A member that still has its data catches up by itself; one without must be removed and added again.", namesOf(missing)), Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node", general: fmt.Sprintf("Bring back %s. A member that still has its data catches up by itself.", namesOf(missing))})
	}
	return all
}

// stopAdvice says where to look for the reason why processes ended, if the logs lack it.
func (w *adviser) stopAdvice() []step {
	var stopped []*member
	for _, a := range w.absences {
		hasReason := w.isPlanned(a) || w.isStopExplained(a.member) || w.ownClusterStartDuring(a) != nil
		if a.isUnaccounted() && !hasReason && !slices.Contains(stopped, a.member) {
			stopped = append(stopped, a.member)
		}
	}
	var all []step
	if slices.ContainsFunc(w.lastAbsences(), func(a *absence) bool { return a.ending == endSignal && !a.returned && !w.isStopExplained(a.member) }) {
		instruction := "Find out who sent the stop signal."
		if len(w.shutdown) > 0 {
			instruction = "If the stop was not planned, find out who sent the signal."
		}
		all = append(all, findSender(instruction))
	}
	if len(stopped) == 0 {
		return all
	}
	return append(all, step{Text: fmt.Sprintf("Find out why %s stopped. See `journalctl -u etcd`, the kernel's log (`dmesg`, \"Out of memory\") or, under Kubernetes, `kubectl describe pod` (\"Last State\").", namesOf(stopped)), general: fmt.Sprintf("Find out why %s stopped. See the last lines of its log, and the kernel's log (`dmesg`, \"Out of memory\").", namesOf(stopped))})
}

var separateLogs = step{
	Text: "Give each member's log as a file of its own, in place of the mixed one. One file also works if each line " +
		"begins with its pod or host, as with `kubectl logs --prefix`. Until then, change no member's data folder.",
	general: cause.AsItIs,
}

// safeSteps returns the steps of a remedy that are safe to give. If the report may not know whose data a step would
// destroy, it leaves out a last resort, and the whole of a repair that needs such a step.
func (w *adviser) safeSteps(remedy []step) []step {
	if !w.isMixed() {
		return remedy
	}
	if slices.ContainsFunc(remedy, func(a step) bool { return a.replacesData }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(remedy), func(a step) bool { return a.isLastResort })
}
