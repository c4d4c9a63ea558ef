package main

import (
	"context"
	"fmt"

	"glassraft/core/challenge"
	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/wasm/english"
)

// solve tries every sequence of a challenge's moves, and prints a shortest solution or how far it got.
func (f *findCommand) solve(ctx context.Context, name string) error {
	if f.exhaustive.depth < 0 {
		return usageError("-depth %d (legal: 0 or more)", f.exhaustive.depth)
	}
	file, err := playCommand{stdin: f.stdin, stderr: f.stderr}.readScript(ctx, name)
	if err != nil {
		return err
	}
	if f.config != "" {
		if file.Config, err = withSettings(file.Config, f.config); err != nil {
			return usageError("-config %q: %v", f.config, err)
		}
	}
	c, err := readChallenge(ctx, name, file)
	if err != nil {
		return err
	}
	bar := newProgressLine(name, f.stderr)
	found, err := find.Solve(ctx, c, find.Bounds{Moves: f.exhaustive.depth}, func(s find.Searched) {
		bar.update("%s, %s", english.Count(s.Depth, "move"), english.Count(s.States, "state"))
	})
	bar.clear()
	if err != nil {
		return usageError("%s: %v", name, err)
	}
	fmt.Fprintf(f.stderr, "%s: %s\n", name, describeSearch(c, found))
	switch {
	case found.Solution != nil:
		fmt.Fprintln(f.stdout, script.Moves{Verb: "solution", Lines: found.Solution})
		return errReported
	case ctx.Err() != nil:
		return errInterrupted
	}
	return nil
}

func describeSearch(c *challenge.Challenge, found find.Searched) string {
	moves, states := english.Count(found.Depth, "move"), english.Count(found.States, "state")
	switch {
	case found.Solution != nil:
		return fmt.Sprintf("solved in %s, and never in fewer (%s)", moves, states)
	case found.Closed:
		return fmt.Sprintf("no solution with any number of moves. The search was complete: the allowed moves reach only %s.", states)
	case found.All:
		return fmt.Sprintf("no solution within the budget of %s. The search was complete (%s).", english.Count(max(c.Budget, found.Depth), "move"), states)
	}
	return fmt.Sprintf("no solution within %s (%s). The search was not complete: more moves reach more states.", moves, states)
}
