package find

import (
	"cmp"
	"slices"
)

// A failure late in a run can depend on every election before it, so that no event can be removed. Other runs often
// fail in the same way much earlier, so the shrinker tries those too.

const (
	otherRunsMax   = 200 // the number of other runs that are played in one world
	otherShrinkMax = 2   // the number of them that are shrunk
)

// easiestRun chooses the run to shrink, and returns it with its world. By default, that is the run that the search
// found. For a stuck cluster in a varied world, it looks for a shorter run. If an aimed run reaches a goal that is not
// a failure, such as "leaders = 2", it looks for a timed run that reaches it too.
func (s *shrinker) easiestRun(w World, goal Goal, found Found, kept symptom) (World, Found) {
	if kept.isStuck() && w.Vary {
		return w, s.soonestStuck(w, found)
	}
	if w.isAimed(found.Seed) && kept == (symptom{}) {
		if plain, other := s.timedSubstitute(w, goal); other.Seed != 0 {
			return plain, other
		}
	}
	return w, found
}

// shrinkOtherRuns looks for a simpler run with the same failure, as long as the best one is too long to read. It tries
// the world first without Vary, whose runs are simpler, and then with Vary. In each, it plays up to otherRunsMax runs
// and shrinks those that fail soonest. It does nothing unless w has Vary set.
func (s *shrinker) shrinkOtherRuns(w World, goal Goal, found Found) {
	eventsMax := longRunMin - 1 // Witness.abridge can make a short script from this many events.
	if s.needsBreak {
		eventsMax = readableEventsMax // Runs with a break are for students, who follow each event.
	}
	isReadable := func() bool { return len(s.best.steps) <= len(w.Begin)+eventsMax }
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
	other := *s
	other.progress = nil
	if other.minimiseRun(w, found) == nil && other.needsBreak == s.needsBreak {
		s.try(other.best)
	}
}

// earliestFailures plays the runs whose seeds follow found.Seed. It returns up to otherShrinkMax of them: those that
// reach the goal soonest, with the symptom that is being shrunk.
func (s *shrinker) earliestFailures(w World, goal Goal, found Found) []Found {
	var list []Found
	eventsMax := len(w.Begin) + w.Events // A later failure would be no easier to shrink.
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

// soonestStuck tries shorter and shorter prefixes of the found run and of the runs after it, and returns the shortest
// prefix that is stuck in the same way. This helps because a search checks recovery only at the end of a run, often
// long after the cluster got stuck.
func (s *shrinker) soonestStuck(w World, found Found) Found {
	first := found.Seed
	for seed := first; seed <= first+otherRunsMax && s.ctx.Err() == nil; {
		events := (found.Events - len(w.Begin)) * 2 / 3
		if seed != found.Seed {
			events = min(events, w.Events/2)
		}
		if events < readableEventsMax {
			break
		}
		if shorter := (Found{seed, len(w.Begin) + events}); s.endsStuck(w, shorter) {
			found = shorter
		} else {
			seed++
		}
	}
	return found
}

func (s *shrinker) endsStuck(w World, run Found) bool {
	_, last, err := w.replayEvents(run, s.goal)
	if err != nil {
		return false
	}
	last.endForRecovery(s.quickPhase)
	if !s.goal(last) {
		return false
	}
	last.endForRecovery(nil) // The quick check can be wrong.
	return s.goal(last)
}

// timedSubstitute searches the first few runs of the world without Vary for one that can replace an aimed run. A timed
// run has fewer elections, so it shrinks faster and further. found is zero if there is none.
func (s *shrinker) timedSubstitute(w World, goal Goal) (plain World, found Found) {
	const runsMax = 60
	w.Vary = false
	for seed := uint64(1); seed <= runsMax && found.Seed == 0 && s.ctx.Err() == nil; seed++ {
		found = s.failureIn(w, goal, seed, len(w.Begin)+w.Events)
	}
	return w, found
}

// failureIn plays a run for up to eventsMax events. It returns the zero value unless the run reaches the goal with the
// symptom that is being shrunk.
func (s *shrinker) failureIn(w World, goal Goal, seed uint64, eventsMax int) (found Found) {
	// Ignore errors: such a run just isn't a candidate.
	_ = w.play(seed, func(r *Run) bool {
		reached := goal(r)
		if reached && s.goal(r) {
			found = Found{seed, r.Cluster.Events()}
		}
		return !reached && r.Cluster.Events() < eventsMax
	})
	return found
}
