package terminal

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Request says what to print.
type Request struct {
	Run    []byte // as script.Save writes it
	Events []Event
	Small  bool // also print the minor calls that guide.Tree hides by default
	Lines  bool // also print each line that ran in the printed calls
}

// Event selects an event of the run. Its fingerprint is the one that the unmodified library produced.
type Event struct {
	ID          history.EventID
	Fingerprint core.Fingerprint
	Heading     string // printed above the event's calls; must end with a newline
}

// Print prints the events of a request. It returns replay.ErrDiffers if the traced copy behaves differently from what the request says.
func Print(w io.Writer, r Request) error {
	library := probe.Library()
	if library == nil {
		return errors.New("this program was built with the unmodified library, which records nothing; use glassraft play -source")
	}
	h, err := script.Load(r.Run, nil)
	if _, diverges := errors.AsType[*script.Divergence](err); diverges {
		return fmt.Errorf("%w: %w", replay.ErrDiffers, err)
	}
	if err != nil {
		return err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "The source is that of etcd/raft %s, under the Apache License 2.0. The calls come from a changed copy,\n"+
		"which records what runs and walks maps in order. Each event is checked against the unmodified library.\n", library.Version)
	for _, wanted := range r.Events {
		e, err := replay.Record(h, wanted.ID, wanted.Fingerprint)
		if err != nil {
			return fmt.Errorf("event %d: %w", h.Depth(wanted.ID), err)
		}
		b.WriteString("\n" + wanted.Heading)
		printEvent(&b, e, r)
		if _, err := io.WriteString(w, b.String()); err != nil {
			return err
		}
		b.Reset()
	}
	return nil
}

func printEvent(b *strings.Builder, e *replay.Event, r Request) {
	rows, decision := guide.Tree(e, r.Small), guide.Decision(e)
	switch {
	case len(e.Calls) == 0:
		b.WriteString("\nNo line of the library ran.\n")
	case len(rows) == 0:
		b.WriteString("\nThe driver only looked something up in the library; -source-small shows those calls.\n")
	}
	printTree(b, rows, decision, r.Lines)
	if !e.Complete {
		fmt.Fprintf(b, "\nThe recorder reached its limit of %d steps. The later calls are missing, so no line is marked as deciding.\n", probe.StepsMax)
	}
	if decision != nil {
		printDecision(b, decision)
	}
	for i, note := range guide.Interventions(e) {
		if i == 0 {
			b.WriteString("\nWhere Glassraft intervenes\n")
		}
		if note.Line != nil {
			fmt.Fprintf(b, "  %s: %s\n", note.Line.Place(), note.Text)
		} else {
			fmt.Fprintf(b, "  %s\n", note.Text)
		}
	}
}

// printDecision prints the deciding line (see guide.Decision) with its conditions, its values, and the rules of
// Figure 2 that it implements.
func printDecision(b *strings.Builder, line *calls.Line) {
	site := line.Site
	fmt.Fprintf(b, "\nThe line that decided, %s in %s\n", site.Place(), site.Declaration().Name)
	source := strings.Split(site.File.Text, "\n")[site.Line-1 : site.EndLine]
	indent := source[0][:len(source[0])-len(strings.TrimLeft(source[0], "\t"))]
	for i, text := range source {
		fmt.Fprintf(b, "  %4d  %s\n", site.Line+i, strings.ReplaceAll(strings.TrimPrefix(text, indent), "\t", "    "))
	}
	var table strings.Builder
	w := tabwriter.NewWriter(&table, 0, 0, 2, ' ', tabwriter.DiscardEmptyColumns)
	for _, c := range line.Conditions {
		fmt.Fprintf(w, "        %t\v%s\v%s\v%s\n", c.Holds, oneLine(c.Site.Text()), guide.Comparison(c), guide.Meaning(c.Site))
	}
	_ = w.Flush() // A strings.Builder can't fail.
	for text := range strings.Lines(table.String()) {
		b.WriteString(strings.TrimRight(text, " \n") + "\n")
	}
	for _, v := range line.Values {
		fmt.Fprintf(b, "        %s is %s\n", v.Site.Name, v.Text)
	}
	for _, id := range guide.RulesAt(site) {
		fmt.Fprintf(b, "  Rule: %s\n", describeRule(id))
	}
}

func describeRule(id string) string {
	for _, section := range reference.Sections() {
		for _, item := range section.Items {
			if item.ID == id {
				return fmt.Sprintf("%s (lesson %s)", item.Title, item.Lesson)
			}
		}
	}
	return id
}

func oneLine(source string) string { return strings.Join(strings.Fields(source), " ") }
