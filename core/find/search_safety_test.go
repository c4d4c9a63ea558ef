package find_test

import (
	"testing"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/tools/suite"
)

// everyOption returns all combinations of the options that change how the library and its driver
// work together.
func everyOption() []core.Options {
	var list []core.Options
	const switches = 7
	for set := range 1 << switches {
		o := core.Defaults().Options
		for i, on := range [switches]*bool{
			&o.AsyncStorageWrites, &o.DurableMachine, &o.PreVote, &o.CheckQuorum, &o.DisableProposalForwarding, &o.FreshSnapshots, &o.QueueResponses,
		} {
			*on = set&(1<<i) != 0
		}
		o.StepDownOnRemoval = true
		switch set % 3 {
		case 1:
			o.MaxSizePerMsg, o.MaxCommittedSizePerReady, o.MaxInflightMsgs = 0, 1, 1
		case 2:
			o.MaxSizePerMsg, o.MaxInflightBytes, o.MaxUncommittedEntriesSize = 40, 80, 400
		}
		list = append(list, o)
	}
	return list
}

// runCount returns the number of random runs: a tenth of the usual one in the quick suite.
func runCount(usual int) int {
	if !suite.IsFull() {
		return usual / 10
	}
	return usual
}

// Whatever happens, the library and its driver must keep Raft's guarantees.
func TestNothingBreaksRaft(t *testing.T) {
	t.Parallel()
	for name, nodes := range map[string]int{"two nodes": 2, "three nodes": 3, "five nodes": 5} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := find.Usual()
			w.Nodes, w.Options = nodes, everyOption()
			find.Never(t, w, runCount(400), "not safe")
		})
	}
}

// The library must not panic, with one exception: see core/testdata/play/play_term_not_written.txt.
func TestNothingMakesRaftPanic(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Options = everyOption()
	find.Never(t, w, runCount(150), `any.panic != none and not any.panic = "term should be set when sending MsgPreVoteResp"`)
}
