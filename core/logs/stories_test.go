package logs_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// Each file in testdata/stories holds short made-up logs for cases that the real ones lack. The commands are:
//
//	opening   sets the lines with which the following logs begin
//	logs      reads lines (see storyLogs), and prints the report
//	summary   is like logs, but prints only the summary
//	advice    is like logs, but prints only the causes and the steps (see adviceOf)
//	script    plays the script for the last logs, and prints it
//	timeline  prints the recording of the last logs
func TestStories(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/stories", func(t *testing.T, path string) {
		var opening string
		var r *logs.Reader
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			o := logs.Options{Anonymous: d.HasArg("anonymous")}
			text := ""
			switch d.Cmd {
			case "opening":
				opening = d.Input + "\n"
			case "logs", "summary":
				r = read(t, storyLogs(t, opening+d.Input))
				text = explain(t, r, o)
				if d.Cmd == "summary" {
					text = summaryOf(t, r, o)
				}
			case "advice":
				r = read(t, storyLogs(t, opening+d.Input))
				text = adviceOf(t, r, o, d.HasArg("full"))
			case "script":
				var term uint64
				d.MaybeScanArgs(t, "term", &term)
				var err error
				if text, err = r.Script(term, o); err != nil {
					return err.Error()
				}
				play(t, text)
			case "timeline":
				text = timeline(r.Recordings(o)[0])
			default:
				t.Fatalf("unknown command %s", d.Cmd)
			}
			return strings.ReplaceAll(text, "\n\n", "\n")
		})
	})
}

// adviceOf returns the causes of each report, and its steps. Unless full is set, it has only the first sentence of a step.
func adviceOf(t *testing.T, r *logs.Reader, o logs.Options, full bool) string {
	t.Helper()
	reports, err := r.Explain(o)
	require.NoError(t, err)
	requireCopyBeforeStart(t, reports...)
	var b strings.Builder
	for _, report := range reports {
		fmt.Fprintln(&b, "causes:", report.Causes)
		if report.Replaced {
			b.WriteString("replaced\n")
		}
		for _, step := range report.Next {
			text := step.Text
			if first, _, hasMore := strings.Cut(text, ". "); hasMore && !full {
				text = first + "."
			}
			if step.Destructive {
				text = "(destructive) " + text
			}
			fmt.Fprintln(&b, "-", text)
		}
	}
	return b.String()
}

var memberName = regexp.MustCompile(`\bS\d\b`)

// withIDs replaces S1 with the id 1111111111111111, and so on. raft writes the ids in a membership as decimals.
func withIDs(message string) string {
	replace := func(text, format string) string {
		return memberName.ReplaceAllStringFunc(text, func(name string) string {
			return fmt.Sprintf(format, uint64(name[1]-'0')*0x1111111111111111)
		})
	}
	before, members, has := strings.Cut(message, "voters=")
	if has {
		return replace(before, "%x") + "voters=" + replace(members, "%d")
	}
	return replace(message, "%x")
}

// storyLogs expands lines such as "S1 1m2.5s S1 became leader at term 2" into one log for each member. A line
// has its writer, the time after noon, and a message of etcd with names for the ids. The message may
// begin with a level ("W | "). If it begins with a quote, it is the rest of a JSON record.
func storyLogs(t *testing.T, story string) (all []log) {
	t.Helper()
	noon := time.Date(2026, time.March, 14, 12, 0, 0, 0, time.UTC)
	for line := range strings.Lines(strings.TrimSpace(story)) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		since, err := time.ParseDuration(words[1])
		require.NoError(t, err)
		at, message := noon.Add(since), withIDs(words[2])
		level, rest, hasLevel := strings.Cut(message, " | ")
		if !hasLevel {
			level, rest = "I", message
		}
		text := fmt.Sprintf("%s %s | etcdserver: %s\n", at.Format("2006-01-02 15:04:05.000000"), level, rest)
		if strings.HasPrefix(rest, `"`) {
			level = map[string]string{"I": "info", "W": "warn"}[level]
			text = fmt.Sprintf(`{"level":%q,"ts":%q,"msg":%s}`+"\n", level, at.Format("2006-01-02T15:04:05.000000Z"), rest)
		}
		i := slices.IndexFunc(all, func(l log) bool { return l.name == words[0] })
		if i < 0 {
			i, all = len(all), append(all, log{name: words[0]})
		}
		all[i].text += text
	}
	return all
}

// timeline prints each moment with all that it says about its node, and then the vote requests.
func timeline(r *recording.Recording) string {
	var b strings.Builder
	for i, m := range r.Moments {
		fmt.Fprintf(&b, "%d. %s (%v) %s %v\n     %s\n", i, m.Clock, m.At, m.Sentence, m.Lines, describeMoment(m))
	}
	for _, q := range r.Requests {
		fmt.Fprintf(&b, "%+v\n", q)
	}
	return b.String()
}

func describeMoment(m recording.Moment) string {
	s, words := m.State, []string{m.Mark.Node.String()}
	add := func(known bool, format string, args ...any) {
		if known {
			words = append(words, fmt.Sprintf(format, args...))
		}
	}
	add(!s.Up, "down")
	add(s.Why != "", "%q", s.Why)
	add(s.Paused, "paused")
	add(s.DiskHangs, "disk-hangs")
	add(s.KnowsRole, "%v", s.Role)
	add(s.Term != 0, "term=%d", s.Term)
	add(s.KnowsVote, "vote=%d", s.Vote)
	add(s.KnowsLeader, "leader=%d", s.Leader)
	add(s.Last != core.LogID{}, "last=%v", s.Last)
	add(s.Needed != 0, "needs=%d", s.Needed)
	add(s.Granted != 0, "granted=%d", slices.Collect(s.Granted.All()))
	add(s.Refused != 0, "refused=%d", slices.Collect(s.Refused.All()))
	add(s.Voters != 0, "voters=%d", slices.Collect(s.Voters.All()))
	add(s.Learners != 0, "learners=%d", slices.Collect(s.Learners.All()))
	has := m.Mark.Milestones.Has
	add(has(history.RoleChanged), "+role")
	add(has(history.TermChanged), "+term")
	add(has(history.BecameLeader), "+won")
	add(has(history.ElectionLost), "+lost")
	add(has(history.Crashed), "+crashed")
	add(has(history.Restarted), "+restarted")
	add(has(history.ConfigurationChanged), "+members")
	return strings.Join(words, " ")
}
