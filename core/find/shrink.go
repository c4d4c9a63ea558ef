package find

import (
	"cmp"
	"context"
	"maps"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/fsm"
)

// shrinker looks for the simplest run that reaches a goal.
type shrinker struct {
	ctx     context.Context // once it is cancelled, best stays as it is
	goal    Goal
	machine func() fsm.StateMachine
	moment  *Run // all plans continue from here; nil: each begins with an empty cluster
	best    plan
	hasty   bool // see removeMost
	// progress is called with the number of events whenever best has changed. It may be nil.
	progress func(events int)
	// blamed reports that a driver's mistake is necessary to reach the goal. It must stay so.
	blamed bool
}

// shrink makes the run as simple as it can.
func (s *shrinker) shrink() {
	// A run that continues from a given moment cannot change its nodes or options.
	s.blamed = s.moment == nil && s.blames(s.best)
	s.removeMost()
	s.reduce()
	s.retell()
}

// reduce makes the run simpler until no event, no pair of events, no node and no option can be
// left out of it.
func (s *shrinker) reduce() {
	for again := true; again && s.ctx.Err() == nil; {
		again = s.removeKinds()
		again = s.try(s.best.direct()) || again
		again = s.moment == nil && s.simplifyNodes() || again
		again = s.removeCauses() || again
		again = s.removeChunks() || again
		again = s.joinTicks() || again
		again = s.simplify() || again
		again = s.removePairs() || again
	}
}

// start returns the run in which a plan is done.
func (s *shrinker) start(config core.Config) (*Run, error) {
	if s.moment != nil {
		return s.moment.copy(), nil
	}
	return newRun(config, s.machine)
}

// takePlainest finds the plainest form of the recorded run that still reaches the goal. It returns
// false if not even the run itself does, which only happens if the state machine is random.
func (s *shrinker) takePlainest(recorded record) bool {
	plain := map[core.EventKind]bool{}
	for _, kind := range core.EventKinds() {
		plain[kind] = true
	}
	var reached bool
	if s.best, reached = recorded.plan(plain).run(s); reached {
		return true
	}
	// The goal depends on clocks, links or clients. Find out on which of them.
	clear(plain)
	if s.best, reached = recorded.plan(plain).run(s); !reached {
		return false
	}
	for _, kind := range core.EventKinds() {
		if s.ctx.Err() != nil {
			break
		}
		plain[kind] = true
		if done, reached := recorded.plan(plain).run(s); reached {
			s.best = done
		} else {
			delete(plain, kind)
		}
	}
	return true
}

// try keeps a plan if it reaches the goal and is simpler than the best one so far.
func (s *shrinker) try(p plan) bool {
	if s.ctx.Err() != nil {
		return false
	}
	done, reached := p.play(s, s.hasty)
	if !reached || !done.simpler(s.best) || s.blamed && !s.blames(done) {
		return false
	}
	s.best = done
	if s.progress != nil {
		s.progress(len(done.steps))
	}
	return true
}

// blames reports whether a run does not reach the goal if all drivers keep their contract.
func (s *shrinker) blames(p plan) bool {
	correct, broken := p.withoutBreaks()
	if !broken {
		return false
	}
	_, reached := correct.run(s)
	return !reached
}

// simpler reports whether a plan is simpler than another: it has fewer events or, if they have
// as many, a shorter text. The last resort is the alphabet, which puts S1 before S2. Since every
// change makes the plan simpler, shrinking ends.
func (p plan) simpler(than plan) bool {
	if len(p.steps) != len(than.steps) {
		return len(p.steps) < len(than.steps)
	}
	a, b := script.Format(p.config, p.events()), script.Format(than.config, than.events())
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) < 0
}

// longMin is how many events a run must have for removeMost. The others take seconds without it.
const longMin = 600

// removeMost makes a long run much shorter in little time. It looks at the goal only at the end of
// each run that it tries, because that costs more than the events themselves.
func (s *shrinker) removeMost() {
	if len(s.best.steps) < longMin {
		return
	}
	s.hasty = true
	defer func() { s.hasty = false }()
	s.removeKinds()
	s.try(s.best.direct())
	if s.moment == nil {
		s.simplifyNodes()
	}
	for size := len(s.best.steps) / 2; size > 0; size /= 2 {
		for at := 0; at < len(s.best.steps) && s.ctx.Err() == nil; {
			count := min(size, len(s.best.steps)-at)
			if !s.try(s.best.without(s.best.following(at, count))) {
				at += count
			}
		}
	}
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

// removeChunks tries to remove longer and then shorter parts of the run, down to single events
// (delta debugging: Zeller and Hildebrandt 2002).
func (s *shrinker) removeChunks() bool {
	changed := false
	for size := len(s.best.steps) / 2; size > 0; size /= 2 {
		for at := 0; at < len(s.best.steps) && s.ctx.Err() == nil; {
			gone := map[int]bool{}
			for i := at; i < at+size; i++ {
				gone[i] = true
			}
			if s.try(s.best.without(gone)) {
				changed = true // the next part has moved here
			} else {
				at += size
			}
		}
	}
	return changed
}

// removeCauses tries to remove each event together with everything that followed from it, such as
// a request with all messages that replicate it.
func (s *shrinker) removeCauses() bool {
	changed := false
	for i := 0; i < len(s.best.steps) && s.ctx.Err() == nil; {
		if s.try(s.best.without(s.best.following(i, 1))) {
			changed = true
		} else {
			i++
		}
	}
	return changed
}

// pairsMax is how many events a run may have for removePairs: the number of pairs grows with
// the square.
const pairsMax = 60

// removePairs tries to remove any two events at once, together with their consequences.
func (s *shrinker) removePairs() bool {
	if len(s.best.steps) > pairsMax {
		return false
	}
	for i := range s.best.steps {
		for j := i + 1; j < len(s.best.steps); j++ {
			if s.try(s.best.without(map[int]bool{i: true, j: true})) {
				return true
			}
			both := s.best.following(i, 1)
			maps.Copy(both, s.best.following(j, 1))
			if len(both) > 2 && s.try(s.best.without(both)) {
				return true
			}
		}
	}
	return false
}
