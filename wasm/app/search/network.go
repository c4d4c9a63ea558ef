package search

import (
	"glassraft/core"
	"glassraft/core/script"
)

// endRandomFaults ends the random faults, and returns the user's network settings, which must outlast them. Without
// random faults it returns nil, because a slow or lossy network is then one of the faults that the user wants to stop.
func (m *Model) endRandomFaults() ([]core.SetLink, error) {
	c := m.session.History().Cluster()
	if m.session.HasRandomFaults() {
		_, err := m.session.Command(script.SetWeather{CompactAfter: m.session.Weather().CompactAfter})
		return linkSettings(c), err
	}
	if c.UsualLink() != c.ChosenLink() { // A reload has ended the faults, but the network still has their settings.
		return linkSettings(c), nil
	}
	return nil, nil
}

// linkSettings returns the events that give the network the settings that the user has chosen.
func linkSettings(c *core.Cluster) []core.SetLink {
	events := []core.SetLink{{Link: c.ChosenLink()}}
	for _, id := range c.LinksApart() {
		if link, _, _ := c.Link(id); link != c.UsualLink() { // Both nodes exist.
			events = append(events, core.SetLink{From: id.From, To: id.To, Link: link})
		}
	}
	return events
}
