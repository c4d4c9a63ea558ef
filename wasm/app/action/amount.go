package action

import (
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
)

// Units maps each unit that may follow a number to its multiplier. The key "" is for a number without a unit.
type Units map[string]float64

// The units of a core.Permille, and of a plain count.
var (
	Percent = Units{"": 10, "%": 10, "％": 10, "percent": 10}
	Count   = Units{"": 1}
)

// TimeUnits returns the units of a core.Time. A number without a unit is in defaultUnit, or is rejected if that is 0.
func TimeUnits(defaultUnit core.Time) Units {
	const ms, s = float64(core.Millisecond), float64(1000 * core.Millisecond)
	return Units{
		"": float64(defaultUnit), "us": 1, "µs": 1, "ms": ms, "msec": ms, "milliseconds": ms, "毫秒": ms,
		"s": s, "sec": s, "second": s, "seconds": s, "秒": s, "min": 60 * s, "minute": 60 * s, "minutes": 60 * s,
	}
}

// ParseAmount parses a field that holds a decimal number and perhaps a unit, such as 50, 50% or 1.5 s. It returns a FieldError
// if the amount is not between least and most.
func ParseAmount[T ~int | ~int64](v Values, field string, units Units, least, most T) (T, error) {
	text := strings.TrimSpace(v[field])
	unit := strings.TrimLeft(text, "0123456789.")
	number, err := strconv.ParseFloat(strings.TrimSuffix(text, unit), 64)
	factor := units[strings.ToLower(strings.TrimSpace(unit))]
	amount := math.Round(number * factor)
	isFraction := factor == 1 && amount != number // Counts, such as of clients or ticks, must be whole.
	isInRange := amount >= float64(least) && amount <= float64(most)
	if err == nil && factor != 0 && !isFraction && isInRange {
		return T(amount), nil
	}
	format := func(t T) string { return strconv.FormatFloat(float64(t)/units[""], 'f', -1, 64) }
	if units[""] == 1 {
		return 0, FieldError(field, "expected a whole number from {least} to {most}, but got {value}", format(least), format(most), Quote(text))
	}
	return 0, FieldError(field, "expected a number from {least} to {most} (use a point for decimals), but got {value}", format(least), format(most), Quote(text))
}

// TimedCommand is like Command, for a form with a time in one field. The time needs its unit, since 100 could mean ms or s.
func TimedCommand(verb, field string) func(Values) ([]script.Action, error) {
	return func(v Values) ([]script.Action, error) {
		t, err := ParseAmount(v, field, TimeUnits(0), 1, core.TimeMax)
		if err != nil {
			return nil, FieldError(field, "expected a time above 0 with its unit, such as 500 ms or 10 s, but got {value}", Quote(v[field]))
		}
		return NewCommand(verb, v.With(field, t.String()))
	}
}
