package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// server holds the strings that refer to one server in sentences and commands. If the logs lack a value, or the report
// is anonymous, the field holds a placeholder in capitals.
type server struct {
	label    string // its name in sentences
	name     string
	id       string
	peerURLs string
	dataDir  string
	walDir   string // empty unless the server has a separate WAL directory

	isLearner bool
}

const (
	unknownID   = "ID"
	unknownName = "NAME"
)

// shellWord quotes a value from the logs for use in a command. It returns placeholder if the value is missing or
// unsafe, or the report is anonymous. All such values must pass through it.
func (w *adviser) shellWord(value, placeholder string) string {
	if word, ok := quote.Shell(value); ok && !w.Anonymous {
		return word
	}
	return placeholder
}

func (w *adviser) newServer(label, name string, m *analysis.Member, s fact.Settings) server {
	found := server{label: label, name: w.shellWord(name, unknownName), id: unknownID, peerURLs: w.shellWord(s.PeerURLs, "PEER_URL")}
	found.dataDir = w.shellWord(strings.TrimRight(s.DataDir, "/"), "FOLDER")
	if m != nil {
		found.id = w.shellWord(w.FormatID(m.ID), unknownID)
		found.isLearner = slices.Contains(w.Cluster.MembershipAt(w.Cluster.End).Learners, m.ID)
	}
	if s.WALDir != "" {
		found.walDir = w.shellWord(strings.TrimRight(s.WALDir, "/"), "WAL_FOLDER")
	}
	return found
}

func (w *adviser) memberServer(m *analysis.Member) server {
	return w.newServer(m.Name, m.OwnName, m, m.Settings)
}

// lostServers returns a server for each element of w.plan.lost, in the same order.
func (w *adviser) lostServers() (all []server) {
	for _, c := range w.plan.lost {
		if c.Member != nil {
			all = append(all, w.newServer(c.Member.Name, c.Name, c.Member, c.Settings))
		} else {
			all = append(all, w.newServer(w.Object(c.Line), c.Name, nil, c.Settings))
		}
	}
	return all
}

func labelsOf(servers []server) string {
	return say.List(analysis.Map(servers, func(s server) string { return s.label }))
}

// etcdctl returns "etcdctl", with an --endpoints flag for those members whose client URLs are known. reachesAll reports
// whether the flag covers all the given members. The flag is left out if the report is anonymous or a file is mixed.
func (w *adviser) etcdctl(members ...*analysis.Member) (command string, reachesAll bool) {
	var urls []string
	for _, m := range members {
		if url, _, _ := strings.Cut(m.Settings.ClientURLs, ","); url != "" && !slices.Contains(urls, url) {
			urls = append(urls, url)
		}
	}
	if endpoints := w.shellWord(strings.Join(urls, ","), ""); endpoints != "" && !w.Cluster.IsMixed() {
		return "etcdctl --endpoints " + endpoints, len(urls) == len(members)
	}
	return "etcdctl", false
}

// etcdctlForAll returns an etcdctl command that addresses all the given members. If any of their URLs is unknown, it
// uses --cluster instead.
func (w *adviser) etcdctlForAll(members []*analysis.Member, arguments string) string {
	if command, reachesAll := w.etcdctl(members...); reachesAll {
		return command + " " + arguments
	}
	return w.sourceEtcdctl() + " " + arguments + " --cluster"
}

// etcdctlNotes returns sentences about where to run etcdctl and which environment variables it needs.
func (w *adviser) etcdctlNotes() (text string) {
	if !w.knowsSourceURL() {
		text += " Run the `etcdctl` commands in the following steps on a working member."
	}
	if w.Cluster.Release().Before(3_04_000) {
		text += " Set `ETCDCTL_API=3` first."
	}
	usesTLS := func(m *analysis.Member) bool { return strings.HasPrefix(m.Settings.ClientURLs, "https") }
	if slices.ContainsFunc(w.Cluster.Members, usesTLS) || w.Cluster.Distribution() == record.Kubeadm {
		text += " Set `ETCDCTL_CACERT`, `ETCDCTL_CERT` and `ETCDCTL_KEY` to the paths of your certificates and key."
	}
	return text
}

// fileSuffix returns the time at which the logs end, as a suffix that distinguishes this repair's files from those of
// an earlier repair.
func (w *adviser) fileSuffix() string {
	if w.Cluster.End == 0 {
		return "before-repair"
	}
	_, month, day, clock := (w.Cluster.End + w.Cluster.Zone).Civil()
	return fmt.Sprintf("%02d%02d-%02d%02d%02d", month, day, clock/record.Hour, clock/record.Minute%60, clock/record.Second%60)
}

// dataCommand returns a command that copies or moves a server's data with program (cp or mv). The new name of the
// "member" directory contains suffix, and stays inside the data directory, where etcd ignores it. That is because the
// data directory may be a mount point, and in a container nothing outside it is persistent.
func (w *adviser) dataCommand(program string, s server, suffix string) string {
	command := fmt.Sprintf("%s %s/member %[2]s/member.%s-%s", program, s.dataDir, suffix, w.fileSuffix())
	if s.walDir != "" {
		command += fmt.Sprintf(" && %s %s %[2]s.%s-%s", program, s.walDir, suffix, w.fileSuffix())
	}
	return command
}

func (w *adviser) copyData(s server) string { return w.dataCommand("cp -a", s, "copy") }

// setAside returns a command that renames a server's data so that etcd no longer finds it. It deletes nothing.
func (w *adviser) setAside(s server) string { return w.dataCommand("mv", s, "old") }

// statusCommand returns a phrase with the command that shows the members' status. The --cluster flag only works with a
// leader, so if there is none and a URL is unknown, the phrase says to run the command on each member.
func (w *adviser) statusCommand(members []*analysis.Member) string {
	const arguments = "endpoint status -w table"
	if _, reachesAll := w.etcdctl(members...); !reachesAll && w.Cluster.WorkingLeadership() == nil {
		return "`etcdctl " + arguments + "`, run on each member,"
	}
	return "`" + w.etcdctlForAll(members, arguments) + "`"
}

// members returns the members that have not been removed.
func (w *adviser) members() []*analysis.Member { return membersBesides(w.Cluster, nil) }
