package script_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestDiffHasTheLinesThatDiffer(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, command, expected, want string }{
		{"one line", "raft-state", "1: StateLeader (Voter) Term:1 Lead:1\n2: StateLeader (Voter) Term:1 Lead:1\n3: StateFollower (Voter) Term:1 Lead:1\n",
			"  - 2: StateLeader (Voter) Term:1 Lead:1\n  + 2: StateFollower (Voter) Term:1 Lead:1\n"},
		{"spaces at the end of lines, which don't count", "raft-state", "1: StateLeader (Voter) Term:1 Lead:1  \n2: StateLeader (Voter) Term:1 Lead:1\n3: StateFollower (Voter) Term:1 Lead:1\t\n",
			"  - 2: StateLeader (Voter) Term:1 Lead:1\n  + 2: StateFollower (Voter) Term:1 Lead:1\n"},
		{"a line too many", "tick-heartbeat 2", "ok\nok\n", "  - ok\n"},
		{"many lines", "tick-heartbeat 2", "a\nb\nc\nd\ne\nf\ng\n", "  - a\n  - b\n  - c\n  - d\n  - e\n  - ... and 2 more\n  + ok\n"},
		{"an error", "expect leader = S2", "", ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			text := "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n" + row.command + "\n"
			if row.expected != "" {
				text += "----\n" + row.expected
			}
			file, err := script.Parse(text)
			require.NoError(t, err)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Len(t, result.Differences, 1)
			require.Equal(t, row.want, result.Differences[0].Diff())
		})
	}
}

func TestADifferenceSaysWhereTheLibraryHasPanicked(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../testdata/play/play_break_messages_shared.txt")
	require.NoError(t, err)
	file, err := script.Parse(string(text) + "\nexpect every.panic = none\n")
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Len(t, result.Differences, 1)
	require.Regexp(t, `\n\t\t\w+\.go:\d+\n`, result.Differences[0].Diff())
	require.NotRegexp(t, `\.go:\d`, result.Text, "outputs are the same with every build of the library")
}
