package logs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestADefragmentationExplainsOnlyTheRequestsThatItBlocked(t *testing.T) {
	t.Parallel()
	at := func(second int, level, rest string) string {
		return strings.Replace(warning(level, rest), ":30.", fmt.Sprintf(":%02d.", second), 1)
	}
	finished := func(second int, took string) string {
		return at(second, "info", `"finished defragmenting directory","took":"`+took+`"`)
	}
	slow := func(second int) string { return at(second, "warn", `"apply request took too long","took":"13.7s"`) }
	failed := at(38, "warn", `"apply request took too long","took":"7s","prefix":"read-only range ","error":"context deadline exceeded"`)
	timedOut := at(38, "warn", `"retrying of unary invoker failed","error":"context deadline exceeded"`)
	retried := at(38, "warn", `"waiting for ReadIndex response took too long, retrying","retry-timeout":"500ms"`)
	for name, row := range map[string]struct {
		logs               []log
		blamed, checksDisk bool
	}{
		"a slow request":      {[]log{{"a.log", finished(40, "14s") + slow(40)}}, true, false},
		"a failed request":    {[]log{{"a.log", failed + finished(40, "14s")}}, true, false},
		"a client's timeout":  {[]log{{"a.log", timedOut + finished(40, "14s")}}, true, false},
		"an early timeout":    {[]log{{"a.log", timedOut + finished(50, "14s")}}, true, false},
		"a short one running": {[]log{{"a.log", timedOut + finished(39, "2s")}}, false, false},
		"a retried read":      {[]log{{"a.log", retried + finished(51, "14s")}}, true, false},
		"a read just before":  {[]log{{"a.log", retried + finished(52, "14.1s")}}, false, true},
		"etcd 3.4's wording":  {[]log{{"a.log", at(40, "info", `"defragmented","took":"14s"`) + slow(40)}}, true, false},
		"in a whole cluster":  {healthyWith(t, finished(40, "14s")+slow(40)), true, false},
		"only some requests":  {[]log{{"a.log", finished(40, "14s") + slow(40) + slow(59)}}, true, true},
		"ended earlier":       {[]log{{"a.log", finished(20, "14s") + slow(40)}}, false, true},
		"began later":         {[]log{{"a.log", slow(40) + finished(59, "14s")}}, false, true},
		"too short":           {[]log{{"a.log", finished(40, "2s") + slow(40)}}, false, true},
		"on another member":   {[]log{{"a.log", finished(40, "14s")}, {"b.log", slow(40)}}, false, true},
		"no request affected": {healthyWith(t, finished(40, "14s")), false, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reports, err := read(t, row.logs).Explain(logs.Options{})
			require.NoError(t, err)
			text := reports[0].String()
			require.Equal(t, row.blamed, slices.Contains(reports[0].Causes, "defragmentation"), text)
			require.Equal(t, row.blamed, strings.Contains(text, "Defragment one member at a time"), text)
			require.Equal(t, row.checksDisk, strings.Contains(text, "Check the disk"), text)
			if row.blamed && !row.checksDisk {
				require.Contains(t, reports[0].Summary[0].Text, "took 14")
			}
		})
	}
}
