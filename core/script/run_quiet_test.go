package script_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestScriptsAskAboutRecovery(t *testing.T) {
	t.Parallel()
	const healthy = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\npartition 1 | 2 | 3\nrun for 1s\n"
	text, err := os.ReadFile(faultsFolder + "read-waits-at-last-voter.txt")
	require.NoError(t, err)
	stuck, wiped := string(text), healthy+"crash 1\nwipe-disk 1\n"
	for _, row := range []struct {
		start, command, ending string
		fails                  bool
	}{
		{healthy, "expect recovers and recovery = works and leader = none", "", false},
		{healthy, "quiet majority", "the cluster works again\n", false},
		{healthy + "quiet majority\n", "expect up = 2 and leader.value(quiet) != none", "", false},
		{wiped, "expect recovers", "compare recovery with not-promised or stuck\n", true},
		{wiped, "expect not recovers", "compare recovery with not-promised or stuck\n", true},
		{wiped, "expect recovery != stuck", "recovery is not promised: a disk was wiped or restored, or a new cluster was forced\n", false},
		{wiped, "expect recovery = works", "or a new cluster was forced\n", true},
		{stuck, "expect recovers", "recovers is false: S1 has still not answered a read after 12 s without faults" +
			" (known bug: A read waits at the last voter; new reads and writes succeed)\n", true},
		{stuck, "quiet all", "the cluster has not recovered: S1 has still not answered a read after 12 s without faults\n", false},
		{wiped, "quiet all faultless=true", "or a new cluster was forced\nthe cluster works again\n", false},
		{healthy + "quiet majority faultless=true\n", "expect up = 3 and cut > 0 and leader != none", "", false},
		{stuck, "run until not recovers within 1s", "", false},
	} {
		outcomes := outcomesOf(t, row.start+row.command+"\n")
		last := outcomes[len(outcomes)-1]
		require.Equal(t, row.fails, last.Err != nil, "%s: %v", row.command, last.Err)
		require.True(t, strings.HasSuffix(last.Output, row.ending), "%s: %s", row.command, last.Output)
	}
}

// With timeouts from a narrow range, four nodes of seven split their votes many times before one wins.
func TestASlowRecoveryIsARecovery(t *testing.T) {
	t.Parallel()
	const cluster = "glassraft 1\nconfig seed=%d latency-min-us=40000 latency-max-us=40000 election-tick-top=190\n" +
		"add-nodes 7 voters=(1,2,3,4,5,6,7)\ncrash 5\ncrash 6\ncrash 7\n"
	last := func(text string) script.Outcome {
		outcomes := outcomesOf(t, text)
		return outcomes[len(outcomes)-1]
	}
	seed := 1
	for last(fmt.Sprintf(cluster, seed)+"expect recovery = slow\n").Err != nil {
		seed++
		require.LessOrEqual(t, seed, 20, "no cluster is slow")
	}
	slow := fmt.Sprintf(cluster, seed) + "expect recovers\n"
	output := last(slow).Output
	reason, isSlow := strings.CutPrefix(output, "the cluster recovers, but slowly: ")
	require.True(t, isSlow, output)
	for stated, differs := range map[string]bool{
		output: false,
		"the cluster has not recovered: " + reason:        false, // the wording of earlier releases
		"the cluster has not recovered: another reason\n": true,
	} {
		require.Equal(t, differs, last(slow+"----\n"+stated).Differs, stated)
	}
}
