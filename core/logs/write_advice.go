package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
)

const etcdDocs = "https://etcd.io/docs/latest/"

// hints say how to prevent the loss of a leader, by its cause.
var hints = map[cause][]Advice{
	causeStopped: {
		{Text: "A majority replaces a lost leader after one election timeout. --election-timeout sets how long that is.", Link: etcdDocs + "tuning/", Lesson: "lesson.leader-crash"},
	},
	causeNoQuorum: {
		{Text: "Set an alert for each member that is down. The metric etcd_server_has_leader falls to 0 only when the majority is lost.", Lesson: "lesson.checkquorum"},
	},
	causeUnseated: {
		{Text: "Switch on --pre-vote, the default since 3.5: a member then asks whether it could win before it raises its term.", Lesson: "lesson.prevote"},
		{Text: "Find out what cut the member off. The metric etcd_network_peer_sent_failures_total shows connections that fail.", Link: etcdDocs + "metrics/"},
	},
	causeDisk: {
		{Text: "Look at the metric etcd_disk_wal_fsync_duration_seconds: its 99th percentile should be below 10 ms.", Link: etcdDocs + "op-guide/hardware/#disks"},
		{Text: "Give etcd a disk of its own. A longer --election-timeout only hides the trouble.", Link: etcdDocs + "tuning/", Lesson: "lesson.the-leader-that-slept"},
	},
	causePause: {
		{Text: "Look for what can stop a whole process: a virtual machine that was frozen or moved, swapping, or a processor limit (CPU throttling).", Lesson: "lesson.the-leader-that-slept"},
	},
	causeSilence: {
		{Text: "Look at the network between the members: the metrics etcd_network_peer_round_trip_time_seconds and etcd_network_peer_sent_failures_total.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash"},
	},
	causeUnknown: {
		{Text: "Add the log of the lost leader from the same minutes (kubectl logs --previous after a restart)."},
		{Text: "Compare the metrics etcd_disk_wal_fsync_duration_seconds and etcd_network_peer_round_trip_time_seconds at that time.", Link: etcdDocs + "metrics/", Lesson: "lesson.leader-crash"},
	},
	causeHandover: {
		{Text: "Nothing: a planned handover costs no election timeout.", Lesson: "lesson.hand-over"},
	},
}

// prevention says what to do so that a leader is not lost again in this way.
func (g *gap) prevention() []Advice {
	switch {
	case g.cause == causeUnknown && g.by != nil:
		return append(slices.Clone(hints[causeUnseated]), hints[causeUnknown][0])
	case g.cause == causeNoQuorum && len(g.absent) == 0:
		return hints[causeSilence]
	case g.cause == causeNoQuorum && slices.ContainsFunc(g.absent, func(a *absence) bool { return a.signal != nil }):
		return []Advice{{Text: "Restart members one at a time: before you stop the next one, wait until all are healthy (etcdctl endpoint health --cluster).", Lesson: "lesson.checkquorum"}}
	}
	return hints[g.likely()]
}

// advice says what to look at next: first what is left to repair, then the causes and how to prevent them.
func (w *writer) advice() {
	add := func(a Advice) {
		if !slices.Contains(w.to.Next, a) {
			w.to.Next = append(w.to.Next, a)
		}
	}
	for _, a := range w.repairs() {
		add(a)
	}
	unclear := func(g *gap) bool { return g.vague() || g.away != nil }
	if others := w.unlogged(); len(others) > 0 && slices.ContainsFunc(w.gaps, unclear) {
		what, who := choose(len(others), "log", "logs"), choose(len(others), "it shows", "they show")
		add(Advice{Text: fmt.Sprintf("Add the %s of %s from the same minutes: %s how long the cluster had no leader.", what, list(others), who)})
	}
	var sudden []string
	for _, a := range w.absences {
		if a.signal == nil && a.died == nil && !a.silent && !slices.Contains(sudden, a.who.name) {
			sudden = append(sudden, a.who.name)
		}
	}
	if len(sudden) > 0 {
		add(Advice{Text: fmt.Sprintf("Find out why %s stopped: journalctl -u etcd, the kernel's log (dmesg, \"Out of memory\") or, under Kubernetes, kubectl describe pod (\"Last State\").", list(sudden))})
	}
	for _, g := range w.gaps {
		if g.cause == causeHandover && (len(w.gaps) > 1 || !w.understood()) {
			continue
		}
		for _, a := range g.prevention() {
			add(a)
		}
	}
	if slices.ContainsFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk }) {
		for _, a := range hints[causeDisk] {
			add(a)
		}
	}
	if len(w.outages) > 0 && slices.ContainsFunc(w.lonely, func(l *lonely) bool { return w.alone(l)-l.from > w.patience }) {
		add(Advice{Text: "Give clients the addresses of all members. They can then use another one when theirs is cut off."})
	}
	if slices.ContainsFunc(w.absences, func(a *absence) bool { return w.removed(a.who) && w.withoutSpare(a) > a.from }) {
		add(Advice{Text: "Until a dead member is replaced, no other may fail.", Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	}
	if len(w.gaps) == 0 && len(w.lonely) > 0 {
		add(Advice{Text: "Find out what cut the member off. The metric etcd_network_peer_sent_failures_total shows connections that fail.", Link: etcdDocs + "metrics/", Lesson: "lesson.prevote"})
	}
	if slices.ContainsFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.Alarm && f.Text == "NOSPACE" }) {
		add(Advice{Text: "Compact and defragment the database, then clear the alarm with etcdctl alarm disarm.", Link: etcdDocs + "op-guide/maintenance/"})
	}
	for _, m := range w.members {
		if m.ahead != 0 {
			add(Advice{Text: "Correct the clocks (timedatectl, chronyc tracking). Raft does not need them, but people who read logs do."})
		}
	}
}

