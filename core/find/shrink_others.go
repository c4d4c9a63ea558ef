package find

import (
	"cmp"
	"slices"
)

// A failure that comes late in a run can depend on every election before it, and then no event can go. Other
// runs often fail in the same way much earlier, so the shrinker tries those, too.

const (
	otherRunsMax   = 200 // the number of other runs that are played in one world
	otherShrinkMax = 2   // the number of them that are shrunk
)

// shrinkOtherRuns looks for a simpler run with the same failure, for as long as the best one is too long to
// read. It first tries the world without Vary, whose runs are the least tangled.
func (s *shrinker) shrinkOtherRuns(w World, goal Goal, found Found) {
	isReadable := func() bool { return len(s.best.steps) <= len(w.Begin)+readableEventsMax }
	if !w.Vary {
		return
	}
	plain := w
	plain.Vary = false
	for _, world := range []World{plain, w} {
		if isReadable() {
			return
		}
		for _, each := range s.earliestFailures(world, goal, found) {
			if !isReadable() {
				s.shrinkOtherRun(world, each)
			}
		}
	}
}

// shrinkOtherRun shrinks a run, and keeps the result if it is the simplest so far.
func (s *shrinker) shrinkOtherRun(w World, found Found) {
	events, _, err := w.replayEvents(found)
	config, _ := w.setup(found.Seed)
	other := *s
	other.progress = nil
	if err == nil {
		err = other.minimise(config, slices.Concat(w.Begin, events))
	}
	if err == nil && other.needsBreak == s.needsBreak {
		s.try(other.best)
	}
}

// earliestFailures returns the runs after the one that was found that reach a goal soonest, and do so with the
// shrinker's failure.
func (s *shrinker) earliestFailures(w World, goal Goal, found Found) []Found {
	var list []Found
	eventsMax := len(w.Begin) + 2*w.Events
	for seed := found.Seed + 1; seed <= found.Seed+otherRunsMax && s.ctx.Err() == nil; seed++ {
		if each := s.failureIn(w, goal, seed, eventsMax); each.Seed != 0 {
			list = append(list, each)
		}
		slices.SortStableFunc(list, func(a, b Found) int { return cmp.Compare(a.Events, b.Events) })
		if len(list) >= otherShrinkMax {
			list = list[:otherShrinkMax]
			eventsMax = list[otherShrinkMax-1].Events
		}
	}
	return list
}

// timedSubstitute returns a run without Vary that reaches the goal like an aimed run, if there is one among the
// first few. Such a run has fewer elections, so it shrinks sooner and further.
func (s *shrinker) timedSubstitute(w World, goal Goal) (plain World, found Found) {
	const runsMax = 60
	w.Vary = false
	for seed := uint64(1); seed <= runsMax && found.Seed == 0 && s.ctx.Err() == nil; seed++ {
		found = s.failureIn(w, goal, seed, len(w.Begin)+w.Events)
	}
	return w, found
}

// failureIn plays a run for up to eventsMax events. It returns the zero value unless the run reaches the goal,
// and does so with the shrinker's failure.
func (s *shrinker) failureIn(w World, goal Goal, seed uint64, eventsMax int) (found Found) {
	// A run that ends with an error only fails to be a candidate.
	_ = w.play(seed, func(r *Run) bool {
		reached := goal(r)
		if reached && s.goal(r) {
			found = Found{seed, r.Cluster.Events()}
		}
		return !reached && r.Cluster.Events() < eventsMax
	})
	return found
}
