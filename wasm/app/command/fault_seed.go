package command

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
)

const (
	firstFaultWithin = second / 2 // in simulated time; almost a minute of real time at the default speed
	seedsMax         = 100        // ample: even with a single node, one seed in eight causes an early crash
	trialEventsMax   = 5_000      // a seed is skipped if it causes no fault within this many events
)

// faultSeed chooses the seed for random faults that start now. For the Rough level, it looks for the first seed that
// causes a crash or a partition within firstFaultWithin, so that the user soon sees a fault. Other levels get seed 1.
func faultSeed(h *history.History, level schedule.Hostility, duration core.Time) uint64 {
	c := h.Cluster()
	w := schedule.Weather{Hostility: level, Seed: 1, Until: c.Now() + duration, KeepsLinks: true, Spares: h.UserFaults()}
	for level == schedule.Rough && w.Seed < seedsMax && !hasEarlyFault(c, w) {
		w.Seed++
	}
	return w.Seed
}

// hasEarlyFault runs a clone of the cluster in weather w, and reports whether a crash or a partition happens within
// firstFaultWithin.
func hasEarlyFault(start *core.Cluster, w schedule.Weather) bool {
	c, err := start.Clone()
	for i := 0; err == nil && i < trialEventsMax; i++ {
		e, ok := schedule.Options{Weather: w}.Next(c)
		if !ok || schedule.Due(c, e) > start.Now()+firstFaultWithin {
			return false
		}
		if e.Kind() == core.KindCrash || e.Kind() == core.KindPartition || e.Kind() == core.KindCut {
			return true
		}
		_, err = c.Do(e)
	}
	return false
}
