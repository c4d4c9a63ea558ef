package narration_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// allStops presses Back until the run's start, and returns what the page has said on the way.
func (l *lecture) allStops() (said string) {
	for h := l.Session.History(); h.Depth(h.At()) > 1; {
		if l.Cards.Description() != nil {
			said = l.describe() + said
		}
		require.NoError(l.t, l.Update(app.Act{ID: action.Back}))
	}
	return said
}

func TestStopsInferNothingFromABrokenGuarantee(t *testing.T) {
	for _, row := range []struct{ script, says, never string }{
		{"acknowledged-but-missing", "A majority has acknowledged index 3", "A majority has it"},
		{"change-not-applied", "it has counted a majority", "copy makes a majority"},
		{"one-node-applies-twice", "must not count its own copy", "counts only once it is on disk"},
		{"forgotten-vote", "S2 votes for S3. It remembers no other vote in term 1", "hadn’t voted"},
		{"forgotten-vote", "Its disk has term 1, no vote on record,", "no vote yet"},
		{"unsaved-own-vote", "Its own vote makes a majority", "vote is on disk"},
		{"one-node-applies-twice", "Different entries have been applied at the same index", "Two nodes"},
		{"two-leaders-in-a-term", "Entries with the same index and term differ", "Two logs"},
		{"change-not-applied", "now counts the votes of S1 and S3", "on each node"},
		{"forced-beside-the-old-cluster", "only voter in its configuration, so it asks nobody", "needn’t ask"},
		{"forced-beside-the-old-cluster", "S1 commits x=1. Counting itself, it has a majority", "is the only voter, so"},
		{"follower-ahead-of-its-leader", "Its log lacks the entry", "has compacted the entries"},
		{"entries-applied-again", "raft replays committed entries", "catches up"},
		{"entry-skipped-before-a-read", "applied index has reached it", "has applied that much"},
		{"acknowledged-before-the-write", "only in memory so far.", "must wait for the disk"},
		{"one-of-two-was-forwarded", "For one of them: S2 forwarded it", "at S1. S2 forwarded it"},
	} {
		t.Run(row.script, func(t *testing.T) {
			said := openCase(t, row.script).allStops()
			require.Contains(t, said, row.says)
			require.NotContains(t, said, row.never)
		})
	}
}

func TestAnIgnoredAppendMayHaveOtherEntries(t *testing.T) {
	l := openCase(t, "two-leaders-in-a-term")
	for _, m := range l.Session.Frame.Messages {
		if m.From == 2 && m.To == 3 && m.Entries > 0 {
			l.play(core.Deliver{Msg: m.ID}.String())
		}
	}
	require.Equal(t, "S3 ignores S2’s append request", l.Cards.Description().Headline)
}

func TestCorrectRunsKeepTheirGuarantees(t *testing.T) {
	for _, row := range []struct {
		nodes       int
		steps, says string
	}{
		{3, "go; propose $L set x 1; go", "every future leader will have this entry"},
		{3, "go; propose-conf-change $L\nl$F; go", "The change takes effect on each node"},
		{1, "go", "Its own vote is on disk"},
		{1, "go; propose $L set x 1; go", "S1 is the only voter, so its copy is all that counts"},
	} {
		l := newLecture(t, row.nodes, func(*core.Config) {})
		l.play(row.steps)
		require.Contains(t, l.text.String(), row.says)
	}
}

// Another node may still apply the write, so the stop speaks only of the node that reports the failure.
func TestAfterAWipedDiskAFailureIsOnlyOneNodesView(t *testing.T) {
	l := newLecture(t, 7, func(*core.Config) {})
	l.play("go; crash $F; wipe-disk $F; partition $L; propose $L set x 1; go; propose $N set x 2; go; heal; go")
	require.Contains(t, l.text.String(), "was overwritten by one that it counts as committed")
	require.NotContains(t, l.text.String(), "this attempt has failed")
}

func TestAPanicDoesNotRuleOutARepair(t *testing.T) {
	m := pagetest.Scripted(t, "config break=messages-shared\nadd-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\nread 2 x\nstabilize\n")
	for i := 0; m.Session.Situation() == nil; i++ {
		require.Less(t, i, 50)
		pagetest.Click(t, m, action.Next, "")
	}
	require.Contains(t, m.Session.Situation().Sentence, "S1 has panicked")
	require.NotContains(t, m.Session.Situation().Sentence, "No safe repair")
}
