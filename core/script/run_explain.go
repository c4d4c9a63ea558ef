package script

import "strings"

// Explain makes the runner explain each following event in the same words as the page, in a line that
// starts with "# " after the event's output. In commands with many events, events that only let time pass
// are not explained, and all heartbeats are summarised in one line. Outcome.Explained and Result.Text
// include these lines, but they are ignored when outputs are compared with the expected ones. The
// WebAssembly build produces no explanations; see run_explain_js.go.
func (r *Runner) Explain() {
	if !r.explains() {
		r.printer.explained, r.heartbeatSentences = &strings.Builder{}, map[string]bool{}
	}
}

func (r *Runner) explains() bool { return r.printer.explained != nil }

// writeExplained adds text only to the output that includes explanations.
func (p *printer) writeExplained(text string) {
	if p.explained != nil {
		p.explained.WriteString(text)
	}
}
