package session

import (
	"cmp"

	"glassraft/core/schedule"
	"glassraft/core/script"
)

// ChosenSchedule returns the settings of the user's last hostility command in their own run, even while
// ShowInstead shows another one. Calm weather is the zero Weather.
func (m *Model) ChosenSchedule() schedule.Options {
	o := m.runner.Weather()
	if m.ShowsInstead() {
		o = m.stashed.runner.Weather()
	}
	o.Weather.Spares, o.EndlessBacklogs = nil, false // The history and the meanings decide these.
	if o.Weather.Hostility == schedule.Calm {
		o.Weather = schedule.Weather{}
	}
	return o
}

// RestoreSchedule puts a result of ChosenSchedule back into effect.
func (m *Model) RestoreSchedule(o schedule.Options) error {
	if o == m.ChosenSchedule() {
		return nil
	}
	w := o.Weather
	// The time may be over while repairs are still due. A duration of 0 would select the default.
	left := cmp.Or(w.Until-m.Frame.Now, -1)
	_, err := m.Command(script.SetWeather{Hostility: w.Hostility, Seed: w.Seed, For: left, KeepsLinks: w.KeepsLinks, CompactAfter: o.CompactAfter})
	return err
}
