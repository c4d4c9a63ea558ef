package script_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func explained(t *testing.T, text string) string {
	t.Helper()
	parsed, err := script.Parse(text)
	require.NoError(t, err)
	r, err := script.NewRunner(parsed)
	require.NoError(t, err)
	r.Explain()
	return r.Run().Text
}

// Each of these runs is a puzzle without the sentences here.
func TestPuzzlingRunsAreExplained(t *testing.T) {
	t.Parallel()
	for file, sentences := range map[string][]string{
		"play_promotion_not_known.txt": {
			"The configuration change in entry 2 (add S3) is committed, but S2 doesn’t know that. So it still uses the old configuration: voters S1 and S2; learner S3.",
		},
		"play_read_asked_twice.txt": {
			"S1 sends S2 and S3 a heartbeat for read 1.",
			"S3 responds to S1’s heartbeat for read 1.",
			"This is read 3 of its term.",
			"That heartbeat was for read 1. A majority has already confirmed it. The response can’t confirm reads 2 and 3, because S1 created the heartbeat before it began to check those reads.",
		},
		"play_transfer_aborted.txt": {
			"S2 hasn’t taken over within an election timeout, so S1 gives up on the hand-over and takes proposals again.",
		},
		"play_snapshot_older_than_a_member.txt": {
			"it doesn’t notice that the snapshot on disk is older than the configuration change in entry 3 (learner S2), so it doesn’t take a fresh one.",
			"S1’s driver takes a fresh snapshot just to send it, because the configuration has changed since the one on disk, which ends at index 2.",
		},
	} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(filepath.Join("..", "testdata", "play", file))
			require.NoError(t, err)
			said := explained(t, string(text))
			for _, sentence := range sentences {
				require.Contains(t, said, sentence)
			}
			require.NotContains(t, said, "it puts the node’s initial configuration")
		})
	}
}

func TestHeartbeatsThatMatterAreExplainedOneByOne(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	for name, row := range map[string]struct{ lines, want string }{
		"a follower finds its leader": {"forget-leader 2", "S2 learns from S1’s heartbeat that S1 is the leader for term 1."},
		"an old leader is ignored":    {"cut 2 1\ncut 3 1\ncampaign 2\nstabilize 2 3", "S1’s heartbeat is from term 1, but S3 is already in term 2"},
		"a read without a client":     {"read 2 x\nprocess-ready 2\ncrash 2", "so read 1 can be served."},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Contains(t, explained(t, led+row.lines+"\nrun for 100ms\n"), row.want)
		})
	}
}
