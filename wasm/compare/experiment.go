package compare

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
)

const (
	// repeatsUsual is the number of repeats that should count.
	repeatsUsual = 20
	// repeatsMax includes those that replace the ones that don't count. With more, the repeats that count could be a
	// small and lucky selection.
	repeatsMax = 30
	// repeatsMin is the smallest number with which a difference can be consistent; see chanceMax.
	repeatsMin = 10
	// eventsBudget is about the number of events that all repeats together may take.
	eventsBudget = 1_000_000
)

// These constants are the purpose arguments of core.Draw.
const (
	purposeSeed uint64 = iota + 100
	purposeDelay
)

// experiment is what all pairs have in common. It is immutable.
type experiment struct {
	cluster *core.Cluster // at the fork
	checker core.Observer // likewise
	changes core.OptionChanges
	options [2][]say.Text // see Comparison.Options
	actions []action
	userEnd core.Time // the end of the user's run
}

// pair is the result of running both sides with one seed.
type pair struct {
	tallies  [2]*tally
	end      core.Time
	isAtRest bool // both sides had come to rest by then
}

func newExperiment(h *history.History, q history.WhatIf, watch Watch) (*experiment, error) {
	events := make([]core.Event, h.Depth(q.End))
	for id := q.End; id != history.Start; id = h.Parent(id) {
		events[h.Depth(id)-1] = h.Event(id)
	}
	cluster, err := core.NewCluster(h.Config())
	if err != nil {
		return nil, err
	}
	x := &experiment{cluster: cluster, checker: check.New(), changes: q.Changes, userEnd: h.Time(q.End)}
	watchExample := func() error { return watch(progressOf(Example, 0)) }
	setup := &side{cluster: x.cluster, checker: x.checker, tally: newTally(cluster), watch: watchExample}
	for _, e := range events[:h.Depth(q.Fork)] {
		if err := setup.do(e); err != nil {
			return nil, err
		}
	}
	if x.options, err = differingOptions(x.cluster, q.Changes); err != nil {
		return nil, err
	}
	users, err := x.newSide(watchExample)
	if err != nil {
		return nil, err
	}
	x.actions, err = users.follow(events[h.Depth(q.Fork):])
	return x, err
}

// newSide returns a side that starts at the fork.
func (x *experiment) newSide(watch func() error) (*side, error) {
	cluster, err := x.cluster.Clone()
	if err != nil {
		return nil, err
	}
	return &side{cluster: cluster, checker: x.checker.Clone(), tally: newTally(cluster), watch: watch}, nil
}

// run returns the example, and as many repeats as the budget allows, or none if that would be too few to tell anything.
func (x *experiment) run(watch Watch) (pairs []pair, err error) {
	affordable, dropped := 0, 0
	for number := Example; number <= min(repeatsUsual+dropped, repeatsMax, affordable); number++ {
		progress := progressOf(number, min(repeatsUsual+dropped, repeatsMax, affordable))
		p, err := x.runPair(number, func() error { return watch(progress) })
		if err != nil {
			return nil, err
		}
		pairs = append(pairs, p)
		if number == Example {
			affordable = eventsBudget / (p.tallies[Original].events + p.tallies[Changed].events)
			affordable = either(affordable < repeatsMin, 0, affordable)
		} else if !p.keptMeaning() {
			dropped++
		}
	}
	return pairs, nil
}

func progressOf(pair, repeats int) say.Text {
	if pair == Example {
		return "Doing your actions again."
	}
	return say.Fill("Repeat {number} of {count}.", pair, repeats)
}

// runPair runs both sides to the same time.
func (x *experiment) runPair(number int, watch func() error) (p pair, err error) {
	var sides [2]*side
	for i := range sides {
		if sides[i], err = x.newSide(watch); err != nil {
			return p, err
		}
		if err := x.play(sides[i], number, i); err != nil {
			return p, err
		}
	}
	_, delay := x.draw(number)
	lastAction := x.cluster.Now()
	if len(x.actions) > 0 {
		lastAction = x.actions[len(x.actions)-1].time + delay
	}
	earliest := x.userEnd + delay + 1 // A side stops just before its end, and must include the user's last instant.
	if p.end, p.isAtRest, err = runOn(sides, lastAction, earliest); err != nil {
		return p, err
	}
	for i, s := range sides {
		if err := s.runOut(p.end); err != nil {
			return p, err
		}
		s.tally.finish(s.cluster, s.checker.(*check.Checker))
		p.tallies[i] = s.tally
	}
	return p, nil
}

// draw returns a pair's seed, and the delay of its actions. Heartbeats and checks of the quorum keep the phase that they
// had at the fork, whatever the seed. A delay of up to the shortest election timeout lets the actions meet every phase.
func (x *experiment) draw(pair int) (seed uint64, delay core.Time) {
	config, options := x.cluster.Config(), OptionsOf(x.cluster)
	if pair == Example {
		return config.Seed, 0
	}
	delayMax := uint64(max(options.ElectionTick, x.changes.Of(options).ElectionTick)) * uint64(config.TickInterval)
	const seedMax = 1_000_000_000 // keeps a seed readable
	random := func(purpose uint64) uint64 { return core.Draw(config.Seed, purpose, uint64(pair), 0) }
	return random(purposeSeed) % seedMax, core.Time(random(purposeDelay) % delayMax)
}

// play takes a new side of a pair up to its last action.
func (x *experiment) play(s *side, pair, side int) error {
	seed, delay := x.draw(pair)
	start := core.SetOptions{Seed: &seed}
	if side == Changed {
		start.Options = x.changes
	}
	if err := s.do(start); err != nil {
		return err
	}
	actions := slices.Clone(x.actions)
	for i := range actions {
		actions[i].time += delay
		if e, is := actions[i].event.(core.SetOptions); is && e.Seed != nil && pair != Example {
			e.Seed = new(*e.Seed + seed) // Otherwise all repeats would have the same luck from here on.
			actions[i].event = e
		}
	}
	return s.replay(actions, start.Options)
}

// These times are multiples of the longest election timeout on either side.
const (
	// restTimeouts is how long nothing must change before a cluster counts as at rest. The slowest reaction is that of
	// CheckQuorum, which can take two election timeouts.
	restTimeouts = 2
	// runOnTimeouts is how long after the last action the sides go on if they don't come to rest. It is enough for
	// several failed elections.
	runOnTimeouts = 6
)

// runOnMax limits that time for very long timeouts or very slow clocks, so that the user needn't wait for minutes.
const runOnMax = 60_000 * core.Millisecond

// runOn lets both sides go on without actions until both are at rest, or until the limit. It returns the time that they
// have reached, which is no earlier than earliest.
func runOn(sides [2]*side, lastAction, earliest core.Time) (end core.Time, isAtRest bool, err error) {
	timeout := max(sides[Original].tally.longestTimeout, sides[Changed].tally.longestTimeout)
	end = max(earliest, sides[Original].cluster.Now(), sides[Changed].cluster.Now())
	limit := lastAction + min(runOnTimeouts*timeout, runOnMax)
	for {
		lastChange := lastAction
		for _, s := range sides {
			if err := s.runUntil(end); err != nil {
				return 0, false, err
			}
			lastChange = max(lastChange, s.busyUntil())
		}
		rest := lastChange + restTimeouts*timeout
		if rest <= end || limit <= end {
			return end, rest <= end, nil
		}
		end = min(rest, limit)
	}
}
