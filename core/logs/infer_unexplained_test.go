package logs_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

const listed = "## Lines that this report cannot explain\n\n"

// requireQuiet checks that a report has no cause and nothing unexplained, and so begins with its leader.
func requireQuiet(t *testing.T, report string) {
	t.Helper()
	require.Regexp(t, `^\S+ became the leader at \S+. No later election appears in etcd's logs, which end at `, report)
	require.NotContains(t, report, "cannot explain")
}

// warning returns a line of JSON from the time of healthy-start. rest is its message and its fields.
func warning(level, rest string) string {
	return fmt.Sprintf(`{"level":%q,"ts":"2026-12-18T16:05:30.000000Z","caller":"etcdserver/server.go:1","msg":%s}`+"\n", level, rest)
}

// healthyWith returns the logs of a healthy cluster, with more lines at the end of the first.
func healthyWith(t *testing.T, lines string) []log {
	t.Helper()
	all := plain(t, sample(t, "healthy-start/*"))
	all[0].text += lines
	return all
}

func TestALineThatIsNotUnderstoodIsListed(t *testing.T) {
	t.Parallel()
	const info = `{"level":"info","ts":"2026-12-18T16:05:30.000000Z","msg":"saved snapshot"`
	peer := regexp.MustCompile(`(\w+) became leader`).FindStringSubmatch(healthyWith(t, "")[1].text)[1]
	aboutPeer := `,"remote-peer-id":"` + peer + `"`
	for name, row := range map[string]struct{ lines, says string }{
		"a warning":                 {warning("warn", `"failed to apply request","error":"a new error"`), "One warning: `failed to apply request`, with the error `a new error` [etcd-1.log:"},
		"an error":                  {warning("error", `"a new message"`), "One error: `a new message`"},
		"dpanic":                    {warning("dpanic", `"a new message"`), "One error: `a new message`"},
		"a fatal error":             {warning("fatal", `"discovery failed","error":"a new error"`), "One fatal error: `discovery failed`, with the error `a new error`"},
		"an unknown level":          {warning("incident", `"a new message"`), "One line without a log level: `a new message`"},
		"the level comes last":      {`{"msg":"a new message","level":"warn"}` + "\n", "One warning: `a new message`"},
		"the error comes first":     {`{"caller":"a.go:1","error":"the cause","level":"warn","msg":"a new message"}` + "\n", "`a new message`, with the error `the cause`"},
		"JSON without a message":    {`{"time":"now","oops":true}` + "\n", "`{\"time\":\"now\",\"oops\":true}`"},
		"plain text":                {"Killed\n", "One line without a log level: `Killed`"},
		"info as a word":            {"no info about the disk\n", "`no info about the disk`"},
		"a panic":                   {"panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:7 +0x1d\n", "One fatal error: `panic: boom` [etcd-1.log:N]\n- 3 lines of a stack trace"},
		"after a line that was cut": {info + "\nfatal error: stack overflow\n", "One fatal error: `fatal error: stack overflow`"},
		"in the same line":          {info + "}panic: boom\n", "`panic: boom`"},
		"after a lone CR":           {info + "}\r" + warning("warn", `"a new message"`), "a new message"},
		"etcd 3.3":                  {"2026-12-18 16:05:30.000000 E | rafthttp: a new message\n", "One error: `a new message`"},
		"raft in etcd 3.4":          {"raft2026/12/18 16:05:30 WARN: a new message\n", "One warning: `a new message`"},
		"the journal":               {"Dec 18 16:05:30 host1 etcd[8]: a new message\n", "One line without a log level: `a new message`"},
		"syslog":                    {"Dec 18 16:05:30 host1 etcd: a new message\n", "One line without a log level: `a new message`"},
		"systemd about etcd":        {"Dec 18 16:05:30 host1 systemd[1]: etcd.service: Main process exited\n", "`etcd.service: Main process exited`"},
		"a wrapper's output":        {"Dec 18 16:05:30 host1 sh[8]: " + info + "}\nDec 18 16:05:30 host1 sh[8]: panic: boom\n", "One fatal error: `panic: boom`"},
		"Docker":                    {`{"log":"a new message\n","stream":"stderr"}` + "\n", "One line without a log level: `a new message`"},
		"containerd":                {"2026-12-18T16:05:30.1Z stderr F panic: boom\n", "One fatal error: `panic: boom`"},
		"the console format":        {"2026-12-18T16:05:30.000000Z\twarn\twal/wal.go:1\ta new message\t{\"error\": \"the cause\"}\n", "One warning: `a new message`, with the error `the cause`"},

		// A pattern matches these, but the report does not tell of them.
		"a harmless message with an error": {warning("warn", `"simple token is not cryptographically signed","error":"the cause"`), "`the cause`"},
		"a usual message as an error":      {warning("error", `"peer became active"`+aboutPeer), "One error: `peer became active`"},
		"a dropped request as info":        {warning("info", `"`+peer+` [term 2] transfer leadership to 7 is in progress; dropping proposal"`), "dropping proposal`"},
		"a stop without a signal":          {warning("error", `"setting up serving from embedded etcd failed.","error":"http: Server closed"`), "`http: Server closed`"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := explain(t, read(t, healthyWith(t, row.lines)), logs.Options{})
			summary, list, _ := strings.Cut(regexp.MustCompile(`log:\d+`).ReplaceAllString(text, "log:N"), listed)
			require.Contains(t, list, row.says)
			require.Contains(t, summary, "that this report cannot explain")
		})
	}
}

