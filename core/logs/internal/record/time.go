package record

import "time"

// Time is a timestamp in microseconds since 1970, or a duration in microseconds.
type Time int64

// Units of Time.
const (
	Millisecond Time = 1000
	Second           = 1000 * Millisecond
	Minute           = 60 * Second
	Hour             = 60 * Minute
	Day              = 24 * Hour
)

// NoYear is the placeholder year for timestamps that have none, as in the journal's short format. It is a
// leap year, so that 29 February is valid.
const NoYear = 2000

// Abs returns the absolute value of a duration.
func (t Time) Abs() Time { return max(t, -t) }

// Date returns the time for a date and a time of day.
func Date(year int, month time.Month, day int, clock Time) Time {
	return Time(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).UnixMicro()) + clock
}

// Civil returns the date and the time of day. It is the inverse of Date.
func (t Time) Civil() (year int, month time.Month, day int, clock Time) {
	clock = (t%Day + Day) % Day
	year, month, day = time.Date(1970, time.January, 1+int((t-clock)/Day), 0, 0, 0, 0, time.UTC).Date()
	return year, month, day, clock
}

// Format formats a time with a layout of package time.
func (t Time) Format(layout string) string {
	year, month, day, clock := t.Civil()
	return time.Date(year, month, day, 0, 0, int(clock/Second), int(clock%Second)*1000, time.UTC).Format(layout)
}

// parseDigits parses a number of exactly n digits at the beginning of b.
func parseDigits(b []byte, n int) (int, bool) {
	if len(b) < n {
		return 0, false
	}
	value := 0
	for _, c := range b[:n] {
		if c < '0' || c > '9' {
			return 0, false
		}
		value = value*10 + int(c-'0')
	}
	return value, true
}

// parseClock parses 15:04:05 with an optional fraction. It returns the number of bytes read, 0
// if there is no time.
func parseClock(b []byte) (clock Time, coarse bool, n int) {
	if len(b) < 8 || b[2] != ':' || b[5] != ':' {
		return 0, false, 0
	}
	h, okH := parseDigits(b, 2)
	m, okM := parseDigits(b[3:], 2)
	s, okS := parseDigits(b[6:], 2)
	if !okH || !okM || !okS || h > 23 || m > 59 || s > 60 {
		return 0, false, 0
	}
	clock = Time(h)*Hour + Time(m)*Minute + Time(s)*Second
	if len(b) < 10 || b[8] != '.' && b[8] != ',' || b[9] < '0' || b[9] > '9' {
		return clock, true, 8
	}
	n = 9
	for unit := 100 * Millisecond; n < len(b) && b[n] >= '0' && b[n] <= '9'; n++ {
		clock += Time(b[n]-'0') * unit
		unit /= 10
	}
	return clock, false, n
}

// parseDate parses 2006-01-02 or 2006/01/02.
func parseDate(b []byte) (day Time, ok bool) {
	if len(b) < 10 || b[4] != '-' && b[4] != '/' || b[7] != b[4] {
		return 0, false
	}
	y, okY := parseDigits(b, 4)
	m, okM := parseDigits(b[5:], 2)
	d, okD := parseDigits(b[8:], 2)
	if !okY || !okM || !okD || m < 1 || m > 12 || d < 1 || d > 31 {
		return 0, false
	}
	return Date(y, time.Month(m), d, 0), true
}

// ParseTime parses a date and time such as those of RFC 3339, and returns it in UTC. It returns 0 if the text is invalid.
func ParseTime(text string) Time {
	t, _ := parseDateTime([]byte(text))
	return t.at - t.zone
}

// parseDateTime parses a date and a time of day with T or a space between them, and an optional
// zone. It returns the number of bytes read, 0 if there is no time.
func parseDateTime(b []byte) (at timestamp, n int) {
	day, ok := parseDate(b)
	if !ok || len(b) < 19 || b[10] != 'T' && b[10] != ' ' {
		return timestamp{}, 0
	}
	clock, coarse, n := parseClock(b[11:])
	if n == 0 {
		return timestamp{}, 0
	}
	at = timestamp{at: day + clock, coarse: coarse}
	n += 11
	zone, length := parseZone(b[n:])
	at.zone, at.zoned = zone, length > 0
	return at, n + length
}

// parseZone parses Z, +0100 or +01:00.
func parseZone(b []byte) (zone Time, n int) {
	if hasPrefix(b, "Z") {
		return 0, 1
	}
	if len(b) < len("+0100") || b[0] != '+' && b[0] != '-' {
		return 0, 0
	}
	n = 3
	if b[n] == ':' {
		n++
	}
	h, okH := parseDigits(b[1:], 2)
	m, okM := parseDigits(b[n:], 2)
	if !okH || !okM {
		return 0, 0
	}
	zone = Time(h)*Hour + Time(m)*Minute
	if b[0] == '-' {
		zone = -zone
	}
	return zone, n + 2
}

// timestamp is a parsed time, with its zone and precision.
type timestamp struct {
	at     Time
	zone   Time // the offset from UTC
	zoned  bool // the zone is known
	coarse bool // the time has no fraction of a second
	noYear bool
}
