package script

import (
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script/internal/textfile"
)

// Parsing must take linear time for scripts of any shape. Allocated bytes and the number of lines read stand
// in for time. Allocations are counted for the whole process, so this test is not parallel.
func TestParsingCostIsLinear(t *testing.T) {
	// The script is before, then many times repeated, then after.
	shapes := map[string]struct{ before, repeated, after string }{
		"continuation lines":         {"", "\\\n", ""},
		"continued commands":         {"", "crash \\\n1\n", ""},
		"short commands":             {"", "heal\n", ""},
		"unknown arguments":          {"", "add-nodes 1 a=1\n", ""},
		"a long list":                {"add-nodes 1 voters=(", "1,", "1) index=2\n"},
		"many nodes":                 {"stabilize", " 1", "\n"},
		"many deliveries":            {"deliver-msgs", " drop=1", "\n"},
		"comments":                   {"", "#\n", ""},
		"empty lines":                {"", "\n", ""},
		"empty lines after commands": {"", "heal\n\n\n\n\n\n\n\n\n", ""},
		"outputs":                    {"", "heal\n----\nok\n\n", ""},
		"a long output":              {"heal\n----\n", "ok\n", ""},
		"outputs with empty lines":   {"", "heal\n----\n----\n\n----\nx\n----\n----\n", ""},
		"changes":                    {"", "propose-conf-change 1\nv1 v2\n", ""},
		"changes with outputs":       {"", "propose-conf-change 1\nv1\n----\n\n", ""},
		"texts":                      {"", "say a\n b\n", ""},
		"a long text":                {"say a\n", " b\n", ""},
		"questions":                  {"", "ask a\n - b\n + c\n", ""},
		"conditions":                 {"", "expect not not not S1.term = 1 or S1.log = [1 2 3]\n", ""},
		"runs":                       {"", "run until safe within 1s log-level=INFO\n", ""},
		"open parentheses":           {"add-nodes 1 voters=", "(", "\n"},
		"configurations":             {"", "config\n", ""},
		"a long word":                {"", "x", "\n"},
	}
	const few, factor = 200, 10
	const growthMax = 3 * factor // quadratic cost would grow by 100
	for name, shape := range shapes {
		for _, firstLine := range []string{"", "glassraft 1\n"} {
			cost := func(count int) (bytes uint64, lineReads int) {
				text := firstLine + shape.before + strings.Repeat(shape.repeated, count) + shape.after
				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				p := newFileParser(text, textfile.Encoding{})
				_ = p.parseLines() // Errors must be cheap, too.
				runtime.ReadMemStats(&after)
				return after.TotalAlloc - before.TotalAlloc, p.lineReads
			}
			bytes, lineReads := cost(few)
			moreBytes, moreLineReads := cost(few * factor)
			require.Less(t, moreBytes, growthMax*bytes, "bytes for %s after %q", name, firstLine)
			require.Less(t, moreLineReads, growthMax*lineReads, "lines for %s after %q", name, firstLine)
		}
	}
}
