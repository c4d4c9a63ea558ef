package recording

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/quote"
)

// Report is a logs.Report as a list of passages, in display order.
type Report []Passage

// Passage is a sentence of a report, or a title.
type Passage struct {
	Kind   Kind
	Text   string // any text quoted from the logs is between backticks, and contains no backticks itself
	When   string // for Kind Incident, the time; empty if the logs have no times
	Title  string // for Kind Incident, what happened; Text combines When and Title
	Guess  bool   // the sentence is likely true, but the lines do not prove it
	Status Status // only meaningful for Kind Summary
	Lines  []Line // the log lines that support the sentence
	Link   string // the URL of related documentation, usually etcd's; may be empty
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

// Status marks a sentence about the cluster's state at the end of the logs as good news or as a risk.
type Status uint8

// The statuses. Most sentences have none.
const (
	NoStatus Status = iota
	Working         // something works, or works again
	Risk            // something is still wrong, or may be
)

// Page is the placeholder for the web app's URL in the links to lessons.
const Page = "index.html"

// linesShown is the maximum number of log lines that Passage.String cites.
const linesShown = 4

// leadSentencesMax limits the sentences that Report.String prints between the verdict (the summary's first sentence)
// and the advice, so that the first command appears within the first ten lines.
const leadSentencesMax = 3

// withEarlyAdvice returns the passages in the order in which String prints them. If the summary is long and the advice
// contains a command, part of the summary moves to a new section after the advice.
func (r Report) withEarlyAdvice() Report {
	summary, end := 0, 0
	for i, p := range r {
		if p.Kind == Summary {
			summary = i + 1
		} else if p.Kind == Step {
			end = i + 1
		}
	}
	hasCode := func(p Passage) bool { return p.Kind == Step && strings.Contains(p.Text, "`") }
	if summary <= 1+leadSentencesMax || end < summary || !slices.ContainsFunc(r, hasCode) {
		return r
	}
	risks := 0
	for _, p := range r[2:summary] {
		if p.Status == Risk {
			risks++
		}
	}
	lead, rest := Report{r[0], r[1]}, Report{{Kind: Section, Text: "What else the logs show"}}
	for _, p := range r[2:summary] { // Sentences about risks have priority for staying in the summary.
		room := 1 + leadSentencesMax - len(lead)
		if p.Status == Risk && room > 0 || room > risks {
			lead = append(lead, p)
		} else {
			rest = append(rest, Passage{Kind: Point, Text: p.Text})
		}
		if p.Status == Risk {
			risks--
		}
	}
	return slices.Concat(lead, r[summary:end], rest, r[end:])
}

// String returns the report as text, which Markdown also displays well.
func (r Report) String() string {
	var b strings.Builder
	r = r.withEarlyAdvice()
	for i, p := range r {
		switch p.Kind {
		case Summary:
			if i == 1 {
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
		text += " Lesson in Glassraft's web app: " + Page + "#" + p.Lesson
	}
	return text
}

// String returns the position, as in etcd-1.log:82.
func (l Line) String() string { return fmt.Sprintf("%s:%d", l.File, l.Number) }
