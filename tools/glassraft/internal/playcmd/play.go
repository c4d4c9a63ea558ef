package playcmd

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"

	"go.etcd.io/raft/v3"

	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/tools/internal/lessons"
	"glassraft/wasm/english"
)

// Subcommand is glassraft play.
var Subcommand = cli.Subcommand{
	Name:      "play",
	Arguments: "FILE...",
	Summary:   "run scripts and print what each command did; - reads standard input",
	Examples: []cli.Example{
		{Command: "play -why split-vote", Description: "play a lesson of the course, and explain each event"},
		{Command: "play my-script.txt", Description: "print a script with its outputs, and check those that it states"},
		{Command: "play -story two-leaders", Description: "list what mattered in a run, and why"},
		{Command: "play -source 12 first-election", Description: "print the calls of etcd/raft in an event, and the line that decided"},
		{Command: "play -read my-lesson.txt", Description: "read a lesson with its values filled in"},
		{Command: "play -lesson my-challenge.txt", Description: "check a challenge before you share it"},
		{Command: "play -language crash", Description: "look up a verb of the script language"},
	},
	FlagOrder: []string{"why", "read", "rewrite", "language", "lesson", "words"},
	Details:   playDetails,
	Prepare:   preparePlay,
}

// playDetails is printed below the flags in the help of play.
var playDetails = `FILE is a script, the name of a lesson or a challenge of the course, or a run that was saved on the page (.graft), whose open branch is played to the end.

For a challenge, play makes the moves of its result or else of its solution, and prints the goals that they reach and the verdict. If they leave it open, it lists the possible moves.

With -why, a line that starts with # explains each event below its output. These lines are not compared. In a file that you play, they would count as outputs; -rewrite removes them.

-source numbers events from 1, as the page does. It builds a traced copy of etcd/raft, so it needs Go and must run in Glassraft's source tree; -source list doesn't. The page's tab Source shows the same without either.

If a script has no condition about safety, violations at its end are noted on standard error. A command may print up to 8 MiB, and a script up to 64 MiB.

The TLA+ specification can only follow runs in which every node that is named was added, each membership change adds or removes one node, and no node starts as a learner, uses prevote, gets a message twice or a snapshot sent by hand, or restarts.` + tlaDetails() + `

Exit status: 0 if the scripts do what they say, 1 if they don't or if something failed, 2 if a script or the command line cannot be understood (then nothing was run), 130 after an interrupt (then nothing more is printed or rewritten).
`

func preparePlay(flags *flag.FlagSet) cli.RunFunc {
	language := flags.Bool("language", false, "print the reference of the script language, or only the topics that the arguments name: a verb, a word of a condition, a break, config, or a section such as conditions")
	words := flags.Bool("words", false, "print the texts of a lesson or a challenge as a form for translators to fill in; run nothing")
	lesson := flags.Bool("lesson", false, "check lessons and challenges against their own runs and list the mistakes instead of printing them")
	why := flags.Bool("why", false, "explain each event below its output, in the same words as the page")
	prose := flags.Bool("read", false, "print only the texts and questions, with their values filled in; with -why, also the explanations")
	story := flags.Bool("story", false, "instead of the script, print the story of the run: faults, elections, the fate of each request and so on, with their causes")
	rewrite := flags.Bool("rewrite", false, "write the actual outputs into the files instead of printing them")
	var source sourceOptions
	source.define(flags)
	chosen := make([]*bool, len(exportFormats))
	for i, form := range exportFormats {
		chosen[i] = flags.Bool(form.name, false, "instead of the script, print the run as "+form.summary)
	}
	return func(ctx context.Context, args []string, stdout, stderr io.Writer) error {
		if *language && flags.NFlag() > 1 {
			return cli.UsageError("-language takes no other flags")
		}
		if *language {
			return printLanguage(stdout, args)
		}
		if err := source.check(flags, args); err != nil {
			return err
		}
		p := playCommand{source: source, stdin: os.Stdin, stdout: stdout, stderr: stderr, why: *why, textsOnly: *prose, rewrite: *rewrite, words: *words, lesson: *lesson, story: *story}
		for i, wanted := range chosen {
			switch {
			case *wanted && p.format != nil:
				return cli.UsageError("-%s and -%s cannot be combined", p.format.name, exportFormats[i].name)
			case *wanted:
				p.format = &exportFormats[i]
			}
		}
		return p.play(ctx, args)
	}
}

// errDiffers means that a command's output differs from the one in the script, or that an expect failed.
var errDiffers = errors.New("what the scripts do differs from what they say")

// playCommand holds the flags and streams of the play subcommand.
type playCommand struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	why, rewrite   bool
	textsOnly      bool // print only a lesson's texts and questions (-read)
	words, lesson  bool
	story          bool
	source         sourceOptions
	format         *exportFormat     // the export format to print; nil prints the scripts with their outputs
	originals      map[string]string // content of each file when it was read, by name
}

