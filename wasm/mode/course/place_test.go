package course_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/mode/course"
	"glassraft/web"
)

var three = []web.Lesson{
	{Name: "election", Was: "02a-first", IsShort: true},
	{Name: "quorum", Was: "08e-two=two 08e-two.7=three 08e-two.8=four"},
	{Name: "snapshot", Was: "big-state .2=1", IsShort: true},
}

func TestOldNamesLeadToTheirLessons(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: three}
	for fragment, want := range map[string]string{
		"lesson.snapshot.4":      "lesson.snapshot.4",
		"lesson.02a-first.4":     "lesson.election.4",
		"lesson.2a.4":            "lesson.election.4",
		"lesson.02a.4":           "lesson.election.4",
		"lesson.08e-two.4":       "lesson.quorum.two",
		"lesson.08e-two.7":       "lesson.quorum.three",
		"lesson.8e.7":            "lesson.quorum.three",
		"lesson.08e.8":           "lesson.quorum.four",
		"lesson.8e.4":            "lesson.quorum.two",
		"lesson.8e":              "lesson.quorum.two",
		"lesson.big-state.4":     "lesson.snapshot.4",
		"lesson.big.4":           "there is no lesson “big” here",
		"lesson.":                "it names no lesson",
		"lesson.<b>.1":           "there is no lesson of this name here",
		"lesson.xyz.1":           "there is no lesson “xyz” here",
		"lesson.qorum.1":         "there is no lesson “qorum” here (did you mean “quorum”?)",
		"lesson.9100b-qorum.1":   "there is no lesson “9100b-qorum” here (did you mean “quorum”?)",
		"lesson.another-qorum.1": "there is no lesson “another-qorum” here",
	} {
		found, at, err := m.Find(course.ParseLink(fragment), nil)
		if err != nil {
			require.EqualError(t, err, "this link cannot be opened: "+want)
			continue
		}
		require.Equal(t, want, course.Link(at.Name, at.Step))
		require.Equal(t, at.Name, found.Name)
	}
	_, _, err := m.Find(course.Place{Name: "xyz"}, nil)
	require.ErrorIs(t, err, course.ErrGone)
}

func TestAMissingStepLeadsToTheNearestOne(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]struct {
		step    int
		missing string
	}{
		"":      {1, ""},
		"1":     {1, ""},
		"extra": {3, ""},
		"7abc":  {4, ""},
		"2":     {1, "This lesson has no step “2”. This is its first one."},
		"5":     {2, "This lesson has no step “5”. This is the nearest one, step 2."},
		"8":     {4, "This lesson has no step “8”. This is its last one, step 4."},
		"<b>":   {1, "This lesson has no such step. This is its first one."},
	} {
		step, missing := course.Place{Step: name}.StepNumber([]string{"1", "4", "extra", "7"})
		require.Equal(t, want.step, step, name)
		require.Equal(t, want.missing, missing, name)
	}
}
