package logs_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/tools/suite"
)

// everyReport returns the reports about the sample of each cause, each cluster, and each log of those alone, by the name of a log.
func everyReport(t *testing.T, o logs.Options) map[*logs.Report]string {
	t.Helper()
	var inputs [][]log
	for _, l := range sample(t, "causes/*.log") {
		inputs = append(inputs, []log{l})
	}
	for _, pattern := range []string{"testdata/*/truth.md", "testdata/*/*/truth.md", "testdata/*/*/notes.md"} {
		truths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, truth := range truths {
			folder, err := filepath.Rel("testdata", filepath.Dir(truth))
			require.NoError(t, err)
			all := sample(t, folder+"/*")
			inputs = append(inputs, all)
			for _, l := range all {
				inputs = append(inputs, []log{l})
			}
		}
	}
	all := map[*logs.Report]string{}
	for _, input := range inputs {
		reports, _ := read(t, input).Explain(o) // Some logs say nothing about raft by themselves.
		for _, r := range reports {
			all[r] = input[0].name
		}
	}
	return all
}

var (
	destructiveCommand = regexp.MustCompile("`(mv|rm) |member remove|once with `--force-new|compact REVISION|delete node")
	anyCommand         = regexp.MustCompile("`(etcd[cu]tl|ETCDCTL_API=3|journalctl|kubectl|cp|talosctl|oc|openssl|ss|df) ")
	sentenceEnd        = regexp.MustCompile(`\.?( \[[^\n]*\]| https:\S+| Lesson in [^\n]*)*\n|\. +`)
)

func TestEveryReportIsSafeAndShort(t *testing.T) {
	t.Parallel()
	repairs := 0
	for r, name := range everyReport(t, logs.Options{}) {
		text := r.String()
		about := name + ":\n" + text
		requireCopyBeforeStart(t, r)
		backup := slices.IndexFunc(r.Next, func(a logs.Advice) bool { return strings.HasPrefix(a.Text, "Make a backup first.") })
		for i, a := range r.Next {
			require.True(t, a.Destructive || !destructiveCommand.MatchString(a.Text), "not marked: %s", a.Text)
			require.NotContains(t, a.Text, "snapshot restore", "only the manual restores")
			if a.Destructive {
				repairs++
				isCheck := func(a logs.Advice) bool { return strings.Contains(a.Text, "endpoint status") }
				require.True(t, 0 < backup && backup < i && slices.ContainsFunc(r.Next[:backup], isCheck), about)
			}
		}
		lines := strings.Split(text, "\n")
		if slices.ContainsFunc(r.Next[:min(len(r.Next), 2)], func(a logs.Advice) bool { return anyCommand.MatchString(a.Text) }) {
			require.Regexp(t, anyCommand, strings.Join(lines[:10], "\n"), about)
		}
		said := map[string]bool{}
		prose := strings.ReplaceAll(withoutSeen(text), "... ", "… ") // A gap in a quotation doesn't end the sentence.
		for _, sentence := range sentenceEnd.Split(prose, -1) {
			sentence = strings.TrimPrefix(sentence, "- ")
			assert.False(t, said[sentence] && strings.Count(sentence, " ") > 1, "%s says twice: %s", name, sentence)
			said[sentence] = true
		}
		require.NotRegexp(t, `than 0 ms|based on (0|no) lines|in 0 files`, text)
	}
	require.NotZero(t, repairs)
}

func TestAnonymousCommandsHaveNoValues(t *testing.T) {
	suite.FullOnly(t, "makes every report again")
	t.Parallel()
	for r, name := range everyReport(t, logs.Options{Anonymous: true}) {
		for _, a := range r.Next {
			require.NotRegexp(t, `127\.0\.0\.1|192\.0\.2|etcd-\d|/var/lib/etcd|[0-9a-f]{15}`, a.Text, name)
		}
	}
}

// failedStart returns the log of a member that logs its settings and then ends with an error.
func failedStart(release, settings, failure string) string {
	const line = `{"level":%q,"ts":"2026-12-18T16:05:3%d.000Z","caller":"embed/etcd.go:1","msg":%s}` + "\n"
	return fmt.Sprintf(line, "info", 0, `"starting an etcd server","etcd-version":"`+release+`",`+settings) +
		fmt.Sprintf(line, "fatal", 1, `"discovery failed","error":"`+failure+`"`)
}

