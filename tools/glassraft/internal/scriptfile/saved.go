package scriptfile

import (
	"context"
	"errors"
	"fmt"
	"io"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// readSavedRun is savedRunToScript, but can be interrupted.
func readSavedRun(ctx context.Context, name, saved string, stderr io.Writer) (Parsed, error) {
	var run Parsed
	err := cli.RunInterruptibly(ctx, name, func() (err error) {
		run, err = savedRunToScript(name, saved, stderr)
		return err
	})
	switch {
	case errors.Is(err, cli.ErrInterrupted):
		return Parsed{}, err
	case err != nil:
		return Parsed{}, cli.UsageError("%s: %v", name, err)
	}
	return run, nil
}

// savedRunToScript converts the current branch of a saved run to a script. If the replay diverges from the saved run, it converts
// only the events before the divergence and prints a note.
func savedRunToScript(name, saved string, stderr io.Writer) (Parsed, error) {
	h, err := script.Load([]byte(saved), func() core.Observer { return check.New() })
	differs, hasDiverged := errors.AsType[*script.Divergence](err)
	if hasDiverged && h.Len() > 0 {
		why := "this release behaves differently after them: "
		if errors.Is(err, script.ErrCostly) {
			why = ""
		}
		fmt.Fprintf(stderr, "%s: note: only the first %d events, because %s%v\n", name, differs.Number-1, why, err)
	} else if err != nil {
		return Parsed{}, err
	}
	if err := h.Seek(h.End(h.At())); err != nil {
		return Parsed{}, err
	}
	file, err := script.FileOf(h.Config(), h.Events())
	return Parsed{File: file, IsPartial: hasDiverged}, err
}
