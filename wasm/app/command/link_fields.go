package command

import (
	"cmp"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
)

// linkFields returns the form fields for a link's settings, in milliseconds and percent. current supplies the values
// that the fields start with.
func linkFields(current func(action.Values) action.Values) []action.Field {
	field := func(name string, label say.Text) action.Field {
		return action.Field{Name: name, Label: label, Kind: action.NumberField, Current: func(v action.Values) string { return current(v)[name] }}
	}
	return []action.Field{
		field("latency-min", "Shortest latency, in ms"),
		field("latency-max", "Longest latency, in ms"),
		field("loss", "Messages lost, in %"),
		field("duplicate", "Duplicated, in %"),
		field("reorder", "Out of order, in %"),
	}
}

// linkValues returns a link's settings as the values of linkFields.
func linkValues(l core.Link) action.Values {
	v := action.Values{
		"latency-min": l.LatencyMin.String(), "latency-max": l.LatencyMax.String(),
		"loss": l.Loss.String(), "duplicate": l.Duplicate.String(), "reorder": l.Reorder.String(),
	}
	for name, text := range v {
		v[name] = strings.TrimRight(text, "ms%")
	}
	return v
}

// baseLink returns the default link settings without random faults. If a script's random faults have replaced those
// settings, it returns the run's initial ones.
func (m *Model) baseLink() core.Link {
	if m.HasRandomFaults() && !m.session.Weather().Weather.KeepsLinks {
		return m.session.History().Config().Link
	}
	return m.session.History().Cluster().ChosenLink()
}

// linkSettings returns the settings of a custom link, and otherwise baseLink.
func (m *Model) linkSettings(id core.LinkID) core.Link {
	c := m.session.History().Cluster()
	if link, _, err := c.Link(id); err == nil && link != c.UsualLink() {
		return link
	}
	return m.baseLink()
}

// currentLinkValues returns the settings of the link that is chosen in a form. If both directions are chosen, a value
// on which they differ is "".
func (m *Model) currentLinkValues(v action.Values) action.Values {
	ids, err := parseLinkIDs(v)
	if err != nil {
		return nil
	}
	values := linkValues(m.linkSettings(ids[0]))
	for name, other := range linkValues(m.linkSettings(ids[len(ids)-1])) {
		if values[name] != other {
			values[name] = ""
		}
	}
	return values
}

func (m *Model) linkQualityFields() []action.Field {
	ways := directionField
	ways.CurrentHint = func(v action.Values) say.Text {
		for _, value := range m.currentLinkValues(v) {
			if value == "" {
				return "The two ways differ. Leave a field empty to keep both of its values"
			}
		}
		return ""
	}
	return append([]action.Field{m.fromField(), m.toField(), ways}, linkFields(m.currentLinkValues)...)
}

func (m *Model) setLinkQuality(v action.Values) ([]script.Action, error) {
	ids, err := parseLinkIDs(v)
	var events []core.Event
	for _, id := range ids {
		link, linkErr := editLink(m.linkSettings(id), m.currentLinkValues(v), v)
		events, err = append(events, core.SetLink{From: id.From, To: id.To, Link: link}), cmp.Or(err, linkErr)
	}
	if err != nil {
		return nil, err
	}
	return action.Events(events...)
}

// editLink applies the user's edits to link. A field counts as edited if its typed value differs from the value that
// the form showed.
func editLink(link core.Link, shown, typed action.Values) (core.Link, error) {
	v := linkValues(link)
	for name := range v {
		if strings.TrimSpace(typed[name]) != shown[name] {
			v[name] = typed[name]
		}
	}
	const always core.Permille = 1000
	ms := action.TimeUnits(core.Millisecond)
	var errs [6]error
	link.LatencyMin, errs[0] = action.ParseAmount(v, "latency-min", ms, 0, core.DelayMax)
	link.LatencyMax, errs[1] = action.ParseAmount(v, "latency-max", ms, 0, core.DelayMax)
	if link.LatencyMax < link.LatencyMin {
		errs[2] = action.FieldError("latency-max", "this cannot be less than the shortest latency, {time} ms", linkValues(link)["latency-min"])
	}
	link.Loss, errs[3] = action.ParseAmount(v, "loss", action.Percent, 0, always)
	link.Duplicate, errs[4] = action.ParseAmount(v, "duplicate", action.Percent, 0, always)
	link.Reorder, errs[5] = action.ParseAmount(v, "reorder", action.Percent, 0, always)
	return link, cmp.Or(errs[:]...)
}
