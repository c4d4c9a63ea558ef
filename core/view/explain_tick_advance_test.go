package view_test

import "testing"

func TestSentencesOfAnAdvancedTimer(t *testing.T) {
	t.Parallel()
	const add = "add-nodes 3 voters=(1,2,3) election-tick=500 election-tick-top=500 initial-election-tick-advance=true"
	requireSentences(t, []sentenceRow{
		{"a restart", empty, []string{add, "crash 1", "restart 1"}, "S1 restarts as a follower in term 0, with an empty log. " +
			"S1 has just started, so it advances its election timer, as in etcd."},
		{"the timeout", empty, []string{add, "tick 1 count=100"}, "S1 hasn’t heard from a leader for 100 ms, " +
			"so it becomes a candidate in term 1 and votes for itself."},
	})
}
