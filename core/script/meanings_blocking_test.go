package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// In release 1.7, a leader counted its own copy before its write had ended.
func TestBlockingWritesKeepTheirMeaningOf17(t *testing.T) {
	t.Parallel()
	const three = "add-nodes 3 voters=(1,2,3)"
	const rest = "\ncampaign 1\nstabilize\nrun for 50ms\ncrash 3\ndisk 1 1%\npropose 1 set x 1\nrun for 50ms\nexpect S1.commit = 2\n"
	for _, start := range []string{
		"config blocking-writes=true\n" + three,
		"config blocking-writes\n" + three,
		three + " blocking-writes=true",
		three + "\ncrash 1\nrestart 1 blocking-writes=true",
	} {
		for meanings, failures := range map[script.Meanings]int{script.Meanings17: 0, script.MeaningsToday: 1} {
			f, err := script.ParseAs(meanings, "glassraft 1\n"+start+rest)
			require.NoError(t, err)
			result, err := script.Run(f)
			require.NoError(t, err)
			require.Len(t, result.Differences, failures, "%v: %s", meanings, start)
		}
	}
}

// etcd/raft sends a MsgStorageAppend only with asynchronous writes.
func TestABlockingWriteIsNotPrintedAsAMessage(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nconfig blocking-writes=true\nadd-nodes 1 voters=(1)\ncampaign 1\nprocess-ready 1\nprocess-append-thread 1\n")
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	output := ""
	for o, more := r.Step(); more; o, more = r.Step() {
		output = o.Output
	}
	require.Contains(t, output, "write term=1 vote=S1")
	require.NotContains(t, output, "MsgStorageAppend")
}
