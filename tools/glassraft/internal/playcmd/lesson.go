package playcmd

import (
	"context"
	"fmt"
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/tools/internal/lessons"
	"glassraft/wasm/english"
)

// lintStatesMax limits the search with which -lesson checks a challenge, so that it takes a few seconds at most.
const lintStatesMax = 3000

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

// lintLessons prints the mistakes in lessons and the notes on them, for -lesson. It returns an error if there are any mistakes.
func (p playCommand) lintLessons(ctx context.Context, files []string, parsed []*script.File) error {
	found := 0
	for i, name := range files {
		list, notes, err := lint(ctx, name, parsed[i])
		if err != nil {
			return err
		}
		for _, fault := range list {
			fmt.Fprintf(p.stderr, "%s: %s\n", name, fault)
		}
		for _, note := range notes {
			fmt.Fprintf(p.stdout, "%s: %s\n", name, note)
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

// lint returns the mistakes in a lesson or a challenge, and the notes on a lesson. It fails only after an interrupt.
func lint(ctx context.Context, name string, parsed *script.File) ([]string, []string, error) {
	if parsed.Interaction {
		return []string{"line 1: " + script.WithoutVersion}, nil, nil
	}
	var list, notes []string
	err := cli.RunInterruptibly(ctx, name, func() error {
		if challenge.Is(parsed) {
			list = lessons.LintChallenge(ctx, parsed, lintStatesMax)
		} else {
			list, notes = lessons.Lint(parsed.Text()), lessons.Notes(parsed.Text())
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	return list, notes, nil
}
