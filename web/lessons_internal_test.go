package web

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestTheCourseListsEveryLesson(t *testing.T) {
	t.Parallel()
	require.NoError(t, CheckCourse())
	first := Lessons()[0]
	require.Equal(t, []any{"first-election", 1, "Electing a leader", "The first election"}, []any{first.Name, first.Number, first.Chapter, first.Title})
	for _, l := range Lessons() {
		require.NotEmpty(t, l.Topics, l.Chapter)
	}
}

func TestThePathTakesAnHour(t *testing.T) {
	t.Parallel()
	minutes := 0
	for _, l := range Lessons() {
		if l.IsShort {
			minutes += l.Minutes
		}
	}
	require.InDelta(t, 61, minutes, 1)
}

func TestATryCountsTowardsTheMinutes(t *testing.T) {
	t.Parallel()
	const twoSteps = "glassraft 1\nsay 1\nask 2?\n"
	require.Equal(t, 1, estimateMinutes(twoSteps))
	require.Equal(t, 2, estimateMinutes(twoSteps+"try Who?\n"))
}

func TestCourse(t *testing.T) {
	t.Parallel()
	one := "glassraft 1\ntitle One\ngoal count to one\nsay 1\nsay 2\nask 3?\nsay 4\n"
	files := fstest.MapFS{"lessons/one.txt": {Data: []byte(one)}, "lessons/two.txt": {}, "lessons/README.md": {}}
	list, err := parseCourse("# A comment.\nchapter The first numbers: One, two\nshort one 01a-one\n\nlesson two\n  02a-three.4=end 02b\n", files)
	require.NoError(t, err)
	require.Equal(t, []Lesson{
		{Name: "one", Number: 1, Chapter: "The first numbers", Topics: "One, two", Title: "One", Goal: "count to one", Minutes: 2, Questions: 1, IsShort: true, Was: "01a-one", Text: one},
		{Name: "two", Number: 2, Chapter: "The first numbers", Topics: "One, two", Was: "02a-three.4=end 02b"},
	}, list)

	for course, want := range map[string]string{
		"lesson one":                         "lessons/two.txt is missing: add a line “lesson two” to its chapter",
		"lesson one\nlesson two\nlesson six": "there is no lessons/six.txt",
		"lesson":                             "want chapter, appendix, lesson, short, recap or logs with its words, not \"lesson\"",
		"part One":                           "want chapter, appendix, lesson, short, recap or logs with its words, not \"part One\"",
	} {
		_, err := parseCourse(course, files)
		require.EqualError(t, err, "web/course.txt: "+want, course)
	}
}
