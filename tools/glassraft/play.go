package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"go.etcd.io/raft/v3"

	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/tools/internal/lessons"
)

var playExamples = []example{
	{"play -why split-vote", "play a lesson of the course, and explain each event"},
	{"play my-script.txt", "print a script with its outputs, and check those that it states"},
	{"play -read my-lesson.txt", "read a lesson with its values filled in"},
	{"play -language crash", "look up a verb of the script language"},
}

// playDetails is printed below the flags in the help of play.
var playDetails = `FILE is a script, the name of a lesson of the course, or a run that was saved on the page (.graft), whose open branch is played to the end.

With -why, a line that starts with # explains each event below its output. These lines are not compared. In a file that you play, they would count as outputs; -rewrite removes them.

If a script has no condition about safety, violations at its end are noted on standard error. A command may print up to 8 MiB, and a script up to 64 MiB.

The TLA+ specification can only follow runs in which every node that is named was added, each membership change adds or removes one node, and no node starts as a learner, uses prevote, gets a message twice or a snapshot sent by hand, or restarts.` + tlaDetails() + `

Exit status: 0 if the scripts do what they say, 1 if they don't or if something failed, 2 if a script or the command line cannot be understood (then nothing was run), 130 after an interrupt (then nothing more is printed or rewritten).
`

// standardInput is the argument that stands for standard input, as in other commands.
const standardInput = "-"

func preparePlay(flags *flag.FlagSet) work {
	language := flags.Bool("language", false, "print the reference of the script language, or only the topics that the arguments name: a verb, a word of a condition, a break, config, or a section such as conditions")
	words := flags.Bool("words", false, "print a lesson's texts as a form for translators to fill in; run nothing")
	lesson := flags.Bool("lesson", false, "check lessons against their own runs and list the mistakes instead of printing the lessons")
	why := flags.Bool("why", false, "explain each event below its output, in the same words as the page")
	prose := flags.Bool("read", false, "print only the texts and questions, with their values filled in; with -why, also the explanations")
	rewrite := flags.Bool("rewrite", false, "write the actual outputs into the files instead of printing them")
	chosen := make([]*bool, len(forms))
	for i, form := range forms {
		chosen[i] = flags.Bool(form.name, false, "instead of the script, print the run as "+form.summary)
	}
	return func(ctx context.Context, args []string, stdout, stderr io.Writer) error {
		if *language && flags.NFlag() > 1 {
			return usageError("-language takes no other flags")
		}
		if *language {
			return printLanguage(stdout, args)
		}
		p := player{stdin: os.Stdin, stdout: stdout, stderr: stderr, why: *why, prose: *prose, rewrite: *rewrite, words: *words, lesson: *lesson}
		for i, wanted := range chosen {
			switch {
			case *wanted && p.form != nil:
				return usageError("-%s and -%s cannot be combined", p.form.name, forms[i].name)
			case *wanted:
				p.form = &forms[i]
			}
		}
		return p.play(ctx, args)
	}
}

// errDiffers means that a command did not do what its script states.
var errDiffers = errors.New("what the scripts do differs from what they say")

// player is the subcommand play.
type player struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	why, rewrite   bool
	prose          bool // -read
	words, lesson  bool
	form           *form             // nil: print scripts with their outputs
	texts          map[string]string // what the files contained when they were read
}

// play runs scripts and prints each with the actual outputs of its commands. It reads all scripts before it runs the first,
// so that a typo in the last one is found at once. For each command that did not do what its script states, it prints file
// and line to stderr.
func (p player) play(ctx context.Context, files []string) error {
	switch {
	case len(files) == 0:
		return usageError("no file: want one or more scripts, or - for standard input")
	case p.form != nil && p.rewrite:
		return usageError("-rewrite and -%s cannot be combined", p.form.name)
	case p.words && (p.rewrite || p.form != nil || p.why || len(files) > 1):
		return usageError("-words takes one lesson and no other flags")
	case p.lesson && (p.rewrite || p.form != nil || p.why || p.words):
		return usageError("-lesson takes lessons and no other flags")
	case p.prose && (p.rewrite || p.form != nil || p.words || p.lesson):
		return usageError("-read can only be combined with -why")
	case p.why && p.rewrite:
		return usageError("-why and -rewrite cannot be combined: files hold outputs, not explanations")
	case p.why && p.form != nil:
		return usageError("-why and -%s cannot be combined", p.form.name)
	case p.form != nil && len(files) > 1:
		return usageError("-%s takes one script", p.form.name)
	}
	p.texts = make(map[string]string)
	elsewhere := p.form != nil && p.form.libraryTag && !raft.StateTraceDeployed // another program runs the script
	reader := p
	if elsewhere {
		reader.stderr = io.Discard // the other program prints the same notes
	}
	scripts := make([]*script.File, len(files))
	for i, name := range files {
		if p.rewrite && name == standardInput {
			return usageError("-rewrite cannot rewrite standard input")
		}
		if _, builtIn := builtInLesson(name); p.rewrite && builtIn && !exists(name) {
			return usageError("-rewrite cannot rewrite the built-in lesson %s", name)
		}
		parsed, err := reader.read(ctx, name)
		if err != nil {
			return err
		}
		scripts[i] = parsed
	}
	if p.lesson {
		return p.faults(ctx, files, scripts)
	}
	if p.words {
		_, err := io.WriteString(p.stdout, script.Words(scripts[0]))
		return err
	}
	if elsewhere {
		return p.withTag(ctx, files[0])
	}
	differs := false
	var failed error
	for i, parsed := range scripts {
		one, err := p.one(ctx, files[i], parsed)
		switch {
		case p.rewrite && err != nil && !errors.Is(err, errInterrupted):
			failed = errors.Join(failed, err) // the other files can still be rewritten
		case err != nil:
			return errors.Join(failed, err)
		}
		differs = differs || one
		if i+1 < len(scripts) && !p.rewrite {
			fmt.Fprintln(p.stdout)
		}
	}
	if differs {
		failed = errors.Join(failed, errDiffers)
	}
	return failed
}

