package command

import (
	"glassraft/core"
	"glassraft/core/schedule"
)

const (
	firstFaultWithin = second / 2 // At the usual speed, that is almost a minute of watching.
	seedsMax         = 100        // Even a single node crashes at once with one seed in eight.
	trialEventsMax   = 5_000      // A seed that needs more events is skipped.
)

// FaultSeed returns the seed of the random faults that the dialog starts. Rough faults get the first one that brings a crash or a cut soon.
func FaultSeed(c *core.Cluster, level schedule.Hostility, duration core.Time) uint64 {
	w := schedule.Weather{Hostility: level, Seed: 1, Until: c.Now() + duration}
	for level == schedule.Rough && w.Seed < seedsMax && !hasEarlyFault(c, w) {
		w.Seed++
	}
	return w.Seed
}

func hasEarlyFault(start *core.Cluster, w schedule.Weather) bool {
	c, err := start.Clone()
	for i := 0; err == nil && i < trialEventsMax; i++ {
		e, ok := schedule.Options{Weather: w}.Next(c)
		if !ok || schedule.Due(c, e) > start.Now()+firstFaultWithin {
			return false
		}
		if e.Kind() == core.KindCrash || e.Kind() == core.KindPartition {
			return true
		}
		_, err = c.Do(e)
	}
	return false
}
