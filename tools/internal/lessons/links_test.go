package lessons_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/mode/course"
	"glassraft/web"
)

var rewrite = flag.Bool("rewrite", false, "write testdata/steps.txt anew")

const stepsFile = "testdata/steps.txt"

// A link to a step must lead to the same text after the lesson has changed. The file holds the text that each name led to. A text
// may be reworded, but must not move to another name.
func TestLinksLeadToTheSameSteps(t *testing.T) {
	t.Parallel()
	now, names := map[string]string{}, map[string]string{}
	var list strings.Builder
	for _, l := range web.Lessons() {
		for name, text := range steps(t, l) {
			now[name], names[l.Name+text] = text, name
		}
	}
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		for _, step := range file.StepNames() {
			name := l.Name + "." + step
			fmt.Fprintf(&list, "%s %s\n", name, now[name])
		}
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(stepsFile, []byte(list.String()), 0o644))
	}
	kept, err := os.ReadFile(stepsFile)
	require.NoError(t, err)
	known := map[string]bool{}
	for line := range strings.Lines(string(kept)) {
		name, text, _ := strings.Cut(strings.TrimSpace(line), " ")
		lesson, _, _ := strings.Cut(name, ".")
		known[name] = true
		if elsewhere, found := names[lesson+text]; found {
			require.Equal(t, name, elsewhere, "links to %s would lead to other words: name the step that was added or taken away, as docs/lessons.md says", name)
		}
	}
	for name := range now {
		require.True(t, known[name], "%s is new: go test ./tools/internal/lessons -run Links -rewrite", name)
	}
}

// steps returns the beginning of each step's text, by its name in links.
func steps(t *testing.T, l web.Lesson) map[string]string {
	t.Helper()
	const lettersMax = 60
	file, err := script.Parse(l.Text)
	require.NoError(t, err)
	names, found := file.StepNames(), map[string]string{}
	for _, c := range file.Commands {
		if script.Speaks(c.Action) {
			_, text, _ := strings.Cut(strings.Join(strings.Fields(c.Action.String()), " "), " ")
			found[l.Name+"."+names[0]] = text[:min(len(text), lettersMax)]
			names = names[1:]
		}
	}
	return found
}

const formerFile = "testdata/former.txt"

// Links to the first version of the course lead to today's lessons. The file lists the step that each link named and the step
// where it leads. TestLinksLeadToTheSameSteps checks the texts.
func TestLinksOfTheFirstCourseLeadSomewhere(t *testing.T) {
	t.Parallel()
	kept, err := os.ReadFile(formerFile)
	require.NoError(t, err)
	m := course.Model{Lessons: web.Lessons()}
	names := map[string][]string{}
	for _, l := range m.Lessons {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		names[l.Name] = file.StepNames()
	}
	var now strings.Builder
	for line := range strings.Lines(string(kept)) {
		former := strings.Fields(line)[0]
		lesson, at, err := m.Find(course.ParseLink("lesson."+former), nil)
		require.NoError(t, err, former)
		step, missing := at.StepNumber(names[lesson.Name])
		near := ""
		if missing != "" {
			near = " (the nearest)"
		}
		fmt.Fprintf(&now, "%s %s.%s%s\n", former, lesson.Name, names[lesson.Name][step-1], near)
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(formerFile, []byte(now.String()), 0o644))
		return
	}
	require.Equal(t, string(kept), now.String(), "go test ./tools/internal/lessons -run Links -rewrite, if links may lead there")
}
