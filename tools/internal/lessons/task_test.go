package lessons_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// Package lint checks that the solutions work.
func TestEveryExerciseOfTheCourseHasGoalsAndASolution(t *testing.T) {
	t.Parallel()
	for _, l := range web.Lessons() {
		exercise := strings.Contains(strings.Join(strings.Fields(l.Text), " "), "Try it yourself")
		for _, verb := range []string{"reach ", "solution\n", "shortcut "} {
			require.Equal(t, exercise, strings.Contains(l.Text, "\n"+verb), "%s: “Try it yourself” and %q go together", l.Name, verb)
		}
	}
}
