package logs_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestCausesAreNotSeenInWhatEtcdRepeats(t *testing.T) {
	t.Parallel()
	const slow = ` with result "range_response_count:0 size:5" took too long (2s) to execute`
	for line, want := range map[string]string{
		`etcdserver: read-only range request "key:\"/jobs/wal: crc mismatch\" "` + slow:                                               "slow-requests",
		`etcdserver: read-only range request "key:"/jobs/wal: crc mismatch" "` + slow:                                                 "slow-requests",
		`etcdserver: read-only range request "key:\"/jobs/context canceled\" "` + slow:                                                "slow-requests",
		`etcdserver: request "header:<ID:1 > put:<key:\"/a/permission denied\" value_size:5 >"` + slow:                                "slow-requests",
		`etcdserver: read-only range request "key:\"/jobs/wal: crc mismatch and the rest is cut off`:                                  "",
		`etcdserver: failed to apply request "put:<key:\"/a\" >" with response "" took (1ms) to execute, err is etcdserver: no space`: "database-full",
		`embed: rejected connection from "192.0.2.1:1" (error "EOF", ServerName "tls: bad certificate")`:                              "handshake-abandoned",
		`auth: no such permission for user wal: crc mismatch`:                                                                         "",
		`etcdmain: invalid value "wal: crc mismatch" for flag -name: parse error`:                                                     signID(`etcdmain: invalid value "x" for flag -name: parse error`),
	} {
		require.Equal(t, want, signID(line), line)
	}
}

// signID returns the id of the row that a warning in etcd's text format shows, or "".
func signID(message string) string {
	if f := signOf("2020-03-03 10:00:00.000000 W | " + message + "\n"); f.Sign > 0 {
		return f.Cause().ID
	}
	return ""
}

func TestNotesBesideTheLogsChangeNoVerdict(t *testing.T) {
	t.Parallel()
	notes, err := filepath.Glob("testdata/troubles/*/truth.md")
	require.NoError(t, err)
	all := plain(t, sample(t, "troubles/wal-damaged-3.4/*"))
	want, err := read(t, all).Explain(logs.Options{})
	require.NoError(t, err)
	for _, path := range notes {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		all = append(all, log{filepath.Base(filepath.Dir(path)) + ".md", string(text)})
	}
	have, err := read(t, all).Explain(logs.Options{})
	require.NoError(t, err)
	require.Equal(t, want[0].Causes, have[0].Causes)
	require.Equal(t, want[0].Summary[0].Text, have[0].Summary[0].Text)
}

func TestLinesWithoutARecord(t *testing.T) {
	t.Parallel()
	const prose = "We think that walpb: crc mismatch is the reason\n"
	for name, row := range map[string]struct {
		logs []log
		want []string
	}{
		"prose alone":          {[]log{{"a.txt", prose}}, []string{"wal-damaged"}},
		"prose above a log":    {[]log{{"a.txt", prose + warning("fatal", `"discovery failed","error":"wal: file not found"`)}}, []string{"wal-missing"}},
		"prose beside logs":    {append(healthyWith(t, ""), log{"notes.txt", prose}), nil},
		"a panic beside logs":  {append(healthyWith(t, ""), log{"stderr.txt", "panic: freepages: failed to get all reachable pages\n"}), []string{"database-damaged"}},
		"an error beside logs": {append(healthyWith(t, ""), log{"stderr.txt", "Error: walpb: crc mismatch\n"}), []string{"wal-damaged"}},
	} {
		reports, err := read(t, row.logs).Explain(logs.Options{})
		require.NoError(t, err, name)
		require.ElementsMatch(t, row.want, reports[0].Causes, name)
	}
}
