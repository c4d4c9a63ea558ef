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

// repairSteps returns the steps for the plan's repair. check is a read-only check, and repair is a backup followed by
// the repair itself. No other function marks a step as destructive.
func (w *adviser) repairSteps() (check, repair []Step) {
	if w.plan.repair == 0 {
		return nil, nil
	}
	first, backup, steps := w.procedure()
	for i, s := range steps {
		switch {
		case w.plan.condition == Always:
		case i == 0:
			s = s.withClause("only if " + conditionTexts[w.plan.condition])
		default:
			s = s.withClause("if you carried out the previous step")
		}
		s.Destroys, s.Condition = w.plan.repair, w.plan.condition
		steps[i] = s
	}
	if w.plan.repair == Replace {
		first.Text += " If there are no other members, or you cannot find a majority of them with a leader and the same data, don't repair anything: any data directory, or even just its " +
			"`member/snap/db` file, may hold the newest data. In that case, stop client writes, copy every data directory, and follow " + w.recoveryProcedure() + "."
		backup.Text += cause.Caution
	}
	return []Step{first}, append([]Step{backup}, steps...)
}

var conditionTexts = [...]string{
	IfOthersLead:  "the other members have a leader",
	IfWantedBack:  "you want it back in the cluster",
	IfHashDiffers: "its hash differs from the majority's",
	IfNeverRuns:   "you cannot run a member at the address that was added",
}

// procedure returns the steps of the plan's repair. It uses the distribution's own procedure if there is one.
func (w *adviser) procedure() (check, backup Step, repair []Step) {
	d := distributions[w.Cluster.Distribution()]
	if own, has := d.repairs[w.plan.repair]; has {
		fill := strings.NewReplacer("{lost}", labelsOf(w.lostServers())).Replace
		d.backup.Text, own.Text = fill(d.backup.Text), fill(own.Text)
		return Step{Text: d.status}, d.backup, []Step{own}
	}
	switch w.plan.repair {
	case Replace:
		repair = w.replaceSteps(w.plan.condition)
	case Force:
		repair = w.forceSteps()
	case Compact:
		repair = w.compactSteps()
	}
	return w.checkStep(), w.backupStep(), repair
}

// intactMembers returns the members that the plan keeps, except those that a finding says cannot run.
func (w *adviser) intactMembers() []*analysis.Member {
	isDropped := func(m *analysis.Member) bool { return w.plan.repair == Force && !m.HasLog }
	return slices.DeleteFunc(membersBesides(w.Cluster, w.plan.lost), func(m *analysis.Member) bool { return isDropped(m) || w.Cluster.CannotRun(m) })
}

// source returns the intact member to which the repair's commands should be sent. It prefers the leader, and then a
// running member. It returns nil if no intact member is known.
func (w *adviser) source() *analysis.Member {
	intact := w.intactMembers()
	if r := w.Cluster.WorkingLeadership(); r != nil && slices.Contains(intact, r.Leader) {
		return r.Leader
	}
	if len(intact) == 0 {
		return nil
	}
	return intact[max(slices.IndexFunc(intact, w.Cluster.IsRunning), 0)]
}

// sourceEtcdctl returns "etcdctl", with the --endpoints flag for w.source() if its URL is known.
func (w *adviser) sourceEtcdctl() string {
	if m := w.source(); m != nil {
		command, _ := w.etcdctl(m)
		return command
	}
	return "etcdctl"
}

// knowsSourceURL reports whether sourceEtcdctl includes the --endpoints flag.
func (w *adviser) knowsSourceURL() bool {
	m := w.source()
	if m == nil {
		return false
	}
	_, reaches := w.etcdctl(m)
	return reaches
}

func (w *adviser) checkStep() Step {
	present := slices.DeleteFunc(w.intactMembers(), func(m *analysis.Member) bool { return slices.Contains(w.Cluster.MissingMembers(), m) })
	status, hashes := w.etcdctlForAll(present, "endpoint status -w json"), w.etcdctlForAll(present, "endpoint hashkv --rev REVISION")
	var text string
	switch {
	case w.plan.repair == Compact:
		text = fmt.Sprintf("Check the members. `%s` is read-only, and shows each member's revision and database size.", status)
	case w.plan.repair == Force:
		text = fmt.Sprintf("Check that %s has no leader. %s is read-only, and shows whether it has one. The added member has never run, so it has no newer data.", w.source().Name, w.statusCommand(w.intactMembers()))
	case w.plan.condition == IfHashDiffers:
		text = fmt.Sprintf("Find the member whose data differs. `%s` shows the revisions. To compare the hashes, run `%s`, with the lowest of those revisions in place of REVISION.", status, hashes)
	default:
		text = fmt.Sprintf("Check that the other members have a leader and the same data. Run `%s` to see the leader and each member's revision. Check that `%s alarm list` responds. "+
			"Then run `%s`, with the lowest of those revisions in place of REVISION. Every member must report the same hash. Once writes pause, the revisions must be equal. All of these commands are read-only.", status, w.sourceEtcdctl(), hashes)
	}
	text += w.etcdctlNotes()
	if w.plan.repair != Compact {
		text += w.distributionNote()
	}
	return Step{Text: text, Link: etcdDocs + "tasks/operator/how-to-check-cluster-status/"}
}

