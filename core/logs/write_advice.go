package logs

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
)

const etcdDocs = "https://etcd.io/docs/latest/"

// adviceByCause holds the advice for each cause of a lost leader.
var adviceByCause = map[gapCause][]Advice{
	causeStopped: {
		{Text: "A majority replaces a lost leader after one election timeout. --election-timeout sets how long that is.", Link: etcdDocs + "tuning/", Lesson: "lesson.leader-crash"},
	},
	causeNoQuorum: {
		{Text: "Set an alert for each member that is down. The metric etcd_server_has_leader is not enough: it is 0 on any member that does not know a leader, and stays 1 on the others while they have a majority.", Lesson: "lesson.checkquorum"},
	},
	causeHigherTerm: {
		{Text: "Switch on --pre-vote, the default since 3.5. A member then asks whether it could win before it raises its term.", Lesson: "lesson.prevote"},
		{Text: "Find out what cut the member off. The metric etcd_network_peer_sent_failures_total shows connections that fail.", Link: etcdDocs + "metrics/"},
	},
	causeDisk: {
		{Text: "Look at the metric etcd_disk_wal_fsync_duration_seconds: its 99th percentile should be below 10 ms.", Link: etcdDocs + "op-guide/hardware/#disks"},
		{Text: "Give etcd a disk of its own. A longer --election-timeout only hides the trouble.", Link: etcdDocs + "tuning/", Lesson: "lesson.the-leader-that-slept"},
	},
	causePause: {
		{Text: "Look for what can stop a whole process: a virtual machine that was frozen or moved, swapping, or a processor limit (CPU throttling).", Lesson: "lesson.the-leader-that-slept"},
	},
	causeUnreachable: {
		{Text: "Look at the network between the members: the metrics etcd_network_peer_round_trip_time_seconds and etcd_network_peer_sent_failures_total.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash"},
	},
	causeUnknown: {
		{Text: "Add the log of the lost leader from the same minutes (kubectl logs --previous after a restart)."},
		{Text: "Compare the metrics etcd_disk_wal_fsync_duration_seconds and etcd_network_peer_round_trip_time_seconds at that time.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash"},
	},
	causeTransfer: {
		{Text: "Nothing: a planned handover costs no election timeout.", Lesson: "lesson.hand-over"},
	},
}

// preventionAdvice returns advice on how to avoid another gap with the same cause.
func (g *leaderGap) preventionAdvice() []Advice {
	switch {
	case g.cause == causeUnknown && g.disruptor != nil:
		return append(slices.Clone(adviceByCause[causeHigherTerm]), adviceByCause[causeUnknown][0])
	case g.cause == causeNoQuorum && len(g.absences) == 0:
		return adviceByCause[causeUnreachable]
	case g.cause == causeNoQuorum && slices.ContainsFunc(g.absences, func(a *absence) bool { return a.signal != nil }):
		return []Advice{{Text: "Restart members one at a time: before you stop the next one, wait until all are healthy (etcdctl endpoint health --cluster).", Lesson: "lesson.checkquorum"}}
	}
	return adviceByCause[g.likelyCause()]
}

