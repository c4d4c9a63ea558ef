package wording

import (
	"regexp"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// certificateDates matches the end of Go's error about a certificate that isn't valid yet.
var certificateDates = regexp.MustCompile(`current time ([-+:0-9TZ]+) is before ([-0-9]+T[:0-9]+Z)`)

// untilValid returns the time until a certificate became valid, according to the first line that has its dates.
func untilValid(lines []*fact.Fact) string {
	for _, f := range lines {
		dates := certificateDates.FindStringSubmatch(f.Quote)
		if dates == nil {
			continue
		}
		if now, start := record.ParseTime(dates[1]), record.ParseTime(dates[2]); 0 < now && now < start {
			return FormatDuration(start - now)
		}
	}
	return "some time"
}
