package playcmd

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/wasm/source/terminal"
)

// sourceOptions holds -source and the flags that go with it.
type sourceOptions struct {
	wanted              bool
	text                string // the value of -source
	events              eventChoice
	small, lines, again bool
}

func (o *sourceOptions) define(flags *flag.FlagSet) {
	flags.StringVar(&o.text, "source", "", "instead of the script, print the etcd/raft functions that ran in these `EVENTS`, and the line that decided the outcome. EVENTS can be an event's number (12), several numbers and ranges (10-15,40 or 90-last), last or all. To see the events with their numbers, use -source list")
	flags.BoolVar(&o.small, "source-small", false, "with -source, also print calls of small helper and lookup functions")
	flags.BoolVar(&o.lines, "source-lines", false, "with -source, also print each line that ran in the printed calls, with its values")
	flags.BoolVar(&o.again, "source-again", false, "with -source, use the second run, which the script's \"again\" command starts")
}

// check parses the events, and returns a usage error if the flags don't go together.
func (o *sourceOptions) check(flags *flag.FlagSet, files []string) (err error) {
	var own, other string
	flags.Visit(func(f *flag.Flag) {
		switch {
		case f.Name == "source":
			o.wanted = true
		case strings.HasPrefix(f.Name, "source-"):
			own = f.Name
		default:
			other = f.Name
		}
	})
	switch {
	case !o.wanted && own != "":
		return cli.UsageError("-%s needs -source EVENTS", own)
	case !o.wanted:
		return nil
	case other != "":
		return cli.UsageError("-source and -%s cannot be combined", other)
	}
	if o.text != listEvents {
		o.events, err = parseEventChoice(o.text)
		if err != nil && len(files) == 0 && (cli.FileExists(o.text) || scriptfile.IsBuiltIn(o.text)) {
			return cli.UsageError("-source needs an event's number before the script, as in -source 12 %s; to see the numbers, use -source list %[1]s", o.text)
		}
		if err != nil {
			return cli.UsageError("-source: %v", err)
		}
	}
	if len(files) > 1 {
		return cli.UsageError("-source takes one script; put commas, not spaces, between events")
	}
	return nil
}

// arguments returns the flags as a command line has them.
func (o *sourceOptions) arguments() string {
	text := "-source " + o.text
	for i, on := range []bool{o.small, o.lines, o.again} {
		if on {
			text += []string{" -source-small", " -source-lines", " -source-again"}[i]
		}
	}
	return text
}

// listEvents is the value of -source that lists the events with their numbers.
const listEvents = "list"

// printSource prints the calls of the chosen events of a script's run, for -source.
func (p playCommand) printSource(ctx context.Context, name string, h *history.History) error {
	line, err := p.chooseRun(name, h)
	if err != nil {
		return err
	}
	choice := p.source.events
	if p.source.text == listEvents {
		choice = allEvents
	}
	numbers, err := choice.numbers(len(line))
	if err != nil {
		return cli.UsageError("-source: %s: %v", name, err)
	}
	request := terminal.Request{Run: script.Save(h), Small: p.source.small, Lines: p.source.lines}
	var before, after *view.Frame
	for _, number := range numbers {
		if ctx.Err() != nil {
			return fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
		}
		id := line[number-1]
		if h.At() != h.Parent(id) {
			if err := h.Seek(h.Parent(id)); err != nil {
				return err
			}
		}
		before = view.RecaptureWithoutValues(before, h.Cluster())
		effects, err := h.Do(h.Event(id))
		if err != nil {
			return err
		}
		after = view.RecaptureWithoutValues(after, h.Cluster())
		sentence := view.Explain(h.Event(id), effects, before, after).Sentence
		if p.source.text == listEvents {
			if _, err := fmt.Fprintf(p.stdout, "%5d  %s\n", number, sentence); err != nil {
				return err
			}
			continue
		}
		heading := fmt.Sprintf("Event %d: %v\n%s", number, h.Event(id), cli.WrapText("  "+sentence+"\n"))
		event := terminal.Event{ID: id, Fingerprint: h.Fingerprint(id), Heading: heading}
		request.Events = append(request.Events, event)
	}
	if p.source.text == listEvents {
		return nil
	}
	err = p.runSourceProgram(ctx, name, request)
	if ctx.Err() != nil {
		return fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
	}
	return err
}

// chooseRun returns the events of a script's run. A script that uses the verb again has two runs.
func (p playCommand) chooseRun(name string, h *history.History) ([]history.EventID, error) {
	firsts := h.Children(history.Start)
	switch {
	case len(firsts) == 0:
		return nil, cli.UsageError("-source: %s has no events", name)
	case p.source.again && len(firsts) == 1:
		return nil, cli.UsageError("-source-again: %s has only one run", name)
	case p.source.again:
		firsts = firsts[len(firsts)-1:]
	case len(firsts) > 1:
		fmt.Fprintf(p.stderr, "%s: note: this is the script's first run; -source-again takes the one after again\n", name)
	}
	err := h.Seek(h.End(firsts[0]))
	return slices.Clone(h.Line()), err
}
