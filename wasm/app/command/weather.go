package command

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
)

func (m *Model) weatherActions() []action.Action {
	return []action.Action{
		{
			ID: action.SetWeather, Label: "Weather …", Help: "Let faults happen while the run plays: lost messages, crashes, partitions, torn writes, wrong clocks",
			Fields: []action.Field{
				{
					Name:    "hostility",
					TestID:  "level",
					Label:   "Weather",
					Hint:    "While rough or cruel weather lasts, it also undoes your own faults: it restarts a node that you crash, and heals your wall",
					Kind:    action.SelectField,
					Default: action.Fixed(schedule.Rough.String()),
					Options: action.FixedOptions(
						"calm", say.Text("calm: nothing"),
						"lossy", say.Text("lossy: lost, duplicated and late messages"),
						"rough", say.Text("rough: also crashes and cut links"),
						"cruel", say.Text("cruel: also torn writes, frozen nodes, wrong clocks and power cuts"),
					),
				},
				// Translators: the field for how long the faults last.
				{Name: "for", Label: "For", Default: action.Fixed("5s"), Hint: "Virtual time. Then all faults stop and everything is repaired"},
				{Name: "seed", Label: "Seed", Kind: action.NumberField, Default: action.Fixed("1")},
				{Name: "compact-after", TestID: "compact", Label: "Entries per snapshot", Kind: action.NumberField, Hint: "Empty: nodes take no snapshots on their own"},
			},
			Commands: func(v action.Values) ([]script.Action, error) {
				if v["hostility"] == schedule.Calm.String() {
					v = action.Values{"hostility": v["hostility"], "compact-after": v["compact-after"]} // The level calm takes no duration or seed.
				}
				return action.NewCommand("hostility", v)
			},
		},
		{
			ID: action.EndWeather, Label: "End the weather", Help: "End the weather, and repair its faults",
			Enabled:  func() bool { return m.Weather() != schedule.Calm },
			Commands: m.endWeather,
		},
	}
}

// Weather returns the level of the weather at the current event. It is calm once its time is over.
func (m *Model) Weather() schedule.Hostility {
	if w := m.session.Weather().Weather; m.session.Frame.Now < w.Until {
		return w.Hostility
	}
	return schedule.Calm
}

var weatherNames = map[schedule.Hostility]say.Text{
	schedule.Lossy: "Lossy weather",
	schedule.Rough: "Rough weather",
	schedule.Cruel: "Cruel weather",
}

// WeatherName names the weather at the current event. It returns "" if that is calm.
func (m *Model) WeatherName() say.Text { return weatherNames[m.Weather()] }

// WeatherUndoesRepairs reports whether the weather decides which nodes are up and which links are cut.
func (m *Model) WeatherUndoesRepairs() bool { return m.Weather() >= schedule.Rough }

// endWeather makes the weather calm. Calm weather changes nothing, so the repairs are separate commands.
func (m *Model) endWeather(action.Values) ([]script.Action, error) {
	c, level := m.session.History().Cluster(), m.Weather()
	var repairs []core.Event
	if c.UsualLink() != c.Config().Link {
		repairs = append(repairs, core.SetLink{Link: c.Config().Link})
	}
	if level >= schedule.Rough {
		if m.HasCutLink() {
			repairs = append(repairs, core.Heal{})
		}
		for _, n := range c.Nodes() {
			repairs = append(repairs, nodeRepairs(n)...)
		}
	}
	commands, err := action.Events(repairs...)
	return append(commands, script.SetWeather{CompactAfter: m.session.Weather().CompactAfter}), err
}

// nodeRepairs returns the events that undo what the weather can do to a node.
func nodeRepairs(n *core.Node) []core.Event {
	var repairs []core.Event
	if !n.Up() {
		repairs = append(repairs, core.Restart{Node: n.ID()})
	}
	if n.Paused() {
		repairs = append(repairs, core.Resume{Node: n.ID()})
	}
	if n.ClockSpeed() != 1000 {
		repairs = append(repairs, core.SetClock{Node: n.ID(), Speed: 1000})
	}
	if n.DiskSpeed() != 1000 {
		repairs = append(repairs, core.SetDisk{Node: n.ID(), Speed: 1000})
	}
	return repairs
}
