package wording

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say/english"
)

// UnknownTime is printed in place of a time if the logs have no timestamps.
const UnknownTime = "an unknown time"

// FormatTime formats a time of day as the logs do: 16:06:15.340, or 16:06:15 if coarse is set. If the cluster's logs
// cover several days, the date comes first.
func (v *Voice) FormatTime(at record.Time, coarse bool) string {
	return v.FormatTimeAmong([]*analysis.Cluster{v.Cluster}, at, coarse)
}

// FormatTimeAmong is like FormatTime, but adds the date if the logs of all the clusters together cover
// several days.
func (v *Voice) FormatTimeAmong(all []*analysis.Cluster, at record.Time, coarse bool) string {
	if v.Cluster.End == 0 {
		return UnknownTime
	}
	today := func(t record.Time) bool { return (t+v.Cluster.Zone)/record.Day == (at+v.Cluster.Zone)/record.Day }
	layout := "15:04:05"
	if slices.ContainsFunc(all, func(o *analysis.Cluster) bool { return o.End > 0 && !(today(o.Start) && today(o.End)) }) {
		layout = "2 Jan " + layout
	}
	if !coarse {
		layout += ".000"
	}
	return (at + v.Cluster.Zone).Format(layout)
}

// FormatDate returns a date such as 18 December 2026, without the year if the logs have none.
func FormatDate(at record.Time) string {
	if year, _, _, _ := at.Civil(); year > record.NoYear+1 {
		return at.Format("2 January 2006")
	}
	return at.Format("2 January")
}

// ZoneName returns the name of the logs' time zone.
func (v *Voice) ZoneName() string {
	minutes := v.Cluster.Zone.Abs() / record.Minute
	switch {
	case !v.Cluster.Zoned:
		return "local time"
	case v.Cluster.Zone == 0:
		return "UTC"
	case v.Cluster.Zone < 0:
		return fmt.Sprintf("UTC-%02d:%02d", minutes/60, minutes%60)
	}
	return fmt.Sprintf("UTC+%02d:%02d", minutes/60, minutes%60)
}

// FormatDuration rounds a duration for a sentence: 132 ms, 1.4 s, 2 min 5 s, 3 h 10 min, 1 day 10 h.
func FormatDuration(t record.Time) string {
	switch {
	case t < record.Second:
		return fmt.Sprintf("%d ms", (t+record.Millisecond/2)/record.Millisecond)
	case t < 20*record.Second:
		return fmt.Sprintf("%.1f s", float64(t)/float64(record.Second))
	case t < record.Minute:
		return fmt.Sprintf("%d s", (t+record.Second/2)/record.Second)
	case t < record.Hour:
		t += record.Second / 2
		return formatUnits(fmt.Sprintf("%d min", t/record.Minute), t/record.Second%60, "s")
	case t < record.Day:
		return formatUnits(fmt.Sprintf("%d h", t/record.Hour), t/record.Minute%60, "min")
	}
	return formatUnits(english.Count(int(t/record.Day), "day"), t%record.Day/record.Hour, "h")
}

// formatUnits appends count and unit to larger, unless count is 0.
func formatUnits(larger string, count record.Time, unit string) string {
	if count == 0 {
		return larger
	}
	return fmt.Sprintf("%s %d %s", larger, count, unit)
}

// ListedTermsMax is the maximum number of Raft terms that a report or an error lists individually.
const ListedTermsMax = 10

// ElideTerms leaves out the middle of a long list of terms.
func ElideTerms(terms []string) []string {
	if len(terms) <= ListedTermsMax+1 {
		return terms
	}
	return slices.Concat(terms[:ListedTermsMax/2], []string{"..."}, terms[len(terms)-ListedTermsMax/2:])
}

// FormatOccurrences returns "once", "twice", "3 times" and so on.
func FormatOccurrences(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return strconv.Itoa(n) + " times"
}

// numberWords are the numbers that a sentence spells out.
var numberWords = [...]string{"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"}

// SpellNumber returns "no" for 0, a word for 1 to 9, and digits otherwise.
func SpellNumber(n int) string {
	if n >= 0 && n < len(numberWords) {
		return numberWords[n]
	}
	return strconv.Itoa(n)
}

// When formats the time of a line for an incident.
func (v *Voice) When(f *fact.Fact) string {
	if f.At == 0 {
		return UnknownTime
	}
	return v.FormatTime(v.Cluster.TimeOf(f), f.Coarse)
}

// Span returns " at TIME" or " between TIME and TIME" for lines that are sorted by time, or "" if they have no times.
func (v *Voice) Span(lines []*fact.Fact) string {
	from, to := v.FormatTime(v.Cluster.TimeOf(lines[0]), true), v.FormatTime(v.Cluster.TimeOf(lines[len(lines)-1]), true)
	switch {
	case lines[0].At == 0 || v.Cluster.End == 0:
		return ""
	case from == to:
		return " at " + from
	}
	return fmt.Sprintf(" between %s and %s", from, to)
}
