package command

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
)

// ClientOperations is the number of requests sent by each client that the "Faults and clients" dialog adds.
const ClientOperations = 20

// NoRandomFaults is the value of the "level" field in the "Faults and clients" dialog when the user chooses "none".
const NoRandomFaults = "calm"

const (
	second       = 1000 * core.Millisecond
	faultTimeMax = 3600 * second
)

func (m *Model) faultActions() []action.Action {
	return []action.Action{
		{
			ID: action.SetFaults, Label: "Faults and clients …", SubmitLabel: "Set",
			Help: "Make the network slow or lossy, let random faults happen, or add simulated clients",
			Fields: append(linkFields(func(action.Values) action.Values { return linkValues(m.baseLink()) }),
				action.Field{
					Name: "level", Label: "Random faults", Kind: action.SelectField,
					Default: func() string { return m.hostility().String() },
					Options: m.faultLevels,
				},
				action.Field{Name: "for", Label: "For how many seconds", Kind: action.NumberField, Default: m.faultSeconds},
				action.Field{Name: "count", Label: "Add clients", Kind: action.NumberField, Default: action.Fixed("0")},
			),
			Commands: m.setFaultsAndClients,
		},
		{
			ID: action.EndFaults, Label: "End the faults", Help: "End the random faults or, if there are none, give the network its usual settings",
			Enabled: func() bool {
				return m.HasRandomFaults() || m.session.History().Cluster().UsualLink() != m.linkAfterFaults()
			},
			Commands: m.endFaults,
		},
	}
}

// linkAfterFaults returns the default link settings that endFaults restores. They are the run's initial settings,
// except that a latency or a loss rate that is lower now stays lower.
func (m *Model) linkAfterFaults() core.Link {
	link, now := m.session.History().Config().Link, m.baseLink()
	link.LatencyMin = min(link.LatencyMin, now.LatencyMin)
	link.LatencyMax = min(link.LatencyMax, now.LatencyMax)
	link.Loss = min(link.Loss, now.Loss)
	return link
}

// endFaults ends the random faults. If there are none, it restores the settings of linkAfterFaults. A link that is faster
// than those settings keeps its latency.
func (m *Model) endFaults(action.Values) ([]script.Action, error) {
	c, usual := m.session.History().Cluster(), m.linkAfterFaults()
	if m.HasRandomFaults() || c.UsualLink() != c.ChosenLink() {
		usual = m.baseLink()
	}
	commands, err := m.repairCommands(usual)
	isReset := c.ChosenLink() != usual // Changing the default link settings also resets every custom link.
	for _, id := range c.LinksApart() {
		own, _, _ := c.Link(id) // Both nodes exist.
		if isReset && own.LatencyMax < usual.LatencyMax {
			fast := core.Link{LatencyMin: own.LatencyMin, LatencyMax: own.LatencyMax}
			commands = append(commands, script.Do{Event: core.SetLink{From: id.From, To: id.To, Link: fast}})
		}
	}
	return commands, err
}

func (m *Model) faultLevels() []action.Option {
	levels := action.FixedOptions(NoRandomFaults, say.Text("none"), "rough", say.Text("rough"), "cruel", say.Text("cruel"))()
	if m.hostility() == schedule.Lossy { // Only a script can choose it.
		return append(levels, action.Option{Value: "lossy", Label: "lossy"})
	}
	return levels
}

// faultSeconds returns how many seconds of random faults are left, or the default duration if none are active.
func (m *Model) faultSeconds() string {
	if !m.HasRandomFaults() {
		return "5"
	}
	left := min(m.session.Weather().Weather.Until-m.session.Frame.Now, faultTimeMax)
	return strconv.Itoa(int((left + second - 1) / second))
}

// HasRandomFaults reports whether random faults happen at the current event.
func (m *Model) HasRandomFaults() bool { return m.hostility() != schedule.Calm }

// hostility returns the level of the random faults at the current event. It is calm once their time is over.
func (m *Model) hostility() schedule.Hostility {
	if w := m.session.Weather().Weather; m.session.Frame.Now < w.Until {
		return w.Hostility
	}
	return schedule.Calm
}

func (m *Model) setFaultsAndClients(v action.Values) ([]script.Action, error) {
	commands, err := m.setFaults(v)
	if err != nil || strings.TrimSpace(v["count"]) == "" {
		return commands, err
	}
	count, err := action.ParseAmount(v, "count", action.Count, 0, core.ClientsMax)
	if count == 0 {
		return commands, err
	}
	const aQuarter core.Permille = 250
	options := core.BaseClient()
	options.Operations, options.Reads, options.Numbers = ClientOperations, aQuarter, true
	options.Timeout = max(options.Timeout, m.clientTimeout())
	return append(commands, script.Do{Event: core.AddClients{Count: count, Options: options}}), nil
}

