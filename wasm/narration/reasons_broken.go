package narration

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/story"
)

// violationTexts says in plain words what a violation means, for some of the properties. The checker's own reason is
// exact, but names entries by codes.
var violationTexts = map[check.Property]say.Text{
	check.LeaderAppendOnly:   "A leader has replaced an entry in its own log.",
	check.LogMatching:        "Entries with the same index and term differ, or come after different entries.",
	check.LeaderCompleteness: "A leader lacks an entry that was committed in an earlier term, and may overwrite it.",
	check.StateMachineSafety: "Different entries have been applied at the same index, so the data may be wrong for good.",
	check.DurableCommit:      "An entry counts as committed although no majority has it on disk, so the next leader may lack it.",
	check.ExactlyOnce:        "The state machines no longer apply each request once, in order, and with the same answer.",
}

func (a *act) isViolation() bool { return a.Item != nil && a.Item.Last.Kind == story.KindViolation }

// PanicReason explains the panics that a faulty disk or driver causes in etcd/raft. It has to parse the indexes out of
// the panic message, because they are reported nowhere else.
func PanicReason(message string) *Phrase {
	matches := func(format string, values ...any) bool {
		_, err := fmt.Sscanf(message, format, values...)
		return err == nil
	}
	var node string
	var index, low, high core.Index
	isCommit := matches("%s state.commit %d is out of range [%d, %d]", &node, &index, &low, &high)
	isApplied := matches("applied(%d) is out of range [prevApplied(%d), committed(%d)]", &index, &low, &high)
	switch {
	case isCommit && index > high:
		return fixed("Its disk says that index {index} is committed, but its log doesn’t reach that far.", index)
	case isCommit:
		return fixed("Its saved commit index is {index}, but its log is already compacted up to index {last}.", index, low)
	case isApplied && index > high:
		return fixed("Its driver claims to have applied index {index}, but its commit index is only {commit}.", index, high)
	case isApplied:
		return fixed("Its state machine is at index {index}, but the next entry that it can apply is at index {next}.", index, low+1)
	case matches("tocommit(%d) is out of range", &index):
		return fixed("It was told to commit index {index}, but its log doesn’t reach that far.", index)
	}
	return fixed("It ran into a state that must never occur, so it stops rather than go on with wrong data.")
}
