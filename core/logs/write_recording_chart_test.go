package logs_test

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// chartOf returns the chart of the first cluster in some logs, after it has passed through the page's decoder.
func chartOf(t *testing.T, texts ...string) recording.Chart {
	t.Helper()
	var sources []logs.Source
	for _, text := range texts {
		sources = append(sources, logs.Source{Name: "etcd.log", Open: func() (io.Reader, error) { return strings.NewReader(text), nil }})
	}
	accounts, err := logs.Accounts(sources)
	require.NoError(t, err)
	accounts, err = recording.Decode(recording.Encode(accounts))
	require.NoError(t, err)
	c := accounts[0].Chart
	for _, s := range c.Shapes {
		require.True(t, c.From <= s.From && s.From <= s.To && s.To <= c.To, "%+v is outside the chart", s)
	}
	return c
}

func chartOfSample(t *testing.T, folder string) recording.Chart {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("testdata", folder, "*.gz"))
	require.NoError(t, err)
	var texts []string
	for _, name := range names {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		texts = append(texts, string(content))
	}
	return chartOf(t, texts...)
}

func shapesOf(c recording.Chart, kind recording.ShapeKind) (shapes []recording.Shape) {
	for _, s := range c.Shapes {
		if s.Kind == kind {
			shapes = append(shapes, s)
		}
	}
	return shapes
}

func TestChartOfASlowDisk(t *testing.T) {
	t.Parallel()
	c := chartOfSample(t, "slow-disk")
	require.Equal(t, []string{"etcd-1", "etcd-2", "etcd-3", "Failed requests"}, c.Rows)
	led, gaps, slow := shapesOf(c, recording.Leadership), shapesOf(c, recording.NoLeader), shapesOf(c, recording.SlowWrite)
	require.Equal(t, []int{2, 1, 14, 4}, []int{len(led), len(gaps), len(slow), len(shapesOf(c, recording.Failure))})
	require.Equal(t, []core.Time{led[0].To, led[1].From}, []core.Time{gaps[0].From, gaps[0].To})
	require.Equal(t, gaps[0].From, slow[0].From)
	require.InDelta(t, 1301, int((slow[0].To-slow[0].From)/core.Millisecond), 1)
	require.Equal(t, []string{"16:08:15"}, shapesOf(c, recording.Tick)[0].Labels)
}

func TestNobodyLeadsInAChartWhileDown(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"leader-killed", "two-of-three-down", "restarted-too-fast"} {
		c := chartOfSample(t, folder)
		require.NotEmpty(t, shapesOf(c, recording.Absence), folder)
		for _, away := range shapesOf(c, recording.Absence) {
			for _, led := range shapesOf(c, recording.Leadership) {
				require.False(t, led.Row == away.Row && led.From < away.To && away.From < led.To, "%s: %s and %s", folder, led.Title, away.Title)
			}
		}
	}
}

// slowWrites returns the log of a leader with a slow write in each of some minutes.
func slowWrites(minutes int) string {
	var log strings.Builder
	log.WriteString(`{"level":"info","ts":"2026-03-01T23:59:00Z","msg":"aaaaaaaaaaaaaaa1 became leader at term 2"}` + "\n")
	for i := range minutes {
		fmt.Fprintf(&log, `{"level":"warn","ts":"2026-03-%02dT%02d:%02d:00Z","msg":"slow fdatasync","took":"1.5s"}`+"\n", 2+i/(24*60), i/60%24, i%60)
	}
	return log.String()
}

func TestChartOfDaysStaysSmall(t *testing.T) {
	t.Parallel()
	c := chartOf(t, slowWrites(3000))
	require.Less(t, len(c.Shapes), 250)
	var labels []string
	for _, s := range c.Shapes {
		labels = append(labels, s.Labels...)
	}
	require.Subset(t, labels, []string{"3000 slow disk writes, up to 1.5 s", "3 Mar 12:00"})
}

func TestOneLineMakesNoChart(t *testing.T) {
	t.Parallel()
	require.Zero(t, chartOf(t, `{"level":"warn","ts":"2026-03-02T10:00:00Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"1.5s"}`))
}