// play runs scripts and prints each with the actual outputs of its commands. It reads all scripts before it runs the first,
// so that a typo in the last one is found at once. For each command that did not do what its script states, it prints file
// and line to stderr.
func (p playCommand) play(ctx context.Context, files []string) error {
	switch {
	case len(files) == 0:
		return cli.UsageError("no file: want one or more scripts, or - for standard input")
	case p.story && (p.rewrite || p.format != nil || p.why || p.words || p.lesson || p.textsOnly):
		return cli.UsageError("-story takes no other flags")
	case p.format != nil && p.rewrite:
		return cli.UsageError("-rewrite and -%s cannot be combined", p.format.name)
	case p.words && (p.rewrite || p.format != nil || p.why || len(files) > 1):
		return cli.UsageError("-words takes one lesson and no other flags")
	case p.lesson && (p.rewrite || p.format != nil || p.why || p.words):
		return cli.UsageError("-lesson takes lessons and no other flags")
	case p.textsOnly && (p.rewrite || p.format != nil || p.words || p.lesson):
		return cli.UsageError("-read can only be combined with -why")
	case p.why && p.rewrite:
		return cli.UsageError("-why and -rewrite cannot be combined: files hold outputs, not explanations")
	case p.why && p.format != nil:
		return cli.UsageError("-why and -%s cannot be combined", p.format.name)
	case p.format != nil && len(files) > 1:
		return cli.UsageError("-%s takes one script", p.format.name)
	}
	p.originals = make(map[string]string)
	elsewhere := p.format != nil && p.format.needsBuildTag && !raft.StateTraceDeployed // a rebuilt copy of this program will run the script
	reader := p
	if elsewhere {
		reader.stderr = io.Discard // the rebuilt program prints the same notes
	}
	scripts := make([]*script.File, len(files))
	for i, name := range files {
		if p.rewrite && name == cli.StdinArgument {
			return cli.UsageError("-rewrite cannot rewrite standard input")
		}
		if p.rewrite && scriptfile.IsBuiltIn(name) {
			return cli.UsageError("-rewrite cannot rewrite the built-in lesson %s", name)
		}
		parsed, err := reader.readScript(ctx, name)
		if err != nil {
			return err
		}
		scripts[i] = parsed
	}
	if p.lesson {
		return p.lintLessons(ctx, files, scripts)
	}
	if p.words {
		_, err := io.WriteString(p.stdout, script.Words(scripts[0]))
		return err
	}
	if elsewhere {
		return p.playWithBuildTag(ctx, files[0])
	}
	differs, unsolved := false, false
	var failed error
	for i, parsed := range scripts {
		play := p.playScript
		fails := &differs
		if challenge.Is(parsed) && !p.rewrite && !p.textsOnly {
			play, fails = p.playChallenge, &unsolved
		}
		one, err := play(ctx, files[i], parsed)
		switch {
		case p.rewrite && err != nil && !errors.Is(err, cli.ErrInterrupted):
			failed = errors.Join(failed, err) // the other files can still be rewritten
		case err != nil:
			return errors.Join(failed, err)
		}
		*fails = *fails || one
		if i+1 < len(scripts) && !p.rewrite {
			fmt.Fprintln(p.stdout)
		}
	}
	if differs {
		failed = errors.Join(failed, errDiffers)
	}
	if unsolved {
		failed = errors.Join(failed, errUnsolved)
	}
	return failed
}

// readScript reads and parses a script or a saved run, and remembers its text.
func (p playCommand) readScript(ctx context.Context, name string) (*script.File, error) {
	text, err := scriptfile.ReadText(ctx, name, p.stdin)
	if err != nil {
		return nil, err
	}
	p.originals[name] = text
	needsScript := p.rewrite || p.lesson || p.words
	switch {
	case needsScript && script.IsSaved([]byte(text)):
		return nil, cli.UsageError("%s is a saved run; -rewrite, -lesson and -words take scripts", name)
	case p.lesson:
		return parseLesson(name, text)
	}
	return scriptfile.Parse(ctx, name, text, p.stderr)
}

// parseLesson parses a script for -lesson. It accepts one without a version, which lintLessons then reports.
func parseLesson(name, text string) (*script.File, error) {
	parsed, err := script.Parse(text)
	switch {
	case err == nil:
		return parsed, nil
	case script.IsInteraction(text):
		return nil, cli.UsageError("%v (%s)", scriptfile.ErrorIn(name, err), script.WithoutVersion)
	}
	return nil, scriptfile.ErrorIn(name, err)
}