// faults lists the mistakes in lessons.
func (p player) faults(ctx context.Context, files []string, parsed []*script.File) error {
	found := 0
	for i, name := range files {
		list := []string{"line 1: " + script.WithoutVersion}
		if !parsed[i].Interaction {
			if err := unlessInterrupted(ctx, name, func() error { list = lessons.Faults(parsed[i].Text()); return nil }); err != nil {
				return err
			}
		}
		for _, fault := range list {
			fmt.Fprintf(p.stderr, "%s: %s\n", name, fault)
		}
		found += len(list)
	}
	if found > 0 {
		return errDiffers
	}
	_, err := fmt.Fprintln(p.stdout, "nothing wrong")
	return err
}

// one runs one script and reports whether its results differ from what it states.
func (p player) one(ctx context.Context, name string, parsed *script.File) (differs bool, err error) {
	runner, err := script.NewRunner(parsed)
	if err != nil {
		return false, usageError("%s: %v", name, err)
	}
	if p.why {
		runner.Explain()
	}
	bar := newProgress(name, p.stderr)
	runner.Watch(func(events int) error {
		bar.event(events)
		return ctx.Err()
	})
	play := (*script.Runner).Run
	if p.prose {
		play = readThrough
	}
	result := play(runner)
	bar.end()
	if runner.Stopped() != nil {
		return false, fmt.Errorf("%s: %w", name, errInterrupted)
	}
	p.note(name, parsed, runner)
	for _, d := range result.Differences {
		// -rewrite updates the outputs, so it doesn't report those that differ.
		if d.Err == nil && p.rewrite {
			continue
		}
		differs = true
		text := "the output differs"
		if d.Err != nil {
			text = d.Err.Error()
		}
		fmt.Fprintf(p.stderr, "%s:%d: %s\n%s", name, d.Line, text, d.Diff())
	}
	switch {
	case p.form != nil:
		h := runner.History()
		err = unlessInterrupted(ctx, name, func() error { return p.form.write(p.stdout, h.Config(), h.Events()) })
	case p.rewrite:
		err = p.keep(name, result.Content)
	default:
		_, err = io.WriteString(p.stdout, result.Text)
	}
	return differs, err
}

// note prints what a script's author should know after it has run: what it doesn't check, and what is wrong although it
// doesn't ask.
func (p player) note(name string, parsed *script.File, runner *script.Runner) {
	if !p.rewrite && !p.prose && p.form == nil && !parsed.States() && !script.IsSaved([]byte(p.texts[name])) {
		fmt.Fprintf(p.stderr, "%s: note: nothing to check: the script has no outputs and no expect (-rewrite adds the outputs)\n", name)
	}
	for _, note := range parsed.Notes() {
		fmt.Fprintf(p.stderr, "%s:%d: note: %s\n", name, note.Line, note.Text)
	}
	for _, v := range runner.Unasked() {
		fmt.Fprintf(p.stderr, "%s: note: %v is violated: %s\n", name, v.Property, v.Reason)
	}
	checker := runner.History().Observer().(*check.Checker)
	if err := checker.Judged().Undecided; err != nil {
		fmt.Fprintf(p.stderr, "%s: note: %v\n", name, err)
	}
	if !checker.JudgesAnswers() && !parsed.Interaction { // etcd/raft's scripts have no answers.
		fmt.Fprintf(p.stderr, "%s: note: %v is not checked: the state machine is not the key-value store\n", name, check.Linearizability)
	}
}

// unlessInterrupted runs a function that can't watch ctx itself. If ctx is cancelled, it returns without waiting for the
// function, since the process is about to end.
func unlessInterrupted(ctx context.Context, name string, do func() error) error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("%s: %w", name, errInterrupted)
	}
}

// keep writes a script back to its file if its outputs have changed. It returns an error if somebody has edited the file since
// it was read, or if the new text would be too long to be read again.
func (p player) keep(name, content string) error {
	switch now, err := readText(name, nil); {
	case err != nil || now == content:
		return err
	case now != p.texts[name]:
		return fmt.Errorf("%s was edited while it was played, so it was not rewritten", name)
	case len(content) > script.BytesMax:
		return fmt.Errorf("%s would have %d bytes with its outputs (legal: up to %d), so it was not rewritten (log-level WARN or NONE prints less)",
			name, len(content), script.BytesMax)
	}
	if err := replaceFile(name, content); err != nil {
		return err
	}
	fmt.Fprintf(p.stdout, "%s rewritten\n", name)
	return nil
}
