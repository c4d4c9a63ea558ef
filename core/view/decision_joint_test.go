package view_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/core/view"
)

// Random runs seldom count in a joint configuration. Here it goes from S1, S2 and S3 to S1, S4 and S5, and S1 campaigns against
// every subset of the others. A rival has voted for itself, so it refuses.
func TestJointDecisionsAreTheLibrarys(t *testing.T) {
	t.Parallel()
	const joint = "glassraft 1\nadd-nodes 5 voters=(1,2,3)\ncampaign 1\nstabilize\n" +
		"propose-conf-change 1 v4 v5 r2 r3 transition=explicit\nstabilize\nread 1 x\nstabilize\ncrash 1\nrestart 1\nstabilize\n"
	r := &referee{t: t, seen: map[string]int{}}
	for rivals := range 1 << 4 {
		text := joint + "campaign 1\n"
		for i := range 4 {
			if rivals&(1<<i) != 0 {
				text += fmt.Sprintf("campaign %d\n", i+2)
			}
		}
		f, err := script.Parse(text + "stabilize\n")
		require.NoError(t, err)
		runner, err := script.NewRunner(f)
		require.NoError(t, err)
		require.Empty(t, runner.Run().Differences)
		r.start(runner.History().Config())
		for _, e := range runner.History().Events() {
			r.do(e)
		}
	}
	for _, kind := range []view.CheckKind{view.CheckVotes, view.CheckCopies, view.CheckConfirmed} {
		require.Positive(t, r.seen[fmt.Sprint("joint ", kind)], "joint check %d", kind)
	}
}