// clientTimeout returns a client timeout of 5/3 of the members' longest election timeout, rounded up to a multiple of
// 100 ms. The defaults have the same ratio: 500 ms for clients, and up to 299 ms for elections.
func (m *Model) clientTimeout() core.Time {
	const step = 100 * core.Millisecond
	c := m.session.History().Cluster()
	_, top := action.LongestTimeouts(c)
	timeout := core.Time(top) * c.Config().TickInterval * 5 / 3
	return min((timeout+step-1)/step*step, core.DelayMax)
}

func (m *Model) setFaults(v action.Values) ([]script.Action, error) {
	usual, err := editLink(m.baseLink(), linkValues(m.baseLink()), v)
	if err != nil {
		return nil, err
	}
	if v["level"] == NoRandomFaults {
		commands, err := m.repairCommands(usual)
		return append(commands, m.keepCustomLinks(usual, v)...), err
	}
	faults := script.SetWeather{CompactAfter: m.session.Weather().CompactAfter, KeepsLinks: true}
	if v["level"] == m.hostility().String() && v["for"] == m.faultSeconds() {
		if usual == m.baseLink() {
			return nil, nil
		}
		running := m.session.Weather().Weather // Starting the faults afresh would change their seed and their end.
		faults.Hostility, faults.Seed, faults.For = running.Hostility, running.Seed, running.Until-m.session.Frame.Now
	} else {
		level, levelErr := schedule.ParseHostility(v["level"])
		duration, durationErr := action.ParseAmount(v, "for", action.TimeUnits(second), second/10, faultTimeMax)
		if err := cmp.Or(levelErr, durationErr); err != nil {
			return nil, err
		}
		faults.Hostility, faults.Seed, faults.For = level, faultSeed(m.session.History(), level, duration), duration
	}
	var commands []script.Action
	if m.session.History().Cluster().ChosenLink() != usual {
		commands = append(commands, script.Do{Event: core.SetLink{Link: usual}})
	}
	return append(append(commands, m.keepCustomLinks(usual, v)...), faults), nil
}

// keepCustomLinks returns the commands that set the custom links again, if making usual the default settings resets them.
// The fields that the user has edited apply to these links too.
func (m *Model) keepCustomLinks(usual core.Link, v action.Values) (commands []script.Action) {
	c, shown := m.session.History().Cluster(), linkValues(m.baseLink())
	if c.ChosenLink() == usual {
		return nil
	}
	for _, id := range c.LinksApart() {
		own, rangeErr := editLink(m.linkSettings(id), shown, v)
		if rangeErr != nil {
			// The edit put this link's minimum latency above its maximum, so use the edited value for both.
			edited := own.LatencyMax
			if edited == m.linkSettings(id).LatencyMax {
				edited = own.LatencyMin
			}
			own.LatencyMin, own.LatencyMax = edited, edited
		}
		if m.linkSettings(id) != m.baseLink() && own != usual {
			commands = append(commands, script.Do{Event: core.SetLink{From: id.From, To: id.To, Link: own}})
		}
	}
	return commands
}

// repairCommands returns the commands that end the random faults, repair what they have broken, and make link the
// default link settings.
func (m *Model) repairCommands(link core.Link) ([]script.Action, error) {
	c := m.session.History().Cluster()
	var repairs []core.Event
	if c.UsualLink() != link || c.ChosenLink() != link {
		repairs = append(repairs, core.SetLink{Link: link, ByWeather: c.ChosenLink() == link})
	}
	if m.hostility() >= schedule.Rough {
		own := m.session.History().UserFaults()
		if own.AreUndoneBy(core.Heal{}) {
			for _, id := range c.LinksApart() {
				if _, isCut, _ := c.Link(id); isCut {
					repairs = append(repairs, core.Heal(id))
				}
			}
		} else if m.hasCutLink() {
			repairs = append(repairs, core.Heal{})
		}
		for _, n := range c.Nodes() {
			repairs = append(repairs, nodeRepairs(n)...)
		}
		repairs = slices.DeleteFunc(repairs, own.AreUndoneBy)
	}
	commands, err := action.Events(repairs...)
	return append(commands, script.SetWeather{CompactAfter: m.session.Weather().CompactAfter}), err
}

// nodeRepairs returns the events that undo what random faults can do to a node.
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
