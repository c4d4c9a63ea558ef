package logs_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/internal/cause"
)

var (
	callsStartSafe = regexp.MustCompile(`(?i)(only needs|needs only) (a|the) (re)?start|catches up by itself|loses nothing|nothing else is necessary|no acknowledged write is lost`)
	startsMember   = regexp.MustCompile(`(?i)(^|[.,:] |and |then )((re)?start|bring|go back to (3|the previous)|make sure that the other members are running|check that etcd is running on)\b`)
	// These forbid a start, are about clients or about future maintenance, or start a member without its old data, which is kept.
	risksNoData = regexp.MustCompile("(?i)restart the clients|Restart members one at a time|" +
		"start [^,]* with the settings that this command prints|start it with a new data directory|Keep the old directory, and start")
	copiesData = regexp.MustCompile("Before you start any member, check that its volume is mounted, and copy its data directory|Copy the data directory|^Make a backup first.*(`cp |copy `)")
)

// requireCopyBeforeStart checks that no report calls a start safe, or advises one without a copy of the data. The functions that make
// reports for the other tests call it.
func requireCopyBeforeStart(t testing.TB, reports ...*logs.Report) {
	t.Helper()
	for _, r := range reports {
		require.NotRegexp(t, callsStartSafe, r.String())
		hasCopied, hasBroughtBack := false, false
		for _, a := range r.Next {
			assert.False(t, hasBroughtBack && strings.Contains(a.Text, "started with no data, so check that this was intended"), "a warning after the start: %s", a.Text)
			hasBroughtBack = hasBroughtBack || strings.HasPrefix(a.Text, "Bring back")
			hasCopied = hasCopied || copiesData.MatchString(a.Text)
			starts := startsMember.MatchString(risksNoData.ReplaceAllString(a.Text, ""))
			assert.False(t, starts && !hasCopied, "a start without a copy: %s", a.Text)
		}
	}
}

func TestNoCauseAdvisesAStartWithoutACopy(t *testing.T) {
	t.Parallel()
	for _, row := range cause.Rows {
		var forEtcd, forOthers logs.Report
		for _, step := range row.Remedy {
			forEtcd.Next = append(forEtcd.Next, logs.Advice{Text: step.Text})
			forOthers.Next = append(forOthers.Next, logs.Advice{Text: step.General})
		}
		requireCopyBeforeStart(t, &forEtcd, &forOthers)
	}
}

// When kv-a was started, the leader's snapshot replaced the only copy of 20 acknowledged keys.
func TestTheOnlyCopyOfAWriteIsCopiedBeforeAStart(t *testing.T) {
	t.Parallel()
	report := explain(t, read(t, sample(t, "recoveries/start-overwrites-only-copy-3.5/*")), logs.Options{})
	require.Regexp(t, "Bring back kv-a. But first find out .* Before you start any member, check that its volume is mounted, and copy its data directory", report)
}

func TestAnEmptyStartIsQuestionedBeforeAMemberIsBroughtBack(t *testing.T) {
	t.Parallel()
	report := explain(t, read(t, sample(t, "recoveries/empty-start-then-bring-back-3.4/*")), logs.Options{})
	require.Regexp(t, "What to do now\n\n- m2 started with no data, so check that this was intended.*don't start any member.*Recovering a cluster.*\n- Bring back m1", report)
	require.Contains(t, report, "Equal hashes don't prove that no write was lost")
}

func TestARestartDoesNotHideAnEmptyStart(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "recoveries/empty-start-then-bring-back-3.4/*"))
	all[0].text += `{"level":"info","ts":"2026-12-31T10:28:04.592Z","caller":"raft/raft.go:383",` +
		`"msg":"newRaft d9b97a948317696f [peers: [], term: 3, commit: 7000, applied: 0, lastindex: 7000, lastterm: 3]"}` + "\n"
	report := explain(t, read(t, all), logs.Options{})
	require.Contains(t, report, "m2 was in term 3 when it last started")
	require.Contains(t, report, "What to do now\n\n- m2 started with no data, so check that this was intended")
}

// tornAfterFounding is the log of a single member. Its second start fails before raft runs, so the founding counts as its last start.
const tornAfterFounding = `{"level":"info","ts":"2026-03-01T10:00:00.000Z","msg":"starting an etcd server","etcd-version":"3.5.5","member-initialized":false,"name":"etcd-1","data-dir":"/var/lib/etcd","initial-cluster":"etcd-1=http://127.0.0.1:2380","initial-cluster-state":"new"}
{"level":"info","ts":"2026-03-01T10:00:00.100Z","msg":"starting local member","local-member-id":"a1a1a1a1a1a1a1a1","cluster-id":"c1c1c1c1c1c1c1c1"}
{"level":"info","ts":"2026-03-01T10:00:00.110Z","msg":"newRaft a1a1a1a1a1a1a1a1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]","logger":"raft"}
{"level":"info","ts":"2026-03-01T10:00:00.120Z","msg":"a1a1a1a1a1a1a1a1 switched to configuration voters=(11646767826930344353)","logger":"raft"}
{"level":"info","ts":"2026-03-01T10:00:01.000Z","msg":"a1a1a1a1a1a1a1a1 became leader at term 2","logger":"raft"}
{"level":"info","ts":"2026-03-01T10:00:01.100Z","msg":"ready to serve client requests"}
{"level":"info","ts":"2026-04-01T09:00:00.000Z","msg":"server has been already initialized","data-dir":"/var/lib/etcd","dir-type":"member"}
{"level":"info","ts":"2026-04-01T09:00:00.010Z","msg":"starting an etcd server","etcd-version":"3.5.5","member-initialized":true,"name":"etcd-1","data-dir":"/var/lib/etcd","initial-cluster":"","initial-cluster-state":"new"}
{"level":"fatal","ts":"2026-04-01T09:00:00.200Z","msg":"discovery failed","error":"wal: max entry size limit exceeded, recBytes: 512, fileSize(4130) - offset(4096) - padBytes(0) = entryLimit(34)"}
`

func TestTheRemedyComesFirstOnlyInAClusterOfOne(t *testing.T) {
	t.Parallel()
	const voters, question = "switched to configuration voters=(11646767826930344353)", "etcd-1 started with no data, so check that this was intended"
	for name, row := range map[string]struct{ voters, want string }{
		"one voter":      {voters, "Start etcd-1 with the latest patch version(?s:.*)\n- " + question},
		"two voters":     {"switched to configuration voters=(11646767826930344353 12876550765177647794)", question},
		"unknown voters": {"became follower at term 1", question},
	} {
		text := strings.Replace(tornAfterFounding, voters, row.voters, 1)
		report := explain(t, read(t, []log{{"a.log", text}}), logs.Options{})
		assert.Regexp(t, "What to do now\n\n- "+row.want, report, name)
		assert.Contains(t, report, cause.Caution, name)
	}
}
