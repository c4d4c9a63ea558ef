package logs_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// jsonRecord is a line of etcd in JSON.
type jsonRecord struct {
	level, logger, caller, message string
	at                             time.Time
	fields                         map[string]json.RawMessage
}

// eachRecord writes the JSON records of a log in another form. It drops other lines, and those for which change returns "".
func eachRecord(change func(jsonRecord) string) func(string) string {
	return func(text string) string {
		var b strings.Builder
		for line := range strings.Lines(text) {
			var r jsonRecord
			if json.Unmarshal([]byte(line), &r.fields) != nil {
				continue
			}
			take := func(name string) (value string) {
				_ = json.Unmarshal(r.fields[name], &value)
				delete(r.fields, name)
				return value
			}
			r.level, r.logger, r.caller, r.message = take("level"), take("logger"), take("caller"), take("msg")
			r.at, _ = time.Parse(time.RFC3339Nano, take("ts"))
			if line = change(r); line != "" {
				b.WriteString(line + "\n")
			}
		}
		return b.String()
	}
}

func (r jsonRecord) join(format, separator string) string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(r.fields)) {
		parts = append(parts, fmt.Sprintf(format, name, r.fields[name]))
	}
	return strings.Join(parts, separator)
}

func inPDFormat(r jsonRecord) string {
	return fmt.Sprintf("[%s] [%s] [%s] [%s]%s", r.at.Format("2006/01/02 15:04:05.000 -07:00"), strings.ToUpper(r.level), filepath.Base(r.caller), quoted(r.message), r.join(" [%q=%s]", ""))
}

func inFabricFormat(r jsonRecord) string {
	return fmt.Sprintf("%s 002a %.4s [orderer.common.server] Main -> %s: %s", r.at.Format("2006-01-02 15:04:05.000 MST"), strings.ToUpper(r.level), r.message, r.fields["error"])
}

// numbered gives the members of the sample leader-killed small ids.
var numbered = func() *strings.Replacer {
	var pairs []string
	for i, id := range []uint64{0x918d434a0ff36a1c, 0x1d86119c9abf5353, 0x1cdec7cb16fb42af} {
		pairs = append(pairs, strconv.FormatUint(id, 16), strconv.Itoa(i+1), strconv.FormatUint(id, 10), strconv.Itoa(i+1))
	}
	return strings.NewReplacer(pairs...)
}()

// raftFormats write a message of raft as other programs do. node is the number of the writer.
var raftFormats = map[string]struct {
	write         func(at time.Time, node int, message string) string
	names, leader string
}{
	"PD": {func(at time.Time, _ int, m string) string {
		return inPDFormat(jsonRecord{level: "info", caller: "raft.go:7", message: m, at: at})
	}, "PD, which embeds etcd", "S\\d"},
	"PD 2": {func(at time.Time, _ int, m string) string {
		return at.Format("2006/01/02 15:04:05.000") + " log.go:86: [info] raft: [" + m + "]"
	}, "PD, which embeds etcd", "S\\d"},
	"PD as JSON": {func(at time.Time, _ int, m string) string {
		return fmt.Sprintf(`{"level":"INFO","time":%q,"caller":"raft.go:7","message":%q}`, at.Format("2006/01/02 15:04:05.000 -07:00"), m)
	}, "PD, which embeds etcd", "S\\d"},
	"swarm": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("%s host%d dockerd[7]: time=%q level=info msg=%q module=raft node.id=abc", at.Format(time.Stamp), node, at.Format(time.RFC3339Nano), m)
	}, "Docker swarm", "host1"},
	"swarm as JSON": {func(at time.Time, _ int, m string) string {
		return fmt.Sprintf(`{"level":"info","module":"raft","msg":%q,"node.id":"abc","time":%q}`, m, at.Format(time.RFC3339Nano))
	}, "Docker swarm", "S\\d"},
	"Fabric": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("%s 002a INFO [orderer.consensus.etcdraft] Step -> %s channel=shop node=%d", at.Format("2006-01-02 15:04:05.000 MST"), numbered.Replace(m), node)
	}, "channel shop of Hyperledger Fabric", "node 1"},
	"Fabric 1.4": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("%s [orderer.consensus.etcdraft] Step -> INFO 02a %s channel=shop node=%d", at.Format("2006-01-02 15:04:05.000 MST"), numbered.Replace(m), node)
	}, "channel shop of Hyperledger Fabric", "node 1"},
	"Fabric as JSON": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf(`{"level":"info","ts":%.6f,"name":"orderer.consensus.etcdraft","caller":"raft/raft.go:7","msg":%q,"channel":"shop","node":%d}`, float64(at.UnixMicro())/1e6, numbered.Replace(m), node)
	}, "channel shop of Hyperledger Fabric", "node 1"},
	"Dgraph": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("zero%d  | I%s      17 log.go:34] %s", node, at.Format("0102 15:04:05.000000"), numbered.Replace(m))
	}, "Dgraph's Zero nodes", "node 1"},
	"Dgraph 1.0": {func(at time.Time, _ int, m string) string {
		return at.Format("2006/01/02 15:04:05") + " raft.go:7: INFO: " + numbered.Replace(m)
	}, "older version of Dgraph", "node 1"},
	"crdb-v1": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("I%s 83 vendor/go.etcd.io/etcd/raft/raft.go:7  [n%d,s1,r5/%d:/Table/{1-2}] %s", at.Format("060102 15:04:05.000000"), node+3, node, numbered.Replace(m))
	}, "range 5 of CockroachDB", "replica 1 on n4"},
	"crdb-v2": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf("I%s 83 1@raft/raft.go:7 ⋮ [T1,Vsystem,n%d,s1,r5/%d:‹/Table/{1-2}›,raft] 12  ‹%s›", at.Format("060102 15:04:05.000000"), node+3, node, numbered.Replace(m))
	}, "range 5 of CockroachDB", "replica 1 on n4"},
	"CockroachDB as JSON": {func(at time.Time, node int, m string) string {
		return fmt.Sprintf(`{"channel":"DEV","timestamp":"%d.%09d","severity":"INFO","goroutine":83,"file":"raft/raft.go","line":7,"tags":{"n":"%d","r":"5/%d:‹/Min›"},"message":%q}`, at.Unix(), at.Nanosecond(), node+3, node, numbered.Replace(m))
	}, "range 5 of CockroachDB", "replica 1 on n4"},
	"the library's own logger": {func(at time.Time, _ int, m string) string {
		return "raft" + at.Format("2006/01/02 15:04:05") + " INFO: " + numbered.Replace(m)
	}, "a program that uses etcd's Raft library", "node 1"},
}

