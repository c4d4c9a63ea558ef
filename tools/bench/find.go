package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
)

// FindBenchmark measures "glassraft find 'not safe'", which runs all checks after every event.
type FindBenchmark struct {
	Program     string // the path of glassraft
	Runs        int    // number of runs in each search
	Repetitions int
}

// DefaultFindBenchmark returns a measurement that takes about half a minute. A search must be long enough
// that starting the program does not count.
func DefaultFindBenchmark(program string) FindBenchmark {
	return FindBenchmark{Program: program, Runs: 500, Repetitions: 5}
}

// FindSample holds the times of the same search on one core, on two cores, and split between two processes.
type FindSample struct {
	Events          int
	OneCoreSeconds  float64
	TwoCoresSeconds float64
	// TwoProgramsSeconds is the time for two processes, each with one core and half of the runs. They share nothing, so they show
	// the best speed-up that the machine allows under its current load.
	TwoProgramsSeconds float64
}

// Measure returns one sample for each repetition. It interleaves the three searches, so that other load affects them equally.
func (f FindBenchmark) Measure(ctx context.Context) ([]FindSample, error) {
	turns := make([]FindSample, f.Repetitions)
	for i := range turns {
		t := &turns[i]
		for _, way := range []struct {
			seconds       *float64
			cores, shards int
		}{{&t.OneCoreSeconds, 1, 1}, {&t.TwoCoresSeconds, 2, 1}, {&t.TwoProgramsSeconds, 1, 2}} {
			start := time.Now()
			events, err := f.runSearch(ctx, way.cores, way.shards)
			if err != nil {
				return nil, err
			}
			if t.Events != 0 && events != t.Events {
				return nil, fmt.Errorf("the same search did %d events, and then %d", t.Events, events)
			}
			*way.seconds, t.Events = time.Since(start).Seconds(), events
		}
	}
	return turns, nil
}

// runSearch runs all shards of a search at once, and returns the number of their events.
func (f FindBenchmark) runSearch(ctx context.Context, cores, shards int) (total int, err error) {
	events, errs := make([]int, shards), make([]error, shards)
	var running sync.WaitGroup
	for i := range shards {
		running.Go(func() { events[i], errs[i] = f.runShard(ctx, cores, fmt.Sprintf("%d/%d", i, shards)) })
	}
	running.Wait()
	for _, count := range events {
		total += count
	}
	return total, errors.Join(errs...)
}

// runShard runs one shard of a search, and returns the number of its events.
func (f FindBenchmark) runShard(ctx context.Context, cores int, shard string) (events int, err error) {
	folder, err := os.MkdirTemp("", "glassraft-bench-")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	file := filepath.Join(folder, "results.ndjson")
	cmd := exec.CommandContext(ctx, f.Program, "find", "-runs", strconv.Itoa(f.Runs), "-shard", shard, "-save", file, "not safe")
	// GOMAXPROCS rather than -cores, which would not limit the garbage collector.
	cmd.Env = append(os.Environ(), "GOMAXPROCS="+strconv.Itoa(cores))
	if said, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("%v: %w\n%s", cmd, err, said)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return 0, err
	}
	var saved struct{ Events int }
	if err := json.Unmarshal(text, &saved); err != nil {
		return 0, fmt.Errorf("the saved results: %w", err)
	}
	return saved.Events, nil
}

// PrintFind prints the speed of the searches, next to the goal.
func PrintFind(out io.Writer, turns []FindSample) {
	var rates, cores, shards []float64
	for _, t := range turns {
		rates = append(rates, float64(t.Events)/t.OneCoreSeconds)
		cores = append(cores, t.OneCoreSeconds/t.TwoCoresSeconds)
		shards = append(shards, t.OneCoreSeconds/t.TwoProgramsSeconds)
	}
	fmt.Fprintf(out, "find 'not safe' does %.0f events a second on one core. These are its speed-ups in %d turns:\n", median(rates), len(turns))
	w := newTable(out)
	fmt.Fprintln(w, "\tmedian\tmiddle half\tgoal\t")
	fmt.Fprintf(w, "on two cores\t%s\tat least 1.8\t\n", formatQuartiles(cores))
	fmt.Fprintf(w, "as two programs that share nothing\t%s\t\t\n", formatQuartiles(shards))
	w.Flush()
	fmt.Fprintln(out, "If both are well below 2, the machine did not have two whole cores to give.")
}

// formatQuartiles returns two cells of a table: the median and the interquartile range.
func formatQuartiles(values []float64) string {
	sorted := slices.Sorted(slices.Values(values))
	quarter := len(sorted) / 4
	return fmt.Sprintf("%.2f\t%.2f to %.2f", median(sorted), sorted[quarter], sorted[len(sorted)-1-quarter])
}
