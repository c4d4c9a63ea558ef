package narration

import (
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/story"
)

// breaches says for each property what it means to break it. The checker's own reason is exact, but names entries by codes.
var breaches = map[check.Property]say.Text{
	check.LeaderAppendOnly:   "A leader has replaced an entry in its own log.",
	check.LogMatching:        "Two logs have an entry with the same index and term, yet they differ there or before it.",
	check.LeaderCompleteness: "A leader lacks an entry that was committed in an earlier term, and may overwrite it.",
	check.StateMachineSafety: "Two nodes have applied different things at the same index, so their state machines may disagree for good.",
	check.DurableCommit:      "An entry counts as committed although no majority has it on disk, so the next leader may lack it.",
	check.ExactlyOnce:        "The state machines no longer apply each request once, in order, and with the same answer.",
}

func (a *act) isViolation() bool { return a.Item != nil && a.Item.Last.Kind == story.KindViolation }
