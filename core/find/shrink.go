package find

import (
	"cmp"
	"context"
	"maps"

	"glassraft/core"
	"glassraft/core/internal/machine"
	"glassraft/core/recovery"
	"glassraft/core/script"
)

// shrinker looks for the simplest run that reaches a goal.
type shrinker struct {
	ctx           context.Context // once ctx is cancelled, best no longer changes
	goal          Goal
	machine       *machine.Spec
	initial       *Run // the state from which all plans continue; nil means an empty cluster
	best          plan
	goalAtEndOnly bool // check the goal only after the last event; see shrinkCoarsely
	// progress is called with the number of events whenever best has changed. It may be nil.
	progress func(events int)
	// needsBreak is set if the run reaches the goal only because a driver has a break or switches off a rule. The
	// shrunk run must still depend on that bug.
	needsBreak bool
	// quickPhase is the quiet phase in which the run is stuck, or nil. While it is set, the recovery check simulates
	// only that phase; see recoveryCheck.
	quickPhase *recovery.Healing
}

// shrink makes the run as simple as it can.
func (s *shrinker) shrink() {
	// A run that continues from a given state cannot change its nodes or options.
	s.needsBreak = s.initial == nil && s.dependsOnBreak(s.best)
	s.shrinkCoarsely()
	s.reduce()
	s.shrinkSettled()
}

// reduce simplifies the run until no event, pair of events, node or option can be removed. For a long run, it stops as
// soon as a round removes little.
func (s *shrinker) reduce() {
	for again := true; again && s.ctx.Err() == nil; {
		before := len(s.best.steps)
		again = s.removeKinds()
		again = s.try(s.best.withoutForwarding()) || again
		again = s.initial == nil && s.simplifyNodes() || again
		again = s.removeChunksOf(1, plan.withDependants) || again
		again = s.removeChunks(plan.chunk) || again
		again = s.mergeTicks() || again
		again = s.simplify() || again
		again = s.removePairs() || again
		again = again && isWorthAnotherRound(before, len(s.best.steps))
	}
}

// longRunMin is the number of events or commands from which the passes that take quadratic time are slow.
const longRunMin = 61

// isWorthAnotherRound reports whether the run is now short, or the last round removed at least a fifth of it.
func isWorthAnotherRound(before, after int) bool { return after < longRunMin || after <= before*4/5 }

// start returns a new run in the state from which plans begin.
func (s *shrinker) start(config core.Config) (*Run, error) {
	if s.initial != nil {
		return s.initial.clone(), nil
	}
	return newRun(config, s.machine)
}

// chooseDirectForm sets best to the recorded run, with as many kinds of events in their direct form (see directStep) as
// the goal allows. It returns false if not even the original events reach the goal, which only happens if the state
// machine or the goal is not deterministic.
func (s *shrinker) chooseDirectForm(recorded recording) bool {
	direct := map[core.EventKind]bool{}
	for _, kind := range core.EventKinds() {
		direct[kind] = true
	}
	var reached bool
	s.best, reached = recorded.plan(direct).run(s)
	if reached {
		return true
	}
	// The goal depends on clocks, links or clients. Start from the exact events, and convert one kind of
	// event at a time.
	clear(direct)
	s.best, reached = recorded.plan(direct).run(s)
	if !reached {
		return false
	}
	for _, kind := range core.EventKinds() {
		if s.ctx.Err() != nil {
			break
		}
		direct[kind] = true
		if done, reached := recorded.plan(direct).run(s); reached {
			s.best = done
		} else {
			delete(direct, kind)
		}
	}
	return true
}

// try keeps a plan if it reaches the goal and is simpler than the best one so far.
func (s *shrinker) try(p plan) bool {
	if s.ctx.Err() != nil {
		return false
	}
	done, reached := p.play(s, s.goalAtEndOnly)
	isImprovement := reached && done.isSimpler(s.best)
	if !isImprovement || s.needsBreak && !s.dependsOnBreak(done) {
		return false
	}
	s.best = done
	if s.progress != nil {
		s.progress(len(done.steps))
	}
	return true
}