func TestAKnownCauseShowsInAHealthyCluster(t *testing.T) {
	t.Parallel()
	peer := regexp.MustCompile(`(\w+) became leader`).FindStringSubmatch(healthyWith(t, "")[1].text)[1]
	aboutPeer := `,"remote-peer-id":"` + peer + `"`
	for name, row := range map[string]struct{ lines, cause string }{
		"a broken connection":           {warning("warn", `"lost TCP streaming connection with remote peer"`+aboutPeer) + strings.Replace(warning("info", `"peer became active"`+aboutPeer), ":30.", ":31.", 1), "peer-connection-lost"},
		"a failed probe":                {warning("warn", `"prober detected unhealthy status","error":"i/o timeout"`+aboutPeer), "peer-timed-out"},
		"a very slow request":           {warning("warn", `"apply request took too long","took":"4s"`), "slow-requests"},
		"a slow request with an error":  {warning("warn", `"apply request took too long","took":"200ms","error":"etcdserver: no space"`), "database-full"},
		"many slow requests":            {strings.Repeat(warning("warn", `"apply request took too long","took":"200ms"`), 40), "slow-requests"},
		"a burst after a quiet day":     {strings.Repeat(strings.Replace(warning("warn", `"apply request took too long","took":"200ms"`), "-18T", "-19T", 1), 40), "slow-requests"},
		"a bad certificate as info":     {"2026-12-18 16:05:30.000000 I | embed: rejected connection from \"10.0.0.9:4\" (error \"remote error: tls: bad certificate\", ServerName \"\")\n", "certificate-refused"},
		"a request that failed at once": {warning("warn", `"request stats","time spent":"1ms","response size":0`), "slow-response"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reports, err := read(t, healthyWith(t, row.lines)).Explain(logs.Options{})
			require.NoError(t, err)
			require.Contains(t, reports[0].Causes, row.cause)
			require.NotContains(t, reports[0].String(), "the slowest of these requests took", "they are not harmless")
		})
	}
}

func TestHarmlessLinesAreNotListed(t *testing.T) {
	t.Parallel()
	for name, lines := range map[string]string{
		"info":                warning("info", `"a new message","error":"whatever"`),
		"a known warning":     warning("warn", `"Failed to detect schema version","error":"missing term information"`),
		"a few slow requests": strings.Repeat(warning("warn", `"apply request took too long","took":"200ms"`), 3),
		"empty lines":         "\n \n" + `{"log":"\n"}` + "\n",
		"another program":     "-- Logs begin at Fri 2026-12-18. --\nDec 18 16:05:30 host1 sshd[8]: error: no route\nDec 18 16:05:30 host1 systemd[1]: Started etcd.\n",
		"the console format":  "2026-12-18T16:05:30.000000Z\tinfo\twal/wal.go:1\ta new message\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireQuiet(t, explain(t, read(t, healthyWith(t, lines)), logs.Options{}))
		})
	}
}

// Up to 3.4, etcd writes to the journal without levels.
func TestRoutineLinesWithoutLevelsAreNotListed(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "healthy-late-start-3.4/*"))
	requireQuiet(t, explain(t, read(t, all), logs.Options{}))
	for i := range all {
		all[i].text = regexp.MustCompile(`(?m)^\d+-\d+-\d+ (\S+) \w \| [\w/]+: `).ReplaceAllString(all[i].text, "Dec 26 $1 host etcd[8]: ")
		all[i].text = regexp.MustCompile(`(?m)^raft\S+ (\S+) INFO: `).ReplaceAllString(all[i].text, "Dec 26 $1 host etcd[8]: ")
		require.NotContains(t, all[i].text, " | ")
	}
	requireQuiet(t, explain(t, read(t, all), logs.Options{}))
}

