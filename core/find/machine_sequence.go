package find

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
)

// If requests are chosen uniformly (the "mix"), requests such as push and pop cancel out, so nothing fills up, drains
// or expires. An uneven sequence instead consists of phases that typically repeat just a few of the requests. This is
// known as swarm testing.

const (
	sequenceRequests = 400
	sequencesMin     = 100
)

// checkSequences tests the state machine with count uneven sequences. l must have played the mix already. Each sequence
// is first screened without a node, trying a snapshot after every 16th request. A sequence that looks suspicious is
// then played on a node.
//
// The caller reports the gaps of the returned checker. It comes from a sequence whose snapshots couldn't be compared,
// if there was one, and otherwise from the mix.
func (l *workload) checkSequences(t T, c script.Condition, count int) (*machine.Checker, error) {
	t.Helper()
	checker := l.run.machine
	if len(l.world.Requests) < 2 || bugKindOf(l.run) != (bugKind{}) {
		return checker, nil
	}
	for seed := range uint64(count) {
		events := l.sequenceEvents(seed)
		if !checker.Suspects(events, l.takesSnapshots) {
			continue
		}
		suspect := workload{world: l.world, goal: l.goal, takesSnapshots: l.takesSnapshots, sequence: events}
		if err := suspect.check(t, c); err != nil || bugKindOf(suspect.run) != (bugKind{}) {
			return checker, err
		}
		if m := suspect.run.machine; m.SnapshotsDiffer() || m.Gaps().Uncompared && !checker.SnapshotsDiffer() {
			checker = suspect.run.machine
		}
	}
	t.Logf("%d uneven sequences of %d requests", count, sequenceRequests)
	return checker, nil
}

// sequenceEvents returns the events of an uneven sequence. The mix must have been played.
func (l *workload) sequenceEvents(seed uint64) []core.Event {
	draws := uint64(0)
	below := func(bound int) int {
		draws++
		return int(core.Draw(seed, drawRequest, draws, 0) % uint64(bound))
	}
	var requests []string
	for len(requests) < sequenceRequests {
		requests = append(requests, drawPhase(l.world.Requests, below)...)
	}
	clear(l.lastRequests[:])
	events := slices.Clone(l.setupEvents)
	for turn, request := range requests[:sequenceRequests] {
		events = append(events, l.eventFor(turn, request))
	}
	return events
}

// drawPhase returns the requests of one phase. below(n) returns a random number less than n.
func drawPhase(all []string, below func(int) int) (phase []string) {
	pool, takesTurns := all, false
	switch below(4) {
	case 0: // all requests
	case 1: // one verb
		verbOf := func(request string) string { return strings.SplitN(request, " ", 2)[0] }
		verb := verbOf(all[below(len(all))])
		pool = slices.DeleteFunc(slices.Clone(all), func(request string) bool { return verbOf(request) != verb })
	default: // a few requests
		pool, takesTurns = nil, below(2) == 0
		for range 1 + below(4) {
			pool = append(pool, all[below(len(all))])
		}
	}
	longest := []int{2, 5, 10, 25, 50, 100, 200, sequenceRequests}
	for i := range 1 + below(longest[below(len(longest))]) {
		if takesTurns {
			phase = append(phase, pool[i%len(pool)])
		} else {
			phase = append(phase, pool[below(len(pool))])
		}
	}
	return phase
}
