package command

import (
	"cmp"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
)

// ClientOperations is how often each client from "Faults and clients" writes or reads.
const ClientOperations = 20

// NoRandomFaults is the value "none" of that dialog's field "level".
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
			Fields: append(m.linkFields(),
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
			ID: action.EndFaults, Label: "End the faults", Help: "End the random faults, and give the network its usual settings",
			Enabled: func() bool {
				return m.HasRandomFaults() || m.chosenLink() != m.linkAfterFaults()
			},
			Commands: m.endFaults,
		},
	}
}

// linkAfterFaults returns the network's first settings, but no slower and no lossier than it is now.
func (m *Model) linkAfterFaults() core.Link {
	link, now := m.session.History().Config().Link, m.session.History().Cluster().UsualLink()
	link.LatencyMin = min(link.LatencyMin, now.LatencyMin)
	link.LatencyMax = min(link.LatencyMax, now.LatencyMax)
	link.Loss = min(link.Loss, now.Loss)
	return link
}

// endFaults calms the network down. Single links that are faster than the others stay so.
func (m *Model) endFaults(action.Values) ([]script.Action, error) {
	c, usual := m.session.History().Cluster(), m.linkAfterFaults()
	commands, err := m.calmDown(usual)
	isReset := c.UsualLink() != usual // Setting the usual link resets the others.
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

// faultSeconds returns how many seconds of random faults are left, or else their usual duration.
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
	count := cmp.Or(strings.TrimSpace(v["count"]), "0")
	if err != nil || count == "0" {
		return commands, err
	}
	clients, err := action.NewCommand("add-clients", action.Values{"count": count, "operations": strconv.Itoa(ClientOperations), "reads": "25%", "numbers": "true"})
	return append(commands, clients...), err
}

func (m *Model) setFaults(v action.Values) ([]script.Action, error) {
	if v["level"] == NoRandomFaults {
		link, err := m.parseLink(v)
		if err != nil {
			return nil, err
		}
		return m.calmDown(link)
	}
	level, inLevel := schedule.ParseHostility(v["level"])
	duration, inDuration := parseAmount(v, "for", second, second/10, faultTimeMax)
	faults := script.SetWeather{Hostility: level, For: duration, CompactAfter: m.session.Weather().CompactAfter}
	if err := cmp.Or(inLevel, inDuration); err != nil {
		return nil, err
	}
	faults.Seed = FaultSeed(m.session.History().Cluster(), level, duration)
	return []script.Action{faults}, nil
}

// calmDown ends the random faults, repairs what they have broken, and gives the network these settings.
func (m *Model) calmDown(link core.Link) ([]script.Action, error) {
	c := m.session.History().Cluster()
	var repairs []core.Event
	if c.UsualLink() != link {
		repairs = append(repairs, core.SetLink{Link: link})
	}
	if m.hostility() >= schedule.Rough {
		if m.hasCutLink() {
			repairs = append(repairs, core.Heal{})
		}
		for _, n := range c.Nodes() {
			repairs = append(repairs, nodeRepairs(n)...)
		}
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