func TestFilesThatAreNoLogsOfEtcdAreNamed(t *testing.T) {
	t.Parallel()
	all, packed := healthyWith(t, ""), log{"other.bin", "\xfdunknown\x00\x00\x04"}
	require.Contains(t, explain(t, read(t, append(all, packed)), logs.Options{}), "other.bin has no lines about Raft")

	text := explain(t, read(t, append(all, log{"before.txt", "panic: boom\n"})), logs.Options{})
	require.Contains(t, text, "One fatal error: `panic: boom` [before.txt:1]")
}

func TestWarningsWithoutALeader(t *testing.T) {
	t.Parallel()
	rejected := warning("warn", `"rejected connection","remote-addr":"192.0.2.1:41234","error":"remote error: tls: internal error"`)
	start := warning("info", `"newRaft aaaaaaaaaaaaaaa1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"`)
	for _, before := range []string{"", start} {
		text := explain(t, read(t, []log{{"a.log", before + strings.Repeat(rejected, 453)}}), logs.Options{})
		require.True(t, strings.HasPrefix(text, "The logs contain 453 warnings or errors that this report cannot explain. "+
			"The most frequent message is `rejected connection`, with the error `remote error: tls: internal error`.\n"), text)
	}

	_, err := read(t, []log{{"a.log", `{"level":"warn","caller":"operator/main.go:1","msg":"no licence"}`}}).Explain(logs.Options{})
	require.ErrorIs(t, err, logs.ErrNoRaft, "another program wrote it")
}

func TestUnexplainedLinesBesideAnIncident(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	text := explain(t, read(t, all), logs.Options{})
	require.NotContains(t, text, "cannot explain", "the stop of the leader explains the broken connections")

	all[0].text = strings.ReplaceAll(all[0].text, "unexpected EOF", "x509: certificate has expired")
	text = explain(t, read(t, all), logs.Options{})
	require.Contains(t, text, "The leader, etcd-2, stopped suddenly")
	require.Contains(t, text, listed+"- 2 warnings: `lost TCP streaming connection with remote peer`, with the error `x509: certificate has expired`")
}

func TestUnexplainedLinesStayWithTheirCluster(t *testing.T) {
	t.Parallel()
	other := plain(t, sample(t, "leader-killed/*"))
	other[0].text += "Killed\n"
	reports, err := read(t, append(healthyWith(t, ""), other...)).Explain(logs.Options{})
	require.NoError(t, err)
	require.Len(t, reports, 2)
	requireQuiet(t, reports[0].String())
	require.Len(t, reports[1].Unexplained, 1)
}

func TestUnexplainedLinesAreGrouped(t *testing.T) {
	t.Parallel()
	var lines strings.Builder
	for i := range 30 {
		lines.WriteString(warning("warn", fmt.Sprintf(`"failed to revoke lease","error":"read tcp 192.0.2.%d:2380: key \"/a b%c\" of db7.example: i/o timeout"`, i, 'a'+i%26)))
		if i < 4 {
			lines.WriteString(warning("warn", `"rejected connection","error":"db7.example: bad certificate"`))
		}
	}
	lines.WriteString(warning("fatal", `"cannot open /var/db7.example"`))
	r := read(t, healthyWith(t, lines.String()))
	for o, want := range map[logs.Options][]string{
		{}: {
			"One fatal error: `cannot open /var/db7.example`",
			"30 warnings: `failed to revoke lease`, with the error `read tcp ... key ... of db7.example: i/o timeout`",
			"4 warnings: `rejected connection`, with the error `db7.example: bad certificate`",
		},
		{Anonymous: true}: {
			"One fatal error: (text left out)",
			"30 warnings: `failed to revoke lease`, with the error `i/o timeout`",
			"4 warnings: `rejected connection`, with the error `bad certificate`",
		},
	} {
		reports, err := r.Explain(o)
		require.NoError(t, err)
		var got []string
		for _, c := range reports[0].Unexplained {
			got = append(got, c.Text)
		}
		require.Equal(t, want, got)
	}
}

func TestAFloodOfDifferentLinesHidesNothing(t *testing.T) {
	t.Parallel()
	var lines strings.Builder
	lines.WriteString("panic: boom\n")
	for i := range 20_000 {
		word := strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprint(i))
		lines.WriteString(warning("warn", `"`+word+`"`))
		if i >= 15_000 && i%10 == 0 {
			lines.WriteString(warning("warn", `"the real trouble"`))
		}
	}
	reports, err := read(t, healthyWith(t, lines.String())).Explain(logs.Options{})
	require.NoError(t, err)
	list := reports[0].Unexplained
	require.Len(t, list, 11)
	require.Equal(t, "At least one fatal error: `panic: boom`", list[0].Text)
	require.Equal(t, "At least 500 warnings: `the real trouble`", list[1].Text)
	require.Equal(t, "19992 other lines", list[10].Text)
}
