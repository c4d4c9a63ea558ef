package view_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// lateOrder makes S1's order to campaign reach S2 after S1 has given up the transfer.
var lateOrder = []string{
	"transfer-leadership from=1 to=2", "process-ready 1", "keep MsgTimeoutNow 1 2",
	"tick 1 count=100", "settle", "tick 1 count=50", "settle", "arrive MsgTimeoutNow 1 2",
}

// The last event of each run has a sentence with the text want, and without the text wrong.
func TestSentencesOfLeadersThatComeAndGo(t *testing.T) {
	t.Parallel()
	commit := []string{"process-ready 1", "arrive MsgApp 1 2", "process-ready 2", "arrive MsgAppResp 2 1"}
	change := func(changes string, then ...string) []string {
		return append(append([]string{"propose-conf-change 1 " + changes}, commit...), then...)
	}
	handOver := []string{"transfer-leadership from=1 to=2", "process-ready 1", "arrive MsgTimeoutNow 1 2"}
	vote := append(handOver[:3:3], "process-ready 2", "arrive MsgVote 2 3")
	behind := []string{"partition 3", "propose 1 set x 1", "settle", "heal"}
	ask := []string{"campaign 3", "process-ready 3", "arrive MsgVote 3 2"}
	for _, row := range []struct {
		name, options string
		lines         []string
		want, wrong   string
	}{
		{
			"the step out of a joint configuration", "", change("r3 transition=implicit", "process-ready 1"),
			"S1 proposes to leave the joint configuration.", "drops",
		},
		{
			"that step during a transfer", "", change("v2 transition=implicit", "transfer-leadership from=1 to=3", "process-ready 1"),
			"S1 should now leave the joint configuration, but drops its own proposal: it’s handing over leadership. " +
				"It will try again when it applies another entry.", "proposes",
		},
		{
			"a leader that demotes itself", "", change("l1", "process-ready 1"),
			"S1 is no longer a voter, but stays the leader, as a learner (step-down-on-removal is off).", "steps down",
		},
		{
			"a leader that removes itself", "", change("r1", "process-ready 1"),
			"S1 is no longer a member, but stays the leader (step-down-on-removal is off).", "steps down",
		},
		{"a leader that steps down instead", "step-down-on-removal=true", change("l1", "process-ready 1"), "so it steps down", "stays"},
		{
			"a removed leader that gives up a transfer", "", change("r1", "settle", "transfer-leadership from=1 to=2", "tick 1 count=150"),
			"so S1 gives up on the hand-over.", "takes proposals",
		},
		{"an order in time", "", handOver, "S2 becomes a candidate", "given up"},
		{"a late order", "", lateOrder, "S1 has already given up on the hand-over, but S2 can’t know that.", "nothing"},
		{
			"a vote inside a lease", "checkquorum=true", vote,
			"The request is part of a hand-over, which overrides S3’s lease: it doesn’t matter how recently S3 has heard from S1 (CheckQuorum).", "ignores",
		},
		{"a vote without leases", "", vote, "S3 votes for S2", "lease"},
		{"a first refusal", "", slices.Concat(behind, ask), "S2 refuses to vote for S3", "timer"},
		{"a second refusal", "", slices.Concat(behind, ask, ask), "Each new term restarts the election timer of S2", "votes for"},
		{
			"a vote for an unknown node", "",
			[]string{
				"add-nodes 1", "partition 2 | 1,3,4", "propose-conf-change 1 v4", "settle", "heal", "campaign 4", "process-ready 4", "arrive MsgVote 4 2",
			},
			"S4 isn’t in the configuration of S2, but the library doesn’t check that.", "refuses",
		},
		{
			"a commit in a joint configuration", "",
			change("r3 transition=explicit", append([]string{"settle", "propose 1 set x 1"}, commit...)...),
			"A majority of each of the two configurations (counting S1 and S2) now has index 3 on disk", "configurations (S",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			s := led(t, 3, row.options)
			s.lines(row.lines...)
			require.Contains(t, s.last.Sentence, row.want)
			require.NotContains(t, s.last.Sentence, row.wrong)
			requireSentence(t, s.last.Sentence)
		})
	}
}
