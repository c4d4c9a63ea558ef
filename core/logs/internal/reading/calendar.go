package reading

import (
	"slices"

	"glassraft/core/logs/internal/record"
)

// calendar collects evidence about daylight saving time and leap days, for timestamps that lack a zone or a year.
type calendar struct {
	Changes      []clockChange
	hours        map[record.Time]bool // the local hours before 04:00 that contain a line without a zone
	hasLeapDay   bool                 // a line without a year is dated 29 February
	SkipsLeapDay bool                 // the logs pass the end of February, and the report assumes that it had 28 days
}

// clockChange is a jump in a log that the start or the end of daylight saving time would explain.
type clockChange struct {
	Hour    record.Time // the start of the local hour that was skipped or repeated
	Back    bool
	Assumed bool // the change is taken as real, and times are corrected; see changeSilenceMax
}

// changeWeeks lists when clocks change in North America, Europe, Australia and New Zealand: on the first Sunday on or
// after firstDay. The skipped or repeated local hour starts between firstHour and lastHour.
var changeWeeks = []struct {
	month, firstDay     int
	back                bool
	firstHour, lastHour record.Time
}{
	{3, 8, false, 2, 2}, {11, 1, true, 1, 1},
	{3, 25, false, 1, 3}, {10, 25, true, 1, 3},
	{10, 1, false, 2, 2}, {9, 24, false, 2, 2}, {4, 1, true, 2, 2},
}

const (
	// changeSilenceMax is the longest gap between the lines around a jump for which a clock change is assumed.
	changeSilenceMax = 10 * record.Minute
	changesMax       = 100
)

// mayChange reports whether any region in changeWeeks repeats (if back is true) or skips the given hour. If the year is
// unknown, any day of the right week is accepted.
func mayChange(hour record.Time, back, noYear bool) bool {
	_, month, day, clock := hour.Civil()
	const firstSunday = 3 // days from 1 January 1970 to the first Sunday
	for _, d := range changeWeeks {
		inWeek := d.month == int(month) && day >= d.firstDay && day < d.firstDay+7
		inHours := clock >= d.firstHour*record.Hour && clock <= d.lastHour*record.Hour
		if d.back == back && inWeek && inHours {
			return noYear || hour/record.Day%7 == firstSunday
		}
	}
	return false
}

// noteTime updates hours and hasLeapDay for a record that has just been added to s.
func (c *calendar) noteTime(s *Stream, rec *record.Record) {
	if rec.At == 0 || rec.Zoned {
		return
	}
	c.hasLeapDay = c.hasLeapDay || rec.NoYear && rec.At/record.Day == leapDay/record.Day
	if local := s.Now - s.setBack; local%record.Day < 4*record.Hour {
		if c.hours == nil {
			c.hours = map[record.Time]bool{}
		}
		c.hours[local-local%record.Hour] = true
	}
}

// noteJump checks for a clock change between the stream's last record and rec. If it assumes that the clock was put
// back, it sets s.setBack, which adds an hour to the stream's later times. If the clock may have been put back but that
// is uncertain, it returns true, and rec must begin a new stream.
func (c *calendar) noteJump(s *Stream, rec *record.Record) (breaks bool) {
	if rec.At == 0 || rec.Zoned || s.Zoned || s.Now == 0 {
		return false
	}
	from, to := s.Now-s.setBack, s.recordTime(rec)-s.setBack
	hour := from - from%record.Hour
	switch {
	case to < from-record.Minute && to >= hour && mayChange(hour, true, rec.NoYear):
		assumed := to+record.Hour-from <= changeSilenceMax && s.setBack == 0
		if c.add(clockChange{hour, true, assumed}); assumed {
			s.setBack = record.Hour
		}
		return !assumed
	case to-from >= record.Hour && to-from < record.Day:
		for hour += record.Hour; hour+record.Hour <= to; hour += record.Hour {
			if mayChange(hour, false, rec.NoYear) {
				c.add(clockChange{hour, false, to-from-record.Hour <= changeSilenceMax})
			}
		}
	}
	return false
}

func (c *calendar) add(change clockChange) {
	if len(c.Changes) < changesMax && !slices.Contains(c.Changes, change) {
		c.Changes = append(c.Changes, change)
	}
}

// alignDaylightSaving converts the times after a clock change to the clock from before the change. A change seen in one
// log is applied to all logs without a zone, because a quiet member may have logged nothing around that time.
func (r *Logs) alignDaylightSaving() {
	c := &r.Calendar
	c.Changes = slices.DeleteFunc(c.Changes, func(change clockChange) bool { return !change.Back && c.hours[change.Hour] })
	var days []clockChange // one for each day
	for _, change := range c.Changes {
		i := slices.IndexFunc(days, func(d clockChange) bool { return d.Hour/record.Day == change.Hour/record.Day })
		if i < 0 {
			days = append(days, change)
		} else if change.Assumed {
			days[i] = change
		}
	}
	slices.SortFunc(days, func(a, b clockChange) int { return int((b.Hour - a.Hour) / record.Hour) })
	c.Changes = days
	for _, change := range days { // Latest first: correcting an earlier change would shift the later ones.
		if !change.Assumed {
			continue
		}
		from, by := slices.Repeat([]record.Time{change.Hour + record.Hour}, len(r.Streams)), -record.Hour
		if change.Back {
			by = record.Hour
			r.chooseRepeatedHour(change.Hour, from)
		}
		r.moveTimes(func(s *Stream, t record.Time) record.Time {
			if s.Zoned || t < from[s.Index] || change.Back && s.setBack > 0 {
				return t
			}
			return t + by
		})
	}
}

// chooseRepeatedHour decides for each stream whether its facts in a repeated hour were logged before or after the
// clocks went back. It picks whichever puts them closer to the change, because another log has lines there. If they
// were logged after it, from[stream], the first time to be corrected, is set to hour.
func (r *Logs) chooseRepeatedHour(hour record.Time, from []record.Time) {
	first, last := make([]record.Time, len(from)), make([]record.Time, len(from))
	for f := range r.Facts {
		if f.At >= hour && f.At < hour+record.Hour {
			if last[f.Stream] = f.At; first[f.Stream] == 0 {
				first[f.Stream] = f.At
			}
		}
	}
	for i := range from {
		if first[i] > 0 && first[i]-hour < hour+record.Hour-last[i] {
			from[i] = hour
		}
	}
}
