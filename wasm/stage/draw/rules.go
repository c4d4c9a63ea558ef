package draw

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawRulesOff says which rules of Raft are switched off, and offers to replay the run with them.
func drawRulesOff(b *ui.Builder, m *app.Model) {
	rules := m.Session.RulesOff().List()
	if rules == nil || !b.Look.Parts.Has(ui.PartRulesOff) {
		return
	}
	titles := make([]string, len(rules))
	for i, r := range rules {
		titles[i] = ui.WithDetail(r.Title(), nodesLacking(m.Session.Frame, r))
	}
	heading, replay := say.Text("Rule off:"), say.Text("Replay with it")
	if len(rules) > 1 {
		heading, replay = "Rules off:", "Replay with them"
	}
	text := ui.Spaced(ui.Semicolons(titles...))
	hasButton := len(m.Commands.DriverBreaks()) == 0 // otherwise the notice of the breaks has it
	b.AddGroup("cluster.rules", text+ui.When(hasButton, replay), func() {
		notice := b.Add(ui.RootCluster, "cluster.rules", "span", "class", "rules-off", "data-testid", "cluster-rules")
		b.Text(notice, "cluster.rules.off", "span", ui.Spaced(heading))
		b.Text(notice, "cluster.rules.titles", "strong", text)
		if hasButton {
			b.ActionButton(notice, m, action.FixDriver, replay)
		}
	})
}

// nodesLacking names the nodes that lack a rule; "" if all do.
func nodesLacking(f *view.Frame, r core.Rule) string {
	var names []string
	for i := range f.Nodes {
		if f.Nodes[i].Lacks(r) {
			names = append(names, f.Nodes[i].Name)
		}
	}
	return ui.When(len(names) < len(f.Nodes), say.Commas(names))
}
