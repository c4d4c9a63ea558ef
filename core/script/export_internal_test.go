package script

import "glassraft/core"

// DivideOutputLimits lowers the limits on output, so that a test reaches them quickly.
func (r *Runner) DivideOutputLimits(by int) {
	r.commandBytesMax /= by
	r.scriptBytesMax /= by
}

// Events returns the events of the script's Do commands, without running them.
func (f *File) Events() []core.Event {
	var events []core.Event
	for _, c := range f.Commands {
		if do, ok := c.Action.(Do); ok {
			events = append(events, do.Event)
		}
	}
	return events
}
