package panel

import (
	"cmp"
	"slices"

	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/mirror"
)

// linkCommands are the commands that links elsewhere on the page send to the panel.
var linkCommands = commands{
	mirror.CommandRule: withoutRequest(func(m *Model, rule string) {
		if site := guide.LineOf(rule); site != nil {
			m.browsing = false
			if !m.goToRunOfRule(rule) {
				m.goToSite(site)
			}
			m.listing.focus()
		}
	}),
	mirror.CommandDecided: withoutRequest(func(m *Model, rule string) {
		m.browsing = false
		if line := m.runOf(guide.MajorityLine()); rule == mirror.MajorityIndex && line != nil {
			m.goToLine(line)
		} else if !m.goToRunOfRule(rule) {
			m.goToDecision()
		}
		m.listing.focus()
	}),
	mirror.CommandReveal: withoutRequest(func(m *Model, _ string) {
		if m.at.line != nil {
			m.moves++
			m.listing.reveal()
		}
	}),
	mirror.CommandQuestions: withoutRequest(func(m *Model, _ string) {
		m.browsing, m.browse = true, browseState{runs: m.browse.runs}
		m.moveTo(position{})
		m.listing.focus()
	}),
	mirror.CommandReady: withoutRequest(func(m *Model, _ string) {
		if m.browsing {
			m.browsing = false
			m.goToDecision()
		}
		m.ready.unfold(m.event)
	}),
}

// goToRunOfRule goes to a line that implements the rule and ran in the event, and reports whether there is one. It
// prefers the rule's main line.
func (m *Model) goToRunOfRule(rule string) bool {
	main := guide.LineOf(rule)
	if main == nil || m.event == nil {
		return false
	}
	line := m.runOf(main)
	if rule == m.view.Rule { // For a decision about one follower, that need not be the rule's main line.
		line = cmp.Or(guide.SendingTo(m.event, m.view.Follower), line)
	}
	if line != nil {
		m.goToLine(line)
		return true
	}
	for c := range calls.All(m.event.Calls...) {
		for _, line := range c.Lines {
			if slices.Contains(guide.RulesAt(line.Site), rule) {
				m.goToRunOf(line.Site)
				return true
			}
		}
	}
	return false
}
