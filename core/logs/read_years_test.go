package logs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// The short form of the journal has no year.
func TestAJournalThatBeginsInTheNewYear(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	toMidnight := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC).Sub(time.Date(2026, 12, 18, 16, 6, 16, 0, time.UTC))
	for i := range all {
		var b strings.Builder
		each(func(line string, at time.Time) string {
			at = at.Add(toMidnight)
			if _, message, is := strings.Cut(line, `zap_raft.go:77","msg":"`); is && (i != 2 || at.Year() == 2027) {
				fmt.Fprintf(&b, "%s host%d etcd[811]: %s\n", at.Format("Jan _2 15:04:05"), i+1, strings.TrimSuffix(message, `"}`))
			}
			return ""
		})(all[i].text)
		all[i].text = b.String()
	}
	for _, order := range [][]log{{all[0], all[1], all[2]}, {all[2], all[0], all[1]}} {
		text := explain(t, read(t, order), logs.Options{})
		require.NotContains(t, text, "clock")
		require.Contains(t, text, "host2, the leader of term 2, stopped between 31 Dec 23:59:52")
		require.Contains(t, text, "host1 became the leader at 1 Jan 00:00:00")
	}
}
