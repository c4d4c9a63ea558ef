package command

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
)

// linkFields asks for the settings of a link, in milliseconds and percent.
func (m *Model) linkFields() []action.Field {
	field := func(name string, label say.Text, value func() fmt.Stringer) action.Field {
		return action.Field{
			Name: name, Label: label, Kind: action.NumberField,
			Default: func() string { return strings.TrimRight(value().String(), "ms%") },
		}
	}
	return []action.Field{
		field("latency-min", "Shortest latency, in ms", func() fmt.Stringer { return m.chosenLink().LatencyMin }),
		field("latency-max", "Longest latency, in ms", func() fmt.Stringer { return m.chosenLink().LatencyMax }),
		field("loss", "Messages lost, in %", func() fmt.Stringer { return m.chosenLink().Loss }),
		field("duplicate", "Duplicated, in %", func() fmt.Stringer { return m.chosenLink().Duplicate }),
		field("reorder", "Out of order, in %", func() fmt.Stringer { return m.chosenLink().Reorder }),
	}
}

// chosenLink returns the network's settings, apart from what random faults have done to them.
func (m *Model) chosenLink() core.Link {
	if m.HasRandomFaults() {
		return m.session.History().Config().Link
	}
	return m.session.History().Cluster().UsualLink()
}

// parseLink parses the values of linkFields.
func (m *Model) parseLink(v action.Values) (core.Link, error) {
	const percent core.Permille = 10
	link := m.chosenLink()
	var errs [5]error
	link.LatencyMin, errs[0] = parseAmount(v, "latency-min", core.Millisecond, 0, core.DelayMax)
	link.LatencyMax, errs[1] = parseAmount(v, "latency-max", core.Millisecond, link.LatencyMin, core.DelayMax)
	link.Loss, errs[2] = parseAmount(v, "loss", percent, 0, 100*percent)
	link.Duplicate, errs[3] = parseAmount(v, "duplicate", percent, 0, 100*percent)
	link.Reorder, errs[4] = parseAmount(v, "reorder", percent, 0, 100*percent)
	return link, cmp.Or(errs[:]...)
}

// parseAmount parses a field that holds a decimal number of units.
func parseAmount[T core.Time | core.Permille](v action.Values, field string, unit, least, most T) (T, error) {
	units, err := strconv.ParseFloat(strings.Trim(v[field], " %"), 64)
	amount := math.Round(units * float64(unit))
	if err == nil && amount >= float64(least) && amount <= float64(most) {
		return T(amount), nil
	}
	inUnits := func(t T) string { return strconv.FormatFloat(float64(t)/float64(unit), 'f', -1, 64) }
	return 0, action.FieldError(field, "{value} (legal: {least} to {most})", action.Quote(v[field]), inUnits(least), inUnits(most))
}
