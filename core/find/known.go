package find

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/internal/english"
	"glassraft/core/recovery"
)

// KnownFault is one of the library's known faults, as a search has met it.
type KnownFault struct {
	Name string // the heading of its section, such as "A vote for a log that is not on disk"
	Link string // the path of that section in Glassraft's module
	Runs int    // the number of runs that it ended
}

// String returns a clause such as "3 runs ended at a known fault of the library: ...".
func (f KnownFault) String() string {
	return english.Count(f.Runs, "run") + " ended at a known fault of the library: " + f.Name + " (" + f.Link + ")"
}

// KnownFaults returns the known faults that the search passed over; see World.SkipKnownFaults. Report them
// wherever you report that nothing was found.
func (r Result) KnownFaults() []KnownFault {
	var list []KnownFault
	for _, fault := range knownfault.All() {
		if runs := r.Coverage[fault.CoverageKey()]; runs > 0 {
			list = append(list, KnownFault{Name: string(fault), Link: fault.Link(), Runs: runs})
		}
	}
	return list
}

// hasTwoNodes reports whether the cluster has two nodes. Then the default options and a single change are enough for
// knownfault.RemovedLeader.
func (w World) hasTwoNodes() bool { return w.Nodes == 2 }

// hasChosenCluster reports whether the user has chosen the start, the options or two nodes, and so wants to
// know everything that can go wrong with those.
func (w World) hasChosenCluster() bool { return !w.hasDefaultOptions() || w.hasTwoNodes() }

// skipsKnownFaults reports whether a search of this world passes over the library's known faults.
func (w World) skipsKnownFaults() bool { return w.SkipKnownFaults && !w.hasChosenCluster() }

// skipsStuckRun reports whether to ignore a run that is stuck because of a known fault, even in a cluster that the user chose. The search
// causes these faults itself, with ordinary membership changes, so they count only if the cluster was stuck from the start.
func (w World) skipsStuckRun(r *Run) bool {
	if !w.SkipKnownFaults || r.stuck().Fault == "" {
		return false
	}
	return w.initial == nil || recovery.Check(w.initial.Cluster, w.initial.Checker).Outcome != recovery.Stuck
}

// mayProvokeKnownFaults reports whether the search may bring in by itself what a known fault needs. In a cluster
// that the user has chosen, that would fail the search for something that the user doesn't do.
func (w World) mayProvokeKnownFaults() bool { return w.SeekKnownFaults || !w.hasChosenCluster() }

// seekKnownFault returns a generator that follows a route in some runs, and then leaves the run to next. A route ends early if one of its
// events is refused, or would change what the user has fixed. If it leads to a stuck cluster and a goal asks about that, the run ends with it.
func (w World) seekKnownFault(seed uint64, c *core.Cluster, next generator) generator {
	route := knownfault.DrawRoute(core.Draw(seed, drawKnownFault, 0, 0), c, w.varyVersion() > 1)
	offeredAt := -1 // the cluster's event count when the route last offered an event
	return func(r *Run) (core.Event, bool) {
		refused := offeredAt == c.Events()
		if route != nil && !refused {
			e := route.Next()
			if e == nil && route.EndsStuck && r.recovery.wasAsked {
				return nil, false
			}
			if e != nil && !w.overridesUser(e) {
				offeredAt = c.Events()
				return e, true
			}
		}
		route = nil
		return next(r)
	}
}

// firstKnownFault returns the first known fault that has made the run fail, or "".
func (r *Run) firstKnownFault() knownfault.Fault { return r.knownFaults.Met(r.latest()) }

// knownFault is like metFault, but returns "" if the latest event has brought a failure that no fault explains.
// It also returns the fault at which a goal has found the run stuck.
func (r *Run) knownFault() knownfault.Fault {
	return cmp.Or(r.knownFaults.Cause(r.latest()), knownfault.Fault(r.stuck().Fault))
}
