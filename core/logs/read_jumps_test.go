package logs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// The disk of etcd-1 was slow, and the end of its log doesn't name it.
func TestAJumpBackInTimeEndsAttribution(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "slow-disk/etcd-[12].log.gz"))
	slow, healthy := all[0].text, all[1].text
	lines := slices.Collect(strings.Lines(slow))
	tail := strings.Join(lines[len(lines)-10:], "")
	withPrefix := func(text string) (prefixed string) {
		for line := range strings.Lines(text) {
			prefixed += "[pod/etcd-1/etcd] " + line
		}
		return prefixed
	}
	for name, row := range map[string]struct{ text, disk string }{
		"the lines come last":           {healthy + tail, "a member"},
		"the lines come first":          {tail + healthy, "a member"},
		"they have their member's ID":   {healthy + slow, "etcd-1"},
		"they have their member's host": {withPrefix(slow + tail), "etcd-1"},
	} {
		t.Run(name, func(t *testing.T) {
			report := explain(t, read(t, []log{{"all.log", row.text}}), logs.Options{})
			require.Regexp(t, `^(The|A slow) disk on `+row.disk, report)
			require.Equal(t, row.disk == "a member", strings.Contains(report, "may mix lines from several members"))
		})
	}
}
