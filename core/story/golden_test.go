package story_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/core/script"
)

var rewrite = flag.Bool("rewrite", false, "write the actual stories into the golden files")

// TestGoldenStories compares the stories of the scripts in testdata, and of some lessons and other scripts, with
// testdata/NAME.story.
func TestGoldenStories(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	for _, name := range []string{
		"add-a-node", "checkquorum", "exactly-once", "figure-8-overwritten", "hand-over", "in-doubt", "joint-consensus",
		"prevote", "read-index", "split-vote", "the-removed-node", "two-leaders", "wiped-and-asked",
	} {
		files = append(files, "../../web/lessons/"+name+".txt")
	}
	for _, name := range []string{
		"removed-voter-has-longest-log", "promoted-learner-has-longest-log", "joint-single-voter-answers-no-read",
		"learner-with-later-term", "old-voter-stays-ahead-in-terms", "checkquorum-on-some-nodes", "uneven-election-timeouts",
		"dropped-change-blocks-the-next",
	} {
		files = append(files, "../testdata/faults/"+name+".txt")
	}
	for _, name := range []string{
		"break_hard_state_first", "break_snapshot_not_reported", "disk_hangs_synchronous", "force_new_cluster", "switch_options",
		"transfer_aborted",
	} {
		files = append(files, "../testdata/play/play_"+name+".txt")
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h, golden := play(t, file), "testdata/"+name+".story"
			got := h.Story(h.At()).String()
			if *rewrite {
				require.NoError(t, os.WriteFile(golden, []byte(got), 0o644))
			}
			want, err := os.ReadFile(golden)
			require.NoError(t, err)
			require.Equal(t, string(want), got)
		})
	}
}

// play runs a script.
func play(t *testing.T, file string) *history.History {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	parsed, err := script.Parse(string(text))
	require.NoError(t, err)
	runner, err := script.NewRunner(parsed)
	require.NoError(t, err)
	runner.Mute()
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if strings.HasPrefix(file, "testdata") {
			require.NoError(t, o.Err)
		}
	}
	return runner.History()
}