// writeAdvice lists the next steps: first repairs that are still needed, then ways to find and prevent the
// causes.
func (w *reportWriter) writeAdvice() {
	add := func(a Advice) {
		if !slices.Contains(w.out.Next, a) {
			w.out.Next = append(w.out.Next, a)
		}
	}
	for _, f := range w.mainFindings() {
		for _, a := range f.advice {
			add(a)
		}
	}
	for _, a := range w.repairAdvice() {
		add(a)
	}
	unclear := func(g *leaderGap) bool { return g.hasUnknownStart() || g.missedBy != nil }
	if others := w.membersWithoutLog(); len(others) > 0 && slices.ContainsFunc(w.gaps, unclear) {
		noun, verb := english.Choose(len(others), "log", "logs"), english.Choose(len(others), "it shows", "they show")
		add(Advice{Text: fmt.Sprintf("Add the %s of %s from the same minutes: %s how long the cluster had no leader.", noun, english.List(others), verb)})
	}
	var sudden []string
	for _, a := range w.absences {
		if a.signal == nil && a.fatal == nil && !a.timedOut && !a.unseen && !w.endsByItself(a.member) && !slices.Contains(sudden, a.member.name) {
			sudden = append(sudden, a.member.name)
		}
	}
	if len(sudden) > 0 {
		add(Advice{Text: fmt.Sprintf("Find out why %s stopped: journalctl -u etcd, the kernel's log (dmesg, \"Out of memory\") or, under Kubernetes, kubectl describe pod (\"Last State\").", english.List(sudden))})
	}
	for _, g := range w.gaps {
		if g.cause == causeTransfer && (len(w.gaps) > 1 || !w.allowsAllClear()) {
			continue
		}
		for _, a := range g.preventionAdvice() {
			add(a)
		}
	}
	if slices.ContainsFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk }) {
		for _, a := range adviceByCause[causeDisk] {
			add(a)
		}
	}
	if len(w.outages) > 0 && slices.ContainsFunc(w.leaderless, func(l *leaderlessPeriod) bool { return w.isolationEnd(l)-l.from > w.electionTimeout }) {
		add(Advice{Text: "Give clients the addresses of all members. They can then use another one when theirs is cut off."})
	}
	if slices.ContainsFunc(w.absences, func(a *absence) bool { return w.wasRemoved(a.member) && w.zeroMarginEnd(a) > a.from }) {
		add(Advice{Text: "Until a dead member is replaced, no other may fail.", Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	}
	if len(w.gaps) == 0 && len(w.leaderless) > 0 {
		add(Advice{Text: "Find out what cut the member off. The metric etcd_network_peer_sent_failures_total shows connections that fail.", Link: etcdDocs + "metrics/", Lesson: "lesson.prevote"})
	}
	for _, m := range w.members {
		if m.clockOffset != 0 {
			add(Advice{Text: "Correct the clocks (timedatectl, chronyc tracking). Raft does not need them, but people who read logs do."})
		}
	}
}

// repairAdvice returns advice on the problems that remain when the logs end.
func (w *reportWriter) repairAdvice() (all []Advice) {
	for _, m := range w.members {
		if why := w.remainingProblem(m); why != "" {
			all = append(all, Advice{Text: fmt.Sprintf("For now, let clients use members other than %s: %s.", m.name, why)})
		}
	}
	last := map[*member]*absence{}
	for _, a := range w.absences {
		last[a.member] = a
	}
	var missing, back []string
	for _, m := range w.members {
		switch a := last[m]; {
		case a == nil || w.wasRemoved(m) || w.endsByItself(m):
		case a.returned && w.rejoinFact(a) != nil:
			back = append(back, m.name)
		default:
			missing = append(missing, m.name)
		}
	}
	spare := w.spareVotersAt(w.end)
	led := len(w.leaderships) > 0 && (len(w.gaps) == 0 || w.gaps[len(w.gaps)-1].after != nil)
	switch {
	case len(missing) > 0 && spare < 0 && len(w.membershipAt(w.end).voters) > 0:
		all = append(all, Advice{Text: fmt.Sprintf("%s %s missing. Bring back %s first: the cluster then has a majority. If that is impossible, restore from a snapshot.", english.List(missing), english.Choose(len(missing), "is", "are"), english.CountInProse(-spare, "member")), Link: etcdDocs + "op-guide/recovery/"})
	case len(missing) > 0:
		text := fmt.Sprintf("Bring back or replace %s.", english.List(missing))
		if spare == 0 {
			text += " Until then, no other member may fail."
		}
		all = append(all, Advice{Text: text, Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	case len(back) > 0 && led && len(all) == 0 && w.allowsAllClear():
		all = append(all, Advice{Text: fmt.Sprintf("These logs show nothing left to repair: when they end, %s leads, and %s %s back.", w.leaderships[len(w.leaderships)-1].leader.name, english.List(back), english.Choose(len(back), "is", "are"))})
	}
	return all
}

// remainingProblem describes a running member's problem at the end of its log, or returns "".
func (w *reportWriter) remainingProblem(m *member) string {
	if len(m.processes) == 0 || w.end == 0 {
		return ""
	}
	if w.recentSlowWrite(m) != nil {
		return "its disk may still be slow"
	}
	if slices.ContainsFunc(w.leaderless, func(l *leaderlessPeriod) bool {
		return l.member == m && l.foundLine == nil && w.isolationEnd(l)-l.from > w.electionTimeout
	}) {
		return "it hears from no leader"
	}
	return ""
}

// recentSlowWrite returns a member's last slow disk write if its log ends soon after it, so that the disk
// may still be slow. Otherwise it returns nil.
func (an *analysis) recentSlowWrite(m *member) *fact.Fact {
	if len(m.processes) == 0 || an.end == 0 {
		return nil
	}
	end := m.processes[len(m.processes)-1].to
	for _, f := range slices.Backward(factsBetween(m.facts, end-an.gracePeriod(), end)) {
		if f.Kind == fact.SlowDisk {
			return f
		}
	}
	return nil
}