// leaderKilledIn returns the raft lines of the sample leader-killed in another program's format.
func leaderKilledIn(t testing.TB, format string) []log {
	all := plain(t, sample(t, "leader-killed/*"))
	for i := range all {
		all[i] = log{fmt.Sprintf("%d.log", i+1), eachRecord(func(r jsonRecord) string {
			if r.logger != "raft" {
				return ""
			}
			return raftFormats[format].write(r.at, i+1, r.message)
		})(all[i].text)}
	}
	return all
}

var onlyForEtcd = regexp.MustCompile(`etcdctl|etcdutl|etcd_[a-z]|etcd\.io|-u etcd|[ (\x60]--[a-z]|kubeadm|etcd 3\.|\{(member|peer|took)\}|%!`)

var codeSpans = regexp.MustCompile("`[^`]*`")

// withoutQuotations removes what a report quotes from the logs.
func withoutQuotations(r *logs.Report) string {
	var b strings.Builder
	for line := range strings.Lines(r.String()) {
		if strings.Contains(line, ".log:") || strings.HasPrefix(line, "The log ") {
			line = codeSpans.ReplaceAllString(line, "")
		}
		b.WriteString(line)
	}
	return b.String()
}

func TestTheElectionsOfOtherProgramsAreExplained(t *testing.T) {
	t.Parallel()
	for name, format := range raftFormats {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := read(t, leaderKilledIn(t, name))
			reports, err := r.Explain(logs.Options{})
			require.NoError(t, err)
			require.Len(t, reports, 1)
			text := reports[0].String()
			require.Contains(t, text, format.names)
			require.Regexp(t, "Term 3: "+format.leader+", from 16:06:16", text)
			require.Contains(t, text, "The election timeout. Where a time depends on it, this report assumes")
			require.NotRegexp(t, onlyForEtcd, text)
			require.Empty(t, reports[0].Unexplained)
			script, err := r.Script(0, logs.Options{})
			require.NoError(t, err)
			play(t, script)
			require.NotContains(t, text, "10000000")
			require.NotRegexp(t, "shop|host1|n4", explain(t, r, logs.Options{Anonymous: true}))
		})
	}
}

// PD embeds etcd, so it has all of etcd's causes, but none of its tools.
func TestNoCauseGivesAdviceForEtcdToAnotherProgram(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("testdata/causes/*.log")
	require.NoError(t, err)
	named := 0
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		for program, format := range map[string]func(jsonRecord) string{"PD": inPDFormat, "Fabric": inFabricFormat} {
			reports, _ := read(t, []log{{"a.log", eachRecord(format)(string(text))}}).Explain(logs.Options{})
			for _, report := range reports {
				require.NotRegexp(t, onlyForEtcd, withoutQuotations(report), path)
				require.Contains(t, report.String(), program, path)
				named += min(len(report.Causes), 1)
				for _, a := range report.Next {
					require.NotRegexp(t, `etcd|^=?$`, a.Text, path)
					require.Empty(t, a.Link, path)
				}
			}
		}
	}
	require.Greater(t, named, len(paths)/2)
}

