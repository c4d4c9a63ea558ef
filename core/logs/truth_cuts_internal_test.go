package logs

import (
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/tools/suite"
)

var (
	cutsFlag = flag.Int("cuts", 20, "the number of cuts of each cluster's logs in TestCutLogsSayNothingFalse")
	showFlag = flag.Bool("show-cuts", false, "print the report about each cut")
)

// People bring a part of their logs. The report may then say less, but nothing that contradicts the truth.
func TestCutLogsSayNothingFalse(t *testing.T) {
	t.Parallel()
	cuts := *cutsFlag
	if !suite.IsFull() {
		cuts /= 4
	}
	for i, tr := range readTruths(t) {
		t.Run(tr.folder, func(t *testing.T) {
			t.Parallel()
			generator := cutsOf(tr)
			for seed := range cuts {
				tr.check(t, generator.Example(seed*100+i))
			}
		})
	}
}

// A rule that matches no sentence checks nothing, as happens when the sentence is reworded.
func TestWholeLogsSayNothingFalse(t *testing.T) {
	t.Parallel()
	used := map[string]bool{}
	for _, tr := range readTruths(t) {
		whole := cut{tr.logs, "all logs", forever}
		for _, c := range append(tr.eachMemberAlone(), whole) {
			for _, pattern := range tr.check(t, c) {
				used[pattern] = true
			}
		}
	}
	for _, rule := range sentenceRules {
		require.True(t, used[rule.pattern] || rule.rare, "no report has the sentence %q", rule.pattern)
	}
}

// Starts, planned restarts, maintenance and a shutdown are no reason to worry.
func TestHealthyClustersStayQuiet(t *testing.T) {
	t.Parallel()
	for _, tr := range readTruths(t) {
		if !strings.HasPrefix(tr.folder, "healthy") {
			continue
		}
		for _, c := range append(tr.eachMemberAlone(), cut{tr.logs, "all logs", forever}) {
			all, err := c.read(t).Explain(Options{})
			require.NoError(t, err)
			require.Len(t, all, 1)
			report := all[0]
			about := fmt.Sprintf("%s, %s:\n%s", tr.folder, c.what, report)
			require.Empty(t, report.Causes, about)
			require.Empty(t, report.Unexplained, about)
			for _, advice := range report.Next {
				require.Regexp(t, "^(Next time, transfer leadership|[^.]* started with no data, so check that this was intended|Protect the data|If the stop was not planned)", advice.Text, about)
			}
			for _, claim := range report.Summary {
				require.NotEqual(t, recording.Risk, claim.Status, about)
			}
		}
	}
}

// trueLog is a log whose lines are known well enough to cut it.
type trueLog struct {
	name  string
	lines []trueLine
}

type trueLine struct {
	text          string
	at            record.Time
	warning, raft bool
}

var (
	lineTime    = regexp.MustCompile(`^.{0,60}?[T ](\d\d:\d\d:\d\d(\.\d+)?)`)
	lineInfo    = regexp.MustCompile(`^\{"level":"info"|^\S+\tinfo\t|^\S+ \S+ (INFO:|[IN] \|)`)
	raftMarkers = []string{`"logger":"raft"`, `"caller":"raft/`, "\traft\t", " INFO: ", " WARN: "}
)

func readTrueLogs(t *testing.T, folder string) (all []trueLog) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("testdata", folder, "*.log.gz"))
	require.NoError(t, err)
	require.NotEmpty(t, names, folder)
	for _, name := range names {
		packed, err := os.ReadFile(name)
		require.NoError(t, err)
		from, err := gzip.NewReader(strings.NewReader(string(packed)))
		require.NoError(t, err)
		text, err := io.ReadAll(from)
		require.NoError(t, err)
		l, at := trueLog{name: strings.TrimSuffix(filepath.Base(name), ".gz")}, record.Time(0)
		for line := range strings.Lines(string(text)) {
			head := line[:min(len(line), 100)]
			if m := lineTime.FindStringSubmatch(head); m != nil {
				at = max(at, clockTime(m[1]))
			}
			raft := slices.ContainsFunc(raftMarkers, func(marker string) bool { return strings.Contains(head, marker) })
			l.lines = append(l.lines, trueLine{line, at, !lineInfo.MatchString(head), raft})
		}
		all = append(all, l)
	}
	return all
}

