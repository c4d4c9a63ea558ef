package recording

import (
	"fmt"
	"strings"

	"glassraft/core/logs/internal/quote"
)

// Report is a logs.Report as a list of passages, in display order.
type Report []Passage

// Passage is a sentence of a report, or a title.
type Passage struct {
	Kind   Kind
	Text   string // any text quoted from the logs is between backticks, and contains no backticks itself
	When   string // of an incident: its time; empty if the logs have no times
	Title  string // of an incident: what happened; Text has both When and this
	Guess  bool   // the sentence is likely true, but the lines do not prove it
	Status Status // of a sentence of the summary
	Lines  []Line // the log lines that support the sentence
	Link   string // a page of etcd's documentation; may be empty
	Lesson string // the URL fragment of a related lesson, such as "lesson.prevote"; may be empty
	Script string // a script that reproduces the election that the passage is about; may be empty
}

// Kind is the role of a passage in its report.
type Kind uint8

// The kinds of passages.
const (
	Summary  Kind = iota // a sentence of the summary
	Section              // the title of a section
	Incident             // the title of an incident
	Sentence             // a sentence about the incident
	Point                // an item of a list
	Note                 // a paragraph of its own
	Step                 // a piece of advice, whose first sentence is a short instruction
)

// Status marks a sentence about how the cluster is when the logs end.
type Status uint8

// The statuses. Most sentences have none.
const (
	NoStatus Status = iota
	Working         // something works, or works again
	Risk            // something is still wrong, or may be
)

// Page is the placeholder for the address of Glassraft's page in texts.
const Page = "index.html"

// linesShown is how many lines the text cites for each passage.
const linesShown = 4

// String returns the report as text, which Markdown also displays well.
func (r Report) String() string {
	var b strings.Builder
	for i, p := range r {
		switch p.Kind {
		case Summary:
			if i > 0 {
				b.WriteByte('\n')
			}
			fmt.Fprintln(&b, p.Text)
		case Section:
			fmt.Fprintf(&b, "\n## %s\n\n", p.Text)
		case Incident:
			if i > 0 && r[i-1].Kind != Section {
				b.WriteByte('\n')
			}
			fmt.Fprintf(&b, "**%s.**\n", p.Text)
		case Sentence, Point, Step:
			fmt.Fprintf(&b, "- %s\n", p)
		case Note:
			fmt.Fprintf(&b, "\n%s\n", p)
		}
	}
	return b.String()
}

// String returns the sentence with its links and the first lines that prove it.
func (p Passage) String() string {
	text := p.Text
	if len(p.Lines) > 0 {
		var places []string
		for i, l := range p.Lines {
			if i == linesShown {
				places = append(places, "...")
				break
			}
			places = append(places, Line{File: quote.File(l.File), Number: l.Number}.String())
		}
		text += " [" + strings.Join(places, " ") + "]"
	}
	if p.Link != "" {
		text += " " + p.Link
	}
	if p.Lesson != "" {
		text += " Lesson on Glassraft's page: " + Page + "#" + p.Lesson
	}
	return text
}

// String returns the position, as in etcd-1.log:82.
func (l Line) String() string { return fmt.Sprintf("%s:%d", l.File, l.Number) }