func TestOtherProgramsGetAdviceThatFitsTheirTrouble(t *testing.T) {
	t.Parallel()
	const pd, repair = `[2025/03/04 09:15:00.000 +00:00] [FATAL] [main.go:117] ["run server failed"] [error=%q]`, "(?s)Make a backup first.*own procedure for replacing a member"
	for id, row := range map[string]struct{ line, advice string }{
		"wal-damaged":   {fmt.Sprintf(pd, "walpb: crc mismatch"), repair},
		"port-in-use":   {fmt.Sprintf(pd, "listen tcp 192.0.2.1:2380: bind: address already in use"), "Find the process that is using the port"},
		"raft-log-lost": {"2025-03-04 09:15:00.000 UTC 0021 PANI [orderer.consensus.etcdraft] commitTo -> tocommit(9) is out of range [lastIndex(3)]. channel=a node=1", repair},
	} {
		reports, err := read(t, []log{{"a.log", row.line + "\n"}}).Explain(logs.Options{})
		require.NoError(t, err, id)
		require.Equal(t, []string{id}, reports[0].Causes)
		require.Regexp(t, row.advice, reports[0].String())
		require.NotContains(t, reports[0].String(), "Check that every member is running")
	}
}

func TestRaftGroupsAreKeptApart(t *testing.T) {
	t.Parallel()
	const wins, campaigns = "1 became leader at term 2", "1 is starting a new election at term 2"
	for name, row := range map[string]struct{ first, second string }{
		"channels":          {"2025-03-04 09:15:00.000 UTC 0021 INFO [orderer.consensus.etcdraft] run -> %s channel=a node=1", "2025-03-04 09:15:01.000 UTC 0022 INFO [orderer.consensus.etcdraft] run -> %s channel=b node=1"},
		"ranges":            {"I250304 09:15:00.000000 8 raft/raft.go:7 ⋮ [n1,s1,r5/1:‹/a›] 1  %s", "I250304 09:15:01.000000 8 raft/raft.go:7 ⋮ [n1,s1,r6/1:‹/b›] 2  %s"},
		"zeros and alphas":  {"zero-1 | I0304 09:15:00.000000 17 log.go:34] %s", "alpha-1 | I0304 09:15:01.000000 17 log.go:34] %s"},
		"unknown processes": {"I0304 09:15:00.000000 17 log.go:34] %s", "I0304 09:15:01.000000 18 log.go:34] %s"},
	} {
		text := fmt.Sprintf(row.first+"\n", wins) + strings.Repeat(fmt.Sprintf(row.second+"\n", campaigns)+fmt.Sprintf(row.second+"\n", "1 became candidate at term 3"), 2)
		reports, err := read(t, []log{{"all.log", text}}).Explain(logs.Options{})
		require.NoError(t, err, name)
		require.Len(t, reports, 2, name)
		require.Empty(t, reports[0].Leaders, "%s: the group in trouble comes first", name)
		require.Len(t, reports[1].Leaders, 1, name)
	}
}

func TestThousandsOfRangesGiveAFewReports(t *testing.T) {
	t.Parallel()
	var b strings.Builder
	for i := 1; i <= 3000; i++ {
		line := fmt.Sprintf("I250304 09:15:00.%06d 8 raft/raft.go:7 ⋮ [n1,s1,r%d/1:‹/a›] 1  1 ", i, i)
		b.WriteString(line + "is starting a new election at term 5\n" + line + "became candidate at term 6\n")
		if i != 1234 {
			b.WriteString(line + "became leader at term 6\n")
		}
	}
	reports, err := read(t, []log{{"cockroach.log", b.String()}}).Explain(logs.Options{})
	require.NoError(t, err)
	require.Len(t, reports, 5)
	require.Contains(t, reports[0].String(), "range 1234 of CockroachDB")
	require.Contains(t, reports[0].String(), "cover 3000 ranges")
}

// Claims have no general form as advice has, so each one that names a tool of etcd must check the program itself.
func TestWholeLogsOfAnotherProgramNameNoToolOfEtcd(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"healthy-maintenance-3.6", "two-of-three-down", "cut-off-no-prevote-3.6"} {
		all := plain(t, sample(t, name+"/*.log.gz"))
		for i := range all {
			all[i].text = eachRecord(inPDFormat)(all[i].text)
		}
		reports, err := read(t, all).Explain(logs.Options{})
		require.NoError(t, err, name)
		require.Contains(t, reports[0].String(), "PD, which embeds etcd", name)
		require.NotRegexp(t, onlyForEtcd, withoutQuotations(reports[0]), name)
	}
	const quiet = "[2025/03/04 09:15:0%d.000 +00:00] [INFO] [raft.go:7] [\"aaaaaaaaaaaaaaa1 became %s at term %d\"]\n"
	text := fmt.Sprintf(quiet, 0, "follower", 0) + fmt.Sprintf(quiet, 1, "candidate", 2) + fmt.Sprintf(quiet, 2, "leader", 2)
	require.NotRegexp(t, onlyForEtcd, explain(t, read(t, []log{{"a.log", text}}), logs.Options{}))
}
