package main

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// sideFile writes a script in which clients work on a cluster with a leader, and returns its path.
func sideFile(t *testing.T, name, commands string) string {
	path := filepath.Join(t.TempDir(), name)
	text := "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\nadd-clients 2\n" + commands
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func compared(t *testing.T, args ...string) (status int, output string) {
	var out strings.Builder
	status = program.Run(t.Context(), append([]string{"compare", "-repeats", "10"}, args...), &out, &out)
	return status, out.String()
}

func TestCompareAnswersWithItsExitStatus(t *testing.T) {
	t.Parallel()
	crash := sideFile(t, "crash.txt", "crash $leader\n")
	for _, test := range []struct {
		args   []string
		status int
		want   string
	}{
		{[]string{crash, "-with", "election-tick=2000"}, 0, "With an election timeout of 2000 ms instead of 150 ms, the write outage rises"},
		{[]string{crash, "-etcd", "-with", "election-tick=500"}, 0, "of 500 ms instead of 1000 ms"},
		{[]string{crash, sideFile(t, "pauses.txt", "pause 1\npause 2\n")}, 0, "With “pauses.txt” instead of “crash.txt”"},
		{[]string{crash, sideFile(t, "fails.txt", "expect leader = none\n")}, 1, "Line 5 (expect leader"},
		{[]string{crash, "-with", "prevote=true", "-with", "nodes=5"}, 0, "With five nodes and with PreVote,"},
		{[]string{crash, "-with", "nodes=1"}, 0, "With a single node instead of three nodes,"},
		{[]string{crash, "-with", "nodes=5"}, 0, "Clients retry after a timeout of 500 ms."},
		{[]string{crash, "-with", "nodes=5"}, 0, "Side A runs with three nodes, with an election timeout of 150 ms,"},
		{[]string{crash, "-with", "nodes=5", "-repeats", "4"}, 2, "-repeats must be from 5"},
		{[]string{crash}, 2, "name two scripts, or one script and -with"},
		{[]string{crash, "-with", "colour=red"}, 2, "colour"},
		{[]string{crash, "-with", "etcd"}, 2, "use -etcd"},
		{[]string{crash, "-etcd", "-with", "apply-max-us=900000"}, 2, "on side B, apply times have no effect without async-storage-writes=true; set it"},
		{[]string{crash, "-with", "apply-max-us=9000 async-storage-writes=true"}, 0, "Side A runs with"},
		{[]string{sideFile(t, "restart.txt", "crash $follower\nrestart $follower async-storage-writes=true\n"), "-with", "apply-max-us=9000"}, 0, "apply times have no effect"},
		{[]string{crash, "-with", "nodes=0"}, 2, "the number of nodes must be from 1"},
		{[]string{crash, crash, "-show", "C1"}, 2, "such as B7"},
		{[]string{crash, crash + ".missing"}, 2, "crash.txt.missing"},
	} {
		status, output := compared(t, test.args...)
		require.Equal(t, test.status, status, output)
		require.Contains(t, strings.Join(strings.Fields(output), " "), test.want)
	}
}

func TestCompareShowsARepeatAsAScriptThatPlays(t *testing.T) {
	t.Parallel()
	status, text := compared(t, sideFile(t, "crash.txt", "crash $leader\n"), "-with", "nodes=5", "-show", "b7")
	require.Zero(t, status)
	require.Contains(t, text, "add-nodes 5")
	path := filepath.Join(t.TempDir(), "repeat.txt")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	var out strings.Builder
	require.Zero(t, program.Run(t.Context(), []string{"play", path}, &out, &out), out.String())
}

func TestComparePrintsARecordForEachRepeat(t *testing.T) {
	t.Parallel()
	status, text := compared(t, sideFile(t, "crash.txt", "crash $leader\n"), "-with", "prevote=true", "-csv")
	require.Zero(t, status)
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	require.NoError(t, err)
	require.Len(t, records, 11)
	require.Subset(t, records[0], []string{"seed", "a_write_outage_ms", "b_uncommitted_entries"})
}
