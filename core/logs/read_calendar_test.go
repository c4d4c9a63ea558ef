package logs_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestLocalTimesAcrossChangesOfTheCalendar(t *testing.T) {
	t.Parallel()
	const a, b = "aaaaaaaaaaaaaaa1", "bbbbbbbbbbbbbbb2"
	for name, row := range map[string]struct{ before, after, lasts, note string }{
		"forward":             {"2026-03-29 01:59:59", "2026-03-29 03:00:01", "for 2.0 s", "put forward from 02:00 to 03:00"},
		"forward in America":  {"2026-03-08 01:59:59", "2026-03-08 03:00:01", "for 2.0 s", "put forward from 02:00 to 03:00"},
		"back":                {"2026-10-25 02:59:59", "2026-10-25 02:00:01", "for 2.0 s", "put back from 03:00 to 02:00"},
		"perhaps forward":     {"2026-03-29 01:40:00", "2026-03-29 03:10:00", "1 h 30 min", "an hour shorter than this report says"},
		"perhaps back":        {"2026-10-25 02:40:00", "2026-10-25 02:20:00", "", "was repeated"},
		"not a Sunday":        {"2026-03-28 01:59:59", "2026-03-28 03:00:01", "1 h", ""},
		"back without a year": {"Okt 25 02:59:59", "Okt 25 02:00:01", "for 2 to 3 s", "put back"},
		"28 days":             {"févr. 28 23:59:59", "mars 01 00:00:01", "for 2 to 3 s", "This report assumes 28 days."},
		"29 days":             {" 2月 29 23:59:59", " 3月 01 00:00:01", "for 2 to 3 s", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var text strings.Builder
			write := func(at string, messages ...string) {
				for _, m := range messages {
					if strings.HasPrefix(at, "2026") {
						fmt.Fprintf(&text, "%s.000000 I | raft: %s\n", at, m)
					} else {
						fmt.Fprintf(&text, "%s host etcd[811]: %s\n", at, m)
					}
				}
			}
			write(row.before, a+" became leader at term 2", a+" [term: 2] received a MsgAppResp message with higher term from "+b+" [term: 5]",
				a+" became follower at term 5", "raft.node: "+a+" lost leader "+a+" at term 5")
			write(row.after, a+" became candidate at term 6", a+" became leader at term 6", "raft.node: "+a+" elected leader "+a+" at term 6")
			got := explain(t, read(t, []log{{"a.log", text.String()}}), logs.Options{})
			require.Contains(t, got, row.lasts)
			require.Contains(t, got, row.note)
			if row.note == "" {
				require.NotContains(t, got, "The timestamps have no")
			}
		})
	}
}

// A member that is quiet around the change follows the one whose log shows it.
func TestAChangeOfTheClocksHoldsForAllLogs(t *testing.T) {
	t.Parallel()
	change := time.Date(2026, 12, 18, 16, 6, 16, 0, time.UTC)
	for name, row := range map[string]struct {
		local time.Time
		by    time.Duration
	}{
		"forward": {time.Date(2026, 3, 29, 2, 0, 0, 0, time.UTC), time.Hour},
		"back":    {time.Date(2026, 10, 25, 3, 0, 0, 0, time.UTC), -time.Hour},
	} {
		report := func(by time.Duration) string {
			all := plain(t, sample(t, "leader-killed/*"))
			all = append(all, log{"etcd-3.log.1", all[2].text})
			for i := range all {
				all[i].text = each(func(line string, at time.Time) string {
					local := row.local.Add(at.Sub(change))
					if at.After(change) {
						local = local.Add(by)
					}
					if i >= 2 && at.After(change) == (i == 3) { // This log was rotated at the change.
						return ""
					}
					return strings.Replace(line, at.Format("2006-01-02T15:04:05.000000Z"), local.Format("2006-01-02T15:04:05.000000"), 1)
				})(all[i].text)
			}
			return explain(t, read(t, all), logs.Options{})
		}
		require.Equal(t, report(0), regexp.MustCompile("- Whether the clocks were put .*\n").ReplaceAllString(report(row.by), ""), name)
	}
}
