package script

import "strings"

// Explain makes the runner explain each following event in the same words as the page,
// in a line that starts with "# " after the event's output. In commands that do many
// events, those that only let time pass are not explained, and heartbeats get one line
// for all of them. Outcome.Explained and the text of Run include these lines, but they
// are ignored when outputs are compared with those in the script. The page's program has
// no explanations here: see explain_js.go.
func (r *Runner) Explain() {
	if !r.explains() {
		r.printer.told, r.beatsTold = &strings.Builder{}, map[string]bool{}
	}
}

func (r *Runner) explains() bool { return r.printer.told != nil }

// tell adds to the text with sentences only.
func (p *printer) tell(text string) {
	if p.told != nil {
		p.told.WriteString(text)
	}
}
