package logs_test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// A folder may have many logs that the user is not allowed to read.
func TestMissingNamesOnlyTheFirstLogs(t *testing.T) {
	t.Parallel()
	r := logs.NewReader()
	require.Empty(t, r.Missing(logs.Options{}))
	for i := range 12 {
		r.ReadAll([]logs.Source{{Open: func() (io.Reader, error) { return nil, fmt.Errorf("open %d.log: permission denied", i+1) }}})
	}
	missing := r.Missing(logs.Options{})
	require.Len(t, missing, 11)
	require.Contains(t, missing[9].Text, "open 10.log: permission denied")
	require.Equal(t, "The same happened with 2 other logs.", missing[10].Text)
	require.Equal(t, []logs.Claim{{Text: "Part of 12 logs could not be read, and is missing from this report."}}, r.Missing(logs.Options{Anonymous: true}))
}

func TestReportSaysWhichLogsAreMissing(t *testing.T) {
	t.Parallel()
	r := read(t, sample(t, "leader-killed/*"))
	r.ReadAll([]logs.Source{{Open: func() (io.Reader, error) { return nil, errors.New("open 4.log: permission denied") }}})
	for _, o := range []logs.Options{{}, {Anonymous: true}} {
		reports, err := r.Explain(o)
		require.NoError(t, err)
		require.Equal(t, r.Missing(o), reports[0].Unknown[len(reports[0].Unknown)-1:])
	}
}

// What could not be read may be about the worst of the trouble.
func TestUnreadLogsLeaveRoomForTrouble(t *testing.T) {
	t.Parallel()
	r := read(t, sample(t, "healthy-start/*"))
	requireQuiet(t, explain(t, r, logs.Options{}))
	denied := logs.Source{Open: func() (io.Reader, error) { return nil, errors.New("open 0.log: permission denied") }}
	r.ReadAll([]logs.Source{denied, denied})
	text := explain(t, r, logs.Options{})
	require.Contains(t, text, "2 logs could not be read to the end, so this report may be incomplete.\n")
}

// A client's write of /b fails after 3 s, at 10:00:09. Slow writes of other keys within the same second
// must not hide that it was applied.
func TestFailedWriteThatWasApplied(t *testing.T) {
	t.Parallel()
	const (
		leads  = `{"level":"info","ts":"2026-12-18T10:00:00.000Z","msg":"918d434a0ff36a1c became leader at term 2"}` + "\n"
		failed = `{"level":"info","ts":"2026-12-18T10:00:09.000Z","msg":"request stats","time spent":"3s","response type":"/etcdserverpb.KV/Put","response size":0,"request content":"key:\"/b\" value_size:64 "}` + "\n"
		after  = "was written anyway"
	)
	applied := func(clock, key string) string {
		return fmt.Sprintf(`{"level":"warn","ts":"2026-12-18T10:00:%sZ","msg":"apply request took too long","took":"200ms","request":"header:<ID:7 > put:<key:\"%s\" value_size:64 >"}`+"\n", clock, key)
	}
	for name, test := range map[string]struct {
		text    string
		written bool
	}{
		"alone":                   {failed + applied("09.500", "/b"), true},
		"first":                   {failed + applied("09.500", "/b") + applied("09.501", "/a"), true},
		"second":                  {failed + applied("09.500", "/a") + applied("09.501", "/b"), true},
		"also before the request": {applied("05.900", "/b") + applied("06.200", "/b") + failed, true},
		"only before the request": {applied("05.800", "/b") + applied("05.900", "/b") + failed, false},
		"another key":             {failed + applied("09.500", "/a"), false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := explain(t, read(t, []log{{"etcd-1.log", leads + test.text}}), logs.Options{})
			if test.written {
				require.Contains(t, text, after)
			} else {
				require.NotContains(t, text, after)
			}
		})
	}
}

func TestNoLogIsReadAfterTheFirstReport(t *testing.T) {
	t.Parallel()
	r := read(t, sample(t, "made-up/five-members.log"))
	explain(t, r, logs.Options{})
	require.EqualError(t, r.Read("late.log", strings.NewReader("")), "late.log: read all logs before the first report")
}
