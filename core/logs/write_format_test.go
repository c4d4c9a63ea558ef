package logs_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestADayWithoutALeader(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	for i := range all {
		all[i].text = each(func(line string, at time.Time) string {
			if at.Format(time.TimeOnly) < "16:06:16" {
				return line
			}
			return strings.Replace(line, at.Format("2006-01-02T15:04:05.000000Z"), at.Add(34*time.Hour).Format("2006-01-02T15:04:05.000000Z"), 1)
		})(all[i].text)
	}
	require.Contains(t, explain(t, read(t, all), logs.Options{}), "no leader for 1 day 10 h")
}
