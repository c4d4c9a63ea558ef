package logs_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// log is a file with a log.
type log struct {
	name, text string
}

// sample returns the logs in a folder of testdata whose names match a pattern.
func sample(t testing.TB, pattern string) []log {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("testdata", pattern))
	require.NoError(t, err)
	require.NotEmpty(t, names, pattern)
	var all []log
	for _, name := range names {
		if filepath.Ext(name) == ".md" {
			continue
		}
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		all = append(all, log{strings.TrimSuffix(name, ".gz"), string(content)})
	}
	return all
}

// plain unpacks logs.
func plain(t testing.TB, all []log) []log {
	t.Helper()
	for i := range all {
		from, err := gzip.NewReader(strings.NewReader(all[i].text))
		require.NoError(t, err)
		text, err := io.ReadAll(from)
		require.NoError(t, err)
		all[i].text = string(text)
	}
	return all
}

// until cuts off logs in JSON at a time of day: "16:07:20".
func until(t testing.TB, all []log, clock string) []log {
	t.Helper()
	all = plain(t, all)
	for i := range all {
		text := ""
		for line := range strings.Lines(all[i].text) {
			if _, at, _ := strings.Cut(line, `"ts":"2026-12-18T`); at < clock {
				text += line
			}
		}
		all[i].text = text
	}
	return all
}

func read(t testing.TB, all []log) *logs.Reader {
	t.Helper()
	r := logs.NewReader()
	for _, l := range all {
		require.NoError(t, r.Read(l.name, strings.NewReader(l.text)))
	}
	return r
}

// explain returns the reports as one text.
func explain(t testing.TB, r *logs.Reader, o logs.Options) string {
	t.Helper()
	reports, err := r.Explain(o)
	if err != nil {
		return err.Error() + "\n"
	}
	var b bytes.Buffer
	for _, report := range reports {
		requireCopyBeforeStart(t, report)
		b.WriteString(report.String())
	}
	return b.String()
}

// summaryOf returns the summary of the first report, with a sentence on each line.
func summaryOf(t testing.TB, r *logs.Reader, o logs.Options) (text string) {
	t.Helper()
	reports, err := r.Explain(o)
	if err != nil {
		return err.Error() + "\n"
	}
	requireCopyBeforeStart(t, reports...)
	for _, c := range reports[0].Summary {
		text += c.Text + "\n"
	}
	return text
}

var seenSection = regexp.MustCompile(`\n## What was seen\n\n(- .*\n)+`)

// withoutSeen returns a report without the section that names its files and quotes them as they are.
func withoutSeen(report string) string { return seenSection.ReplaceAllString(report, "") }
