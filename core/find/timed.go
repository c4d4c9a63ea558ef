package find

import (
	"glassraft/core"
	"glassraft/core/schedule"
)

// A timed run is driven by simulated time: package schedule chooses its events, and surprises are mixed in
// (timed_faults.go, timed_slow_apply.go). All runs of a world without Vary are timed, as with `glassraft find -plain`.
//
// Saved searches identify these runs only by their seeds, without a version number. The timed*.go files are therefore
// frozen: no change may alter the events that a seed produces. New kinds of faults belong in internal/director.

// timedEvents returns the generator of the timed run with a seed.
func (w World) timedEvents(seed uint64) generator {
	const second = 1000 * core.Millisecond
	scheduler := schedule.Options{
		Weather: schedule.Weather{
			Hostility: pick(seed, drawWeather, w.Weather),
			Seed:      seed,
			// Some bugs show only after the faults have ended.
			Until: pick(seed, drawFaultDuration, []core.Time{2 * second, 5 * second, 20 * second}),
		},
		CompactAfter: pick(seed, drawCompactAfter, w.CompactAfter),
	}
	oneIn, slowApply := pick(seed, drawSurprises, w.Surprises), w.hasSlowApply(seed)
	return func(r *Run) (core.Event, bool) {
		c := r.Cluster
		at := uint64(c.Events())
		if oneIn > 0 && core.Draw(seed, drawInjectNow, at, 0)%oneIn == 0 {
			e, ok := randomFault(c, core.Draw(seed, drawFault, at, 0))
			if !w.overridesUser(e) {
				return e, ok
			}
		}
		// Restart crashed nodes quickly: that exposes the most bugs, because the others have not moved on
		// yet.
		const restartOneIn = 8
		if id := firstDownNode(c); id != 0 && oneIn > 0 && core.Draw(seed, drawInjectNow, at, 1)%restartOneIn == 0 {
			return core.Restart{Node: id}, true
		}
		const steerOneIn = 4
		if slowApply && core.Draw(seed, drawInjectNow, at, 2)%steerOneIn == 0 {
			if e := steerToSnapshotRace(c, newDraw(core.Draw(seed, drawFault, at, 1))); e != nil {
				return e, true
			}
		}
		const requestOneIn = 20
		if drawn := core.Draw(seed, drawRequest, at, 0); len(w.Requests) > 0 && drawn%requestOneIn == 0 {
			nodes := uint64(len(c.Nodes()))
			id := core.NodeID(drawn/requestOneIn%nodes) + 1
			if n, err := c.Node(id); err == nil && n.Up() && !n.Frozen() {
				return core.Propose{Node: id, Request: pick(seed, drawRequest+at, w.Requests)}, true
			}
		}
		return scheduler.Next(c)
	}
}
