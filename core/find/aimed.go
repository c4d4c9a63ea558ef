package find

import (
	"errors"
	"slices"

	"glassraft/core"
	"glassraft/core/find/internal/director"
)

// An aimed run takes its events from a director, which ignores the clocks. Only a world with Vary has such runs.

// hasAimedRuns reports whether a director chooses the events of some runs. It brings its own faults and
// ignores the clocks, so it would override the user's weather and surprises, and break any lease.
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

// isAimed reports whether a director chooses the events of the run with a seed. The other runs follow the
// clocks, which timeouts, slow state machines and conditions about time need.
func (w World) isAimed(seed uint64) bool { return w.isPickedForAiming(seed) && !w.hasSlowApply(seed) }

func (w World) isPickedForAiming(seed uint64) bool {
	const timedOneIn = 5
	if w.isSimple(seed, timedRunsFirst) || !w.hasAimedRuns() {
		return false
	}
	return core.Draw(seed, drawAimed, 0, 0)%timedOneIn != 0
}

// holding returns what the run with a seed keeps back, if it is aimed.
func (w World) holding(seed uint64) director.Holding {
	if w.varyVersion() < 2 || w.isSimple(seed, simpleRunsFirst) || !w.isPickedForAiming(seed) {
		return director.HoldsNothing
	}
	const oneIn = 7 // for each kind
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

// aimedEvents returns the generator of the aimed run with a seed, whose first events are done.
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
		// The library has known faults with a single voter, which any removal from two nodes leaves.
		SingleVoter:  !w.hasDeliberateBug() && (w.mayProvokeKnownFaults() || w.hasTwoNodes()),
		EmptyChanges: w.mayProvokeKnownFaults(),
		Holding:      w.holding(seed),
	}, c)
	return func(r *Run) (core.Event, bool) { return d.Next(r.latest()) }
}

// isStaleEvent reports whether the cluster refused an event only because things have changed since a
// director or a route planned it.
func isStaleEvent(err error) bool {
	outdated := [...]error{
		core.ErrNodeDown, core.ErrNodePaused, core.ErrDiskHangs, core.ErrNoSuchMessage,
		core.ErrNothingNew, core.ErrNothingPending, core.ErrNothingReady, core.ErrOutOfRange,
	}
	wraps := func(target error) bool { return errors.Is(err, target) }
	return machineFailure(err) == nil && slices.ContainsFunc(outdated[:], wraps)
}
