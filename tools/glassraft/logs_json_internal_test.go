package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/tools/glassraft/internal/cli"
)

// Scripts depend on this format. Its golden file may gain fields, but must keep all that it has.
func TestLogsJSONKeepsItsFormat(t *testing.T) {
	t.Parallel()
	lines := []logs.Line{{File: "a.log", Number: 7}}
	full := &logs.Report{
		Date:   "2 March 2026, UTC",
		Causes: []string{"wal-damaged"},
		Summary: []logs.Claim{
			{Text: "a cannot start: `<error>`.", Lines: lines}, {Text: "b leads.", Status: recording.Working}, {Text: "a is down.", Status: recording.Risk},
		},
		Next: []logs.Advice{{Text: "Make a backup.", Link: "https://etcd.io/docs/", Lesson: "lesson.prevote"}, {Text: "Replace a.", Destructive: true}},
		Incidents: []logs.Incident{
			{When: "10:00:02.500", Title: "a stopped", Claims: []logs.Claim{{Text: "It probably lost power.", Guess: true, Lines: lines}}},
			{Title: "a started"},
		},
		Seen:        []logs.Claim{{Text: "a last started empty."}},
		Omitted:     2,
		Unexplained: []logs.Claim{{Text: "One warning"}},
		Leaders:     []logs.Claim{{Text: "Term 2: b"}},
		Harmless:    []logs.Claim{{Text: "A late heartbeat"}},
		Unknown:     []logs.Claim{{Text: "Why a stopped"}},
		Roster:      []logs.Member{{Name: "a", ID: "a1", HasLog: true}, {Name: "b", ID: "b2"}},
	}
	var out strings.Builder
	require.NoError(t, writeJSONReports(&out, []*logs.Report{full, {Replaced: true}}))
	want, err := os.ReadFile("testdata/logs-version1.json")
	require.NoError(t, err)
	require.Equal(t, string(want), out.String())
}

func TestLogsJSONHasWhatTheTextSays(t *testing.T) {
	t.Parallel()
	const folder = "../../core/logs/testdata/troubles/wal-damaged-3.4"
	explain := func(args ...string) string {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusOK, program.Run(t.Context(), append([]string{"logs"}, args...), &out, &errs), errs.String())
		return out.String()
	}
	var got jsonReports
	require.NoError(t, json.Unmarshal([]byte(explain("-json", folder)), &got))
	report := got.Clusters[0]
	require.Contains(t, report.Causes, "wal-damaged")
	require.Contains(t, explain(folder), report.Verdict)
	require.NotEmpty(t, report.Advice)
	require.NotEmpty(t, report.Summary[0].Lines)
	require.Equal(t, "etcd-1", report.Members[0].Name)

	anonymous := explain("-json", "-anonymous", folder)
	require.Contains(t, anonymous, `"wal-damaged"`)
	for _, secret := range []string{"etcd-1", "testdata", report.Members[0].ID} {
		require.NotContains(t, anonymous, secret)
	}
}