// lintLessons prints the mistakes in lessons, for -lesson. It returns an error if there are any.
func (p playCommand) lintLessons(ctx context.Context, files []string, parsed []*script.File) error {
	found := 0
	for i, name := range files {
		list := []string{"line 1: " + script.WithoutVersion}
		if !parsed[i].Interaction {
			lint := func() error { list = lessons.Lint(parsed[i].Text()); return nil }
			if challenge.Is(parsed[i]) {
				lint = func() error { list = lessons.LintChallenge(ctx, parsed[i], lintStatesMax); return nil }
			}
			if err := cli.RunInterruptibly(ctx, name, lint); err != nil {
				return err
			}
		}
		for _, fault := range list {
			fmt.Fprintf(p.stderr, "%s: %s\n", name, fault)
		}
		found += len(list)
	}
	switch {
	case found > 0 && slices.ContainsFunc(parsed, challenge.Is):
		return fmt.Errorf("%s found", english.Count(found, "mistake"))
	case found > 0:
		return errDiffers
	}
	_, err := fmt.Fprintln(p.stdout, "nothing wrong")
	return err
}

// playScript runs one script and reports whether its results differ from what it states.
func (p playCommand) playScript(ctx context.Context, name string, parsed *script.File) (differs bool, err error) {
	runner, err := script.NewRunner(parsed)
	if err != nil {
		return false, cli.UsageError("%s: %v", name, err)
	}
	if p.why {
		runner.Explain()
	}
	bar := cli.NewProgressLine(name, p.stderr)
	runner.Watch(func(events int) error {
		bar.ShowEventCount(events)
		return ctx.Err()
	})
	play := (*script.Runner).Run
	if p.textsOnly {
		play = runTextsOnly
	}
	result := play(runner)
	bar.Clear()
	if runner.Stopped() != nil {
		return false, fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
	}
	p.printWarnings(name, parsed, runner)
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
	case p.format != nil:
		h := runner.History()
		err = cli.RunInterruptibly(ctx, name, func() error { return p.format.write(p.stdout, h.Config(), h.Events()) })
	case p.source.wanted:
		err = p.printSource(ctx, name, runner.History())
	case p.story:
		err = p.printStory(runner.History())
	case p.rewrite:
		err = p.rewriteFile(name, result.Content)
	default:
		_, err = io.WriteString(p.stdout, result.Text)
	}
	return differs, err
}

// printWarnings prints warnings for a script's author after a run: checks that are missing or undecided, and safety violations
// that the script doesn't test for.
func (p playCommand) printWarnings(name string, parsed *script.File, runner *script.Runner) {
	if !p.rewrite && !p.textsOnly && !p.story && !p.source.wanted && p.format == nil && !parsed.States() && !script.IsSaved([]byte(p.originals[name])) {
		fmt.Fprintf(p.stderr, "%s: note: nothing to check: the script has no outputs and no expect (-rewrite adds the outputs)\n", name)
	}
	for _, note := range parsed.Notes() {
		fmt.Fprintf(p.stderr, "%s:%d: note: %s\n", name, note.Line, note.Text)
	}
	for _, v := range runner.Unasked() {
		fmt.Fprintf(p.stderr, "%s: note: %v is violated: %s\n", name, v.Property, v.Reason)
	}
	for _, n := range runner.History().Cluster().Nodes() {
		if n.DownStack() != "" && !parsed.States() { // Otherwise, the script expects the panic, or a difference shows it.
			fmt.Fprintf(p.stderr, "%s: note: %v has panicked in\n%s\n", name, n.ID(), n.DownStack())
		}
	}
	checker := runner.History().Observer().(*check.Checker)
	if err := checker.Judged().Undecided; err != nil {
		fmt.Fprintf(p.stderr, "%s: note: %v\n", name, err)
	}
	if !checker.JudgesAnswers() && !parsed.Interaction { // etcd/raft's interaction scripts have no client responses to check.
		fmt.Fprintf(p.stderr, "%s: note: %v is not checked: the state machine is not the key-value store\n", name, check.Linearizability)
	}
}

// rewriteFile writes a script back to its file if its outputs have changed. It returns an error if the file has been edited since
// it was read, or if the new text would be too long to be read again.
func (p playCommand) rewriteFile(name, content string) error {
	switch now, err := scriptfile.Content(name, nil); {
	case err != nil || now == content:
		return err
	case now != p.originals[name]:
		return fmt.Errorf("%s was edited while it was played, so it was not rewritten", name)
	case len(content) > script.BytesMax:
		return fmt.Errorf("%s would have %d bytes with its outputs (legal: up to %d), so it was not rewritten (log-level WARN or NONE prints less)",
			name, len(content), script.BytesMax)
	}
	if err := cli.ReplaceFile(name, content); err != nil {
		return err
	}
	fmt.Fprintf(p.stdout, "%s rewritten\n", name)
	return nil
}
