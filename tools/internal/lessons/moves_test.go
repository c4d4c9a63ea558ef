package lessons_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/internal/lessons"
	"glassraft/web"
)

func countMoves(t *testing.T, text string) int {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	moves := 0
	for _, c := range file.Commands {
		if c.You {
			moves++
		}
	}
	return moves
}

func TestEachLessonOfTheOneHourPathHasThreeMoves(t *testing.T) {
	t.Parallel()
	checked := 0
	for _, l := range web.Lessons() {
		if l.IsShort {
			checked++
			require.GreaterOrEqual(t, countMoves(t, l.Text), 3, l.Name)
		}
	}
	require.Positive(t, checked)
	require.Equal(t, 1, countMoves(t, web.Intro), "on the home page, the visitor only crashes the leader")
}

func TestAMoveWithNothingToDeliverIsRefused(t *testing.T) {
	t.Parallel()
	const move = "you deliver-msgs 2\n"
	text := strings.Replace(lessonText(t, "two-copies"), move, move+move, 1)
	faults := lessons.Lint(text)
	require.Len(t, faults, 1)
	require.Contains(t, faults[0], "the reader's move does nothing")
}
