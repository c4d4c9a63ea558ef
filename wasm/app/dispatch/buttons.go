package dispatch

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// Button is the action that an entry of the bar or of a menu currently shows.
type Button struct {
	Action  action.Action
	Arg     string
	Enabled bool
}

// Button returns the button for an entry: the entry's own action, or one of its opposites if that applies now.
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

// replaces reports whether an enabled opposite should be shown instead of the entry's own action. An opposite that
// would have to ask for a node is shown only if the entry's own action is disabled.
func (m *Model) replaces(opposite, own *Button) bool {
	// Heal is also enabled for slow links, but replaces Isolate only for cut ones.
	if opposite.Action.ID == action.Heal {
		return slices.ContainsFunc(m.session.Frame.Links, func(l view.Link) bool { return l.Cut })
	}
	_, hasTarget := m.Target()
	asksForNode := opposite.Action.AppliesTo != nil && !hasTarget
	return !asksForNode || !own.Enabled
}

// buttonFor returns the button for an action. If the action would ask for a node, the target becomes its argument.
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
