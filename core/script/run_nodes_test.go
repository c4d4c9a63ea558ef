package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnErrorAboutAVariableNamesItsBinding(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	const twoTransfers = "transfer-leadership from=$leader to=2\nstabilize\ntransfer-leadership from=$leader2 to=3\nstabilize\n"
	for _, row := range []struct{ name, commands, want string }{
		{"earlier leaders", twoTransfers + "crash $follower\n", `^every running follower already has a name: \$leader is S1 and \$leader2 is S2$`},
		{"too few followers", "crash 2\npartition $follower,$follower2\n", `^every running follower already has a name: \$follower is S3$`},
		{"no followers", "crash 2\ncrash 3\ncrash $follower\n", `^no other follower is up$`},
		{"a crashed leader", "crash $leader\ncampaign 2\nstabilize\ncrash $leader\n", `S1.* \(since an earlier command, \$leader is S1\)$`},
		{"a condition", twoTransfers + "expect leader = $leader\n", `leader is S3, not S1 \(since an earlier command, \$leader is S1\)$`},
		{"a new variable", "restart $follower\n", `^[^$]*$`},
	} {
		differences := run(t, led+row.commands).Differences
		require.Len(t, differences, 1, row.name)
		require.Regexp(t, row.want, differences[0].Err.Error(), row.name)
	}
}

func TestAStatedErrorNeedNotNameTheBinding(t *testing.T) {
	t.Parallel()
	const crashed = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\ncrash $leader\n"
	reason := run(t, crashed+"crash 1\n").Differences[0].Err.Error()
	require.Empty(t, run(t, crashed+"crash $leader\n----\nerror: "+reason+"\n").Differences)
}
