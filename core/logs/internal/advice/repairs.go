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

// repairSteps returns the steps of the plan: a read-only check, and then a copy of the data and the repair itself. No other function
// marks a step as destructive.
func (w *adviser) repairSteps() (check, repair []Step) {
	if len(w.plan.permits) == 0 {
		return nil, nil
	}
	p := w.procedure()
	repair = []Step{p.backUp()}
	for _, allowed := range w.plan.permits {
		for i, s := range p.steps(allowed) {
			if title, rest, _ := strings.Cut(s.Text, ". "); i == 0 && allowed.only != Always {
				s.Text = title + ", only if " + conditionTexts[allowed.only] + ". " + rest
			}
			s.Destroys, s.Only = allowed.repair, allowed.only
			repair = append(repair, s)
		}
	}
	return []Step{p.check()}, repair
}

var conditionTexts = [...]string{
	IfOthersLead:  "the others have a leader",
	IfTooFewLeft:  "there are no other members, or too few with intact data for a majority",
	IfWantedBack:  "it should be a member again",
	IfHashDiffers: "its hash differs from that of a majority",
	IfNeverRuns:   "nothing can run at the address that was added",
}

// procedure has the steps with which one kind of installation is repaired.
type procedure interface {
	check() Step  // changes nothing, and shows who has the newest data
	backUp() Step // copies the data
	steps(permit) []Step
}

// plainEtcd repairs a cluster with etcd's own tools.
type plainEtcd struct{ *adviser }

func (w *adviser) is(r Repair) bool { return w.plan.permits[0].repair == r }

// source returns the intact member with which a repair should talk: the leader, or one that runs, or any. It is nil if none is known.
func (w *adviser) source() *analysis.Member {
	if r := w.WorkingLeadership(); r != nil && slices.Contains(w.plan.intact, r.Leader) {
		return r.Leader
	}
	if len(w.plan.intact) == 0 {
		return nil
	}
	return w.plan.intact[max(slices.IndexFunc(w.plan.intact, w.IsRunning), 0)]
}

// ask returns the beginning of a command of etcdctl for the source.
func (w *adviser) ask() string {
	if m := w.source(); m != nil {
		command, _ := w.etcdctl(m)
		return command
	}
	return "etcdctl"
}

// hasNoSource reports whether the logs show that no member is left that could supply a snapshot.
func (w *adviser) hasNoSource() bool { return w.is(Restore) && len(w.plan.intact) == 0 }

// intactDatabase returns the path of a lost server's database file if that can serve as a snapshot, and otherwise "".
func (w *adviser) intactDatabase() string {
	if len(w.plan.lost) != 1 || w.plan.lost[0].Line.Cause().Repair != cause.ReplaceLog {
		return ""
	}
	return w.lostServers()[0].dataDir + ".copy-" + w.stamp() + "/member/snap/db"
}

// snapshotTool returns the program that reads and restores snapshots.
func (w *adviser) snapshotTool() string {
	if w.Release().Before(3_05_000) {
		return "ETCDCTL_API=3 etcdctl"
	}
	return "etcdutl"
}

func (w plainEtcd) check() Step {
	if w.hasNoSource() {
		text := fmt.Sprintf("Find the newest data. `%s snapshot status BACKUP -w table` shows the revision of a backup.", w.snapshotTool())
		if w.intactDatabase() != "" {
			text = fmt.Sprintf("Check that the database file is intact. `%s snapshot status %s/member/snap/db -w table` shows its revision. "+
				"If it fails, or a backup has a higher one, restore that backup instead.", w.snapshotTool(), w.lostServers()[0].dataDir)
		}
		return Step{Text: text + w.distributionNote(), Link: etcdDocs + "op-guide/recovery/"}
	}
	status := w.etcdctlForAll(w.plan.intact, "endpoint status")
	text := fmt.Sprintf("Check the other members. `%s -w table` changes nothing, and shows who leads. The highest raft index has the newest data.", status)
	switch {
	case w.is(Compact):
		text = fmt.Sprintf("Check the members. `%s -w json` changes nothing, and shows the revision and the size of each database.", status)
	case w.plan.permits[0].only == IfHashDiffers:
		text = fmt.Sprintf("Find the member whose data differs. `%s -w json` shows the revisions. With the lowest, compare `%s --rev REVISION`.",
			status, w.etcdctlForAll(w.plan.intact, "endpoint hashkv"))
	case w.is(Force):
		text = fmt.Sprintf("Check that %s has no leader. `%s -w table` changes nothing. The added member has never run, so it has no newer data.", w.source().Name, status)
	}
	return Step{Text: text + w.etcdctlNotes() + w.distributionNote(), Link: etcdDocs + "tasks/operator/how-to-check-cluster-status/"}
}

