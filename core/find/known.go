package find

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/recovery"
	"glassraft/core/say/english"
)

// KnownFault is a known bug in etcd/raft that a search has run into.
type KnownFault struct {
	Name string // the heading of its section in the manual, such as "A vote for a log that is not on disk"
	Link string // the path of that section in Glassraft's module
	Runs int    // the number of runs that ended because of it
}

// String returns a clause such as "3 runs hit a known bug in etcd/raft: ...".
func (f KnownFault) String() string {
	return english.Count(f.Runs, "run") + " hit a known bug in etcd/raft: " + f.Name + " (" + f.Link + ")"
}

// KnownFaults returns the known faults that the search skipped; see World.SkipKnownFaults. Report them wherever you
// report that nothing was found.
func (r Result) KnownFaults() []KnownFault {
	var list []KnownFault
	for _, fault := range knownfault.All() {
		if runs := r.Coverage[fault.CoverageKey()]; runs > 0 {
			list = append(list, KnownFault{Name: string(fault), Link: fault.Link(), Runs: runs})
		}
	}
	return list
}

// hasTwoNodes reports whether the cluster has two nodes. Such a cluster can hit knownfault.RemovedLeader with the
// default options and a single membership change.
func (w World) hasTwoNodes() bool { return w.Nodes == 2 }

// hasChosenCluster reports whether the user has set Begin, set node options or asked for two nodes. Such a user is
// testing their own setup, and wants to hear about the known faults that affect it.
func (w World) hasChosenCluster() bool { return !w.hasDefaultOptions() || w.hasTwoNodes() }

// skipsKnownFaults reports whether a search of this world skips all known faults. See also skipsStuckRun.
func (w World) skipsKnownFaults() bool { return w.SkipKnownFaults && !w.hasChosenCluster() }

// skipsStuckRun reports whether to ignore a run that is stuck because of a known fault. This applies even if
// hasChosenCluster is true, because the search itself triggers these faults with ordinary membership changes. The
// exception is a cluster that is already stuck after Begin.
func (w World) skipsStuckRun(r *Run) bool {
	if !w.SkipKnownFaults || r.stuck().Fault == "" {
		return false
	}
	return w.initial == nil || recovery.Check(w.initial.Cluster, w.initial.Checker).Outcome != recovery.Stuck
}

// mayProvokeKnownFaults reports whether the search may add the options and events that trigger known faults. If the
// user has chosen the cluster, known faults are reported, so the search would fail because of something that the user
// never does.
func (w World) mayProvokeKnownFaults() bool { return w.SeekKnownFaults || !w.hasChosenCluster() }

// seekKnownFault returns a generator that, for some seeds, first follows a route: a recipe that triggers a known fault.
// After that, it takes events from next. It abandons the route if an event is refused or would change a setting that
// the user has fixed. If the route leaves the cluster stuck and a goal depends on recovery, the run ends there.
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

// knownFault returns the known fault that explains the run's failure, or "". Unlike Tracker.FirstFault, it doesn't blame
// a fault if the latest event also caused a failure that no known fault explains. It also covers a run that the recovery
// check has found to be stuck.
func (r *Run) knownFault() knownfault.Fault {
	return cmp.Or(r.knownFaults.Cause(r.latest()), knownfault.Fault(r.stuck().Fault))
}
