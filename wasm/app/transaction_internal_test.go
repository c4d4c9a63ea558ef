package app

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dispatch"
	"glassraft/web"
)

// caches are the parts of the model that may keep data of undone events: a saver, and the
// player's index of its events.
var caches = regexp.MustCompile(`saver:\S+|order:map\[[^]]*\]`)

// printed returns everything that the model contains, including maps and slices, one part per line.
func printed(m *Model) []string {
	all := *m
	all.Course.Lessons, all.Dispatcher = nil, dispatch.Model{} // Both are long, and their lists never change.
	repeat := reflect.ValueOf(m.Dispatcher).FieldByName("last")
	text := fmt.Sprintf("%+v\n%v\n%+v\n%+v\n%v of %d, %s", all, repeat, m.Session.Mode(), m.Dialogs.Current, m.Session.History().At(), m.Session.History().Len(), m.Trace())
	return strings.Split(caches.ReplaceAllString(text, ""), "} ")
}

func TestWhatIsRefusedChangesNothing(t *testing.T) {
	suite.CheckCostly(t, whatIsRefusedChangesNothing)
}

// A refused action changes nothing in the model, even if it is refused at the end. That
// includes the lesson, the open dialog, the editor, the saved runs and the run.
func whatIsRefusedChangesNothing(t *rapid.T) {
	late := errors.New("refused at last")
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = web.Lessons()
	require.NoError(t, m.Update(Start{Window: browser.Window{Address: "https://example.org/", TabID: "t", Clock: func() int64 { return 1 }}}))
	lesson := rapid.IntRange(0, len(m.Course.Lessons)-1).Draw(t, "lesson")
	require.NoError(t, m.Update(Act{"open-lesson", m.Course.Lessons[lesson].Name}))
	for range 12 {
		msg := someMessage(m).Draw(t, "message")
		was := printed(m)
		require.ErrorIs(t, m.Atomically(func() error { _ = m.route(msg); return late }), late)
		require.Equal(t, was, printed(m))
		_ = m.Update(msg)
	}
}

// someMessage returns a random message of the user, which is often refused.
func someMessage(m *Model) *rapid.Generator[Msg] {
	return rapid.Custom(func(t *rapid.T) Msg {
		if m.Dialogs.Current != nil && rapid.Bool().Draw(t, "answers") {
			if fields := m.Dialogs.Current.Action.Fields; len(fields) > 0 && rapid.Bool().Draw(t, "types") {
				return Input{rapid.SampledFrom(fields).Draw(t, "field").Name, rapid.SampledFrom([]string{"", "1", "S9", "200%", "both", "x y"}).Draw(t, "text")}
			}
			return Submit{}
		}
		switch rapid.IntRange(0, 9).Draw(t, "kind") {
		case 0:
			return FileOpened{"x", []byte(rapid.SampledFrom([]string{"", "glassraft 1\nnonsense", "glassraft 1\nadd-nodes 1 voters=(1)"}).Draw(t, "file"))}
		case 1:
			return OpenLink{rapid.SampledFrom([]string{"run1.3.abc", "lesson.none", "lesson.2a.3"}).Draw(t, "link")}
		case 2:
			return Scrub{rapid.IntRange(-1, m.Session.Total()+1).Draw(t, "index")}
		case 3:
			return EditorInput{"glassraft 1\n" + rapid.SampledFrom([]string{"", "cam", "nonsense 1"}).Draw(t, "line"), 15}
		}
		return Act{rapid.SampledFrom(m.Dispatcher.All()).Draw(t, "action").ID, rapid.SampledFrom([]string{"", "1", "2", "9", "x"}).Draw(t, "argument")}
	})
}

// An action on both directions of a link is refused as a whole, and the lesson does not change.
func TestALessonDoesNotNoticeWhatIsRefused(t *testing.T) {
	t.Parallel()
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	require.NoError(t, m.Update(FileOpened{"x", []byte("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncut 2 1\nsay One way.\n")}))
	require.NoError(t, m.Update(Act{ID: action.CutLink}))
	for field, text := range map[string]string{"from": "1", "to": "2", "ways": "both"} {
		require.NoError(t, m.Update(Input{field, text}))
	}
	require.ErrorIs(t, m.Update(Submit{}), core.ErrNothingNew)
	require.NotEmpty(t, m.Dialogs.Current.Error)
	require.False(t, m.Lessons.Player().LeftScript())
}

// Continue costs only as much as the step itself. Most steps of a lesson have no events,
// and must not replay any, unless they ask for the card of an earlier decision.
func TestContinueDoesNotReplayTheRun(t *testing.T) {
	t.Parallel()
	suite.FullOnly(t, "it plays every lesson")
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = web.Lessons()
	m.Appearance.ReducedMotion = true // with animation, each step is played back
	still := 0
	for _, lesson := range web.Lessons() {
		require.NoError(t, m.Update(Act{"open-lesson", lesson.Name}))
		for m.Lessons.Player().Cursor() < m.Lessons.Player().Len() {
			work, at := m.Session.History().Work(), m.Session.History().At()
			before := m.Lessons.Player().CardScope()
			require.NoError(t, m.Update(Act{ID: action.LessonNext}))
			scope := m.Lessons.Player().CardScope()
			choosesACard := scope.Node != 0 && scope != before
			if m.Session.History().At() == at && !choosesACard {
				require.Equal(t, work, m.Session.History().Work(), "%s, step %d", lesson.Name, m.Lessons.Player().Step())
				still++
			}
		}
	}
	require.Greater(t, still, 100)
}
