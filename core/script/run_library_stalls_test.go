package script_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCuresForFaultsOfMixedOptionsAndSizeLimits(t *testing.T) {
	t.Parallel()
	const (
		version = "glassraft 1\n"
		preVote = version + "config prevote=true\n"
		wait    = "run for 10s\n"
		write   = wait + "propose 1 set y 1\nrun for 1s\n"
	)
	restart := func(options string) string { return wait + "crash 3\nrestart 3 " + options + "\n" + wait }
	for _, row := range []struct{ name, file, old, cure, works string }{
		{"finishing the rollout", "checkquorum-on-some-nodes.txt", wait, restart("checkquorum=true"), "S3.value(x) = 1"},
		{"PreVote before CheckQuorum", "checkquorum-on-some-nodes.txt", version, preVote, "S3.value(x) = 1"},
		{"the same timeout", "uneven-election-timeouts.txt", wait, restart("election-tick=400 election-tick-top=799"), "leader != none"},
		{"PreVote on the fast node", "uneven-election-timeouts.txt", wait, restart("prevote=true"), "leader != none"},
		{"a smaller step", "uneven-election-timeouts.txt", "=400 election-tick-top=799", "=200 election-tick-top=399", "leader != none"},
		{"an entry before the next change", "dropped-change-blocks-the-next.txt", wait, write, "S4.standing = learner"},
		{"an entry in the joint configuration", "dropped-change-keeps-it-joint.txt", wait, write, "not S1.joint"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(faultsFolder + row.file)
			require.NoError(t, err)
			for cure, works := range map[string]bool{row.old: false, row.cure: true} {
				outcomes := outcomesOf(t, strings.ReplaceAll(string(text), row.old, cure)+"expect "+row.works+"\n")
				require.Equal(t, works, outcomes[len(outcomes)-1].Err == nil, "with %q", cure)
			}
		})
	}
}