// distributionNote says what the steps depend on, if the logs don't show who manages etcd.
func (w plainEtcd) distributionNote() string {
	switch {
	case w.is(Compact):
		return ""
	case w.Distribution() == record.Kubeadm:
		return " To stop or start a member under kubeadm, move `etcd.yaml` out of `/etc/kubernetes/manifests` or back."
	case !w.ShowsSettings():
		return " If k3s, RKE2, k0s, Talos or OpenShift manages this etcd, follow its own procedure instead of these steps."
	}
	return ""
}

func (w plainEtcd) backUp() Step {
	link := etcdDocs + "op-guide/maintenance/#snapshot-backup"
	copies := w.copyFolders()
	if w.hasNoSource() {
		return Step{Text: "Make a backup first. " + copies, Link: link}
	}
	from := "the member with the newest data"
	if w.plan.permits[0].only == IfHashDiffers {
		return Step{Text: "Make a backup first. Run `etcdctl --endpoints CLIENT_URL snapshot save " + w.snapshotFile() + "` with a member of the majority.", Link: link}
	}
	if m := w.source(); m != nil && w.ask() != "etcdctl" {
		from = m.Name + "; use another if that has newer data"
	}
	text := fmt.Sprintf("Make a backup first. `%s snapshot save %s` saves a snapshot of %s.", w.ask(), w.snapshotFile(), from)
	if len(w.plan.permits) > 1 {
		text += " If there is no other member, copy the data folder. " + copies
	}
	return Step{Text: text, Link: link}
}

// copyFolders returns sentences that copy the data folders of the lost servers.
func (w plainEtcd) copyFolders() string {
	var all []string
	for _, s := range w.lostServers() {
		all = append(all, fmt.Sprintf("On %s, run `cp -a %s %[2]s.copy-%s`.", s.label, s.dataDir, w.stamp()))
	}
	return strings.Join(all, " ")
}

func (w plainEtcd) steps(allowed permit) []Step {
	switch allowed.repair {
	case Replace:
		return w.replace(allowed.only)
	case Restore:
		return w.restore()
	case Force:
		return w.force()
	}
	return w.compact()
}

// replace removes all lost servers before it adds one, because etcd adds no member while another is down.
func (w plainEtcd) replace(only Condition) (all []Step) {
	servers, ask := w.lostServers(), w.ask()
	if only == IfHashDiffers {
		servers, ask = []server{w.newServer("that member", "", nil, fact.Settings{})}, "etcdctl --endpoints CLIENT_URL"
	}
	text := fmt.Sprintf("Replace %s.", labelsOf(servers))
	for _, s := range servers {
		text += " Stop " + s.label + ", and on its host set its data folder aside with " + w.setAside(s) + "."
		if only != IfWantedBack {
			text += fmt.Sprintf(" Remove it from the cluster with `%s member remove %s`.", ask, s.id)
		}
	}
	if w.plan.finding.ID == cause.ClusterIDMismatch {
		text += " Writes that it accepted in its own cluster are then only in that folder."
	}
	all = []Step{{Text: text, Link: etcdDocs + "op-guide/runtime-configuration/#replace-a-failed-machine"}}
	for _, s := range servers {
		all = append(all, Step{
			Text: fmt.Sprintf("Then add %s again. Run `%s member add %s --peer-urls %s`, and start %[1]s with the settings that this prints, "+
				"among them `--initial-cluster-state=existing`. etcd may refuse to add %[1]s for some seconds.", s.label, ask, s.name, s.peerURLs),
			Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member",
			Lesson: "lesson.add-a-node",
		})
	}
	if last := &all[len(all)-1]; only == IfHashDiffers {
		last.Text += " Then clear the alarm with `" + ask + " alarm disarm`."
	}
	return all
}

