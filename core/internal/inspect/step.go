package inspect

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
)

// Step is the state of a run right after an event. Checker has already observed the event.
type Step struct {
	Cluster   *core.Cluster
	Checker   *check.Checker
	Event     core.Event
	Effects   core.Effects
	Delivered *core.Message // the message that Event delivered, or nil
}

// HasCutLink reports whether any link is cut.
func HasCutLink(c *core.Cluster) bool {
	return slices.ContainsFunc(c.LinksApart(), func(id core.LinkID) bool {
		_, cut, _ := c.Link(id)
		return cut
	})
}
