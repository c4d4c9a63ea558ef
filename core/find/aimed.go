package find

import (
	"errors"
	"slices"

	"glassraft/core"
	"glassraft/core/find/internal/director"
)

// An aimed run takes its events from a director.Director, which ignores simulated time and injects faults at critical
// moments. Only a world with Vary has such runs.

// hasAimedRuns reports whether the world allows aimed runs. A director chooses its own faults, so it would override the
// user's Weather and Surprises. It also ignores time, which would make lease-based reads unsafe.
func (w World) hasAimedRuns() bool {
	return w.varies("weather") && w.varies("surprises") && !w.hasLeaseReads()
}

// hasLeaseReads reports whether any node of any run can have lease-based reads.
func (w World) hasLeaseReads() bool {
	leases := func(o core.Options) bool { return o.LeaseReads }
	setsLeases := func(e core.Event) bool {
		switch e := e.(type) {
		case core.AddNodes:
			return e.Options != nil && leases(*e.Options)
		case core.Restart:
			return leases(e.Options.Of(w.Config.Options))
		}
		return false
	}
	inOptions := leases(w.Config.Options) || slices.ContainsFunc(w.Options, leases)
	return inOptions || slices.ContainsFunc(w.Begin, setsLeases)
}

// isAimed reports whether the run with this seed is aimed. The other runs are timed. They are needed to test timeouts,
// slow state machines and conditions about time.
func (w World) isAimed(seed uint64) bool { return w.isPickedForAiming(seed) && !w.hasSlowApply(seed) }

func (w World) isPickedForAiming(seed uint64) bool {
	const timedOneIn = 5
	if w.isSimple(seed, timedRunsFirst) || !w.hasAimedRuns() {
		return false
	}
	return core.Draw(seed, drawAimed, 0, 0)%timedOneIn != 0
}

// holding returns what the director delays for a long time in the run with this seed. One in seven aimed runs delays
// single messages of one type across writes, timeouts, membership changes and elections. Another one in seven delays
// one node's asynchronous writes, its applies or the responses to them, while up to four leaders overwrite each other's
// entries on that node.
func (w World) holding(seed uint64) director.Holding {
	if w.varyVersion() < 2 || w.isSimple(seed, simpleRunsFirst) || !w.isPickedForAiming(seed) {
		return director.HoldsNothing
	}
	const oneIn = 7
	switch core.Draw(seed, drawHolding, 0, 0) % oneIn {
	case 0:
		return director.HoldsMessages
	case 1:
		if w.Config.Options.AsyncStorageWrites || w.varies("async-storage-writes") {
			return director.HoldsThreads
		}
	}
	return director.HoldsNothing
}

// aimedEvents returns the generator of the aimed run with this seed. c is the cluster after the run's initial events.
// The director's membership changes affect one to four nodes, are simple or joint, and never remove the last voter.
func (w World) aimedEvents(seed uint64, c *core.Cluster) generator {
	d := director.New(director.Settings{
		Seed:            core.Draw(seed, drawDirector, 0, 0),
		Requests:        w.Requests,
		Reads:           w.Clients == 0 || w.Client.Reads > 0,
		SnapshotAfter:   pick(seed, drawCompactAfter, w.CompactAfter),
		VariesSnapshots: w.varies("compact-after"),
		HealsLinks:      len(w.Begin) > 0,
		Steady:          w.Steady,
		AddsNodes:       w.varies("nodes"),
		// etcd/raft has known faults with a single voter. A two-node cluster can't avoid that case: any removal leaves
		// one voter.
		SingleVoter:  !w.hasDeliberateBug() && (w.mayProvokeKnownFaults() || w.hasTwoNodes()),
		EmptyChanges: w.mayProvokeKnownFaults(),
		Holding:      w.holding(seed),
	}, c)
	return func(r *Run) (core.Event, bool) { return d.Next(r.latest()) }
}

// isStaleEvent reports whether the cluster refused an event only because its state has changed since a director or a
// knownfault.Route planned the event.
func isStaleEvent(err error) bool {
	outdated := [...]error{
		core.ErrNodeDown, core.ErrNodePaused, core.ErrDiskHangs, core.ErrNoSuchMessage,
		core.ErrNothingNew, core.ErrNothingPending, core.ErrNothingReady, core.ErrOutOfRange,
	}
	wraps := func(target error) bool { return errors.Is(err, target) }
	return machineFailure(err) == nil && slices.ContainsFunc(outdated[:], wraps)
}
