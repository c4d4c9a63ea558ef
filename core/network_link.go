package core

import (
	"fmt"
	"strconv"
	"strings"
)

// Permille is a ratio in thousandths: a probability, or a speed relative to normal. 1000 is 100%.
type Permille int

// String returns a percentage: "5%", "12.5%".
func (p Permille) String() string {
	return strconv.FormatFloat(float64(p)/10, 'f', -1, 64) + "%"
}

// ParsePermille is the inverse of String. It returns ErrMalformed for any other text.
func ParsePermille(s string) (Permille, error) {
	digits, isPercent := strings.CutSuffix(s, "%")
	whole, tenth, _ := strings.Cut(digits, ".")
	w, err1 := strconv.ParseUint(whole, 10, 24)
	t, err2 := strconv.ParseUint("0"+tenth, 10, 8)
	p := Permille(w*10 + t)
	if !isPercent || err1 != nil || err2 != nil || p.String() != s {
		return 0, refusal(ErrMalformed, "expected a percentage such as 5% or 12.5%, but found {text}", fmt.Sprintf("%q", s))
	}
	return p, nil
}

// Link configures the connection from one node to another, in that direction only. Messages
// arrive in send order, except for those that Reorder affects.
type Link struct {
	LatencyMin Time // shortest time in flight
	LatencyMax Time // longest time in flight, without LongTail and Reorder; invariant: LatencyMin <= LatencyMax
	// LongTail doubles the part of the latency above LatencyMin for a quarter of the
	// messages, quadruples it for an eighth, and so on.
	LongTail  bool
	Loss      Permille // fraction of messages that are lost
	Duplicate Permille // fraction of messages that arrive twice
	Reorder   Permille // fraction of messages that arrive later, by up to 3*LatencyMax, while others overtake them
}

// Validate returns ErrConfig, with the field, its value and the valid values, if a
// setting is invalid.
func (l Link) Validate() error {
	if err := validateDelayRange("latency", "latency", l.LatencyMin, l.LatencyMax); err != nil {
		return err
	}
	for _, rate := range []struct {
		name string
		of   Permille
	}{{"loss", l.Loss}, {"duplicate", l.Duplicate}, {"reorder", l.Reorder}} {
		if rate.of < 0 || rate.of > 1000 {
			return rangeRefusal(rate.name, ErrConfig, rate.of, Permille(0), Permille(1000))
		}
	}
	return nil
}
