package situation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/situation"
)

func TestTheStoryAndTheSummaryAgreeOnWhoCanWin(t *testing.T) {
	t.Parallel()
	const (
		five      = "\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"
		threeDown = "crash 2\ncrash 3\ncrash 1\n"
		fourDown  = "crash 4\n" + threeDown
		noLeader  = "No leader can be elected"
	)
	for _, row := range []struct {
		name, script, summary string
		canWin                bool
	}{
		{
			"one of five", "config seed=1" + five + fourDown + "run for 400ms",
			"Nothing can be committed. A leader needs 3 of 5, but S1, S2, S3 and S4 are down.", false,
		},
		{
			"one of five needs two votes", "config without=majority-vote" + five + fourDown + "run for 400ms",
			"Nothing can be committed. A leader needs 2 of 5, but S1, S2, S3 and S4 are down.", false,
		},
		{
			"two of five can win, but not commit", "config without=majority-vote" + five + threeDown,
			"No working leader yet. A commit needs 3 of 5, but S1, S2 and S3 are down.", true,
		},
		{
			"only a node with a hanging disk reaches a majority",
			"config async-storage-writes=true" + five + "crash 1\ncut 3 4\ncut 3 5\ncut 4 5\ndisk 2 hang",
			"No working leader yet. ", true,
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			m := pagetest.Scripted(t, row.script+"\n")
			h := m.Session.History()
			s := situation.Of(situation.Run{History: h, Moments: new(narration.Moments), Frame: m.Session.Frame})
			require.Contains(t, describe(s), row.summary)
			if told := h.Story(h.At()).String(); row.canWin {
				require.NotContains(t, told, noLeader)
			} else {
				require.Contains(t, told, noLeader)
			}
		})
	}
}
