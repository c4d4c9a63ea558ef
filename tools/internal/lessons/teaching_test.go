package lessons_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

const teachingFile = "../../../docs/teaching.md"

func TestTeachingPageListsTheOneHourPath(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(teachingFile)
	require.NoError(t, err)
	before, rest, found := strings.Cut(string(text), "-rewrite -->\n")
	require.True(t, found)
	_, after, found := strings.Cut(rest, "<!-- end of the lessons -->")
	require.True(t, found)
	want := before + "-rewrite -->\n" + oneHourPath() + "<!-- end of the lessons -->" + after
	if *rewrite {
		require.NoError(t, os.WriteFile(teachingFile, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(text), "go test ./tools/internal/lessons -run Teaching -rewrite")
}

// oneHourPath returns the lessons of the one-hour path as a numbered list.
func oneHourPath() string {
	var list strings.Builder
	number := 0
	for _, l := range web.Lessons() {
		if l.IsShort {
			number++
			fmt.Fprintf(&list, "%d. [%s](../web/lessons/%s.txt)\n", number, l.Title, l.Name)
		}
	}
	return "\n" + list.String() + "\n"
}
