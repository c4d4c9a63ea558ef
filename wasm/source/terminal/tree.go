package terminal

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
)

const decides = "← decides"

// printTree prints the driver's calls, with a heading whenever the node changes.
func printTree(b *strings.Builder, rows []*guide.Row, decision *calls.Line, lines bool) {
	t := tree{b, decision, lines, widestPlace(rows)}
	var node core.NodeID
	for _, row := range rows {
		if row.Call.Node != 0 && row.Call.Node != node {
			node = row.Call.Node
			fmt.Fprintf(b, "\nCalls on %v\n", node)
		} else if row == rows[0] {
			b.WriteString("\n")
		}
		t.row(row, 0)
	}
}

// widestPlace returns the width of the file:line column for these rows, their lines and their descendants.
func widestPlace(rows []*guide.Row) (width int) {
	for _, row := range rows {
		f := row.Call.Function
		width = max(width, len(fmt.Sprintf("%s:%d", f.File.Name, f.EndLine)), widestPlace(row.Children))
	}
	return width
}

type tree struct {
	out        *strings.Builder
	decision   *calls.Line
	lines      bool
	placeWidth int // the width of the column with files and lines
}

func (t tree) row(row *guide.Row, depth int) {
	name, mark := row.Name, ""
	if t.lines {
		name += "(" + values(row.Call.Arguments) + ")"
	} else if t.decision != nil && t.decision.In == row.Call {
		mark = decides
	}
	if row.Repeats > 1 {
		name += fmt.Sprintf(" ×%d", row.Repeats)
	}
	t.print(row.Call.Function, depth, name, row.Summary, mark)
	children := row.Children
	for _, line := range row.Call.Lines {
		if t.lines {
			t.line(line, depth+1)
		}
		for len(children) > 0 && madeBy(line, children[0].Call) {
			if t.lines {
				t.row(children[0], depth+2)
			} else {
				t.row(children[0], depth+1)
			}
			children = children[1:]
		}
	}
}

// madeBy reports whether a line made a call, directly or through other calls.
func madeBy(line *calls.Line, c *calls.Call) bool {
	for c != nil && c.Caller != line {
		c = c.Parent()
	}
	return c != nil
}

func (t tree) line(line *calls.Line, depth int) {
	source, _, continues := strings.Cut(line.Site.Text(), "\n")
	if continues {
		source += " …"
	}
	texts := []string{"| " + oneLine(source)}
	for _, c := range line.Conditions {
		if comparison := guide.Comparison(c); comparison != "" {
			texts = append(texts, fmt.Sprintf("[%s, %t]", comparison, c.Holds))
		} else {
			texts = append(texts, fmt.Sprintf("[%t]", c.Holds))
		}
	}
	if len(line.Values) > 0 {
		texts = append(texts, "["+values(line.Values)+"]")
	}
	if line == t.decision {
		texts = append(texts, decides)
	}
	t.print(line.Site, depth, texts...)
}

func (t tree) print(at *probe.Site, depth int, texts ...string) {
	fmt.Fprintf(t.out, "  %-*s", t.placeWidth+2*depth, at.Place())
	for _, text := range texts {
		if text != "" {
			t.out.WriteString("  " + text)
		}
	}
	t.out.WriteString("\n")
}

func values(list []calls.Value) string {
	texts := make([]string, len(list))
	for i, v := range list {
		texts[i] = v.Site.Name + " = " + v.Text
	}
	return strings.Join(texts, ", ")
}
