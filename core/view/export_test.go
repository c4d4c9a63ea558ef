package view

import "glassraft/core"

// DecideUnguarded returns a decision even if its checks don't lead to the library's outcome, and the outcome that they lead to.
func DecideUnguarded(e core.Event, effects core.Effects, before, after *Frame) (*Decision, Verdict) {
	return decide(&step{event: e, effects: effects, before: before, after: after})
}
