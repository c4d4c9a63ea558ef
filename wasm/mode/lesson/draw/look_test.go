package draw_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	lessondraw "glassraft/wasm/mode/lesson/draw"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
	"glassraft/web"
)

func pageWithLesson(t *testing.T, link string) *app.Model {
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons, m.Appearance.ReducedMotion = web.Lessons(), true
	require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: "lesson." + link}))
	return m
}

// describeMarks lists the marked nodes, entries and messages.
func describeMarks(m *app.Model) string {
	k := lessondraw.Look(m).Marks
	var list []string
	for _, id := range k.Nodes {
		list = append(list, id.String())
	}
	for _, e := range k.Entries {
		list = append(list, ui.When(e.Node != 0, e.Node.String())+fmt.Sprintf("#%d", e.Index))
	}
	for i := range m.Session.Frame.Messages {
		if v := &m.Session.Frame.Messages[i]; k.HasMessage(v) {
			list = append(list, fmt.Sprintf("%s:%d>%d", v.Type, v.From, v.To))
		}
	}
	return strings.Join(list, " ")
}

func TestALessonMarksWhatItsTextNames(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"a-write.2": "S1 S2 S3 #2 MsgApp:1>2 MsgApp:1>3",
		"a-write.8": "S1 #2",                             // a question: nothing that only its answers name
		"a-write.9": "S2 S3 S1 #2 MsgApp:1>2 MsgApp:1>3", // "the entry", although the expectations are about commit index 1
	} {
		require.Equal(t, want, describeMarks(pageWithLesson(t, link)), link)
	}
}

func TestATextMarksOnlyNodesAtAnotherMoment(t *testing.T) {
	t.Parallel()
	m := pageWithLesson(t, "a-write.9")
	require.NoError(t, m.Update(app.Act{ID: action.LessonBack}))
	require.Equal(t, "S1 #2", describeMarks(m))
	m.Appearance.ReducedMotion = false
	require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
	require.True(t, m.Lessons.Playback().Active())
	require.Equal(t, "S1", describeMarks(m))
}

func TestAnExplanationIsMarkedWhileTheRunIsPaused(t *testing.T) {
	t.Parallel()
	m := pageWithLesson(t, "a-write.9")
	require.NoError(t, m.Do("crash 3"))
	require.Contains(t, m.Session.Explanation.Sentence, "S3 crashes")
	require.True(t, lessondraw.Look(m).Marks.HasNode(3))
	require.False(t, lessondraw.Look(m).Marks.HasNode(2), "only the lesson's text names S2")
	require.NoError(t, m.Update(app.Act{ID: action.Play}))
	require.Empty(t, describeMarks(m))
}

func TestNamesHaveTheirClasses(t *testing.T) {
	t.Parallel()
	require.Equal(t, "S2=who,term 10=t2", ui.NamesIn(pageWithLesson(t, "a-write.1"), "S2, unlike S9, is in term 10."))
}

func TestALessonShowsOnlyThePartsThatItTalksAbout(t *testing.T) {
	t.Parallel()
	all := table.Topics{Logs: true, StateMachines: true, Clients: true}
	for name, want := range map[string]table.Topics{
		"first-election": {}, "leader-crash": {}, "figure-8-overwritten": {Logs: true, Clients: true}, "a-write": all,
	} {
		m := pageWithLesson(t, name+".1")
		for range 3 {
			require.Equal(t, want, lessondraw.Look(m).Topics, name)
			require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
		}
		require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabNext}))
		require.Equal(t, all, lessondraw.Look(m).Topics, "a panel is open")
		require.NoError(t, m.Update(app.Act{ID: action.LessonBack}))
		require.NoError(t, m.Do("crash 3"))
		require.Equal(t, all, lessondraw.Look(m).Topics, "the reader has left the path")
		require.NoError(t, m.Update(app.Act{ID: action.ReturnToScript}))
		require.Equal(t, want, lessondraw.Look(m).Topics, name)
	}
}
