package reading

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

func TestALogWithoutAYearMovesToTheNearestOne(t *testing.T) {
	t.Parallel()
	at := func(year int, month time.Month, day int) *Stream {
		return &Stream{Now: record.Date(year, month, day, 0), Processes: make([]Process, 1)}
	}
	require.Equal(t, 25, at(2001, 12, 31).yearsTo(at(2027, 1, 1)), "December before a log of January")
	require.Equal(t, 26, at(2001, 1, 1).yearsTo(at(2026, 12, 31)), "January after a log of December")
	require.Equal(t, 25, at(2001, 6, 1).yearsTo(at(2026, 6, 2)))
}
