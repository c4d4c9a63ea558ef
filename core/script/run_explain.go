package script

import "strings"

// Explain makes the runner explain each following event in the same words as the page,
// in a line that starts with "# " after the event's output. In commands that do many
// events, those that only let time pass are not explained, and heartbeats get one line
// for all of them. Outcome.Explained and the text of Run include these lines, but they
// are ignored when outputs are compared with those in the script. The page's program has
// no explanations here: see run_explain_js.go.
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
