package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// repairSteps returns the steps of the plan: a read-only check, and then a backup and the repair itself. No other function marks a
// step as destructive.
func (w *adviser) repairSteps() (check, repair []Step) {
	if w.plan.repair == 0 {
		return nil, nil
	}
	first, backup, steps := w.procedure()
	for i, s := range steps {
		switch {
		case w.plan.only == Always:
		case i == 0:
			s = s.withClause("only if " + conditionTexts[w.plan.only])
		default:
			s = s.withClause("if you have done that")
		}
		s.Destroys, s.Only = w.plan.repair, w.plan.only
		steps[i] = s
	}
	if w.plan.repair == Replace {
		first.Text += " If there are no other members, or no majority of them agrees and has a leader, repair nothing: any data folder, even its " +
			"`member/snap/db` alone, may have the newest data. Stop the writes, copy every data folder, and follow " + w.recovery() + "."
		backup.Text += cause.Caution
	}
	return []Step{first}, append([]Step{backup}, steps...)
}

var conditionTexts = [...]string{
	IfOthersLead:  "the others have a leader",
	IfWantedBack:  "it should be a member again",
	IfHashDiffers: "its hash differs from that of a majority",
	IfNeverRuns:   "nothing can run at the address that was added",
}

// procedure returns the steps of the plan's repair, with the tools of the distribution if it has any for that.
func (w *adviser) procedure() (check, backup Step, repair []Step) {
	d := distributions[w.Cluster.Distribution()]
	if own, has := d.repairs[w.plan.repair]; has {
		fill := strings.NewReplacer("{lost}", labelsOf(w.lostServers())).Replace
		d.backup.Text, own.Text = fill(d.backup.Text), fill(own.Text)
		return Step{Text: d.status}, d.backup, []Step{own}
	}
	switch w.plan.repair {
	case Replace:
		repair = w.replace(w.plan.only)
	case Force:
		repair = w.force()
	case Compact:
		repair = w.compact()
	}
	return w.check(), w.backUp(), repair
}

// intact returns the members that the plan keeps, and that can run.
func (w *adviser) intact() []*analysis.Member {
	isDropped := func(m *analysis.Member) bool { return w.plan.repair == Force && !m.HasLog }
	return slices.DeleteFunc(membersBesides(w.Cluster, w.plan.lost), func(m *analysis.Member) bool { return isDropped(m) || w.Cluster.CannotRun(m) })
}

// source returns the intact member with which a repair should talk: the leader, or one that runs, or any. It is nil if none is known.
func (w *adviser) source() *analysis.Member {
	intact := w.intact()
	if r := w.Cluster.WorkingLeadership(); r != nil && slices.Contains(intact, r.Leader) {
		return r.Leader
	}
	if len(intact) == 0 {
		return nil
	}
	return intact[max(slices.IndexFunc(intact, w.Cluster.IsRunning), 0)]
}

// ask returns the beginning of a command of etcdctl for the source.
func (w *adviser) ask() string {
	if m := w.source(); m != nil {
		command, _ := w.etcdctl(m)
		return command
	}
	return "etcdctl"
}

// knowsSource reports whether the commands for the source can name its URL.
func (w *adviser) knowsSource() bool {
	m := w.source()
	if m == nil {
		return false
	}
	_, reaches := w.etcdctl(m)
	return reaches
}

func (w *adviser) check() Step {
	present := slices.DeleteFunc(w.intact(), func(m *analysis.Member) bool { return slices.Contains(w.Cluster.MissingMembers(), m) })
	status, hashes := w.etcdctlForAll(present, "endpoint status -w json"), w.etcdctlForAll(present, "endpoint hashkv --rev REVISION")
	var text string
	switch {
	case w.plan.repair == Compact:
		text = fmt.Sprintf("Check the members. `%s` changes nothing, and shows the revision and the size of each database.", status)
	case w.plan.repair == Force:
		text = fmt.Sprintf("Check that %s has no leader. %s changes nothing. The added member has never run, so it has no newer data.", w.source().Name, w.statusOf(w.intact()))
	case w.plan.only == IfHashDiffers:
		text = fmt.Sprintf("Find the member whose data differs. `%s` shows the revisions. Compare the hashes at the lowest one, with `%s`.", status, hashes)
	default:
		text = fmt.Sprintf("Check that the other members have a leader and agree. `%s` shows the leader and the revisions, `%s alarm list` must answer, "+
			"and `%s` must show one hash at the lowest revision. Once the writes pause, the revisions must be equal. None of these changes anything.", status, w.ask(), hashes)
	}
	text += w.etcdctlNotes()
	if w.plan.repair != Compact {
		text += w.distributionNote()
	}
	return Step{Text: text, Link: etcdDocs + "tasks/operator/how-to-check-cluster-status/"}
}

