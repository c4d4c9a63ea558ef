package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
)

// bumpRelease is the first release that can raise the revision in a restore.
const bumpRelease fact.Release = 3_05_010

func (w plainEtcd) restore() []Step {
	snapshot, loss := w.snapshotToRestore()
	servers, members := w.restoredServers()
	title := "Restore the cluster. " + loss
	if len(w.ProvenVoters()) != 1 {
		title += " Stop all members, and give each the same snapshot."
	}
	if members == unknownMembers {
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
		all = append(all, Step{Text: fmt.Sprintf("Then restore %s. On its host, run `%s snapshot restore %s --data-dir %s --name %s --initial-advertise-peer-urls %s %s`. "+
			"Once that has worked for %[1]s, put the result in place with `%[8]s`.",
			s.label, w.snapshotTool(), snapshot, w.folder(s, "restored"), s.name, s.peerURLs, flags, w.putInPlace(s))})
	}
	all[len(all)-1].Text += " When all are restored, start them with their old settings."
	return all
}

// snapshotToRestore returns the argument that names the newest intact data, and sentences that say what it lacks.
func (w plainEtcd) snapshotToRestore() (snapshot, loss string) {
	database := w.intactDatabase()
	switch {
	case len(w.plan.intact) > 0:
		return w.snapshotFile(), "Writes that only " + labelsOf(w.lostServers()) + " had are lost."
	case w.hasNoSource() && database != "":
		return database + " --skip-hash-check", "The last writes before the failure may be lost."
	case w.hasNoSource():
		return "BACKUP", "All writes since your newest backup are lost."
	}
	loss = "SNAPSHOT is the one from above, or else your newest backup. Writes that it lacks are lost."
	if database != "" {
		loss += fmt.Sprintf(" If no other member has data, `%s snapshot status %s` may show that this file is intact and newer. "+
			"It needs `--skip-hash-check`.", w.snapshotTool(), database)
	}
	return "SNAPSHOT", loss
}

// putInPlace returns a command that swaps a server's data for what has been restored, and gives that to the owner of the data folder.
func (w plainEtcd) putInPlace(s server) string {
	move := fmt.Sprintf("mv %s/member %s/", w.folder(s, "restored"), s.dataDir)
	own := fmt.Sprintf("chown -R --reference=%s %[1]s/member", s.dataDir)
	command := strings.Join([]string{w.setAside(s), move, own}, " && ")
	if s.walDir != "" {
		command += fmt.Sprintf(" && mv %s/member/wal %s", s.dataDir, s.walDir)
	}
	return command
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
		return w.lostServers(), unknownMembers
	case voters == nil || w.Anonymous && len(voters) > 1:
		return []server{w.newServer("each member", "", nil, fact.Settings{})}, unknownMembers
	case slices.ContainsFunc(voters, isIncomplete):
		return servers, unknownMembers
	}
	return servers, w.word(strings.Join(entries, ","), unknownMembers)
}
