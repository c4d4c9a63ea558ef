package challenge

import (
	"slices"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/picture/table"
)

// TableScope implements table.Scoper.
func (s *Mode) TableScope() table.Scope {
	l := s.shown()
	return table.Scope{Topics: s.Topics, Need: s.tableNeed, Since: l.steps[max(l.at-1, 0)].Events}
}

// tableNeedOf returns the room that the log table needs for a challenge's initial state and for what its moves may add.
// It ignores the solution, because the table's size would then reveal whether there is one.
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

// topicsOf decides which parts of the picture to show, based on a challenge's initial state, allowed moves and goals.
func topicsOf(c *challenge.Challenge, start *view.Frame) table.Topics {
	var words []string // the script keywords in the goals and the allowed moves
	for _, g := range c.Goals {
		words = append(words, strings.FieldsFunc(g.Condition.String(), func(r rune) bool { return !unicode.IsLetter(r) })...)
	}
	for _, allow := range c.Allowed {
		words = append(words, verbOf(allow.Pattern))
	}
	uses := func(some ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(some, word) })
	}
	hasWrites := func(n view.Node) bool {
		return n.Log.Compacted.Index > 0 || slices.ContainsFunc(n.Log.Entries, func(e view.Entry) bool { return e.Kind != view.KindNoOp })
	}
	t := table.Topics{
		Clients:       uses("propose", "read", "answer", "outcome", "waiting"),
		StateMachines: uses("propose", "read", "value", "applied", "snapshot", "compact"),
	}
	usesLogs := uses("propose-conf-change", "log", "last", "first", "commit", "copies", "match", "next")
	t.Logs = t.Clients || t.StateMachines || usesLogs || c.Quiz != nil || slices.ContainsFunc(start.Nodes, hasWrites)
	return t
}