func TestTheRemedyDependsOnTheSetup(t *testing.T) {
	t.Parallel()
	const (
		plain   = `"name":"a","data-dir":"/var/lib/etcd"`
		damaged = "walpb: crc mismatch"
		torn    = "wal: max entry size limit exceeded, recBytes: 512"
	)
	withCertificate := func(path string) string { return plain + `,"tls-info":"cert = ` + path + `"` }
	for name, row := range map[string]struct{ log, says, never string }{
		"a torn record on 3.5.5":            {failedStart("3.5.5", plain, torn), "latest patch version", "Replace a"},
		"a torn record on 3.5.7":            {failedStart("3.5.7", plain, torn), "Replace a", "latest patch version"},
		"a torn record on 3.4":              {failedStart("3.4.22", plain, "wal: max entry size limit exceeded"), "Replace a", "latest patch version"},
		"a torn record without a release":   {failedStart("", plain, torn), "latest patch version", "Replace a"},
		"a member that may be the only one": {failedStart("3.6.0", plain, damaged), "just its `member/snap/db` file", "snapshot restore"},
		"corruption under k3s":              {failedStart("3.5.16", `"data-dir":"/var/lib/rancher/k3s/server/db/etcd"`, "etcdserver: corrupt cluster"), "endpoint hashkv", "delete node"},
		"a torn record under k3s":           {"FATA[0004] Failed to reconcile with temporary etcd: " + torn + "\n", "upgrade the distribution", "Rejoin"},
		"a repair that failed":              {failedStart("", plain, "unexpected EOF: [wal] max entry size limit exceeded"), "Recovering a cluster", "latest patch"},
		"one of three":                      {failedStart("3.6.0", plain+`,"initial-cluster":"a=http://a:1,b=http://b:1,c=http://c:1"`, damaged), "only if the other members have a leader", "snapshot restore"},
		"a folder of its own":               {failedStart("3.6.0", plain+`,"wal-dir-dedicated":"/wal"`, damaged), "&& mv /wal /wal.old-", "--wal-dir"},
		"one crash":                         {failedStart("3.6.0", plain, "unmarshal should never fail"), "once more", "Make a backup"},
		"k3s":                               {failedStart("3.5.16", `"data-dir":"/var/lib/rancher/k3s/server/db/etcd"`, damaged), "k3s server --cluster-reset", "member add"},
		"RKE2":                              {failedStart("3.5.16", `"data-dir":"/var/lib/rancher/rke2/server/db/etcd"`, damaged), "rke2 server --cluster-reset", "k3s"},
		"k0s":                               {failedStart("3.5.16", `"data-dir":"/var/lib/k0s/etcd"`, damaged), "k0s restore", "member add"},
		"Talos":                             {failedStart("3.5.16", withCertificate("/system/secrets/etcd/peer.crt"), damaged), "bootstrap --recover-from", "etcdctl"},
		"OpenShift":                         {failedStart("3.5.16", withCertificate("/etc/kubernetes/static-pod-certs/a.crt"), damaged), "cluster-restore.sh", "member add"},
		"kubeadm":                           {failedStart("3.5.16", withCertificate("/etc/kubernetes/pki/etcd/peer.crt"), damaged), "/etc/kubernetes/manifests", "k3s"},
		"no settings":                       {"panic: " + damaged + "\n", "If k3s, RKE2", "/var/lib"},
		"a folder with a quote":             {failedStart("3.6.0", `"data-dir":"/a b/it's; $(x)"`, damaged), `mv '/a b/it'\''s; $(x)'/member`, "mv /a"},
		"a folder that is a flag":           {failedStart("3.6.0", `"data-dir":"-t/etc"`, damaged), "mv FOLDER/member", "-t/etc"},
		"a folder that ends the markup":     {failedStart("3.6.0", "\"data-dir\":\"/a`b\"", damaged), "mv FOLDER/member", "/a`b"},
	} {
		text := explain(t, read(t, []log{{"a.log", row.log}}), logs.Options{})
		require.Contains(t, text, row.says, name)
		require.NotContains(t, text, row.never, name)
	}
}

func TestTheCompactionSaysWhatToDoIfItDoesNotHelp(t *testing.T) {
	t.Parallel()
	report := explain(t, read(t, sample(t, "troubles/nospace-3.4/*")), logs.Options{})
	require.Regexp(t, "- Compact, .*If the alarm comes back.*--quota-backend-bytes", report)
}

func TestACopiedFolderIsNotBlamedOnItsOwner(t *testing.T) {
	t.Parallel()
	const ownPeer = `(?m)^.*(peer|member) 470c0e23275b49ae .*\n`
	all := plain(t, sample(t, "recoveries/folder-cloned-3.4/*"))
	for _, text := range []string{all[2].text, regexp.MustCompile(ownPeer).ReplaceAllString(all[2].text, "")} {
		all[2].text = text
		report := explain(t, read(t, all), logs.Options{})
		require.Contains(t, report, "If the file is already one host's log")
		require.NotRegexp(t, "m2 was in term 2|Replace m2|member remove", report)
	}
}
