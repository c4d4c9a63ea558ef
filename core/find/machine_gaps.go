package find

import "glassraft/core/internal/machine"

// These keys of Coverage count the runs in which a check of a state machine was off or incomplete.
const (
	machineMissing         = "machine missing"
	machineUncompared      = "machine uncompared"
	machineSnapshotsDiffer = "machine snapshots-differ"
	machineUnjudged        = "machine unjudged"
	machineReadUnjudged    = "machine read-unjudged"
	machineReadUnlisted    = "machine read-unlisted"
	machineNoRetry         = "machine no-retries"
	machineEnded           = "machine ended"
)

var machineGapReasons = []struct{ key, reason string }{
	{machineMissing, "World.State, World.Model and World.Retries were not used: World.Machine is not set"},
	{machineUncompared, "the replicas' states could not be compared, only their answers: snapshots were missing; set World.State to compare them"},
	{machineSnapshotsDiffer, machine.ErrNeedsState.Error()},
	{machineUnjudged, "the answers were judged only in part: the log had a request that is not in World.Requests, " +
		"or many repeated requests although World.Retries is not set"},
	{machineReadUnjudged, "World.Model did not judge a read through ReadIndex: that takes a method Get of the state machine"},
	{machineReadUnlisted, `World.Model did not judge a read through ReadIndex: World.Requests have no "get KEY" for its key`},
	{machineNoRetry, "no request was retried: set World.Retries if the state machine has sessions"},
	{machineEnded, "the checks of the state machine ended early, because something had gone wrong"},
}

// lacksMachine reports whether the world sets a field that needs Machine, but not Machine itself.
func (w World) lacksMachine() bool {
	return w.Machine == nil && (w.State != nil || w.Model.Init != nil || w.Retries)
}

// addGaps adds the keys that say which checks a finished run had to its coverage.
func (w World) addGaps(c Coverage, r *Run) {
	c[checksKey(r)] = 1
	if key := stepsKey(r); key != stepsOff {
		c[key] = 1
	}
	m, hasModel := r.machine, w.Model.Init != nil
	if m == nil {
		if w.lacksMachine() {
			c[machineMissing] = 1
		}
		return
	}
	gaps := m.Gaps()
	for key, is := range map[string]bool{
		machineUncompared:      gaps.Uncompared,
		machineSnapshotsDiffer: m.SnapshotsDiffer(),
		machineUnjudged:        gaps.Unjudged,
		machineReadUnjudged:    gaps.ReadUnjudged && !m.HasGet(),
		machineReadUnlisted:    gaps.ReadUnjudged && m.HasGet(),
		machineNoRetry:         hasModel && !w.Retries && len(w.Requests) > 0,
		machineEnded:           gaps.Ended,
	} {
		if is {
			c[key] = 1
		}
	}
}

// machineGaps returns the gaps that addGaps has counted.
func machineGaps(c Coverage) []Gap {
	var gaps []Gap
	for _, each := range machineGapReasons {
		if runs := c[each.key]; runs > 0 {
			gaps = append(gaps, Gap{runs, each.reason})
		}
	}
	return gaps
}
