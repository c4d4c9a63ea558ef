package analysis

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

func TestPeriodsIncludeBothEnds(t *testing.T) {
	t.Parallel()
	merged := periods{{8, 9}, {4, 6}, {1, 4}, {2, 3}}.merged()
	require.Equal(t, periods{{1, 6}, {8, 9}}, merged)
	var inside []record.Time
	for at := range record.Time(11) {
		if merged.contain(at) {
			inside = append(inside, at)
		}
	}
	require.Equal(t, []record.Time{1, 2, 3, 4, 5, 6, 8, 9}, inside)
}
