package history_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

func TestVotesAreSplit(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, script string
		want         []string // the node that gave up last, and the term in which it campaigned
	}{
		{"two of four nodes each", `add-nodes 4 voters=(1,2,3,4)
partition 1,3 | 2,4
campaign 1
campaign 2
stabilize
heal
run for 2s`, []string{"S2 in 1"}},
		{"both are refused", `add-nodes 4 voters=(1,2,3,4)
link 1 3 latency-min-us=5000 latency-max-us=5000
link 2 4 latency-min-us=5000 latency-max-us=5000
campaign 1
campaign 2
run for 100ms`, []string{"S1 in 1"}},
		{"a node is down", `add-nodes 3 voters=(1,2,3)
crash 3
campaign 1
campaign 2
run for 2s`, []string{"S1 in 1"}},
		{"a latecomer loses the same term", `add-nodes 5 voters=(1,2,3,4,5)
partition 1,3 | 2,4 | 5
campaign 1
campaign 2
stabilize
campaign 1
campaign 2
campaign 5
campaign 5`, []string{"S2 in 1"}},
		{"one wins", `add-nodes 3 voters=(1,2,3)
campaign 1
campaign 2
run for 100ms`, nil},
		{"one node asks, and nobody hears it", `add-nodes 3 voters=(1,2,3)
partition 1
campaign 1
run for 2s
heal
run for 1s`, nil},
		{"their logs are too short", `add-nodes 5 voters=(1,2,3,4,5)
partition 1,2 | 3,4,5
campaign 3
stabilize
crash 3
campaign 1
campaign 2
campaign 1
campaign 2
heal
run for 60ms`, nil},
		{"one campaign is over before the other begins", `add-nodes 3 voters=(1,2,3)
partition 1 | 2 | 3
campaign 1
campaign 1
campaign 2
campaign 2`, nil},
		{"the candidates have too few votes even together", `add-nodes 4 voters=(1,2,3,4)
crash 3
crash 4
campaign 1
campaign 2
run for 1s`, nil},
		{"a crash gives a candidate its vote back", `add-nodes 2 voters=(1,2)
campaign 1
campaign 2
crash 2
campaign 1`, nil},
		{"the new voters of a joint configuration could still vote, but the old ones can't", `add-nodes 5 voters=(1,2)
campaign 1
stabilize
propose-conf-change 1 v3 v4 v5 transition=explicit
stabilize
crash 1
restart 1
stabilize
campaign 1
campaign 2
process-ready 1
deliver-msgs 3
campaign 1
campaign 2`, []string{"S2 in 2"}},
		{"a single node", `add-nodes 1 voters=(1)
campaign 1
run for 1s`, nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse("glassraft 1\n" + row.script + "\n")
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			runner.Mute()
			for _, more := runner.Step(); more; _, more = runner.Step() {
			}
			h := runner.History()
			var got []string
			for _, id := range h.Line() {
				mark := h.Mark(id)
				if !mark.Milestones.Has(history.VotesSplit) {
					continue
				}
				before := h.Parent(id)
				for h.Mark(before).Node != mark.Node {
					before = h.Parent(before)
				}
				require.True(t, mark.Nodes.Has(mark.Node))
				got = append(got, fmt.Sprintf("%v in %d", mark.Node, h.Mark(before).Term))
			}
			require.Equal(t, row.want, got)
		})
	}
}

// A candidate that does not win has lost, even if no other node wins.
func TestElectionsAreLost(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, script string
		want         []core.NodeID
	}{
		{"another one wins", "add-nodes 3 voters=(1,2,3)\ncampaign 1\ncampaign 2\nrun for 100ms", []core.NodeID{1}},
		{"its log is too short", "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\ncrash 3\npropose 1 set x 1\nstabilize\nrestart 3\ncampaign 3\nstabilize", []core.NodeID{3}},
		{"it tries again", "add-nodes 3 voters=(1,2,3)\npartition 1\ncampaign 1\nprocess-ready 1\ncampaign 1", []core.NodeID{1}},
		{"it wins", "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize", nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse("glassraft 1\n" + row.script + "\n")
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			runner.Run()
			h := runner.History()
			var lost []core.NodeID
			for _, id := range h.Line() {
				if mark := h.Mark(id); mark.Milestones.Has(history.ElectionLost) {
					lost = append(lost, mark.Node)
				}
			}
			require.Equal(t, row.want, lost)
		})
	}
}

// A failed try must forget its candidates and its split, because later events get the same ids.
func TestAFailedTryLeavesNoElectionBehind(t *testing.T) {
	t.Parallel()
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	isSplitAfter := func(lines ...string) bool {
		for _, line := range lines {
			e, err := script.ParseLine(line)
			require.NoError(t, err)
			_, err = h.Do(e)
			require.NoError(t, err)
		}
		return h.Mark(h.At()).Milestones.Has(history.VotesSplit)
	}
	isSplitAfter("add-nodes 3 voters=(1,2,3)")
	failed := errors.New("failed")
	for range 2 {
		require.ErrorIs(t, h.Try(func() error {
			require.True(t, isSplitAfter("campaign 1", "campaign 2", "campaign 1", "campaign 2"))
			return failed
		}), failed)
	}
	require.False(t, isSplitAfter("campaign 1", "tick 2 count=1", "campaign 1"), "S1 was the only candidate")
}
