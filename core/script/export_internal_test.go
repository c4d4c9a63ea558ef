package script

import "glassraft/core"

// These names are only for tests.
const (
	LineBytesMax  = lineBytesMax
	GroupEvent    = groupEvent
	GroupMany     = groupMany
	GroupSetting  = groupSetting
	GroupTeaching = groupTeaching
)

var (
	ErrOutput    = errOutput
	ErrNoVersion = errNoVersion
	SetLevelInfo = setLevel{levelInfo}
	WithOutputs  = (*File).withOutputs
)

// Group returns the verb's group.
func (v Verb) Group() groupID { return v.group }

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
