package logs

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/logs/internal/record"
)

// unknownTime stands for the times of logs that have none.
const unknownTime = "an unknown time"

// clock writes a time of day as the logs do: 16:06:15.340, or 16:06:15 if that is all that is
// known. If the logs of the cluster cover several days, the date comes first.
func (s *story) clock(at record.Time, coarse bool) string {
	return s.clockAmong([]*story{s}, at, coarse)
}

// clockAmong writes a time with the date if the logs of several clusters together cover several days.
func (s *story) clockAmong(all []*story, at record.Time, coarse bool) string {
	if s.end == 0 {
		return unknownTime
	}
	today := func(t record.Time) bool { return (t+s.zone)/record.Day == (at+s.zone)/record.Day }
	_, month, day, of := (at + s.zone).Civil()
	text := ""
	if slices.ContainsFunc(all, func(o *story) bool { return o.end > 0 && !(today(o.start) && today(o.end)) }) {
		text = fmt.Sprintf("%d %s ", day, months[month-1][:3])
	}
	text += fmt.Sprintf("%02d:%02d:%02d", of/record.Hour, of/record.Minute%60, of/record.Second%60)
	if !coarse {
		text += fmt.Sprintf(".%03d", of/record.Millisecond%1000)
	}
	return text
}

var months = [...]string{"January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"}

// date writes 18 December 2026, without the year if the logs have none.
func date(at record.Time) string {
	year, month, day, _ := at.Civil()
	text := fmt.Sprintf("%d %s", day, months[month-1])
	if year > record.NoYear+1 {
		text += " " + strconv.Itoa(year)
	}
	return text
}

// zoneName says in which zone the times are.
func (s *story) zoneName() string {
	minutes := s.zone.Abs() / record.Minute
	switch {
	case !s.zoned:
		return "local time"
	case s.zone == 0:
		return "UTC"
	case s.zone < 0:
		return fmt.Sprintf("UTC-%02d:%02d", minutes/60, minutes%60)
	}
	return fmt.Sprintf("UTC+%02d:%02d", minutes/60, minutes%60)
}

// length writes a duration as people say it: 132 ms, 1.4 s, 2 min 5 s, 3 h 10 min, 1 day 10 h.
func length(t record.Time) string {
	switch {
	case t < record.Second:
		return fmt.Sprintf("%d ms", (t+record.Millisecond/2)/record.Millisecond)
	case t < 20*record.Second:
		return fmt.Sprintf("%.1f s", float64(t)/float64(record.Second))
	case t < record.Minute:
		return fmt.Sprintf("%d s", (t+record.Second/2)/record.Second)
	case t < record.Hour:
		t += record.Second / 2
		return fmt.Sprintf("%d min %d s", t/record.Minute, t/record.Second%60)
	case t < record.Day:
		return fmt.Sprintf("%d h %d min", t/record.Hour, t/record.Minute%60)
	}
	return fmt.Sprintf("%d %s %d h", t/record.Day, choose(int(t/record.Day), "day", "days"), t%record.Day/record.Hour)
}

// list writes a, b and c.
func list(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

// termsMax limits the terms that a text names.
const termsMax = 10

// firstAndLast leaves out the middle of a long list of terms.
func firstAndLast(terms []string) []string {
	if len(terms) <= termsMax+1 {
		return terms
	}
	return slices.Concat(terms[:termsMax/2], []string{"..."}, terms[len(terms)-termsMax/2:])
}

// count writes a number with its noun: one member, 3 members.
func count(n int, noun string) string {
	if n == 1 {
		return "one " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// times writes how often something happened.
func times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return strconv.Itoa(n) + " times"
}

// spelled are the numbers that a sentence writes as words.
var spelled = [...]string{"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"}

func spell(n int) string {
	if n >= 0 && n < len(spelled) {
		return spelled[n]
	}
	return strconv.Itoa(n)
}

// choose returns the word that fits a number of things.
func choose(n int, one, several string) string {
	if n == 1 {
		return one
	}
	return several
}

// upper makes the first letter a capital. The text must not begin with a member's name.
func upper(text string) string {
	if text == "" {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
