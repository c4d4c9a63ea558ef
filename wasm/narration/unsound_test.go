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
		{"only-voter-ignores-its-disk", "so it waits for no other node", "waits only for its disk"},
		{"split-with-a-forgotten-vote", "The votes are split. No candidate got a majority", "Each node has only one vote"},
		{"joint-commit-before-the-write", "x=1. It has counted a majority of both the old and the new voters", "’s copy"},
		{"entry-skipped-by-the-leader", "Its applied index is as high as the read requires", "has applied the log as far"},
		{"snapshot-of-other-data", "so it sees nothing new in the snapshot", "the snapshot has nothing new"},
		{"two-leaders-in-a-term", "S3 stores x=1. S1 counts a copy once", "log matches"},
		{"acknowledged-but-missing", "answers. It has committed the entry", "can’t be lost"},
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

// No property is violated in this run, and no node lacks a rule any more.
func TestARunStaysUnsoundAfterARestartWithAllRules(t *testing.T) {
	l := newLecture(t, 3, func(*core.Config) {})
	l.play("go; crash $F; restart $F without=consistency-check; go; crash $F; restart $F without=none; go; !; propose $L set x 1; go")
	require.Contains(t, l.text.String(), "it has counted a majority")
	require.NotContains(t, l.text.String(), "every future leader")
}

// Without the consistency check, a log's last term need not be its highest.
func TestARefusedVoteComparesOnlyTheLastEntries(t *testing.T) {
	said := openCase(t, "refused-for-the-last-term").allStops()
	require.Contains(t, said, "S3 has a log that ends in a later term than S1’s did")
	require.Contains(t, said, "S3 and S4 have logs that end in a later term than S1’s did")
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
		{3, "campaign 1; campaign 2; campaign 3; 3", "Each node has only one vote"},
	} {
		l := newLecture(t, row.nodes, func(*core.Config) {})
		l.play(row.steps)
		require.Contains(t, l.text.String(), row.says)
	}
	require.Contains(t, openCase(t, "only-voter-appends").describe(), "the client waits only for its disk")
	require.Contains(t, openCase(t, "accepted-in-memory").allStops(), "an acknowledgement must wait for the disk")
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
