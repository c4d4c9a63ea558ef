package app

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/tools/suite"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/web"
)

// notCompared lists the fields that a rollback need not restore, by their type and name, with the reason.
var notCompared = map[string]string{
	"autosave.Model.saver":      "a cache, which OnRollback discards if it is stale",
	"player.Model.eventNumbers": "a cache of the positions of events",
	"session.caption.moments":   "a cache, which checks itself against the history",
	"script.Runner.frames":      "a cache of the latest frame",
	"viewer.Model.cache":        "a cache, which checks itself against the history",
	"course.Model.index":        "an index of the questions, built on first use",
}

// contents lists every value that the model refers to, by its path. It follows pointers, so it also notices a write through one.
func contents(m *Model) map[string]string {
	h := m.Session.History()
	w := walker{values: map[string]string{"the run": fmt.Sprintf("%v of %d, %s", h.At(), h.Len(), m.Trace())}, seen: map[pointer]bool{}}
	model := reflect.ValueOf(m).Elem()
	for _, field := range model.Fields() { // The parts point to each other. Each is listed under its own name.
		w.seen[pointer{field.Addr().Type(), field.Addr().Pointer()}] = true
	}
	w.walk("model", model)
	return w.values
}

type walker struct {
	values map[string]string
	seen   map[pointer]bool
}

// pointer includes the type, because a struct has the same address as its first field.
type pointer struct {
	to      reflect.Type
	address uintptr
}

func (w walker) walk(path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Func:
		w.values[path] = fmt.Sprint(v.IsNil())
	case reflect.Pointer:
		p := pointer{v.Type(), v.Pointer()}
		w.values[path] = fmt.Sprint(v.IsNil())
		// A history keeps checkpoints of undone events, so contents compares its trace instead.
		if !v.IsNil() && !w.seen[p] && v.Type() != reflect.TypeFor[*history.History]() {
			w.seen[p] = true
			w.walk(path+"*", v.Elem())
		}
	case reflect.Interface:
		w.walk(path, v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			field := v.Type().Field(i)
			isProtobufCache := !field.IsExported() && strings.HasPrefix(v.Type().String(), "raftpb.")
			if name := v.Type().String() + "." + field.Name; notCompared[name] != "" {
				w.values[name] = "not compared"
			} else if !isProtobufCache {
				w.walk(path+"."+field.Name, v.Field(i))
			}
		}
	case reflect.Slice, reflect.Array:
		w.values[path] = fmt.Sprint(v.Len())
		for i := range v.Len() {
			w.walk(fmt.Sprintf("%s[%d]", path, i), v.Index(i))
		}
	case reflect.Map:
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		for _, key := range keys {
			w.walk(fmt.Sprintf("%s[%v]", path, key), v.MapIndex(key))
		}
	default:
		w.values[path] = fmt.Sprint(v)
	}
}

// differences returns the paths at which the contents of two models differ.
func differences(a, b map[string]string) []string {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(path string) bool { return a[path] == b[path] })
}

func TestEveryFieldThatIsNotComparedExists(t *testing.T) {
	t.Parallel()
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	require.NoError(t, m.Update(FileOpened{"x", []byte("glassraft 1\nadd-nodes 1 voters=(1)\nsay One node.\n")}))
	require.Subset(t, slices.Collect(maps.Keys(contents(m))), slices.Collect(maps.Keys(notCompared)))
}

func TestAWriteThroughAPointerIsNoticed(t *testing.T) {
	t.Parallel()
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	require.NoError(t, m.Update(Act{ID: action.Next}))
	was := contents(m)
	require.Error(t, m.Atomically(func() error {
		m.Session.Description().Headline += "!"
		return errors.New("refused")
	}))
	require.Len(t, differences(was, contents(m)), 1)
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
		was := contents(m)
		require.ErrorIs(t, m.Atomically(func() error { _ = m.route(msg); return late }), late)
		require.Empty(t, differences(was, contents(m)))
		_ = m.Update(msg)
	}
}

// An action can close the editor's preview and then change the run that the preview was hiding.
func TestARefusedActionLeavesTheRunBehindThePreviewAlone(t *testing.T) {
	t.Parallel()
	m, err := New(core.Defaults(), 3)
	require.NoError(t, err)
	run := m.Session.History()
	require.NoError(t, m.Update(Act{ID: action.NewLesson}))
	require.True(t, m.Preview.IsOpen())
	at, length := run.At(), run.Len()
	late := errors.New("refused at last")
	require.ErrorIs(t, m.Atomically(func() error {
		require.NoError(t, m.route(Act{ID: action.PlayQuiet}))
		require.Greater(t, run.Len(), length)
		return late
	}), late)
	require.True(t, m.Preview.IsOpen())
	require.Equal(t, at, run.At())
	require.Equal(t, length, run.Len())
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
			return EditorInput{Text: "glassraft 1\n" + rapid.SampledFrom([]string{"", "cam", "nonsense 1"}).Draw(t, "line"), Caret: 15}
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
