package player

import (
	"strings"

	"glassraft/core/script"
)

// Part is the source text that belongs to one command of a script: the lines before the command, the command itself,
// and its stated output. A script's last Part holds the lines after its last command.
type Part struct {
	First    int      // the number of its first line, from 1
	Before   []string // comments, empty lines and the script's header
	Lines    []string // the command; none in the last part
	Expected *string  // the output that the script states; nil if it states none
}

// Line returns the number of the command's first line.
func (p *Part) Line() int { return p.First + len(p.Before) }

// End returns the number of the line after the command.
func (p *Part) End() int { return p.Line() + len(p.Lines) }

// Parts returns the script's source text, split by command. Part i belongs to command i.
func (p *Model) Parts() []Part { return p.parts }

func splitIntoParts(f *script.File) []Part {
	lines := strings.Split(strings.TrimSuffix(f.Text(), "\n"), "\n")
	parts := make([]Part, 0, len(f.Commands)+1)
	at := 0
	for i, c := range f.Commands {
		first, end, outputEnd := f.Span(i)
		own := lines[first:min(end, len(lines))]
		for len(own) > 1 && strings.TrimSpace(own[len(own)-1]) == "" {
			own = own[:len(own)-1] // Drop the empty lines before the output.
		}
		parts = append(parts, Part{First: at + 1, Before: lines[at:first], Lines: own, Expected: c.Expected})
		at = min(outputEnd, len(lines))
	}
	return append(parts, Part{First: at + 1, Before: lines[at:]})
}

// Output is what the page shows below a command: its output, or the one that the script states.
type Output struct {
	Done    bool
	Stated  bool // the script states an output
	Differs bool
	Error   string   // why the command failed; "" if it did not
	Lines   []string // the actual output or, before the command has run, the stated one
	// Diff is the difference between the stated and the actual output, if they differ.
	Diff []DiffLine
}

// Output returns the output to show below the i-th command, or false if there is none.
func (p *Model) Output(i int) (Output, bool) {
	expected := p.parts[i].Expected
	if i >= len(p.results) {
		if expected == nil {
			return Output{}, false
		}
		return Output{Stated: true, Lines: splitLines(*expected)}, true
	}
	o := p.results[i].outcome
	out := Output{Done: true, Stated: expected != nil, Differs: o.Differs, Lines: splitLines(o.Output)}
	if o.Err != nil {
		out.Error = o.Err.Error()
	}
	if o.Differs && expected != nil {
		out.Diff = diffLines(splitLines(*expected), out.Lines)
	}
	// An empty output or "ok" is shown only if the script states an output.
	silent := expected == nil && !o.Differs && (o.Output == "" || o.Output == "ok\n")
	return out, !silent
}

func splitLines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// DifferingLines returns the lines of the commands whose result differs from the script, among
// those that were run.
func (p *Model) DifferingLines() []int {
	var lines []int
	for i := range p.results {
		if p.results[i].outcome.Differs {
			lines = append(lines, p.file.Commands[i].Line)
		}
	}
	return lines
}

// CountMatches returns how many commands with a stated output were run, and how many of them
// had that output.
func (p *Model) CountMatches() (same, stated int) {
	for i := range p.results {
		if p.parts[i].Expected != nil {
			stated++
			if !p.results[i].outcome.Differs {
				same++
			}
		}
	}
	return same, stated
}

// DiffLine is one line of a diff between the stated and the actual output.
type DiffLine struct {
	Mark byte // ' ' in both, '-' only in the stated output, '+' only in the actual one
	Text string
}

// diffCellsMax limits the size of the table that lcsTable builds. Beyond it, all lines between the common prefix and suffix
// count as different.
const diffCellsMax = 4_000_000

// diffLines returns a minimal line diff of two texts.
func diffLines(stated, actual []string) []DiffLine {
	var diff []DiffLine
	for len(stated) > 0 && len(actual) > 0 && stated[0] == actual[0] {
		diff = append(diff, DiffLine{' ', stated[0]})
		stated, actual = stated[1:], actual[1:]
	}
	var tail []DiffLine
	for len(stated) > 0 && len(actual) > 0 && stated[len(stated)-1] == actual[len(actual)-1] {
		tail = append([]DiffLine{{' ', stated[len(stated)-1]}}, tail...)
		stated, actual = stated[:len(stated)-1], actual[:len(actual)-1]
	}
	common := lcsTable(stated, actual)
	for i, j := 0, 0; i < len(stated) || j < len(actual); {
		switch {
		case common != nil && i < len(stated) && j < len(actual) && stated[i] == actual[j]:
			diff = append(diff, DiffLine{' ', stated[i]})
			i, j = i+1, j+1
		case i < len(stated) && (j == len(actual) || common == nil || common[i+1][j] >= common[i][j+1]):
			diff = append(diff, DiffLine{'-', stated[i]})
			i++
		default:
			diff = append(diff, DiffLine{'+', actual[j]})
			j++
		}
	}
	return append(diff, tail...)
}

// lcsTable returns a table: the cell i, j is the length of the longest common
// subsequence of a[i:] and b[j:]. It returns nil if that would be too much work.
func lcsTable(a, b []string) [][]int {
	if len(a)*len(b) > diffCellsMax {
		return nil
	}
	table := make([][]int, len(a)+1)
	for i := range table {
		table[i] = make([]int, len(b)+1)
	}
	for i := len(a) - 1; i >= 0; i-- {
		for j := len(b) - 1; j >= 0; j-- {
			table[i][j] = max(table[i+1][j], table[i][j+1])
			if a[i] == b[j] {
				table[i][j] = table[i+1][j+1] + 1
			}
		}
	}
	return table
}
