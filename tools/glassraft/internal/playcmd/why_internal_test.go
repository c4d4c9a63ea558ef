package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestPlayExplainsEvents(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, script, want string }{ // Each script produces the outputs that it states.
		{
			"a script of ours",
			"glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\n----\nINFO 2 is starting a new election at term 0\nINFO 2 became candidate at term 1\nINFO 2 [logterm: 0, index: 0] sent MsgVote request to 1 at term 1\nINFO 2 [logterm: 0, index: 0] sent MsgVote request to 3 at term 1\n\nlog-level none\ntick 1 count=3\nrun until leader = S2\nexpect leader = S2\n",
			"\ncampaign 2\n----\nINFO 2 is starting a new election at term 0\nINFO 2 became candidate at term 1\nINFO 2 [logterm: 0, index: 0] sent MsgVote request to 1 at term 1\nINFO 2 [logterm: 0, index: 0] sent MsgVote request to 3 at term 1\n# S2 is told to campaign, so it becomes a candidate in term 1 and votes for itself.\n\nlog-level none\ntick 1 count=3\n----\n# 3 ticks pass on S1’s clock. Nothing else happens.\n\nrun until leader = S2\n----\n# 3ms: S2 writes term 1 and its vote for itself to disk, then asks S1 and S3 for a vote.\n",
		},
		{
			"one of etcd/raft's",
			"log-level warn\n----\nok\n\nadd-nodes 1 voters=(1) index=2\n----\nok\n\nlog-level debug\n----\nok\n\npropose 1 x\n----\nINFO 1 no leader at term 0; dropping proposal\nraft proposal dropped\n",
			"\npropose 1 x\n----\nINFO 1 no leader at term 0; dropping proposal\n# A client asks S1 to “x”. S1 refuses: it knows no leader.\nraft proposal dropped\n",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file := written(t, row.script)
			var plain, out, errs strings.Builder
			require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", file}, &plain, &errs), errs.String())
			require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-why", file}, &out, &errs), errs.String())
			require.Contains(t, out.String(), row.want)
			require.NotContains(t, plain.String(), "# ")
		})
	}
}

func TestPlayExplainsNothingThatIsNotPrinted(t *testing.T) {
	t.Parallel()
	file := written(t, "glassraft 1\nadd-nodes 1 voters=(1)\n")
	for want, args := range map[string][]string{
		"-why and -rewrite cannot be combined: files hold outputs, not explanations": {"-why", "-rewrite", file},
		"-why and -trace cannot be combined":                                         {"-trace", "-why", file},
		"-words takes one lesson and no other flags":                                 {"-words", "-why", file},
		"-lesson takes lessons, and no flag other than -no-style":                    {"-lesson", "-why", file},
		"-language takes no other flags":                                             {"-language", "-why"},
	} {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusUsage, run(t.Context(), append([]string{"play"}, args...), &out, &errs))
		require.Equal(t, "glassraft play: "+want+"\n", errs.String())
		require.Empty(t, out.String())
	}
}

func TestPlayTakesFlagsAfterFiles(t *testing.T) {
	t.Parallel()
	require.Equal(t, printed(t, "play", "-why", "split-vote"), printed(t, "play", "split-vote", "-why"))
}
