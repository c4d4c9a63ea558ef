package view

import (
	"slices"

	"glassraft/core"
	"glassraft/fsm"
)

// decideApply returns a decision if the state machine skipped a repeated or stale request in this event. If it skipped
// several, the decision is about the last one.
func decideApply(n nodeStep, _ *Message) (*Decision, Verdict) {
	for _, fx := range slices.Backward(n.effects) {
		applied, is := fx.(core.Applied)
		if !is || applied.Node != n.id || applied.SkippedBySequence == 0 {
			continue
		}
		request, _ := fsm.ParseRequest(applied.Entry.GetData()) // The state machine has already parsed it without error.
		entry := entryID(applied.Entry)
		repeat := &Repeat{Client: request.Client, InEntry: request.Sequence, InSession: applied.SkippedBySequence}
		check := Check{Kind: CheckNewRequest, Verdict: Failed, Decides: true, Left: entry, Repeat: repeat}
		return &Decision{Kind: DecideApply, Outcome: Failed, Index: entry.Index, Checks: []Check{check}}, Failed
	}
	return nil, NotReached
}