// bumpRelease is the first release that can raise the revision in a restore.
const bumpRelease fact.Release = 3_05_010

func (w plainEtcd) restore() []Step {
	snapshot, loss := w.snapshotFile(), "Writes that only "+labelsOf(w.lostServers())+" had are lost."
	switch database := w.intactDatabase(); {
	case len(w.plan.intact) > 0:
	case database != "":
		snapshot, loss = database+" --skip-hash-check", "The last writes before the failure may be lost."
	default:
		snapshot, loss = "BACKUP", "All writes since your newest snapshot or backup are lost."
	}
	servers, members := w.restoredServers()
	title := "Restore the cluster. " + loss
	if len(w.ProvenVoters()) != 1 {
		title += " Stop all members, and give each the same snapshot."
	}
	if members == "MEMBERS" {
		title += " Each needs its own name, URL and folder, and all need the same MEMBERS (`NAME=URL,NAME=URL,...`), or they will not form one cluster."
	}
	flags := fmt.Sprintf("--initial-cluster %s --initial-cluster-token restored-%s", members, w.stamp())
	switch release := w.Release(); {
	case release.Before(bumpRelease):
		title += " Afterwards restart the clients that watch, such as Kubernetes, because the revision may go back."
	case release == 0:
		title += " Before 3.5.10, leave out the last two flags and restart the clients that watch. Before 3.5, use `etcdctl` instead of `etcdutl`."
		fallthrough
	default:
		flags += " --bump-revision 1000000000 --mark-compacted"
	}
	all := []Step{{Text: title, Link: etcdDocs + "op-guide/recovery/#restoring-a-cluster"}}
	for _, s := range servers {
		folders := "--data-dir " + s.dataDir
		if s.walDir != "" {
			folders += " --wal-dir " + s.walDir
		}
		all = append(all, Step{Text: fmt.Sprintf("Then restore %s. On its host, as etcd's user, run %s and `%s snapshot restore %s %s --name %s --initial-advertise-peer-urls %s %s`.",
			s.label, w.setAside(s), w.snapshotTool(), snapshot, folders, s.name, s.peerURLs, flags)})
	}
	all[len(all)-1].Text += " When all are restored, start them with their old settings."
	return all
}

// restoredServers returns the servers that need a restore, and their value of --initial-cluster.
func (w plainEtcd) restoredServers() (servers []server, members string) {
	voters := w.ProvenVoters()
	var entries []string
	for _, m := range voters {
		servers = append(servers, w.memberServer(m))
		for url := range strings.SplitSeq(m.Settings.PeerURLs, ",") {
			entries = append(entries, m.OwnName+"="+url)
		}
	}
	isIncomplete := func(m *analysis.Member) bool { return m.OwnName == "" || m.Settings.PeerURLs == "" }
	switch {
	case voters == nil && len(w.plan.lost) == 1 && len(w.plan.intact) == 0:
		return w.lostServers(), "MEMBERS"
	case voters == nil || w.Anonymous && len(voters) > 1:
		return []server{w.newServer("each member", "", nil, fact.Settings{})}, "MEMBERS"
	case slices.ContainsFunc(voters, isIncomplete):
		return servers, "MEMBERS"
	}
	return servers, w.word(strings.Join(entries, ","), "MEMBERS")
}

func (w plainEtcd) force() []Step {
	s := w.memberServer(w.source())
	return []Step{{
		Text: fmt.Sprintf("Force a new cluster. Stop %s, and run `cp -a %s %[2]s.copy-%s`. Start it once with `--force-new-cluster`, "+
			"which drops the other member, and then take the flag out.", s.label, s.dataDir, w.stamp()),
		Link: etcdDocs + "op-guide/configuration/#unsafe-features",
	}}
}

func (w plainEtcd) compact() []Step {
	return []Step{{
		Text: fmt.Sprintf("Compact, defragment, and clear the alarm. This drops the old versions of all keys. Run `%s compact REVISION --physical` with the "+
			"revision from the check, then `%s`, then `%[1]s alarm disarm`.", w.ask(), w.etcdctlForAll(w.plan.intact, "defrag --command-timeout 5m")),
		Link: etcdDocs + "op-guide/maintenance/#space-quota",
	}}
}
