package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// defaultCondition is the condition that detects the damage from most breaks.
const defaultCondition = "violated > 0 or any.panic != none"

// conditionByBreak overrides defaultCondition for breaks that violate no safety property.
var conditionByBreak = map[core.Break]string{
	// The state machine catches this one.
	core.BreakAppliedUnsetGuarded: "mistakes > 0",
	// The leader waits for a snapshot that is no longer in flight.
	core.BreakSnapshotNotReported: "in-flight(MsgSnap) = 0 and not leader.ready and not leader.paused and " +
		"(leader.progress(S1) = snapshot or leader.progress(S2) = snapshot or leader.progress(S3) = snapshot)",
}

// A shrunk run should have at most eventsMax events. The harm of longRules takes several elections or membership changes, so they
// get longEventsMax.
const eventsMax, longEventsMax = 40, 120

var longRules = core.RulesOf(core.RuleOwnTermCommit, core.RuleReadAfterCommit, core.RuleOneChange)

func main() {
	const gcPercent = 800 // the value that glassraft find uses: the live heap is tiny
	debug.SetGCPercent(gcPercent)
	if err := run(context.Background(), os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "breaks:", err)
		os.Exit(1)
	}
}

// run searches with each break and without each rule in args. Without args, it searches with every break, without every rule,
// and then with a correct driver.
func run(ctx context.Context, args []string, out io.Writer) error {
	fmt.Fprintf(out, "%-28s%6s%9s%9s%11s%10s%14s\n", "", "runs", "seconds", "events", "shrunk to", "commands", "their events")
	for _, b := range core.AllBreaks() {
		if len(args) > 0 && !slices.Contains(args, b.String()) {
			continue
		}
		if err := searchWithBreak(ctx, out, b); err != nil {
			return fmt.Errorf("%v: %w", b, err)
		}
	}
	for _, r := range core.AllRules() {
		if len(args) > 0 && !slices.Contains(args, r.String()) {
			continue
		}
		if err := searchWithoutRule(ctx, out, r); err != nil {
			return fmt.Errorf("without %v: %w", r, err)
		}
	}
	if len(args) > 0 {
		return nil
	}
	return searchWithoutBreak(ctx, out)
}

// searchWithoutBreak searches for a safety violation with a correct driver under the most severe fault injection. Finding one is
// an error.
func searchWithoutBreak(ctx context.Context, out io.Writer) error {
	const runs = 20_000
	c, err := script.ParseCondition("not safe")
	if err != nil {
		return err
	}
	world := find.Usual()
	world.Weather = []schedule.Hostility{schedule.Cruel}
	start := time.Now()
	result, err := find.Search{World: world, Goals: []find.Goal{find.When(c)}, Runs: runs}.Run(ctx, find.Result{})
	if err != nil {
		return err
	}
	if seed := result.Found[0].Seed; seed != 0 {
		return fmt.Errorf("run %d breaks a guarantee although no driver makes a mistake", seed)
	}
	_, err = fmt.Fprintf(out, "%-28s%6d%9.1f  nothing found, in cruel weather\n", "no mistake", result.Runs, time.Since(start).Seconds())
	return err
}

func searchWithBreak(ctx context.Context, out io.Writer, b core.Break) error {
	world := find.Usual()
	o := &world.Config.Options
	o.Breaks = core.BreaksOf(b)
	if o.Validate() != nil {
		o.AsyncStorageWrites = true
	}
	if o.Validate() != nil {
		o.AsyncStorageWrites, o.DurableMachine = false, true
	}
	return search(ctx, out, b.String(), world, cmp.Or(conditionByBreak[b], defaultCondition), eventsMax)
}

func searchWithoutRule(ctx context.Context, out io.Writer, r core.Rule) error {
	world := find.Usual()
	world.Config.Options.Without = core.RulesOf(r)
	most := eventsMax
	if longRules.Has(r) {
		most = longEventsMax
	}
	return search(ctx, out, "without "+r.String(), world, "not safe", most)
}

// search finds a run in which a condition holds, shrinks it, and prints a row. It returns an error if there is no such run, or if
// it stays too long.
func search(ctx context.Context, out io.Writer, name string, world find.World, condition string, eventsMax int) error {
	const runsMax = 5000
	c, err := script.ParseCondition(condition)
	if err != nil {
		return err
	}
	start := time.Now()
	goal := find.When(c)
	result, err := find.Search{World: world, Goals: []find.Goal{goal}, Runs: runsMax}.Run(ctx, find.Result{})
	if err != nil {
		return err
	}
	if result.Found[0].Seed == 0 {
		return fmt.Errorf("not found in %d runs", result.Runs)
	}
	witness, err := world.Shrink(goal, result.Found[0])
	if err != nil {
		return err
	}
	shrunk, err := script.Parse(witness.Script(c))
	if err != nil {
		return err
	}
	played, err := countEvents(shrunk)
	if err != nil {
		return err
	}
	seconds := time.Since(start).Seconds()
	fmt.Fprintf(out, "%-28v%6d%9.1f%9d%11d%10d%14d\n",
		name, result.Runs, seconds, witness.Before, len(witness.Events), len(shrunk.Commands), played)
	if most := max(len(witness.Events), played); most > eventsMax {
		return fmt.Errorf("shrunk only to %d events (goal: at most %d)", most, eventsMax)
	}
	return nil
}

// countEvents plays a script and returns its number of events. That can exceed the length of the shrunk run, because a stabilize
// command may run more events than it replaced.
func countEvents(file *script.File) (int, error) {
	runner, err := script.NewRunner(file)
	if err != nil {
		return 0, err
	}
	runner.Mute()
	if result := runner.Run(); len(result.Differences) > 0 {
		return 0, fmt.Errorf("the script does not hold: %v", result.Differences[0])
	}
	return len(runner.History().Events()), nil
}
