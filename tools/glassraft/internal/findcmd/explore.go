package findcmd

import (
	"cmp"
	"context"
	"flag"
	"fmt"

	"glassraft/core/find"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// exhaustiveFlags holds the flags of the exhaustive search.
type exhaustiveFlags struct {
	depth int // maximum number of events in a run; 0 turns the exhaustive search off
	world find.Small
}

func (x *exhaustiveFlags) register(flags *flag.FlagSet) {
	flags.IntVar(&x.depth, "depth", 0, "instead of random runs, try every order of up to this `number` of events, skipping states that were already visited")
	flags.IntVar(&x.world.Campaigns, "campaigns", 1, "with -depth: maximum `number` of elections that each node starts")
	flags.IntVar(&x.world.Proposals, "proposals", 1, "with -depth: maximum `number` of writes")
	flags.IntVar(&x.world.Crashes, "crashes", 0, "with -depth: maximum `number` of crashes")
}

// explore does the exhaustive search and prints the shortest run in which the condition holds.
func (f *findCommand) explore(ctx context.Context) error {
	if len(f.conditions) != 1 {
		return cli.UsageError("-depth takes one condition; join several with \"or\", or search for each in turn")
	}
	small := f.exhaustive.world
	small.Config, small.Begin, small.Nodes = f.world.Config, f.world.Begin, f.world.Nodes
	small.Config.CheckSteps = small.Config.CheckSteps && f.conditions[0].AboutSafety() // no other script needs the checks
	result, err := small.Explore(ctx, find.When(f.conditions[0]), f.exhaustive.depth, func(r find.Explored) {
		fmt.Fprintf(f.stderr, "%s: %s\n", english.Count(r.Depth, "event"), english.Count(r.States, "state"))
	})
	foundNothing := result.Witness == nil && err == nil && ctx.Err() == nil
	if orPanic, panicsCount := find.OrPanic(f.conditions[0]); panicsCount && foundNothing && result.HasPanic {
		fmt.Fprintf(f.stderr, "%v: no violation was found, but a node panics\n", f.conditions[0])
		f.conditions[0] = orPanic
		result, err = small.Explore(ctx, find.When(orPanic), f.exhaustive.depth, nil)
	}
	gaps := result.Gap.Runs > 0 && f.conditions[0].AboutSafety()
	if gaps {
		fmt.Fprintf(f.stderr, "note: %v\n", result.Gap)
	}
	if result.StepGap.Runs > 0 && result.Witness == nil && f.conditions[0].AboutSteps() {
		fmt.Fprintf(f.stderr, "note: %v\n", result.StepGap)
		gaps = true
	}
	hasUnjudged := result.Unjudged.Runs > 0 && result.Witness == nil && result.Verdict() == nil
	if hasUnjudged {
		fmt.Fprintf(f.stderr, "note: %d of %s couldn't be judged: %s\n", result.Unjudged.Runs, english.Count(result.States, "state"), result.Unjudged.Reason)
	}
	checked := gapCaveat(gaps || hasUnjudged)
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return cli.ErrInterrupted
	case result.Witness != nil:
		text := result.Witness.Script(f.conditions[0])
		if result.Depth == 0 {
			fmt.Fprintf(f.stderr, "%v: from the start\n", f.conditions[0])
		} else {
			fmt.Fprintf(f.stderr, "%v: after %s, and never after fewer\n", f.conditions[0], english.Count(result.Depth, "event"))
		}
		if address := f.pageLink(script.MeaningsToday, text); address != "" {
			fmt.Fprintln(f.stderr, address)
		}
		return cmp.Or(f.printScript(text), cli.ErrReported)
	case result.Verdict() != nil:
		fmt.Fprintf(f.stderr, "%v: undecided, because %v\n", f.conditions[0], result.Verdict())
		return cli.ErrUndecided
	case result.All && hasUnjudged:
		fmt.Fprintf(f.stderr, "%v: never%s.\n", f.conditions[0], checked)
	case result.All:
		fmt.Fprintf(f.stderr, "%v: never%s. The search covered every reachable state.\n", f.conditions[0], checked)
	default:
		fmt.Fprintf(f.stderr, "%v: not within %s%s. A larger -depth would reach more states.\n", f.conditions[0], english.Count(result.Depth, "event"), checked)
	}
	return nil
}
