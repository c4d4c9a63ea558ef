//go:build unix

package playcmd

import (
	"fmt"
	"strings"
	"testing"

	"glassraft/tools/suite"
)

// BenchmarkWhyWithManyKeys compares play -why on scripts that write 400 and 4,000 keys.
func BenchmarkWhyWithManyKeys(b *testing.B) {
	for _, row := range []struct{ name, setup, round string }{
		{"writes", "add-nodes 3 voters=(1,2,3)", "propose 1 set k%[1]d %[1]d\nstabilize\n"},
		{
			"sessions, reads and asynchronous disks",
			"config async-storage-writes=true\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)",
			"propose 2 @alice/%[1]d append %[1]d-key abc\nstabilize\nread 3 %[1]d-key\nstabilize\n",
		},
	} {
		b.Run(row.name, func(b *testing.B) {
			play := func(keys int) func() {
				var text strings.Builder
				fmt.Fprintf(&text, "glassraft 1\n%s\ncampaign 1\nstabilize\n", row.setup)
				for i := range keys {
					fmt.Fprintf(&text, row.round, i+1)
				}
				file := written(b, text.String())
				return func() { printed(b, "play", "-why", file) }
			}
			suite.ReportRatio(b, "10x/1x", play(400), play(4000))
		})
	}
}
