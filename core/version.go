package core

import (
	"glassraft/core/say"
)

// Engine is the version of this engine. It increases whenever a correction changes what
// the same configuration and events do. Saved runs name the engine that made them. A new version
// also needs a case in Corrected and a row in docs/formats.md.
const Engine = 3

// Corrected checks whether an event with these effects behaved differently in an earlier
// version of the engine. If so, it describes that version's bug; otherwise it returns "".
func Corrected(engine int, effects Effects) string {
	answered := false
	for _, fx := range effects {
		switch fx := fx.(type) {
		case ChangeCovered:
			if engine < 2 {
				return say.Fill("{node} told raft about a configuration change that a newer snapshot already covered", fx.Node)
			}
		case ContractBroken:
			if engine < 2 && fx.Break == BreakAcknowledgedBeforeWrite {
				return say.Fill("the driver of {node} acknowledged its writes to others too early, but not to itself", fx.Node)
			}
			if engine < 3 && fx.Emptied {
				return say.Fill("the driver of {node} shared a message with the network, but only raft wrote into it", fx.Node)
			}
		case OperationDone:
			_, installs := fx.Operation.Snapshot()
			if engine < 3 && installs && answered {
				return say.Fill("{node} answered reads only some time after the snapshot that they waited for", fx.Operation.ID.Node)
			}
		case RequestDone:
			answered = answered || fx.Result.Outcome == Answered
			refusedByRaft := fx.Result.Reason == reasonDropped || fx.Result.Reason == reasonConfChangeRefused
			if engine < 3 && refusedByRaft && fx.Result.Outcome == InDoubt {
				return say.Fill("a request to {node} counted as refused although a copy of it could still have its effect", fx.Handle.Node)
			}
		}
	}
	return ""
}
