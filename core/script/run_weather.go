package script

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/schedule"
)

// This file has the hostility command, and decides when its random faults give way to the user's own.

func (r *Runner) setWeather(a SetWeather) {
	c := r.cluster()
	wasHealed := r.healedLink != nil && *r.healedLink == c.ChosenLink()
	hasChangedLinks := schedule.HasCustomLinks(c) || schedule.HasChosenLink(c) && !wasHealed
	r.replacesLinks = a.ReplacesLinks
	r.weather = schedule.Options{
		Weather: schedule.Weather{
			Hostility:  a.Hostility,
			Seed:       cmp.Or(a.Seed, r.history.Config().Seed),
			Until:      c.Now() + cmp.Or(a.For, WithinUsual),
			KeepsLinks: a.KeepsLinks || a.Hostility == schedule.Calm || hasChangedLinks && !a.ReplacesLinks,
		},
		CompactAfter: a.CompactAfter,
	}
}

// endWeatherIfRepaired makes the weather calm if its period is over and nothing is left to repair. Otherwise it would
// go on repairing whatever the user breaks.
func (r *Runner) endWeatherIfRepaired() {
	w, c := &r.weather.Weather, r.cluster()
	if w.Hostility != schedule.Calm && c.Now() >= w.Until && w.Next(c) == nil {
		w.Hostility, w.KeepsLinks = schedule.Calm, true
	}
}

// yieldWeatherTo prepares for the event of a command, so that the weather doesn't undo it when it shouldn't.
func (r *Runner) yieldWeatherTo(e core.Event) error {
	w, c := r.weather.Weather, r.cluster()
	if !w.Undoes(e) {
		return nil
	}
	// A Go test passes the scheduler's events to the runner as commands.
	isScheduled := func() bool { next := w.Next(c); return next != nil && next.String() == e.String() }
	if c.Now() >= w.Until {
		// A run command may have stopped just before the repairs, which can't tell this fault from the random ones.
		isRepaired := func(*core.Cluster) bool { return w.Next(c) == nil || isScheduled() }
		done, err := r.weather.Run(c, r.doScheduled, isRepaired, runEventsMax)
		r.endWeatherIfRepaired()
		return convertCapError(done, err)
	}
	set, setsLink := e.(core.SetLink)
	if !setsLink || r.replacesLinks || isScheduled() {
		return nil
	}
	r.weather.Weather.KeepsLinks = true
	if isSingle := set.From != 0; isSingle && c.ChosenLink() != c.Config().Link {
		// Remove the weather's message faults from the other links, or it would keep those too.
		return r.doEvent(core.SetLink{Link: c.Config().Link})
	}
	return nil
}
