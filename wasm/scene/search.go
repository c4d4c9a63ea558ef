package scene

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/search"
	"glassraft/wasm/ui"
)

// drawSearchProgress draws the progress of a running search, and a button that cancels it.
func drawSearchProgress(b *ui.Builder, m *app.Model) {
	s := &m.Search
	text, fraction := "", "" // Without a fraction, the progress bar is indeterminate.
	switch s.Phase {
	case search.Idle:
		return
	case search.Searching:
		text, fraction = say.Fill("Searching for a run in which this holds: {condition}", say.Verbatim(s.Condition)), fmt.Sprintf("%.3f", s.Fraction())
	case search.Shrinking:
		text = say.Fill("Run {number} does it. Leaving out everything that is not necessary …", s.Run)
	case search.Simplifying:
		text = say.Text("Leaving out everything that is not necessary for this event …")
	}
	b.AddGroup("searching", [2]string{text, fraction}, func() {
		b.Add(ui.RootNotice, "searching", "p", "data-testid", "searching")
		b.Text("searching", "searching.text", "span", text)
		if s.Phase == search.Searching { // Hide the count from screen readers, which would read out each new number.
			done := say.Fill("{count} of {total} runs", fmt.Sprintf("%.0f", s.Fraction()*search.RunsMax), search.RunsMax)
			b.Text("searching", "searching.runs", "span", done, "class", "runs", "aria-hidden", "true", "data-testid", "searching-runs")
		}
		b.Add("searching", "searching.part", "progress", "value", fraction, "aria-label", "Runs done")
		b.ActionButton("searching", m, action.CancelSearch, "")
	})
}