// dependsOnBreak reports whether a plan has deliberate driver bugs, and misses the goal without them.
func (s *shrinker) dependsOnBreak(p plan) bool {
	correct, broken := p.withoutBreaks()
	if !broken {
		return false
	}
	_, reached := correct.run(s)
	return !reached
}

// isSimpler reports whether a plan is simpler than another: it has fewer events or, if they have as many,
// a shorter text. Ties are broken alphabetically, which puts S1 before S2. Since every change makes the
// plan simpler, shrinking ends.
func (p plan) isSimpler(than plan) bool {
	if len(p.steps) != len(than.steps) {
		return len(p.steps) < len(than.steps)
	}
	a, b := script.Format(p.config, p.events()), script.Format(than.config, than.events())
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) < 0
}

// coarseShrinkMin is the number of events below which shrinkCoarsely is skipped. Shorter runs shrink in seconds
// without it.
const coarseShrinkMin = 600

// shrinkCoarsely is a fast first pass that removes most events of a long run. It checks the goal only at the
// end of each attempt, because a check costs more than an event.
func (s *shrinker) shrinkCoarsely() {
	if len(s.best.steps) < coarseShrinkMin {
		return
	}
	s.goalAtEndOnly = true
	defer func() { s.goalAtEndOnly = false }()
	s.removeKinds()
	s.try(s.best.withoutForwarding())
	if s.initial == nil {
		s.simplifyNodes()
	}
	s.removeChunks(plan.withDependants)
}

// removeKinds tries to remove all events of one kind at once.
func (s *shrinker) removeKinds() bool {
	changed := false
	for _, kind := range core.EventKinds() {
		gone := map[int]bool{}
		for i, each := range s.best.steps {
			if each.event.Kind() == kind {
				gone[i] = true
			}
		}
		changed = len(gone) > 0 && s.try(s.best.without(gone)) || changed
	}
	return changed
}

// A selection returns the steps of a plan to remove for a chunk: plan.chunk or plan.withDependants.
type selection func(p plan, first, count int) map[int]bool

// removeChunks tries to remove longer and then shorter parts of the run, down to single events
// (delta debugging: Zeller and Hildebrandt 2002).
func (s *shrinker) removeChunks(selected selection) bool {
	changed := false
	for size := len(s.best.steps) / 2; size > 0; size /= 2 {
		changed = s.removeChunksOf(size, selected) || changed
	}
	return changed
}

// removeChunksOf splits the run into chunks of the given size, and tries to remove each one.
func (s *shrinker) removeChunksOf(size int, selected selection) bool {
	length := func() int { return len(s.best.steps) }
	return sweepChunks(s.ctx, size, length, func(first, count int) bool {
		return s.try(s.best.without(selected(s.best, first, count)))
	})
}

// sweepChunks goes through a list in chunks of a size, and calls remove for each. remove reports whether it has shortened
// the list, and sweepChunks whether that happened at all.
func sweepChunks(ctx context.Context, size int, length func() int, remove func(first, count int) bool) bool {
	changed := false
	for first := 0; first < length() && ctx.Err() == nil; {
		count := min(size, length()-first)
		if remove(first, count) {
			changed = true // the next chunk now starts at the same index
		} else {
			first += count
		}
	}
	return changed
}

// removePairs tries to remove each pair of events, first alone and then with the events that depend on them.
func (s *shrinker) removePairs() bool {
	if len(s.best.steps) >= longRunMin || s.quickPhase != nil { // A recovery check for each pair would be too slow.
		return false
	}
	changed := false
	for i := 0; i < len(s.best.steps); i++ {
		for j := i + 1; j < len(s.best.steps); j++ {
			both := s.best.withDependants(i, 1)
			maps.Copy(both, s.best.withDependants(j, 1))
			removed := s.try(s.best.without(map[int]bool{i: true, j: true})) || len(both) > 2 && s.try(s.best.without(both))
			changed = changed || removed
		}
	}
	return changed
}
