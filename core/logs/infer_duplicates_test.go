package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/tools/suite"
)

// People give a log twice, or a part of it and the whole.
func TestACopyChangesNothing(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"healthy-start", "leader-killed", "cut-off-no-prevote", "cut-off-no-prevote-3.6", "two-of-three-down", "restarted-too-fast", "slow-disk"} {
		if !suite.IsFull() && folder != "leader-killed" {
			continue
		}
		t.Run(folder, func(t *testing.T) {
			t.Parallel()
			all := plain(t, sample(t, folder+"/*"))
			want := places.ReplaceAllString(withoutSeen(explain(t, read(t, all), logs.Options{})), "")
			for _, whole := range all {
				lines := strings.SplitAfter(whole.text, "\n")
				for name, part := range map[string][]string{"all of it": lines, "the begin": lines[:len(lines)*3/4], "the end": lines[len(lines)/4:]} {
					copy := log{"copy.log", strings.Join(part, "")}
					twice := log{"twice.log", whole.text + copy.text}
					for place, copied := range [][]log{append([]log{copy}, all...), append(all[:3:3], copy), append(all[:3:3], twice)} {
						require.Equal(t, want, places.ReplaceAllString(withoutSeen(explain(t, read(t, copied), logs.Options{})), ""), "%s of %s, %d", name, whole.name, place)
					}
				}
			}
		})
	}
}
