package logs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/tools/suite"
)

// The tests cut each log after each of its first lines, with which a process starts, and at some other places.
const (
	startLines = 12
	otherCuts  = 12
)

// A log that was cut into several files is still the log of one process.
func TestARotatedLogGivesTheSameReport(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{
		"healthy-start", "leader-killed", "leader-paused", "cut-off-no-prevote", "cut-off-no-prevote-3.6", "cut-off-prevote",
		"two-of-three-down", "member-replaced", "restarted-too-fast", "slow-disk",
	} {
		if !suite.IsFull() && folder != "leader-killed" && folder != "restarted-too-fast" {
			continue
		}
		t.Run(folder, func(t *testing.T) {
			t.Parallel()
			all := plain(t, sample(t, folder+"/*"))
			want := places.ReplaceAllString(explain(t, read(t, all), logs.Options{}), "")
			for i, whole := range all {
				lines := strings.SplitAfter(strings.TrimSuffix(whole.text, "\n"), "\n")
				for cut := 1; cut < len(lines); cut++ {
					if cut > startLines && cut%(1+len(lines)/otherCuts) > 0 {
						continue
					}
					rotated := slices.Clone(all)
					rotated[i].text = strings.Join(lines[cut:], "") // a shell names the newer file first
					rotated = slices.Insert(rotated, i+1, log{whole.name + ".1", strings.Join(lines[:cut], "")})
					got := places.ReplaceAllString(explain(t, read(t, rotated), logs.Options{}), "")
					got = strings.ReplaceAll(got, ".log.1 is `", ".log is `") // A quotation names the part that it is from.
					require.Equal(t, want, got, fmt.Sprintf("%s, cut after line %d", whole.name, cut))
				}
			}
		})
	}
}

// The newest part has no id of a member, so only its name says who wrote it.
func TestTheNamesOfARotatedLog(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "slow-disk/*"))
	want := places.ReplaceAllString(explain(t, read(t, all), logs.Options{}), "")
	lines := strings.SplitAfter(all[0].text, "\n")
	for _, older := range []string{
		"etcd-1.log.1", "etcd-1.log.12.gz", "etcd-1.log.1 (2)", "etcd-1.log-20261218", "etcd-1.log.20261218-160826.gz", "etcd-1-2026-12-18T16-08-26.000.log",
	} {
		rotated := append([]log{{"etcd-1.log", strings.Join(lines[100:], "")}, {older, strings.Join(lines[:100], "")}}, all[1:]...)
		require.Equal(t, want, places.ReplaceAllString(explain(t, read(t, rotated), logs.Options{}), ""), older)
	}
}

// The part of the log in which etcd-2 starts again is missing, but its host refused connections before that.
func TestOthersShowAStopBetweenTwoLogs(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	lines := strings.SplitAfter(all[1].text, "\n")
	again := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "newRaft") && strings.Contains(line, "term: 2") })
	stop := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, `"ts":"2026-12-18T16:06:2`) })
	all[1].text = strings.Join(lines[:stop], "")
	all = append(all, log{"etcd-2-now.log", strings.Join(lines[again+1:], "")})
	text := explain(t, read(t, all), logs.Options{})
	require.Contains(t, text, "etcd-2, the leader of term 2, stopped suddenly at 16:06:15.340")
	require.Contains(t, text, "etcd-2 was down for 9.1 s")
}

// Kubernetes deletes the oldest parts of a log. What is left of etcd-2's ends while it leads, and begins again when it hears of the next leader.
func TestALeaderHearsLateThatItWasReplaced(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/etcd-2*"))
	lines := strings.SplitAfter(all[0].text, "\n")
	again := slices.IndexFunc(lines, func(line string) bool {
		return strings.Contains(line, "received a MsgHeartbeat message with higher term")
	})
	stop := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, `"ts":"2026-12-18T16:06:2`) })
	text := explain(t, read(t, []log{{"0.log", strings.Join(lines[:stop], "")}, {"1.log", strings.Join(lines[again:], "")}}), logs.Options{})
	require.NotContains(t, text, "0 ms")
	require.Contains(t, text, "etcd-1 replaced etcd-2 as the leader, but these logs do not show why, or how long the cluster was without a leader.")
	require.Contains(t, text, "**16:06:24.450 etcd-1 became the leader in a new term.**")
	require.Contains(t, text, "- Add the logs of etcd-1 and etcd-3 for the same time period")
}

// kubectl logs --tail can begin while a process starts and repeats old changes of the membership.
func TestALogThatBeginsDuringAStart(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/etcd-2*"))
	lines := strings.SplitAfter(all[0].text, "\n")
	again := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "newRaft") && strings.Contains(line, "term: 2") })
	published := slices.IndexFunc(lines[again:], func(line string) bool { return strings.Contains(line, "published local member") })
	for first := again; first <= again+published; first++ {
		text := explain(t, read(t, []log{{"etcd-2.log", strings.Join(lines[first:], "")}}), logs.Options{})
		require.NotContains(t, text, "was added", "from line %d on", first+1)
	}
}

// People search a log for the lines of raft. The first of them come before the one that says that a process started.
func TestOnlyTheLinesOfRaft(t *testing.T) {
	t.Parallel()
	for folder, says := range map[string]string{
		"healthy-start": "S3 became the leader at 16:04:54.373",
		"leader-killed": "S2, the leader of term 2, stopped between 16:06:08.262 and 16:06:24.409",
	} {
		all := plain(t, sample(t, folder+"/*"))
		for i := range all {
			lines := slices.DeleteFunc(strings.SplitAfter(all[i].text, "\n"), func(line string) bool { return !strings.Contains(line, `"logger":"raft"`) })
			all[i].text = strings.Join(lines, "")
		}
		text := explain(t, read(t, all), logs.Options{})
		require.Contains(t, text, says)
		require.Equal(t, strings.Count(says, "stopped between"), strings.Count(text, "stopped between"))
	}
}

// Two members wrote one file without their names, and their clocks differ. Time jumps back all the time.
func TestAMixtureWithClocksThatDisagree(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/etcd-[13]*"))
	lines := strings.SplitAfter(all[0].text+all[1].text, "\n")
	at := func(line string) string {
		_, after, _ := strings.Cut(line, `"ts":"`)
		return after[:min(len(after), 26)]
	}
	slices.SortStableFunc(lines, func(a, b string) int { return strings.Compare(at(a), at(b)) })
	for i, line := range lines {
		if strings.Contains(all[1].text, line) && line != "" {
			lines[i] = each(func(line string, at time.Time) string {
				return strings.Replace(line, at.Format("15:04:05.000000Z"), at.Add(3*time.Second).Format("15:04:05.000000Z"), 1)
			})(line)
		}
	}
	text := explain(t, read(t, []log{{"all.log", strings.Join(lines, "")}}), logs.Options{})
	require.Contains(t, text, "The leader, etcd-2, stopped, so")
	require.Contains(t, text, "The clock of etcd-3 is 3.0 s ahead of the other members' clocks")
	require.NotContains(t, text, "etcd-1 stopped")
	require.NotContains(t, text, "etcd-3 stopped")
}