// cut is a part of a cluster's logs.
type cut struct {
	logs  []trueLog
	what  string
	reach record.Time // see oracle.reach
}

func (tr *truth) eachMemberAlone() (all []cut) {
	for _, l := range tr.logs {
		all = append(all, cut{[]trueLog{l}, l.name, forever})
	}
	return all
}

// cutsOf generates cuts as people make them: of some logs they take a period or some lines, and then they filter these.
func cutsOf(tr *truth) *rapid.Generator[cut] {
	return rapid.Custom(func(t *rapid.T) cut {
		// rapid prefers small numbers, which would put most cuts near the start.
		below := func(n int) int {
			return int((rapid.Uint64().Draw(t, "high")*31 + rapid.Uint64().Draw(t, "low") + 1) * 0x9e3779b97f4a7c15 >> 33 % uint64(n))
		}
		moment := func() record.Time {
			lines := tr.logs[below(len(tr.logs))].lines
			return lines[below(len(lines))].at + record.Time(below(2)*below(3000))*record.Millisecond
		}
		from, to := moment(), moment()
		from, to = min(from, to), max(from, to)
		chosen := []int{1 << below(len(tr.logs)), 1 + below(1<<len(tr.logs)-1), -1}[below(3)]
		extent := []string{"all", "since", "until", "period", "head", "tail", "window", "window"}[below(8)]
		filter := []string{"all", "all", "all", "warnings", "no raft", "raft"}[below(6)]
		c := cut{what: filter + " lines of", reach: forever}
		for i, l := range tr.logs {
			first, last := 0, len(l.lines)
			index := func(at record.Time) int {
				i, _ := slices.BinarySearchFunc(l.lines, at, func(line trueLine, at record.Time) int { return int(line.at - at) })
				return i
			}
			switch a, b := below(last+1), below(last+1); extent {
			case "since":
				first = index(from)
			case "until":
				last = index(to)
			case "period":
				first, last = index(from), index(to)
			case "head":
				last = max(a, b)
			case "tail":
				first = a
			case "window":
				first, last = min(a, b), max(a, b)
			}
			if last < len(l.lines) && chosen&(1<<i) != 0 {
				c.reach = min(c.reach, l.lines[last].at)
			}
			l.lines = slices.DeleteFunc(slices.Clone(l.lines[first:last]), func(line trueLine) bool {
				return filter == "warnings" && !line.warning || filter == "no raft" && line.raft || filter == "raft" && !line.raft
			})
			if chosen&(1<<i) != 0 && len(l.lines) > 0 {
				c.logs, c.what = append(c.logs, l), fmt.Sprintf("%s %s:%d-%d", c.what, l.name, first+1, last)
			}
		}
		return c
	})
}

// read returns a reader that has read a cut.
func (c cut) read(t *testing.T) *Reader {
	t.Helper()
	r := NewReader()
	for _, l := range c.logs {
		var text strings.Builder
		for _, line := range l.lines {
			text.WriteString(line.text)
		}
		require.NoError(t, r.Read(l.name, strings.NewReader(text.String())))
	}
	return r
}

// check compares what is said about a cut with the truth. It returns the patterns of the rules that applied.
func (tr *truth) check(t *testing.T, c cut) (used []string) {
	t.Helper()
	r := c.read(t)
	for _, d := range r.analyse() {
		v, _ := wording.NewVoice(d, false)
		o := &oracle{truth: tr, an: v, reach: c.reach, report: r.report(d, Options{})}
		o.checkAnalysis()
		used = append(used, o.checkSentences()...)
		if *showFlag {
			t.Logf("%s\n%s", c.what, o.report)
		}
		if len(o.lies) > 0 {
			t.Errorf("%s\nfalse: %s\n\n%s", c.what, strings.Join(o.lies, "\nfalse: "), o.report)
		}
	}
	return used
}
