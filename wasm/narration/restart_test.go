package narration_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/ui"
)

func TestARestartSaysWhatWasOnTheDisk(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		crash   string
		durable bool
		breaks  core.Breaks
	}{
		"a crash":           {crash: "crash N"},
		"a torn write":      {crash: "crash N how=torn keep=1"},
		"a wiped disk":      {crash: "crash N; wipe-disk N"},
		"a durable machine": {crash: "crash N", durable: true},
		"applied-unset":     {crash: "crash N", durable: true, breaks: core.BreaksOf(core.BreakAppliedUnset)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(suite.Size(6, 40)) {
				l := newLecture(t, 3, func(c *core.Config) {
					c.Seed, c.Options.DurableMachine, c.Options.Breaks = seed+1, row.durable, row.breaks
				})
				id := 1 + core.Draw(seed, 1, 0, 0)%3
				node := func() *core.Node { return l.Session.History().Cluster().Nodes()[id-1] }
				do := func(lines string) {
					for line := range strings.SplitSeq(strings.ReplaceAll(lines, "N", fmt.Sprint(id)), "; ") {
						require.NoError(t, l.act(line), line)
					}
				}
				do("campaign 1; stabilize; propose 1 append x a; stabilize" + []string{"", "; snapshot N", "; snapshot N; compact N 2"}[seed%3])
				do([]string{"propose 1 append x b; propose 1 append x c", "campaign 2"}[seed%2])
				for writes, _ := node().Pending(); len(writes) == 0; writes, _ = node().Pending() {
					require.NoError(t, l.Forward(1))
				}
				do(row.crash)
				want := factsOnDisk(t, node(), row.durable)
				do("restart N")
				for _, fact := range want {
					require.Regexp(t, fact, l.Session.Description().Sentence, seed)
				}
			}
		})
	}
}

// factsOnDisk returns patterns for what the sentence of a node's restart must say.
func factsOnDisk(t *testing.T, n *core.Node, isDurable bool) []string {
	hard, _, err := n.Disk().InitialState()
	require.NoError(t, err)
	compacted, last := n.Disk().LogState()
	snapshot := n.Disk().SnapshotIndex()
	return []string{
		fmt.Sprintf(`term %d\b`, hard.GetTerm()),
		ui.Either(hard.GetVote() == 0, "no vote", fmt.Sprintf("vote for S%d", hard.GetVote())),
		ui.Either(last == compacted, "no entries", fmt.Sprintf(" %d entr", last.Index-compacted.Index)),
		fmt.Sprintf(`commit index %d\b`, hard.GetCommit()),
		ui.Either(snapshot == 0, `(empty|too)\.$`, fmt.Sprintf(`snapshot.* index %d\.$`, snapshot)),
		ui.Either(isDurable, "on disk too", "restores|empty"),
	}
}