// distributionNote returns an extra sentence for kubeadm, or a warning if the logs don't show whether a distribution
// manages etcd. Otherwise it returns "".
func (w *adviser) distributionNote() string {
	switch {
	case w.Cluster.Distribution() == record.Kubeadm:
		return " To stop or start a member under kubeadm, move `etcd.yaml` out of `/etc/kubernetes/manifests` or back into it."
	case !w.Cluster.ShowsSettings() && !isManaged(w.Cluster):
		return " If k3s, RKE2, k0s, Talos or OpenShift manages this etcd, follow its own procedure instead of these steps."
	}
	return ""
}

func (w *adviser) backupStep() Step {
	save := " snapshot save snapshot-" + w.fileSuffix() + ".db"
	text := fmt.Sprintf("Run `%s` on a working member.", w.sourceEtcdctl()+save)
	switch {
	case w.plan.repair == Force: // Without a majority, a member writes nothing, and may never send a snapshot.
		text = fmt.Sprintf("On %s, run `%s`.", w.source().Name, w.copyData(w.memberServer(w.source())))
	case w.plan.condition == IfHashDiffers:
		text = fmt.Sprintf("Run `etcdctl --endpoints CLIENT_URL%s` against a member that has the majority's hash.", save)
	case w.knowsSourceURL():
		text = fmt.Sprintf("`%s` saves a snapshot of %s.", w.sourceEtcdctl()+save, w.source().Name)
	}
	return Step{Text: "Make a backup first. " + text, Link: etcdDocs + "op-guide/maintenance/#snapshot-backup"}
}

// replaceSteps returns the steps of the Replace repair. They remove all lost servers before adding any, because etcd
// refuses to add a member while another is down.
func (w *adviser) replaceSteps(condition Condition) (all []Step) {
	servers, etcdctl := w.lostServers(), w.sourceEtcdctl()
	if condition == IfHashDiffers {
		servers, etcdctl = []server{w.newServer("that member", "", nil, fact.Settings{})}, "etcdctl --endpoints CLIENT_URL"
	}
	text := fmt.Sprintf("Replace %s.", labelsOf(servers))
	for _, s := range servers {
		text += " Stop " + s.label + ", and move its data aside by running this on its host: `" + w.setAside(s) + "`."
		if condition != IfWantedBack {
			text += fmt.Sprintf(" Remove it from the cluster with `%s member remove %s`.", etcdctl, s.id)
		}
	}
	if condition != IfWantedBack && slices.ContainsFunc(servers, func(s server) bool { return s.id == unknownID }) {
		text += " `" + etcdctl + " member list` shows the ID."
	}
	if condition == IfWantedBack {
		text += " If the removal came from `--force-new-cluster`, the cluster may have lost writes, which then exist only in the data that you moved aside."
	}
	if slices.ContainsFunc(w.plan.lost, w.hadOwnCluster) {
		text += " Any writes that it accepted as a separate cluster will then exist only in the data that you moved aside."
	}
	all = []Step{{Text: text, Link: etcdDocs + "op-guide/runtime-configuration/#replace-a-failed-machine"}}
	for _, s := range servers {
		role := ""
		if s.isLearner {
			role = " --learner"
		}
		all = append(all, Step{
			Text: fmt.Sprintf("Then add %s again. Run `%s member add %s --peer-urls %s`, and start %[1]s with the settings that this command prints, "+
				"including `--initial-cluster-state=existing`. The command prints the settings as environment variables, but etcd refuses to start if a setting is given as both a variable and a flag. "+
				"Either copy the printed values into your flags, or set the variables and remove the matching flags. If etcd refuses to add %[1]s at first, try again after a few seconds.", s.label, etcdctl, s.name, s.peerURLs+role),
			Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member",
			Lesson: "lesson.add-a-node",
		})
	}
	switch last := &all[len(all)-1]; condition {
	case IfHashDiffers:
		last.Text += " Then clear the alarm with `" + etcdctl + " alarm disarm`."
	case IfWantedBack:
		last.Text += " If `" + etcdctl + " member list` shows it as unstarted, it has already been added, so skip `member add`."
	}
	return all
}

// hadOwnCluster reports whether a lost server may have run in a cluster of its own.
func (w *adviser) hadOwnCluster(c analysis.Casualty) bool {
	hasBootstrapped := c.Member != nil && len(w.Cluster.Logs.OwnClusterStarts[c.Member.ID]) > 0
	return hasBootstrapped || splitOf(w.Cluster) != nil || lostDataState(c.Line) == stateSeparateCluster
}

func (w *adviser) forceSteps() []Step {
	return []Step{{
		Text: fmt.Sprintf("Force a new cluster. Stop %s gracefully: after `kill -9`, forcing a new cluster can lose the last write. "+
			"Start it once with `--force-new-cluster`, which drops the other member, and then remove the flag.", w.source().Name),
		Link: etcdDocs + "op-guide/configuration/#unsafe-features",
	}}
}

func (w *adviser) compactSteps() []Step {
	return []Step{{
		Text: fmt.Sprintf("Compact, defragment, and clear the alarm. This discards the old revisions of all keys. Run `%s compact REVISION --physical`, with the "+
			"revision from the check in place of REVISION. Then run `%s`, followed by `%[1]s alarm disarm`. If the alarm comes back soon, the current keys alone fill the database, "+
			"and compacting again won't help. In that case, raise `--quota-backend-bytes` on all members, and then clear the alarm.",
			w.sourceEtcdctl(), w.etcdctlForAll(w.intactMembers(), "defrag --command-timeout 5m")),
		Link: etcdDocs + "op-guide/maintenance/#space-quota",
	}}
}