// repairs says what is left to repair when the logs end.
func (w *writer) repairs() (all []Advice) {
	for _, m := range w.members {
		if why := w.ailing(m); why != "" {
			all = append(all, Advice{Text: fmt.Sprintf("For now, let clients use members other than %s: %s.", m.name, why)})
		}
	}
	last := map[*member]*absence{}
	for _, a := range w.absences {
		last[a.who] = a
	}
	var missing, back []string
	for _, m := range w.members {
		switch a := last[m]; {
		case a == nil || w.removed(m):
		case a.back && w.joined(a) != nil:
			back = append(back, m.name)
		default:
			missing = append(missing, m.name)
		}
	}
	spare := w.spare(w.end)
	led := len(w.reigns) > 0 && (len(w.gaps) == 0 || w.gaps[len(w.gaps)-1].after != nil)
	switch {
	case len(missing) > 0 && spare < 0 && len(w.makeupAt(w.end).voters) > 0:
		all = append(all, Advice{Text: fmt.Sprintf("%s %s missing. Bring back %s first: the cluster then has a majority. If that is impossible, restore from a snapshot.", list(missing), choose(len(missing), "is", "are"), count(-spare, "member")), Link: etcdDocs + "op-guide/recovery/"})
	case len(missing) > 0:
		text := fmt.Sprintf("Bring back or replace %s.", list(missing))
		if spare == 0 {
			text += " Until then, no other member may fail."
		}
		all = append(all, Advice{Text: text, Link: etcdDocs + "op-guide/runtime-configuration/", Lesson: "lesson.add-a-node"})
	case len(back) > 0 && led && len(all) == 0 && w.understood() && !w.alarmed():
		all = append(all, Advice{Text: fmt.Sprintf("These logs show nothing left to repair: when they end, %s leads, and %s %s back.", w.reigns[len(w.reigns)-1].leader.name, list(back), choose(len(back), "is", "are"))})
	}
	return all
}

// alarmed reports whether etcd raised an alarm, which stays until somebody clears it.
func (s *story) alarmed() bool {
	return slices.ContainsFunc(s.facts, func(f *fact.Fact) bool { return f.Kind == fact.Alarm })
}

// ailing says what a running member still suffers from at the end of its log.
func (w *writer) ailing(m *member) string {
	if len(m.runs) == 0 || w.end == 0 {
		return ""
	}
	if w.slowLately(m) != nil {
		return "its disk may still be slow"
	}
	if slices.ContainsFunc(w.lonely, func(l *lonely) bool { return l.who == m && l.found == nil && w.alone(l)-l.from > w.patience }) {
		return "it hears from no leader"
	}
	return ""
}

// slowLately returns the last line about a slow write of a member's disk if its log ends soon after that,
// so that the disk may still be slow; nil otherwise.
func (s *story) slowLately(m *member) *fact.Fact {
	if len(m.runs) == 0 || s.end == 0 {
		return nil
	}
	end := m.runs[len(m.runs)-1].to
	for _, f := range slices.Backward(between(m.own, end-s.soon(), end)) {
		if f.Kind == fact.SlowDisk {
			return f
		}
	}
	return nil
}
