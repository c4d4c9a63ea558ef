package script

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
)

// This file has the hostility command, and decides when its random faults give way to the user's own.

func (r *Runner) setWeather(a SetWeather) {
	c := r.cluster()
	wasHealed := r.healedLink != nil && *r.healedLink == c.ChosenLink()
	hasChangedLinks := schedule.HasCustomLinks(c) || schedule.HasChosenLink(c) && !wasHealed
	r.replacesLinks = a.ReplacesLinks || r.hasOldWeather()
	r.weather = schedule.Options{
		Weather: schedule.Weather{
			Hostility:  a.Hostility,
			Seed:       cmp.Or(a.Seed, r.history.Config().Seed),
			Until:      c.Now() + cmp.Or(a.For, WithinUsual),
			KeepsLinks: a.KeepsLinks || a.Hostility == schedule.Calm || hasChangedLinks && !r.replacesLinks,
		},
		CompactAfter: a.CompactAfter,
	}
}

// hasOldWeather reports whether hostility has its meaning of release 1.6: it replaces the user's link settings, and
// goes on repairing every fault after its period.
func (r *Runner) hasOldWeather() bool { return r.file.Meanings.UpTo(Meanings16) }

// endWeatherIfRepaired makes the weather calm if its period is over and nothing is left to repair. Otherwise it would
// go on undoing the user's link settings.
func (r *Runner) endWeatherIfRepaired() {
	w, c := r.Weather().Weather, r.cluster()
	if w.Hostility != schedule.Calm && c.Now() >= w.Until && w.Next(c) == nil && !r.hasOldWeather() {
		r.weather.Weather.Hostility, r.weather.Weather.KeepsLinks = schedule.Calm, true
	}
}

// yieldWeatherTo prepares for the event of a command, so that the weather doesn't undo it when it shouldn't.
func (r *Runner) yieldWeatherTo(e core.Event) error {
	w, c := r.Weather().Weather, r.cluster()
	if !w.Undoes(e) || r.actor == history.Faults || r.hasOldWeather() {
		return nil
	}
	// If the weather would do the same event next, the command does it instead, so that it doesn't happen twice.
	isScheduled := func() bool { next := w.Next(c); return next != nil && next.String() == e.String() }
	if c.Now() >= w.Until {
		// A run command may have stopped just before the repairs, which come first.
		isRepaired := func(*core.Cluster) bool { return w.Next(c) == nil || isScheduled() }
		done, err := r.Weather().Run(c, r.doScheduled, isRepaired, runEventsMax)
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
