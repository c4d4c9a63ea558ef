package find

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"glassraft/core"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/internal/stack"
)

// Search looks for runs that reach goals. Run number n has the seed n, so the same search finds
// the same runs on every machine, with any number of workers.
type Search struct {
	World World
	Goals []Goal
	// Shortest makes the search do all its runs, to find the shortest for each goal. Otherwise
	// it ends as soon as it has found a run for each.
	Shortest bool

	Runs int // the number of runs, at least 1; their seeds are 1 to Runs
	// Shard and Shards split the runs between computers: this search plays the runs for which seed % Shards == Shard.
	// If Shards is 0, there is one shard.
	Shard, Shards int

	Workers int // the number of parallel runs, at most GOMAXPROCS; 0 means GOMAXPROCS
	// Progress is called after each run, in the order of the seeds. It may be nil. Later runs
	// change the result's Coverage and Found, so copy those if you keep them.
	Progress func(Result)
}

// Result is the progress of a search, from which it can be resumed.
type Result struct {
	Done     int // all runs up to this seed have been done
	Runs     int // the number of finished runs, without those of other shards
	Events   int
	Coverage Coverage
	Found    []Found // the best run for each goal
	// Panicked is the best run in which a node panicked, apart from the known faults that the search skips. If a search for
	// any safety violation finds none, report this run instead; see OrPanic.
	Panicked Found
}

// copyFor returns a copy that shares no memory with the result, and has room for all goals.
func (r Result) copyFor(goals int) Result {
	coverage, found := Coverage{}, make([]Found, goals)
	coverage.Add(r.Coverage)
	copy(found, r.Found)
	r.Coverage, r.Found = coverage, found
	return r
}

// Found identifies the run that a search has found for a goal.
type Found struct {
	Seed   uint64 // the run's seed; 0 if no run was found
	Events int    // the number of events until the goal is reached, not counting final faults for the recovery check
}

// Better reports whether a search prefers this run to another. If shortest is set, the shorter run wins.
// Otherwise, or if they are equally long, the lower seed wins.
func (f Found) Better(than Found, shortest bool) bool {
	switch {
	case f.Seed == 0 || than.Seed == 0:
		return f.Seed != 0
	case shortest && f.Events != than.Events:
		return f.Events < than.Events
	}
	return f.Seed < than.Seed
}

// ErrShard is returned if Search.Shard is out of range.
var ErrShard = errors.New("no such shard")

// Run searches until it is done or ctx is cancelled, which is not an error. It continues from an
// earlier result; the zero Result is the start. It returns an error if a setting is invalid.
func (s Search) Run(ctx context.Context, from Result) (Result, error) {
	if err := s.validate(from); err != nil {
		return from.copyFor(len(s.Goals)), err
	}
	s.Shards = max(s.Shards, 1)
	if s.Shard < 0 || s.Shard >= s.Shards {
		return from, fmt.Errorf("there is no shard %d/%d; the shards are 0/%[2]d to %d/%[2]d%.0[4]w", s.Shard, s.Shards, s.Shards-1, ErrShard)
	}
	s.Workers = workerCount(s.Workers)
	from = from.copyFor(len(s.Goals))
	if s.isDone(from) {
		return from, nil
	}
	ctx, stop := context.WithCancel(ctx)
	// The buffer lets workers continue while gather waits for a core. A single worker gets no buffer: in a
	// browser, gather runs only when the worker blocks, and must run to report progress.
	const buffered = 16
	outcomes := make(chan outcome, buffered*max(s.Workers-1, 0))
	var workers sync.WaitGroup
	var last atomic.Int64 // the last seed that a worker took
	last.Store(int64(from.Done))
	for range s.Workers {
		workers.Go(func() { s.work(ctx, &last, outcomes) })
	}
	go func() {
		workers.Wait()
		close(outcomes)
	}()
	defer func() {
		stop()
		for range outcomes { // drain the channel until all workers have ended
		}
	}()
	return s.gather(ctx, from, outcomes)
}

// workerCount returns the number of workers to start, which is at most GOMAXPROCS. If wanted is 0 or less, it uses all
// cores.
func workerCount(wanted int) int {
	cores := runtime.GOMAXPROCS(0)
	if wanted < 1 {
		return cores
	}
	return min(wanted, cores)
}

// work is a worker's loop: it claims and runs seeds until none is left. last is the highest seed that any
// worker has claimed.
func (s Search) work(ctx context.Context, last *atomic.Int64, outcomes chan<- outcome) {
	// Each worker replays Begin itself, because cloning a cluster modifies the original and so is not safe
	// for concurrent use.
	if begun, err := s.World.withInitialRun(); err == nil { // on failure, Play returns the same error later
		s.World = begun
	}
	for seed := int(last.Add(1)); seed <= s.Runs && ctx.Err() == nil; seed = int(last.Add(1)) {
		select {
		case outcomes <- s.runSeed(ctx, seed):
		case <-ctx.Done():
		}
	}
}

