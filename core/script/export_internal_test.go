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
	options := f.Config.Options
	for _, c := range f.Commands {
		do, ok := c.Action.(Do)
		if !ok {
			continue
		}
		switch e := do.Event.(type) {
		case core.SetOptions:
			options = e.Options.Of(options)
		case core.AddNodes: // Like Do.EventIn, add to the options that the cluster has by then.
			if do.options != (core.OptionChanges{}) && !f.Interaction {
				e.Options = new(do.options.Of(options))
				do.Event = e
			}
		}
		events = append(events, do.Event)
	}
	return events
}
