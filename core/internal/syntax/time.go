package syntax

import (
	"strconv"
	"strings"

	"glassraft/core"
)

// timeUnits lists each unit with the number of decimal places that it needs for microseconds. "s" must come
// last, because it is a suffix of the others.
var timeUnits = []struct {
	name   string
	places int
}{{"us", 0}, {"ms", 3}, {"s", 6}}

// LegalTimes describes what ParseTime accepts, for errors.
const LegalTimes = "a time such as 500ms, 1.5s or 250us"

// ParseTime parses a decimal number with a unit. The result must be a whole
// number of microseconds. It accepts everything that core.Time.String returns.
func ParseTime(text string) (core.Time, bool) {
	for _, unit := range timeUnits {
		digits, found := strings.CutSuffix(text, unit.name)
		if !found {
			continue
		}
		whole, part, _ := strings.Cut(digits, ".")
		part = strings.TrimRight(part, "0")
		if whole == "" || len(part) > unit.places {
			return 0, false
		}
		n, err := strconv.ParseUint(whole+part+strings.Repeat("0", unit.places-len(part)), 10, 64)
		return core.Time(n), err == nil && n <= uint64(core.TimeMax)
	}
	return 0, false
}