// gather adds the outcomes to the result in the order of their seeds, so that the result does not
// depend on which worker is faster.
func (s Search) gather(ctx context.Context, result Result, outcomes <-chan outcome) (Result, error) {
	waiting := map[int]outcome{}
	for o := range outcomes {
		waiting[o.seed] = o
		for next, is := waiting[result.Done+1]; is; next, is = waiting[result.Done+1] {
			if next.err != nil {
				return result, fmt.Errorf("seed %d: %w%s", next.seed, next.err, onNewLines(stack.In(next.err)))
			}
			if next.cancelled {
				return result, nil
			}
			delete(waiting, next.seed)
			s.add(&result, next)
			if s.Progress != nil {
				s.Progress(result)
			}
			if s.isDone(result) || ctx.Err() != nil {
				return result, nil
			}
		}
	}
	return result, nil
}

// isDone reports whether the search has nothing left to do.
func (s Search) isDone(r Result) bool {
	if r.Done >= s.Runs {
		return true
	}
	for _, found := range r.Found {
		if found.Seed == 0 {
			return false
		}
	}
	return !s.Shortest && len(r.Found) > 0
}

func (s Search) add(r *Result, o outcome) {
	r.Done = o.seed
	if !s.inShard(o.seed) {
		return
	}
	r.Runs++
	r.Events += o.events
	r.Coverage.Add(o.coverage)
	for i, events := range o.reached {
		if now := (Found{uint64(o.seed), events}); events > 0 && now.Better(r.Found[i], s.Shortest) {
			r.Found[i] = now
		}
	}
	if now := (Found{uint64(o.seed), o.panicked}); o.panicked > 0 && now.Better(r.Panicked, s.Shortest) {
		r.Panicked = now
	}
}

// inShard reports whether a run belongs to this shard.
func (s Search) inShard(seed int) bool { return seed%s.Shards == s.Shard }

// outcome is the result of one run.
type outcome struct {
	seed      int
	events    int
	coverage  Coverage
	reached   []int // for each goal, the number of events until the run reached it; 0 if it never did
	panicked  int   // the number of events until the first panic that counts; 0 if there was none
	cancelled bool  // the context was cancelled before the run ended
	err       error
}

// runSeed does the run with a seed.
func (s Search) runSeed(ctx context.Context, seed int) outcome {
	o := outcome{seed: seed, reached: make([]int, len(s.Goals))}
	if !s.inShard(seed) {
		return o
	}
	var covered runCoverage
	var last *Run
	var known knownfault.Fault // the known fault that ended the run, if any
	var hidesGoal bool         // that fault left a chosen cluster stuck, and a goal was reached
	left, skips := len(s.Goals), s.World.skipsKnownFaults()
	waits := make([]bool, len(s.Goals)) // for each goal, whether it waits for the recovery check
	checkGoals := func(r *Run, waiting bool) {
		var reached []int
		for i, goal := range s.Goals {
			if o.reached[i] == 0 && waits[i] == waiting && goal(r) {
				reached = append(reached, i)
			}
		}
		if skips {
			known = r.knownFault()
		} else if s.World.skipsStuckRun(r) {
			known, hidesGoal = knownfault.Fault(r.stuck().Fault), len(reached) > 0
		}
		if known != "" {
			return // A goal that is reached because of a known fault doesn't count.
		}
		hasFinalFaults := r.Cluster.Events() > o.events // Shrink couldn't replay a panic in those.
		if o.panicked == 0 && !hasFinalFaults && r.hasJustPanicked() {
			o.panicked = o.events
		}
		for _, i := range reached {
			o.reached[i] = o.events
			left--
		}
	}
	o.err = s.World.play(uint64(seed), func(r *Run) bool {
		last, o.events = r, r.Cluster.Events()
		covered.observe(r)
		checkGoals(r, false)
		o.cancelled = ctx.Err() != nil
		return !o.cancelled && known == "" && r.unreadable == nil && (left > 0 || len(s.Goals) == 0)
	})
	if o.err == nil {
		o.err = last.unreadable
	}
	if o.err != nil || o.cancelled {
		return o
	}
	// Evaluate the goals once more now that the run has ended. Those that wait for the recovery check come last,
	// after the final faults.
	for i, goal := range s.Goals {
		waits[i] = last.recovery.wasAsked && o.reached[i] == 0 && last.waitsForRecovery(goal)
	}
	if known == "" && last.finish() {
		checkGoals(last, false)
	}
	if known == "" && slices.Contains(waits, true) {
		last.addFinalFaults(uint64(seed))
		checkGoals(last, true)
	}
	o.coverage = covered.coverage()
	s.World.addGaps(o.coverage, last)
	s.World.addRequests(o.coverage, last)
	addRecoveryGap(o.coverage, last)
	if hidesGoal {
		o.coverage[stuckPrefix+known.CoverageKey()] = 1
	}
	if known != "" {
		o.coverage[known.CoverageKey()] = 1
	} else {
		addUnjudged(o.coverage, last)
	}
	if o.coverage[effectKey(core.NodePanicked{})] > 0 && !known.IsPanic() {
		o.coverage[panicsExamined] = 1
	}
	return o
}