// distributionNote says what the steps depend on, if the logs don't show who manages etcd.
func (w *adviser) distributionNote() string {
	switch {
	case w.Cluster.Distribution() == record.Kubeadm:
		return " To stop or start a member under kubeadm, move `etcd.yaml` out of `/etc/kubernetes/manifests` or back."
	case !w.Cluster.ShowsSettings() && !isManaged(w.Cluster):
		return " If k3s, RKE2, k0s, Talos or OpenShift manages this etcd, follow its own procedure instead of these steps."
	}
	return ""
}

func (w *adviser) backUp() Step {
	save := " snapshot save snapshot-" + w.stamp() + ".db"
	text := fmt.Sprintf("Run `%s` on a member that works.", w.ask()+save)
	switch {
	case w.plan.repair == Force: // Without a majority, a member writes nothing, and may never send a snapshot.
		text = fmt.Sprintf("On %s, run `%s`.", w.source().Name, w.copyData(w.memberServer(w.source())))
	case w.plan.only == IfHashDiffers:
		text = fmt.Sprintf("Run `etcdctl --endpoints CLIENT_URL%s` with a member of the majority.", save)
	case w.knowsSource():
		text = fmt.Sprintf("`%s` saves a snapshot of %s.", w.ask()+save, w.source().Name)
	}
	return Step{Text: "Make a backup first. " + text, Link: etcdDocs + "op-guide/maintenance/#snapshot-backup"}
}

// replace removes all lost servers before it adds one, because etcd adds no member while another is down.
func (w *adviser) replace(only Condition) (all []Step) {
	servers, ask := w.lostServers(), w.ask()
	if only == IfHashDiffers {
		servers, ask = []server{w.newServer("that member", "", nil, fact.Settings{})}, "etcdctl --endpoints CLIENT_URL"
	}
	text := fmt.Sprintf("Replace %s.", labelsOf(servers))
	for _, s := range servers {
		text += " Stop " + s.label + ", and on its host set its data aside with `" + w.setAside(s) + "`."
		if only != IfWantedBack {
			text += fmt.Sprintf(" Remove it from the cluster with `%s member remove %s`.", ask, s.id)
		}
	}
	if only != IfWantedBack && slices.ContainsFunc(servers, func(s server) bool { return s.id == unknownID }) {
		text += " `" + ask + " member list` shows the ID."
	}
	if only == IfWantedBack {
		text += " If the removal came from `--force-new-cluster`, writes may be lost: they are then only in the data that you set aside."
	}
	if slices.ContainsFunc(w.plan.lost, w.hadOwnCluster) {
		text += " Any writes that it accepted by itself are then only in the data that you set aside."
	}
	all = []Step{{Text: text, Link: etcdDocs + "op-guide/runtime-configuration/#replace-a-failed-machine"}}
	for _, s := range servers {
		role := ""
		if s.isLearner {
			role = " --learner"
		}
		all = append(all, Step{
			Text: fmt.Sprintf("Then add %s again. Run `%s member add %s --peer-urls %s`, and start %[1]s with the settings that this prints, "+
				"among them `--initial-cluster-state=existing`. It prints them as variables, and etcd refuses to start if a flag names the same setting, "+
				"so change the flags or drop them. etcd may refuse to add %[1]s for some seconds.", s.label, ask, s.name, s.peerURLs+role),
			Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member",
			Lesson: "lesson.add-a-node",
		})
	}
	switch last := &all[len(all)-1]; only {
	case IfHashDiffers:
		last.Text += " Then clear the alarm with `" + ask + " alarm disarm`."
	case IfWantedBack:
		last.Text += " If `" + ask + " member list` shows it as unstarted, it has been added already, so skip `member add`."
	}
	return all
}

// hadOwnCluster reports whether a lost server may have run in a cluster of its own.
func (w *adviser) hadOwnCluster(c analysis.Casualty) bool {
	hasFounded := c.Member != nil && len(w.Cluster.Logs.OwnClusterStarts[c.Member.ID]) > 0
	return hasFounded || splitOf(w.Cluster) != nil || stateAfter(c.Line) == stateRival
}

func (w *adviser) force() []Step {
	return []Step{{
		Text: fmt.Sprintf("Force a new cluster. Stop %s, but not with `kill -9`, after which forcing can lose the last write. "+
			"Start it once with `--force-new-cluster`, which drops the other member, and then take the flag out.", w.source().Name),
		Link: etcdDocs + "op-guide/configuration/#unsafe-features",
	}}
}

func (w *adviser) compact() []Step {
	return []Step{{
		Text: fmt.Sprintf("Compact, defragment, and clear the alarm. This drops the old versions of all keys. Run `%s compact REVISION --physical` with the "+
			"revision from the check, then `%s`, then `%[1]s alarm disarm`. If the alarm comes back soon, the current keys fill the database, "+
			"and compacting again won't help: raise `--quota-backend-bytes` on all members, and then clear the alarm.",
			w.ask(), w.etcdctlForAll(w.intact(), "defrag --command-timeout 5m")),
		Link: etcdDocs + "op-guide/maintenance/#space-quota",
	}}
}
