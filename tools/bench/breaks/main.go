package main

import (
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

// harm is the condition for most mistakes.
const harm = "violated > 0 or any.panic != none"

// conditions are those for the mistakes that break no guarantee of Raft.
var conditions = map[core.Break]string{
	// The leader waits for a snapshot that is no longer in flight.
	core.BreakSnapshotNotReported: "in-flight(MsgSnap) = 0 and not leader.ready and not leader.paused and " +
		"(leader.progress(S1) = snapshot or leader.progress(S2) = snapshot or leader.progress(S3) = snapshot)",
}

func main() {
	const gcPercent = 800 // as in glassraft find
	debug.SetGCPercent(gcPercent)
	if err := run(context.Background(), os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "breaks:", err)
		os.Exit(1)
	}
}

// run searches for harm from every break and then without any, or only from those in args.
func run(ctx context.Context, args []string, out io.Writer) error {
	fmt.Fprintf(out, "%-28s%6s%9s%9s%11s%10s%14s\n", "", "runs", "seconds", "events", "shrunk to", "commands", "their events")
	for _, b := range core.AllBreaks() {
		if len(args) > 0 && !slices.Contains(args, b.String()) {
			continue
		}
		if err := search(ctx, out, b); err != nil {
			return fmt.Errorf("%v: %w", b, err)
		}
	}
	if len(args) > 0 {
		return nil
	}
	return searchWithout(ctx, out)
}

// searchWithout searches for a broken guarantee in cruel weather while no driver makes a mistake. There must be none.
func searchWithout(ctx context.Context, out io.Writer) error {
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

func search(ctx context.Context, out io.Writer, b core.Break) error {
	const runsMax, eventsMax = 5000, 40
	text := conditions[b]
	if text == "" {
		text = harm
	}
	c, err := script.ParseCondition(text)
	if err != nil {
		return err
	}
	world := find.Usual()
	o := &world.Config.Options
	o.Breaks = core.BreaksOf(b)
	if o.Validate() != nil {
		o.AsyncStorageWrites = true
	}
	if o.Validate() != nil {
		o.AsyncStorageWrites, o.DurableMachine = false, true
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
	played, err := eventsOf(shrunk)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "%-28v%6d%9.1f%9d%11d%10d%14d\n", b, result.Runs, time.Since(start).Seconds(), witness.Before, len(witness.Events), len(shrunk.Commands), played)
	if most := max(len(witness.Events), played); most > eventsMax {
		return fmt.Errorf("shrunk only to %d events (goal: at most %d)", most, eventsMax)
	}
	return nil
}

// eventsOf plays a script and returns its number of events. A stabilize may do more than the events that it replaces.
func eventsOf(file *script.File) (int, error) {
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
