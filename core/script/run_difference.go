package script

import (
	"fmt"
	"regexp"
	"strings"

	"glassraft/core/history"
	"glassraft/core/script/internal/transcript"
)

// differenceLinesMax is the maximum number of expected lines, and of actual lines, that Diff shows.
// Difference.Output has the full output.
const differenceLinesMax = 5

// Difference describes a command whose output or error is not what the script expects.
type Difference struct {
	Line int
	At   history.EventID // the position in the run after the command
	Err  error           // the command's error; nil if only the output differs
	// Output is what the command printed, without explanations.
	Output string
	// Stack is the stack trace of the panic that caused Err or, failing that, of a panic that took a node down (see
	// core.Node.DownStack). It is "" if there is none.
	Stack string

	expected string // the output that the script states
}

// String returns the difference as one line, as "glassraft play" prints it.
func (d Difference) String() string {
	text := "the output differs"
	if d.Err != nil {
		text = d.Err.Error()
	}
	return fmt.Sprintf("line %d: %s", d.Line, text)
}

// Diff returns the first lines of output that differ, with "-" before the expected lines and "+" before the actual
// ones. It omits them if Err is set. If there is a Stack, it appends it.
func (d Difference) Diff() string {
	text := ""
	if d.Err == nil {
		text = d.changedLines()
		if d.isOnlySnapshotSize() {
			text += "  Only the size of a snapshot differs, as it can after an upgrade. To update the script, run glassraft play -rewrite.\n"
		}
	}
	if d.Stack != "" {
		text += "  a node has panicked in\n" + d.Stack + "\n"
	}
	return text
}

var snapshotSizePattern = regexp.MustCompile(`( took snapshot \S+) of \d+ bytes`)

// isOnlySnapshotSize reports whether the outputs differ in nothing but the sizes of snapshots.
func (d Difference) isOnlySnapshotSize() bool {
	withoutSizes := func(output string) string { return snapshotSizePattern.ReplaceAllString(output, "$1") }
	return d.expected != d.Output && transcript.Matches(withoutSizes(d.expected), withoutSizes(d.Output), transcript.Same)
}

func (d Difference) changedLines() string {
	want, got := strings.SplitAfter(d.expected, "\n"), strings.SplitAfter(d.Output, "\n")
	for len(want) > 0 && len(got) > 0 && transcript.Same(want[0], got[0]) {
		want, got = want[1:], got[1:]
	}
	for len(want) > 0 && len(got) > 0 && transcript.Same(want[len(want)-1], got[len(got)-1]) {
		want, got = want[:len(want)-1], got[:len(got)-1]
	}
	var b strings.Builder
	for _, side := range []struct {
		sign  string
		lines []string
	}{{"-", want}, {"+", got}} {
		for _, line := range side.lines[:min(len(side.lines), differenceLinesMax)] {
			if line != "" {
				fmt.Fprintf(&b, "  %s %s\n", side.sign, strings.TrimSuffix(line, "\n"))
			}
		}
		if more := len(side.lines) - differenceLinesMax; more > 0 {
			fmt.Fprintf(&b, "  %s ... and %d more\n", side.sign, more)
		}
	}
	return b.String()
}
