package logs

import (
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
)

// writeFileNotes adds to Report.Unknown the uncertainties that come from the log format: daylight saving time, leap
// days and line numbers.
func (w *reportWriter) writeFileNotes() {
	add := func(format string, args ...any) { w.out.Unknown = append(w.out.Unknown, w.claim(nil, format, args...)) }
	for _, c := range w.Cluster.Logs.Calendar.Changes {
		from := c.Hour % record.Day / record.Hour
		switch {
		case c.Assumed && c.Back:
			add("Whether the clocks were put back from %02d:00 to %02d:00 for the end of daylight saving time. The timestamps have no time zone. This report assumes that the clocks changed, "+
				"and keeps using the old time, so its times after the change are an hour later than those in the logs. If a log has few lines in the repeated hour, its times may be off by an hour.", from+1, from)
		case c.Assumed:
			add("Whether the clocks were put forward from %02d:00 to %02d:00 for daylight saving time. The timestamps have no time zone, and none falls in that hour. "+
				"This report assumes that the clocks changed, and keeps using the old time, so its times after the change are an hour earlier than those in the logs.", from, from+1)
		case c.Back:
			add("Whether the hour from %02d:00 was repeated at the end of daylight saving time. At least one log has no time zone, and its timestamps jump back within that hour. "+
				"If the hour was repeated, the order of the events in that hour may be wrong, and a period that spans it is an hour longer than this report says.", from)
		default:
			add("Whether the clocks were put forward for daylight saving time. The timestamps have no time zone, and none falls in the hour after %02d:00. "+
				"If the clocks changed, a period that spans that hour is an hour shorter than this report says.", from)
		}
	}
	if w.Cluster.Logs.Calendar.SkipsLeapDay {
		add("Whether February had 29 days. The timestamps have no year, and none falls on 29 February. This report assumes 28 days.")
	}
	var counted []string
	for i, f := range w.Cluster.Logs.Files {
		if f.Numbering.Counted && w.Cluster.Sources[i] {
			counted = append(counted, quote.File(w.Files[i]))
		}
	}
	if len(counted) > 0 {
		add("Line numbers in %s, where many log entries share one line. The numbers in this report count entries instead. To get line numbers, indent the JSON with `jq .` first.", wording.ListFiles(counted))
	}
}

// warnOfUnclearOrder returns a claim if the lines of a log are in no clear order, which can make any other claim wrong.
func (w *reportWriter) warnOfUnclearOrder() []Claim {
	var files []string
	for i, f := range w.Cluster.Logs.Files {
		if f.IsUnordered && w.Cluster.Sources[i] {
			files = append(files, quote.File(w.Files[i]))
		}
	}
	if len(files) == 0 {
		return nil
	}
	return []Claim{w.claim(nil, "The order of the lines in %s is unclear, so this report may be wrong. "+
		"Put each member's lines into a file of their own, with the oldest line first.", wording.ListFiles(files))}
}
