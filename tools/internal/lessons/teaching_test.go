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

// The tables in docs/teaching.md agree with the lessons.
func TestTeachingPageListsTheLessons(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(teachingFile)
	require.NoError(t, err)
	before, rest, found := strings.Cut(string(text), "-rewrite -->\n")
	require.True(t, found)
	_, after, found := strings.Cut(rest, "<!-- end of the lessons -->")
	require.True(t, found)
	want := before + "-rewrite -->\n" + lessonTable() + "<!-- end of the lessons -->" + after
	if *rewrite {
		require.NoError(t, os.WriteFile(teachingFile, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(text), "go test ./tools/internal/lessons -run Teaching -rewrite")
}

// lessonTable returns a table of lessons for each chapter.
func lessonTable() string {
	var list strings.Builder
	chapter := ""
	for _, l := range web.Lessons() {
		if l.Chapter != chapter {
			chapter = l.Chapter
			fmt.Fprintf(&list, "\n### %s\n\n| | Lesson | Minutes | Afterwards, students can |\n|---|---|---|---|\n", chapter)
		}
		star := ""
		if l.IsShort {
			star = " ★"
		}
		fmt.Fprintf(&list, "| %d | [%s](../web/lessons/%s.txt)%s | %d | %s |\n", l.Number, l.Title, l.Name, star, l.Minutes, l.Goal)
	}
	return list.String() + "\n"
}
