package scene

import (
	"fmt"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// drawNavigation draws the buttons next to the page's name, such as Lessons and Scripts.
func drawNavigation(b *builder, m *app.Model) {
	for _, a := range m.Dispatcher.All() {
		if a.Where == action.WherePlaces {
			here := a.ID == action.ListLessons && m.Lessons.HasLesson() || a.ID == action.ListScripts && m.Lessons.IsOpen() && !m.Lessons.HasLesson()
			b.addGroup("place."+string(a.ID), here, func() {
				b.text(RootNavigation, "place."+string(a.ID), "button", a.Label, "type", "button", "class", "plain", "data-act", string(a.ID), "data-testid", string(a.ID),
					"title", a.Help+keyHint(a.Key), "aria-current", when(here, "true"))
			})
		}
	}
}

// drawSafetyBadge draws the badge that says whether Raft's safety properties hold.
func drawSafetyBadge(b *builder, m *app.Model) {
	violations, undecided := len(m.Session.Checks().Violations()), slices.ContainsFunc(m.Session.Checks().Properties(), m.Session.Checks().Undecided)
	unchecked := slices.ContainsFunc(m.Session.Checks().Properties(), m.Session.Checks().Unchecked)
	b.addGroup("safety.badge", [3]any{violations, undecided, unchecked}, func() {
		text := fmt.Sprintf("%d properties hold", len(m.Session.Checks().Properties()))
		switch {
		case violations > 0:
			text = fmt.Sprintf("%d violated", violations)
		case undecided:
			text = fmt.Sprintf("%d properties hold, 1 undecided", len(m.Session.Checks().Properties())-1)
		case unchecked:
			text = fmt.Sprintf("%d properties hold, 1 not checked", len(m.Session.Checks().Properties())-1)
		}
		b.add(RootSafety, "safety.badge", "button", "type", "button", "class", "badge"+when(violations > 0, " bad"),
			"data-act", string(action.ShowSafety), "data-testid", "safety", "title", "What is checked")
		b.text("safety.badge", "safety.badge.mark", "span", map[bool]string{true: "✗", false: "✓"}[violations > 0], "aria-hidden", "true")
		b.text("safety.badge", "safety.badge.text", "span", text)
	})
}
