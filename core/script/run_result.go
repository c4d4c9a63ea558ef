package script

import (
	"cmp"
	"errors"

	"glassraft/core/internal/stack"
	"glassraft/core/script/internal/textfile"
)

// Result holds the outputs of a whole script, and how they differ from the expected ones.
type Result struct {
	// Text is the script with the actual outputs of its commands, and with the
	// explanations if Runner.Explain was called. It has Unix newlines, and arguments
	// with control characters are quoted.
	Text string
	// Content is like Text, but keeps the commands exactly as they were written, and the file's encoding
	// and line endings.
	Content string
	// Differences lists the commands whose output or error is not what the script expects.
	Differences []Difference
}

// Run runs a whole script. The only possible error is that of NewRunner.
func Run(f *File) (Result, error) {
	r, err := NewRunner(f)
	if err != nil {
		return Result{}, err
	}
	return r.Run(), nil
}

// Run runs the remaining commands. For commands that have already run, the result has the script's expected
// outputs. It stops if the script has printed too much.
func (r *Runner) Run() Result {
	var result Result
	var outputs []string
	for _, c := range r.file.Commands[:r.next] {
		expected := ""
		if c.Expected != nil {
			expected = *c.Expected
		}
		outputs = append(outputs, expected)
	}
	for {
		o, more := r.Step()
		if !more {
			break
		}
		if o.Differs {
			d := Difference{Line: o.Command.Line, At: r.history.At(), Err: o.Err, Output: o.Output, Stack: stack.In(o.Err)}
			for _, n := range r.cluster().Nodes() {
				d.Stack = cmp.Or(d.Stack, n.DownStack())
			}
			if o.Command.Expected != nil {
				d.expected = r.withRewordedErrors(*o.Command.Expected, o)
			}
			result.Differences = append(result.Differences, d)
		}
		if r.printer.Explains() {
			o.Output = o.Explained
		}
		outputs = append(outputs, o.Output)
		isAtScriptLimit := r.scriptBytesMax-r.printedBytes < r.commandBytesMax
		if isAtScriptLimit && errors.Is(o.Err, errOutput) {
			break // Later commands would only add the same error, and a million of those take too much memory.
		}
	}
	for len(outputs) < len(r.file.Commands) {
		outputs = append(outputs, "") // the script stopped before this command
	}
	result.Text = textfile.WithUnixNewlines(textfile.SplitLines(r.file.withQuotedControls().withOutputs(outputs)))
	result.Content = r.file.encoding.Encode(r.file.withOutputs(outputs))
	return result
}
