package logs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

func TestOneLineOfEtcdGetsAReport(t *testing.T) {
	t.Parallel()
	const info = `{"level":"info","ts":"2026-12-18T16:05:30.000000Z","caller":"mvcc/index.go:214","msg":"compact tree index","revision":7}`
	const journal, kubectl, docker = "Run `journalctl -u etcd --since \"1 hour ago\"` on", "Run `kubectl logs", "Run `docker logs"
	for name, row := range map[string]struct{ line, shows, command string }{
		"JSON":       {info, "too short to tell", "or `docker logs"},
		"text":       {"2026-12-18 16:05:30.000000 I | mvcc: store.index: compact 7", "too short to tell", "or `docker logs"},
		"a start":    {`{"level":"info","ts":"2026-12-18T16:05:30.000Z","msg":"Running: ","args":["etcd"]}`, "shows this member starting", "or `docker logs"},
		"raft":       {"8e9e05c52164694d became follower at term 4", "shows S1 as a follower", "or `docker logs"},
		"journal":    {"Dec 18 16:05:30 host1 etcd[8]: compacted raft log at 7", "too short to tell", journal},
		"k3s":        {"Dec 18 16:05:30 host1 k3s[8]: " + info, "too short to tell", "journalctl -u k3s"},
		"kubectl":    {"[pod/etcd-host1/etcd] " + info, "too short to tell", kubectl},
		"containerd": {"2026-12-18T16:05:30.1Z stderr F " + info, "too short to tell", kubectl},
		"Compose":    {"etcd-1  | " + info, "too short to tell", docker},
	} {
		reports, err := read(t, []log{{"a.log", row.line + "\n"}}).Explain(logs.Options{})
		require.NoError(t, err, name)
		report := reports[0]
		require.Contains(t, report.Summary[0].Text, row.shows, name)
		require.Contains(t, report.Next[0].Text, row.command, name)
		require.Contains(t, report.Unknown[0].Text, "None of the log lines names a leader", name)
		require.Empty(t, report.Causes, name)
		for _, c := range report.Summary {
			require.Equal(t, recording.NoStatus, c.Status, name)
		}
	}
}

func TestExcerpts(t *testing.T) {
	t.Parallel()
	const asks = "8e9e05c52164694d [logterm: 40, index: 9] sent MsgVote request to b27e90d1c45a83f6 at term "
	ignores := func(second string) string {
		return "2026-12-18 16:05:" + second + ".000000 I | raft: 8e9e05c52164694d [logterm: 4, index: 9, vote: 0] ignored MsgVote from b27e90d1c45a83f6 " +
			"[logterm: 3, index: 5] at term 4: lease is not expired (remaining ticks: 9)\n"
	}
	for name, row := range map[string]struct{ lines, says, never string }{
		"a time zone": {
			`{"level":"warn","ts":"2026-12-18T17:05:30.000-0700","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"2s"}`,
			"(18 December 2026, UTC-07:00)\n\n**17:05:30.000 ", "local time",
		},
		"etcd 2.0":                         {"2015/12/18 16:05:30 etcdserver: cannot save: write 0.wal: no space left on device", "was full", "cannot explain"},
		"a panic alone":                    {"panic: runtime error: index out of range [3] with length 3", "exited with an error", "No later election"},
		"columns":                          {"| Dec 18 16:05:30.100 | host1 | zero | a became leader at term 3", "term 3", "cannot explain"},
		"many terms failed":                {asks + "90", "50 terms after the term of its last Raft entry", "No later election"},
		"a time with a zone in a text log": {"2026-12-18T16:05:30.000000+11:00 W | wal: sync duration of 2s, expected less than 1s", "UTC+11:00", "cannot explain"},
		"a record without its start":       {`"msg":"slow fdatasync","took":"2s","expected-duration"`, "was slow", "No later election"},
		"a message alone":                  {`rejected connection from "192.0.2.7:4000" (error "EOF", ServerName "")`, "TLS handshake", "No later election"},
		"an unknown warning":               {"2026-12-18 16:05:30.000000 W | mvcc: something new", "Search etcd's issue tracker", "No later election"},
		"syslog":                           {"Dec 18 16:05:30 host1 etcd: sync duration of 2s, expected less than 1s", "The disk on host1 was slow", "no timestamps"},
		"no header":                        {"rafthttp: something new", "cannot explain", "No later election"},
		"a program that starts etcd": {
			`time="2026-12-18T16:05:30Z" level=error msg="cannot go on" error="failed to start etcd: listen tcp :2380: bind: address already in use"`,
			"a port was already in use", "cannot explain",
		},
		"a slow handshake": {
			"2026-12-18 16:05:30.000000 I | raft: " + asks + "41\n2026-12-18 16:05:31.000000 W | rafthttp: health check for peer b27e90d1c45a83f6 could not connect: net/http: TLS handshake timeout",
			"S2 could not be reached", "force-new-cluster",
		},
		"requests that keep coming": {ignores("30") + ignores("33") + ignores("36"), "kept asking for votes", "No later election"},
		"requests that come late":   {ignores("30") + ignores("30") + ignores("31"), "being asked for its vote", "kept asking"},
		"a few split votes":         {asks + "43", "starting an election", "cut off"},
	} {
		text := explain(t, read(t, []log{{"a.log", row.lines + "\n"}}), logs.Options{})
		require.Contains(t, text, row.says, name)
		require.NotContains(t, text, row.never, name)
	}
}

func TestTheFatalErrorOfAnotherProgramIsNoFinding(t *testing.T) {
	t.Parallel()
	other := log{"shop.log", `{"level":"fatal","ts":"2026-12-18T16:05:00.000000Z","caller":"shop/main.go:1","msg":"no licence"}` + "\n"}
	reports, err := read(t, append(healthyWith(t, ""), other)).Explain(logs.Options{})
	require.NoError(t, err)
	require.Empty(t, reports[0].Causes)
}
