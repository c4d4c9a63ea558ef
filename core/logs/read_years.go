package logs

import (
	"cmp"

	"glassraft/core/logs/internal/record"
)

// alignYears infers the year for logs whose timestamps have none, as in the journal's short format. It
// picks the year that brings each log closest to a reference log. Otherwise, a log that begins on 1 January
// would come a year before one that begins on 31 December.
func (r *logSet) alignYears() {
	var near *stream
	for _, s := range r.streams {
		if s.now > 0 && (near == nil || near.noYear && !s.noYear) {
			near = s
		}
	}
	years := make([]int, len(r.streams))
	moved := false
	for i, s := range r.streams {
		if s.noYear && s != near {
			years[i] = s.yearsTo(near)
			moved = moved || years[i] != 0
		}
	}
	if moved {
		r.moveTimes(func(s *stream, t record.Time) record.Time { return addYears(t, years[s.index]) })
	}
	if near != nil && near.noYear && !r.calendar.hasLeapDay && r.spans(leapDay) {
		r.calendar.skipsLeapDay = true
		r.moveTimes(func(_ *stream, t record.Time) record.Time { return addYears(t, 1) })
	}
}

// leapDay is 29 February in the placeholder year.
var leapDay = record.Date(record.NoYear, 2, 29, 0)

// spans reports whether the logs begin before a time and end in the year after it.
func (r *logSet) spans(t record.Time) bool {
	before, after := false, false
	for _, s := range r.streams {
		if s.now > addYears(t, 1) { // Some lines have a year after all.
			return false
		}
		from := cmp.Or(s.processes[0].from, s.now)
		before, after = before || from > 0 && from < t, after || s.now > t
	}
	return before && after
}

// moveTimes changes all known times of the facts and the streams.
func (r *logSet) moveTimes(move func(*stream, record.Time) record.Time) {
	apply := func(s *stream, t *record.Time) {
		if *t != 0 {
			*t = move(s, *t)
		}
	}
	for f := range r.facts {
		apply(r.streams[f.Stream], &f.At)
	}
	for _, s := range r.streams {
		apply(s, &s.now)
		for j := range s.processes {
			apply(s, &s.processes[j].from)
			apply(s, &s.processes[j].to)
		}
	}
}

// yearsTo returns the number of years by which a stream must be shifted to come closest to another.
func (s *stream) yearsTo(near *stream) (years int) {
	from, to := cmp.Or(near.processes[0].from, near.now), near.now
	own, _, _, _ := s.now.Civil()
	other, _, _, _ := to.Civil()
	least := record.Time(infiniteOffset)
	for _, year := range []int{other, other - 1, other + 1} {
		begin, end := addYears(cmp.Or(s.processes[0].from, s.now), year-own), addYears(s.now, year-own)
		if apart := max(begin-to, from-end, 0); apart < least {
			years, least = year-own, apart
		}
	}
	return years
}

// addYears shifts a time by whole years. The zero time, which means unknown, stays zero.
func addYears(t record.Time, years int) record.Time {
	if t == 0 || years == 0 {
		return t
	}
	year, month, day, clock := t.Civil()
	return record.Date(year+years, month, day, clock)
}

// infiniteOffset is larger than any offset between two clocks.
const infiniteOffset = 1000 * 365 * record.Day
