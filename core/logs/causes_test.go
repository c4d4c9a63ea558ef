package logs_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

var placeholder = regexp.MustCompile(`<(\*|peer|peercluster|me|took)>`)

// Line N of a row's log shows its Nth message. Further lines may show the same messages in other forms.
func TestCausesAreNamedByEachOfTheirLines(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/causes/*")
	require.NoError(t, err)
	require.Len(t, files, len(cause.Rows), "each row has an id and a log of its own")
	for _, row := range cause.Rows {
		t.Run(row.ID, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile("testdata/causes/" + row.ID + ".log")
			require.NoError(t, err)
			lines := slices.Collect(strings.Lines(string(text)))
			require.GreaterOrEqual(t, len(lines), len(row.Messages))
			for i, m := range row.Messages {
				for _, fixed := range placeholder.Split(m.Phrase, -1) {
					require.Contains(t, lines[i], fixed)
				}
			}
			for _, line := range lines {
				f := signOf(line)
				require.NotNil(t, f.Cause(), line)
				require.Equal(t, row.ID, f.Cause().ID, line)
				reports, err := read(t, []log{{"a.log", line}}).Explain(logs.Options{})
				require.NoError(t, err, line)
				if row.EndsTopic {
					require.Empty(t, reports[0].Causes, line)
					require.Contains(t, reports[0].Summary[0].Text, strings.TrimSuffix(row.Says, "."))
				} else if f.Fault != fact.FaultRefused && f.Fault != fact.FaultClosed {
					require.Contains(t, reports[0].Causes, row.ID, line)
				} else { // Those can be told as the absence of the peer instead.
					require.NotEmpty(t, reports[0].Causes, line)
					require.Subset(t, []string{row.ID, "member-down"}, reports[0].Causes, line)
				}
			}
			anonymous := explain(t, read(t, []log{{"a.log", string(text)}}), logs.Options{Anonymous: true})
			require.NotRegexp(t, `192\.0\.2|example\.org|b27e90d1|\{(member|peer|took|wait)\}|text left out`, anonymous)
		})
	}
}

func TestCausesAreNamedWithoutTimeAndLevel(t *testing.T) {
	t.Parallel()
	header := regexp.MustCompile(`^[-0-9]+ [0-9:.]+ [A-Z] \| `)
	for _, row := range cause.Rows {
		for line := range strings.Lines(sample(t, "causes/"+row.ID+".log")[0].text) {
			if bare := header.ReplaceAllString(line, ""); bare != line && !row.EndsTopic {
				reports, err := read(t, []log{{"a.log", bare}}).Explain(logs.Options{})
				require.NoError(t, err, bare)
				timed, err := read(t, []log{{"a.log", line}}).Explain(logs.Options{})
				require.NoError(t, err, line)
				require.Subset(t, append(timed[0].Causes, row.ID), reports[0].Causes, bare)
				require.NotEmpty(t, reports[0].Causes, bare)
			}
		}
	}
}

// signOf returns the fact of a single line, with its row of the table of causes.
func signOf(line string) (f fact.Fact) {
	match := func(r *record.Record) {
		fact.Match(r, &f)
		fact.MatchSign(r, &f, fact.Classify(r, &f))
	}
	records := record.NewReader(strings.NewReader(line))
	records.Stray = match
	for records.Next() {
		match(&records.Record)
	}
	return f
}

func TestCausesAreWellFormed(t *testing.T) {
	t.Parallel()
	for _, row := range cause.Rows {
		require.Regexp(t, `^[a-z0-9]+(-[a-z0-9]+)*$`, row.ID)
		require.Regexp(t, `^[A-Z{][^.]{20,150}\.$`, row.Says, "one short sentence")
		require.Regexp(t, `^[a-zA-Z][^.]{3,25}$`, row.Label, "%s needs a short label", row.ID)
		require.NotRegexp(t, "etcd|--", cmp.Or(row.Neutral, row.Says), "%s needs a sentence for other programs", row.ID)
		require.Equal(t, strings.Contains(row.Says, "probably"), row.Guess, row.ID)
		require.True(t, len(row.Remedy) > 0 || row.MayNeed != 0, "%s needs a remedy", row.ID)
		require.LessOrEqual(t, len(row.Remedy), 5, row.ID)
		for _, m := range row.Messages {
			require.Regexp(t, `^([23]\.\d(-3\.\d)?)?$`, m.Releases, row.ID)
			parts := placeholder.Split(m.Phrase, -1)
			require.GreaterOrEqual(t, len(parts[0]), 4, m.Phrase)
			require.NotContains(t, parts, "", m.Phrase)
		}
		for _, step := range row.Remedy {
			title, _, _ := strings.Cut(step.Text, ". ")
			require.NotRegexp(t, `etcd[cu]tl|etcd_|--[a-z]`, codeSpans.ReplaceAllString(step.Text, ""), "commands, flags and metrics need backticks")
			require.NotRegexp(t, `etcd|--[a-z]`, step.General, title)
			require.LessOrEqual(t, len(strings.ReplaceAll(title, "`", "")), 90, title)
			require.Regexp(t, `^([a-z0-9_/-]+/(#[a-z0-9-]+)?)?$`, step.Docs, title)
		}
	}
}

// Only the gate of package advice may give a step that can destroy data.
func TestCausesHaveOnlyHarmlessSteps(t *testing.T) {
	t.Parallel()
	for _, row := range cause.Rows {
		for _, step := range row.Remedy {
			require.NotRegexp(t, `(?i)\b(empty|delete|wipe|erase|rm|mv|restore|force-new-cluster|compact|member remove)\b`, step.Text, row.ID)
		}
	}
}

func TestCausesAreNotSeenInOtherLines(t *testing.T) {
	t.Parallel()
	for name, line := range map[string]string{
		"another program's disk":    "E1218 16:05:30.000000 1 kubelet.go:7] write /var/log/pods/a: no space left on device\n",
		"a shell's error":           "cat: /etc/shadow: permission denied\n",
		"another program's peer":    "E1218 16:05:30.000000 1 client.go:7] dial tcp 192.0.2.1:6443: connect: connection refused\n",
		"another program's TLS":     "E1218 16:05:30.000000 1 client.go:7] x509: certificate has expired or is not yet valid\n",
		"another process is killed": "Dec 18 16:05:30 host1 kernel: Out of memory: Killed process 9 (java) in etcd.slice\n",
		"a log file is in use":      warning("warn", `"failed to lock file","error":"fileutil: file already locked"`),
		"a repeated compaction":     warning("warn", `"failed to apply request","error":"mvcc: required revision has been compacted"`),
		"information":               warning("info", `"prober detected unhealthy status","error":"connection refused"`),
	} {
		reports, err := read(t, healthyWith(t, line)).Explain(logs.Options{})
		require.NoError(t, err)
		require.Empty(t, reports[0].Causes, name)
	}
}

func TestCausesWithCommonPhrasesNeedALogOfEtcd(t *testing.T) {
	t.Parallel()
	for _, phrase := range cause.Ambiguous {
		require.True(t, slices.ContainsFunc(cause.Rows, func(row cause.Row) bool {
			return slices.ContainsFunc(row.Messages, func(m cause.Message) bool { return m.Phrase == phrase })
		}), phrase)
		line := fmt.Sprintf(`{"level":"error","caller":"shop/main.go:1","msg":%q,"error":"permission denied"}`, phrase)
		_, err := read(t, []log{{"a.log", line}}).Explain(logs.Options{})
		require.ErrorIs(t, err, logs.ErrNoRaft, phrase)
	}
}

func TestCausesInSeveralLines(t *testing.T) {
	t.Parallel()
	alarm := func(second, message string) string {
		return strings.Replace(warning("warn", `"alarm `+message+`","alarm":"NOSPACE"`), ":30.", second, 1)
	}
	const repair = "etcdctl alarm disarm"
	for name, row := range map[string]struct{ lines, says, never string }{
		"a flag that is unknown": {"flag provided but not defined: -x\nUsage:\n\n  etcd [flags]\n", "invalid setting", "No later election"},
		"a cleared alarm":        {alarm(":30.", "raised") + alarm(":31.", "disarmed"), "reached its quota", repair},
		"an alarm that returns":  {alarm(":30.", "disarmed") + alarm(":31.", "raised"), repair, "No later election"},
		"two sides of one trouble": {
			warning("warn", `"slow fdatasync","took":"2s"`) + warning("warn", `"apply request took too long","took":"2s"`),
			"Check the disk", "requests that read many keys",
		},
	} {
		text := explain(t, read(t, []log{{"a.log", row.lines}}), logs.Options{})
		require.Contains(t, text, row.says, name)
		require.NotContains(t, text, row.never, name)
	}
}

func TestCausesAreListedInTheDocs(t *testing.T) {
	t.Parallel()
	const path, marker, ending = "../../docs/causes.md", "\n## ", "\n## Causes inferred from several lines\n"
	have, err := os.ReadFile(path)
	require.NoError(t, err)
	introduction, _, _ := strings.Cut(string(have), marker)
	var want strings.Builder
	want.WriteString(introduction)
	names := strings.NewReplacer("{member}", "*A*", "{peer}", "*B*", "{took}", "*T*", "{wait}", "*T*")
	for _, section := range []struct {
		rank  cause.Rank
		title string // may be followed by an introduction
	}{
		{cause.Fatal, "A member fails to start or exits"},
		{cause.Blocking, "Members cannot talk to each other, or writes are refused"},
		{cause.Degraded, "The cluster is slow or degraded"},
		{cause.Client, "Client requests or connections fail"},
		{cause.Symptom, "Symptoms\n\nA cause says why something went wrong. A symptom only shows what happened, so look for the reason in the other tables.\n" +
			"Despite its name, `snapshot-repeated` is reported even if only one transfer failed."},
	} {
		want.WriteString(marker + section.title + "\n\n| ID | What the report says | etcd versions |\n|---|---|---|\n")
		for _, row := range cause.Rows {
			if row.Rank == section.rank {
				fmt.Fprintf(&want, "| `%s` | %s | %s |\n", row.ID, names.Replace(row.Says), releasesOf(row))
			}
		}
	}
	_, rest, _ := strings.Cut(string(have), ending)
	want.WriteString(ending + rest)
	if flag.Lookup("rewrite").Value.String() == "true" { // package datadriven defines the flag
		require.NoError(t, os.WriteFile(path, []byte(want.String()), 0o644))
		return
	}
	require.Equal(t, want.String(), string(have), "run go test ./core/logs -run Causes -rewrite")
}

// releasesOf returns the range of releases that have one of a row's messages.
func releasesOf(row cause.Row) string {
	var all []string
	for _, m := range row.Messages {
		if m.Releases == "" {
			return "any"
		}
		all = append(all, strings.Split(m.Releases, "-")...)
	}
	return strings.Join(slices.Compact([]string{slices.Min(all), slices.Max(all)}), " to ")
}

func TestCausesInStackTraces(t *testing.T) {
	t.Parallel()
	const bolt, mvcc = "go.etcd.io/bbolt.(*Cursor).search ", "go.etcd.io/etcd/server/v3/mvcc."
	for name, row := range map[string]struct{ message, calls, want string }{
		"bbolt":           {"index out of range", "runtime.goPanicIndex " + bolt + mvcc + "NewStore", cause.DatabasePanic},
		"the restore":     {"bad key", "go.uber.org/zap.(*Logger).Panic " + mvcc + "(*keyIndex).put " + mvcc + "restoreIntoIndex.func1", cause.DatabasePanic},
		"a write":         {"bad key", mvcc + "(*keyIndex).put", "fatal-error"},
		"a callback":      {"bad key", mvcc + "hash.func1 " + bolt, "fatal-error"},
		"another program": {"bad key", bolt + "main.main", "fatal-error"},
		"no transaction":  {"nil pointer dereference", "go.etcd.io/bbolt.(*Tx).Bucket " + mvcc + "hash", "fatal-error"},
		"a bug":           {"tx closed", bolt, "fatal-error"},
		"a known phrase":  {"page 7 already freed", bolt, "database-damaged"},
	} {
		calls := strings.Fields(row.calls)
		trace := "panic: " + row.message + "\n\ngoroutine 1 [running]:\n" + strings.Join(calls, "(0x1)\n\t/go/a.go:1 +0x1\n") + "(0x1)\n\ngoroutine 2 [select]:\n" + mvcc + "restoreChunk()"
		const journal = "\nDec 18 16:05:30 host1 etcd[7]: "
		inJSON := warning("panic", fmt.Sprintf(`%q,"stacktrace":%q`, row.message, strings.Join(calls, "\n\texample.org/a.go:1\n")))
		for _, text := range []string{trace, strings.ReplaceAll("\n"+trace, "\n", journal), inJSON, inJSON + trace} {
			reports, err := read(t, []log{{"a.log", text}}).Explain(logs.Options{})
			require.NoError(t, err, name)
			require.Equal(t, []string{row.want}, reports[0].Causes, "%s: %s", name, text)
		}
	}
}

func TestRemediesNameLessObviousReasons(t *testing.T) {
	t.Parallel()
	for hint, line := range map[string]string{
		"unable to rename a directory that contains open files": `2026-03-01 10:00:00.000000 C | etcdserver: create wal error: rename /mnt/share/member/wal.tmp /mnt/share/member/wal: permission denied`,
		"NO_PROXY": `{"level":"warn","ts":"2026-03-01T10:00:00.000Z","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"rpc error: code = DeadlineExceeded desc = connection error: desc = \"transport: Error while dialing: failed to do connect handshake, response: HTTP/1.1 403 Forbidden\""}`,
	} {
		require.Contains(t, explain(t, read(t, []log{{"a.log", line}}), logs.Options{}), hint)
	}
}
