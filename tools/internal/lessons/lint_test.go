package lessons_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/mode/lesson/lint"
	"glassraft/web"
)

// TestLessonsAgreeWithTheirRuns checks the page's lessons against their own runs.
func TestLessonsAgreeWithTheirRuns(t *testing.T) {
	t.Parallel()
	require.NotEmpty(t, web.Lessons())
	for _, l := range web.Lessons() {
		t.Run(l.Name, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, mistakes(t, l.Text))
		})
	}
}

// The run has every value that a text shows in braces, and no text is too long for its place on the page.
func TestTextsFit(t *testing.T) {
	t.Parallel()
	const textMax, questionMax, answerMax, whyMax, goalMax, hintMax = 290, 130, 50, 120, 45, 160
	for _, l := range web.Lessons() {
		require.NotEmpty(t, l.Goal, "%s: no goal", l.Name)
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		for o, more := runner.Step(); more; o, more = runner.Step() {
			at := fmt.Sprintf("%s, line %d: %s", l.Name, o.Command.Line, o.Said)
			letters := utf8.RuneCountInString(o.Said)
			require.NotContains(t, o.Said, "{", at)
			switch a := o.Command.Action.(type) {
			case script.Say:
				require.LessOrEqual(t, letters, textMax, at)
			case script.Ask:
				require.LessOrEqual(t, letters, questionMax, at)
				for _, c := range a.Choices {
					require.LessOrEqual(t, utf8.RuneCountInString(c.Text), answerMax, at)
				}
				require.NotContains(t, o.Whys, "{", at)
				for why := range strings.SplitSeq(o.Whys, "\n") {
					require.LessOrEqual(t, utf8.RuneCountInString(why), whyMax, "%s: %s", at, why)
				}
			case script.Reach:
				require.LessOrEqual(t, utf8.RuneCountInString(a.Text), goalMax, at)
			case script.Hint:
				require.LessOrEqual(t, utf8.RuneCountInString(a.Text), hintMax, at)
			}
		}
	}
}

// Lessons refer to other lessons by title and to controls by label, in quotation marks. Any other quotation is a single word,
// begins with a small letter or “I”, ends with a full stop, or is listed here.
func TestLessonsNameOneAnother(t *testing.T) {
	t.Parallel()
	titles := map[string]bool{"There is one leader": true, "Usage with Asynchronous Storage Writes": true, "Not found": true, "Start the task over": true}
	for _, l := range web.Lessons() {
		titles[l.Title], titles[l.Chapter] = true, true
	}
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	for _, a := range m.Dispatcher.All() {
		titles[a.Label] = true
	}
	for _, l := range web.Lessons() {
		for _, title := range regexp.MustCompile(`“([A-Z][^”]* [^”]*[^”.…])”`).FindAllStringSubmatch(strings.Join(strings.Fields(l.Text), " "), -1) {
			require.True(t, titles[title[1]] || title[1][:1] == "I" && strings.ContainsAny(title[1][1:2], " '"), "%s: no lesson has the title %s", l.Name, title[0])
			require.NotEqual(t, l.Title, title[1], "%s sends its reader to itself", l.Name)
		}
		require.NotRegexp(t, `(?i)\b(?:lesson|chapter) \d`, l.Text, "%s: numbers of lessons change", l.Name)
	}
}

// Every question has exactly one defensible answer.
func TestNoOtherAnswerIsRight(t *testing.T) {
	suite.FullOnly(t, "plays each lesson once for every wrong answer")
	t.Parallel()
	questions := 0
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		for _, c := range file.Commands {
			ask, is := c.Action.(script.Ask)
			if !is || !ask.Choices[0].So.Stated() {
				continue // a figure answers it
			}
			questions++
			for i, choice := range ask.Choices {
				if choice.Right {
					continue
				}
				other := ask
				other.Choices = slices.Clone(ask.Choices)
				for j := range other.Choices {
					if ask.Choices[j].Right {
						other.Choices[j].So = script.Condition{} // It holds, so it would be reported first.
					}
					other.Choices[j].Right = j == i
				}
				require.Equal(t, 1, strings.Count(l.Text, answers(l.Text, c.Line)), l.Name)
				changed := strings.Replace(l.Text, answers(l.Text, c.Line), other.String()+"\n", 1)
				require.Contains(t, strings.Join(mistakes(t, changed), "\n"), fmt.Sprintf("the answer %q is marked with +", choice.Text), "%s, line %d", l.Name, c.Line)
			}
		}
	}
	require.Greater(t, questions, 130)
}

// answers returns the question in the given line of a lesson, with its answers.
func answers(text string, line int) string {
	lines := strings.SplitAfter(text, "\n")[line-1:]
	end := 1
	for strings.HasPrefix(lines[end], " ") || strings.HasSuffix(lines[end-1], "\\\n") {
		end++
	}
	return strings.Join(lines[:end], "")
}

// mistakes returns what is wrong with a lesson. In the course, the script's warnings count, too.
func mistakes(t *testing.T, text string) (list []string) {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	for _, f := range lint.Lesson(file) {
		list = append(list, f.String())
	}
	return list
}
