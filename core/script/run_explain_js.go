package script

import "glassraft/core"

// prepareExplanation does nothing in the browser. The page explains only the event that it shows, so the
// code that explains whole scripts is left out to keep the download small.
func (r *Runner) prepareExplanation() func(core.Event, core.Effects) {
	return func(core.Event, core.Effects) {}
}

// summariseHeartbeats prints nothing, because this build explains no events.
func (r *Runner) summariseHeartbeats() { r.explainedBytes, r.heartbeats = 0, 0 }
