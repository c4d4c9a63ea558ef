package dispatch

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// Button is what an entry of the bar or a menu offers now.
type Button struct {
	Action  action.Action
	Arg     string
	Enabled bool
}

// Button returns what an entry offers now: its own action, or an opposite.
func (m *Model) Button(e action.Entry) Button {
	own := m.buttonFor(e.ID)
	own.Action.Label = cmp.Or(e.Label, own.Action.Label)
	own.Arg = cmp.Or(e.Arg, own.Arg)
	for _, id := range e.Opposites {
		if opposite := m.buttonFor(id); opposite.Enabled && m.replaces(&opposite, &own) {
			return opposite
		}
	}
	return own
}

// replaces reports whether an opposite that is possible takes the place of an entry's own action.
func (m *Model) replaces(opposite, own *Button) bool {
	if opposite.Action.ID == action.Heal { // It is also possible while links are only slow.
		return slices.ContainsFunc(m.session.Frame.Links, func(l view.Link) bool { return l.Cut })
	}
	_, hasTarget := m.Target()
	asksForNode := opposite.Action.AppliesTo != nil && !hasTarget
	return !asksForNode || !own.Enabled
}

// buttonFor returns the button of an action, with the target as its argument if it would otherwise ask for a node.
func (m *Model) buttonFor(id action.ID) Button {
	a, ok := m.ByID(id)
	b := Button{Action: a, Enabled: ok && a.Enabled()}
	if n, ok := m.Target(); ok && a.AppliesTo != nil {
		b.Enabled = b.Enabled && a.AppliesTo(n)
		if a.NeedsForm("") {
			b.Arg = fmt.Sprint(uint64(n.ID))
		}
	}
	return b
}
