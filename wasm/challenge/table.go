package challenge

import (
	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/table"
)

// TableScope implements table.Scoper.
func (s *Mode) TableScope() table.Scope {
	l := s.shown()
	return table.Scope{Topics: s.Topics, Need: s.need, Since: l.steps[max(l.at-1, 0)].Events}
}

// tableNeedOf returns the room for a challenge's start and for what its moves may add. It ignores the solution, because the size of
// the table would tell whether there is one.
func tableNeedOf(c *challenge.Challenge, start *view.Frame) *table.Need {
	var s table.Survey
	s.Add(start)
	var events []core.Event
	for _, a := range c.AllowedActions() {
		if do, is := a.(script.Do); is {
			events = append(events, do.Event)
		}
	}
	s.Allow(events)
	return s.Need()
}
