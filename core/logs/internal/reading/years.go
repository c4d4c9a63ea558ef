package reading

import (
	"cmp"

	"glassraft/core/logs/internal/record"
)

// alignYears infers the year for logs whose timestamps have none, as in the journal's short format. It
// picks the year that brings each log closest to a reference log. Otherwise, a log that begins on 1 January
// would come a year before one that begins on 31 December.
func (r *Logs) alignYears() {
	var near *Stream
	for _, s := range r.Streams {
		if s.Now > 0 && (near == nil || near.noYear && !s.noYear) {
			near = s
		}
	}
	years := make([]int, len(r.Streams))
	for i, s := range r.Streams {
		if s.noYear && s != near {
			years[i] = s.yearsTo(near)
		}
	}
	r.moveTimes(func(s *Stream, t record.Time) record.Time { return addYears(t, years[s.Index]) })
	// The placeholder year is a leap year. If no line is dated 29 February, move to the next year, which is not.
	if near != nil && near.noYear && !r.Calendar.hasLeapDay && r.spans(leapDay) {
		r.Calendar.SkipsLeapDay = true
		r.moveTimes(func(_ *Stream, t record.Time) record.Time { return addYears(t, 1) })
	}
}

// leapDay is 29 February in the placeholder year.
var leapDay = record.Date(record.NoYear, 2, 29, 0)

// spans reports whether the logs begin before t and end within a year after t.
func (r *Logs) spans(t record.Time) bool {
	before, after := false, false
	for _, s := range r.Streams {
		if s.Now > addYears(t, 1) { // Only timestamps with a real year can be this late.
			return false
		}
		from := cmp.Or(s.Processes[0].From, s.Now)
		before, after = before || from > 0 && from < t, after || s.Now > t
	}
	return before && after
}

// moveTimes applies move to every non-zero time of the facts, streams and processes.
func (r *Logs) moveTimes(move func(*Stream, record.Time) record.Time) {
	apply := func(s *Stream, t *record.Time) {
		if *t != 0 {
			*t = move(s, *t)
		}
	}
	for f := range r.Facts {
		apply(r.Streams[f.Stream], &f.At)
	}
	for _, s := range r.Streams {
		apply(s, &s.Now)
		for j := range s.Processes {
			apply(s, &s.Processes[j].From)
			apply(s, &s.Processes[j].To)
		}
	}
}

// yearsTo returns the number of years by which a stream must be shifted to come closest to another.
func (s *Stream) yearsTo(near *Stream) (years int) {
	from, to := cmp.Or(near.Processes[0].From, near.Now), near.Now
	own, _, _, _ := s.Now.Civil()
	other, _, _, _ := to.Civil()
	least := record.Time(InfiniteOffset)
	for _, year := range []int{other, other - 1, other + 1} {
		begin, end := addYears(cmp.Or(s.Processes[0].From, s.Now), year-own), addYears(s.Now, year-own)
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

// InfiniteOffset is larger than any offset between two clocks.
const InfiniteOffset = 1000 * 365 * record.Day
