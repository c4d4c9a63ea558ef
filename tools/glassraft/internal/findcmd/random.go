package findcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// find searches, and prints a script for each condition that a run met.
func (f *findCommand) find(ctx context.Context) error {
	// The live heap is tiny, so with the default GOGC the garbage collector would run almost constantly.
	const gcPercent = 800
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent))
	for _, c := range f.conditions {
		f.search.Goals = append(f.search.Goals, find.When(c))
	}
	bar := cli.NewProgressLine("find", f.stderr)
	checkpoints, err := f.newCheckpointer()
	if err != nil {
		return err
	}
	f.search.World = f.world
	checkpoints.warn = func(err error) {
		bar.Clear()
		fmt.Fprintf(f.stderr, "note: the results are not saved: %v\n", err)
	}
	if err := checkpoints.save(); err != nil {
		return err // Fail early if the file is not writable.
	}
	start := time.Now()
	before := checkpoints.results.Seconds
	seconds := func() float64 { return before + time.Since(start).Seconds() }
	f.search.Progress = func(r find.Result) {
		bar.Update("run %d of %d", r.Done, f.search.Runs)
		checkpoints.update(r, seconds())
	}
	result, err := f.search.Run(ctx, checkpoints.results.progress())
	if err != nil {
		bar.Clear()
		return err
	}
	checkpoints.results.setProgress(result, seconds())
	return f.finish(ctx, checkpoints, bar)
}

// finish shrinks, prints and saves the runs that were found, also after an interrupt.
func (f *findCommand) finish(ctx context.Context, k *checkpointer, bar *cli.ProgressLine) error {
	k.results.Finished = ctx.Err() == nil
	k.saveOrWarn() // Save before shrinking, which can take a long time.
	err := f.shrink(ctx, k.results.Found, bar)
	bar.Clear()
	reportErr := f.report(k.results)
	err = errors.Join(err, k.save())
	if ctx.Err() != nil {
		return errors.Join(cli.ErrInterrupted, err)
	}
	return cmp.Or(err, reportErr)
}

// shrink minimises each run in list and sets its Script. If ctx is cancelled, it keeps the shortest version so far.
func (f *findCommand) shrink(ctx context.Context, list []foundRun, bar *cli.ProgressLine) (err error) {
	if ctx.Err() != nil { // After an interrupt, still shrink for a short time.
		after, stop := context.WithTimeout(context.WithoutCancel(ctx), cli.CleanupTimeout)
		defer stop()
		ctx = after
	}
	for i, each := range list {
		if each.Seed == 0 {
			continue
		}
		c := f.conditions[i]
		if each.Panic {
			c, _ = find.OrPanic(c)
		}
		w, failed := f.world.ShrinkContext(ctx, find.When(c), each.toFound(), func(events int) {
			bar.Update("run %d, shrunk from %d events to %d", each.Seed, each.Events, min(events, each.Events))
		})
		if failed != nil && hasEarlierVerdict(each.Script) {
			continue // Today's check may not confirm the run, so its saved script stays.
		}
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("run %d: %w", each.Seed, failed))
			continue
		}
		list[i].Script, list[i].meanings = w.ScriptContext(ctx, c), script.MeaningsToday
	}
	return err
}
