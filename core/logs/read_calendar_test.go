package logs_test

import (
	"fmt"
	"strings"
	"testing"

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
		"perhaps back":        {"2026-10-25 02:40:00", "2026-10-25 02:20:00", "", "came twice"},
		"not a Sunday":        {"2026-03-28 01:59:59", "2026-03-28 03:00:01", "1 h 0 min", ""},
		"back without a year": {"Okt 25 02:59:59", "Okt 25 02:00:01", "for 2 to 3 s", "put back"},
		"28 days":             {"févr. 28 23:59:59", "mars 01 00:00:01", "for 2 to 3 s", "The report assumes 28."},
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
				require.NotContains(t, got, "the lines name no")
			}
		})
	}
}
