package lessons_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

func TestEachLessonOfTheOneHourPathHasATry(t *testing.T) {
	t.Parallel()
	checked := 0
	for _, l := range web.Lessons() {
		if l.IsShort {
			checked++
			require.Contains(t, l.Text, "\ntry ", l.Name)
		}
	}
	require.Positive(t, checked)
	require.Equal(t, 1, strings.Count(web.Intro, "\nyou "), "on the home page, the visitor only crashes the leader")
}

func TestEachLessonOfTheCourseHasEightSteps(t *testing.T) {
	t.Parallel()
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		require.GreaterOrEqual(t, len(file.StepNames()), 8, l.Name)
	}
}

func TestEveryOptionOfATryIsPlayed(t *testing.T) {
	t.Parallel()
	text := lessonText(t, "two-copies")
	for _, row := range []struct{ old, new, want string }{
		{"Repair the link | every.value(x) = 7", "Repair the link | every.value(x) = 6", `option "Repair the link": `},
		{"Repair the link | every.value(x) = 7 and leader = S1", "Repair the link", "has no condition"},
		{"store x = 7", "store x = 8", `"8" is not checked`},
		{"expect leader = S1 and up = 2\n", "expect leader = S1 and up = 2\ntry Who?\n  - a | up = 1\n    crash 1\n    why So.\n  - b | up = 1\n    crash 2\n    why So.\n", "add a say after it"},
		{"    crash 2\n    run for 500ms", "    restart 2", "restart 2: "},
	} {
		require.Contains(t, text, row.old)
		faults := mistakes(t, strings.Replace(text, row.old, row.new, 1))
		require.Len(t, faults, 1, row.new)
		require.Contains(t, faults[0], row.want)
	}
}

func TestAMoveWithNothingToDeliverIsRefused(t *testing.T) {
	t.Parallel()
	const command = "\ndeliver-msgs 2\n"
	text := strings.Replace(lessonText(t, "two-copies"), command, command+"you deliver-msgs 2\n", 1)
	faults := mistakes(t, text)
	require.Len(t, faults, 1)
	require.Contains(t, faults[0], "the reader's move does nothing")
}
