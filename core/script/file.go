package script

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script/internal/textfile"
	"glassraft/core/script/internal/transcript"
)

// A file consists of commands. Empty lines are ignored. Lines that start with #
// are comments for the reader and belong to the next command. A comment among the
// indented lines of a command belongs to that command (see IsIndentedComment). A line that ends in
// \ continues on the next one. The first line is "glassraft 1". Lines of the form
// "config name=value ..." may follow before the first command. They set values
// that differ from core.BaseConfig.
//
// A command may be followed by the line "----" and the command's expected output, which ends at the next empty line. An
// output that contains empty lines instead has two "----" lines before it and two after it. This is the format of
// etcd/raft's interaction scripts.
//
// A file without the line "glassraft 1" is an interaction script, and runs as in rafttest (see InteractionConfig and
// parse_upstream.go). Its commands may be grouped by the lines "subtest NAME" and "subtest end".

// BytesMax is the maximum size of a script. Scripts written by hand are far smaller.
const BytesMax = 4 << 20

// File is a parsed script.
type File struct {
	Config core.Config
	// Interaction reports whether the file is one of etcd/raft's interaction
	// scripts.
	Interaction bool
	Meanings    Meanings // see ParseAs
	// ChoosesWrites reports whether the config line or an add-nodes command sets blocking-writes or async-storage-writes,
	// even to false. A comparison may otherwise choose.
	ChoosesWrites bool
	// StartsFromEtcd reports whether the config line has the word etcd. Config and Commands already have those settings.
	StartsFromEtcd bool
	Commands       []Command
	Closing        string // the comment after the last command, in the form of Command.Comment

	lines        []string // the script's lines, each with its original line ending
	commentLines []int    // the indexes of the lines that are comments, in order
	encoding     textfile.Encoding
	markLine     int  // the number of the line that is a Mark; 0 if there is none
	isSavedRun   bool // see FileOf
}

// Command is one command of a script.
type Command struct {
	Line     int    // the number of the command's first line, from 1
	Comment  string // the comment lines (#) before and inside the command, with their newlines
	Action   Action
	Expected *string // the expected output; nil if the script states none
	You      bool    // the command has the prefix "you": the web app waits for the reader; a Runner doesn't

	// end and outputEnd are the indexes in File.lines of the line after the command and the line after its
	// expected output.
	end, outputEnd int
}

// source returns a command of the file in script syntax, without its comment and its expected output.
func (f *File) source(c Command) string {
	text := c.Action.String()
	if do, is := c.Action.(Do); is && do.options == (core.OptionChanges{}) {
		text = LineOf(do.Event, f.Config.Options)
	}
	if f.StartsFromEtcd {
		text = f.withOwnSettings(text)
	}
	if c.You {
		return youVerb + " " + text
	}
	return text
}

// Text returns the script's text with Unix newlines.
func (f *File) Text() string { return textfile.WithUnixNewlines(f.lines) }

// Span returns the position of the i-th command in Text as line numbers from 0:
// its first line, the line after its last one, and the line after its expected
// output. Without an expected output, the last two are equal.
func (f *File) Span(i int) (first, end, outputEnd int) {
	c := &f.Commands[i]
	return c.Line - 1, c.end, c.outputEnd
}

// InteractionConfig returns the configuration for etcd/raft's interaction scripts. It has rafttest's options
// (raftConfigStub), and a durable state machine that accepts any text. As in rafttest, the driver creates a snapshot
// whenever raft asks for one, and never calls ReportSnapshot. The responses of a node's append and apply threads return
// to the node through the network.
func InteractionConfig() core.Config {
	c := core.BaseConfig()
	c.Machine = core.MachineAppender
	o := &c.Options
	o.ElectionTick, o.ElectionTickTop, o.HeartbeatTick = 3, 5, 1
	o.MaxSizePerMsg, o.MaxInflightMsgs = math.MaxUint64, math.MaxInt32
	o.FreshSnapshots, o.ReportSnapshots, o.QueueResponses = true, false, true
	o.DurableMachine = true
	return c
}

// LineError is an error about a line of a script, or about the command that starts
// there.
type LineError struct {
	Line int // the line number, from 1
	Err  error
}

func (e LineError) Error() string { return fmt.Sprintf("script:%d: %v", e.Line, e.Err) }
func (e LineError) Unwrap() error { return e.Err }

// Format returns a script with a configuration and one command for each event. Parsing it gives the same configuration
// and events.
func Format(config core.Config, events []core.Event) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %s\n%s%v\n", versionVerb, version, configVerb, config)
	for _, line := range LinesOf(config, events) {
		b.WriteString(line + "\n")
	}
	return b.String()
}

// String returns the script's commands without their expected outputs, in a form that Parse reads back. Commands of
// type Answer become comments.
func (f *File) String() string {
	var b strings.Builder
	header := strings.TrimSuffix(Format(f.Config, nil), "\n") + f.instantWritesSetting() + "\n"
	if f.StartsFromEtcd {
		header = fmt.Sprintln(versionVerb, version) + fmt.Sprintln(configVerb, core.Etcd, strings.Join(ChangesFromEtcd(f.Config), " "))
	}
	b.WriteString(WithMark(header, f.MarkedMeanings()))
	for _, c := range f.Commands {
		b.WriteString(c.Comment)
		if a, is := c.Action.(Answer); is {
			for _, line := range strings.Split(a.command, "\n") {
				b.WriteString(strings.TrimSpace("# "+line) + "\n")
			}
			continue
		}
		b.WriteString(f.source(c) + "\n")
	}
	return b.String() + f.Closing
}

// withOutputs returns the script's text with updated expected outputs. outputs must have one element for each command.
// Each element becomes its command's expected output, unless the script already has a matching one. If it is empty, the
// old expected output is removed instead. Everything else is preserved, including the line endings.
func (f *File) withOutputs(outputs []string) string {
	var b strings.Builder
	at := 0
	copyTo := func(end int) {
		for ; at < end; at++ {
			b.WriteString(f.lines[at])
		}
	}
	for i, c := range f.Commands {
		copyTo(c.end)
		output := outputs[i]
		if c.Expected != nil && transcript.Same(output, *c.Expected) {
			copyTo(c.outputEnd)
			continue
		}
		at = c.outputEnd
		if output == "" {
			continue
		}
		_, newline := textfile.CutLineEnd(f.lines[0])
		newline = cmp.Or(newline, "\n")
		last := f.lines[c.end-1]
		if _, end := textfile.CutLineEnd(last); end == "" {
			b.WriteString(newline)
		}
		if strings.HasSuffix(strings.TrimSpace(last), `\`) {
			b.WriteString(newline) // otherwise the trailing backslash would join the next line to the command
		}
		if hasEmptyLine(output) {
			output = fmt.Sprintf("%[1]s\n%[1]s\n%[2]s%[1]s\n%[1]s\n", separator, output)
		} else {
			output = separator + "\n" + output
		}
		b.WriteString(strings.ReplaceAll(output, "\n", newline))
		if at < len(f.lines) && strings.TrimSpace(f.lines[at]) != "" {
			b.WriteString(newline)
		}
	}
	copyTo(len(f.lines))
	return b.String()
}

func hasEmptyLine(text string) bool {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	return slices.ContainsFunc(lines, func(line string) bool { return strings.TrimSpace(line) == "" })
}
