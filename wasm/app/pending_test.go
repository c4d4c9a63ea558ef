package app_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/link"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/lesson/player"
)

const (
	roughScript = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nadd-clients 1 operations=3\nhostility rough\nrun for 400ms\n"
	roughLesson = roughScript + `say One.
try How long?
  - briefly
    run for 200ms
  - longer
    run for 300ms
run for 200ms
say Two.
`
)

func alwaysLate() bool { return true }

func TestAScriptPausesAndStopsWithoutChangingItsEvents(t *testing.T) {
	t.Parallel()
	packed, err := link.WrapLesson(roughLesson)
	require.NoError(t, err)
	scriptFile := app.FileOpened{Name: "a", Content: []byte(roughScript)}
	lessonFile := app.FileOpened{Name: "a", Content: []byte(roughLesson)}
	draft := []app.Msg{app.Act{ID: action.NewLesson}, app.EditorInput{Text: roughLesson}, app.EditorPause{}}
	for name, row := range map[string]struct {
		before []app.Msg
		msg    app.Msg
	}{
		"to the end": {[]app.Msg{scriptFile}, app.Act{ID: action.ScriptRunToEnd}},
		"file":       {nil, lessonFile},
		"link":       {nil, app.OpenLink{Fragment: packed.At(2)}},
		"next step":  {[]app.Msg{lessonFile}, app.Act{ID: action.LessonNext}},
		"option":     {[]app.Msg{lessonFile, app.Act{ID: action.LessonAdvance}}, app.Act{ID: action.LessonAdvance}},
		"load":       {draft, app.Act{ID: action.LoadDraft}},
		"share":      {draft, app.Act{ID: action.Share}},
	} {
		t.Run(name, func(t *testing.T) {
			prepare := func() *pagetest.Tab {
				x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
				for _, msg := range row.before {
					x.Send(msg)
				}
				return x
			}
			whole, paused := prepare(), prepare()
			whole.Send(row.msg)
			update, pauses, progress := paused.Begin(row.msg), 0, ""
			for !update.Run(alwaysLate) {
				pauses++
				progress = update.Progress()
			}
			require.NoError(t, update.Err)
			require.Greater(t, pauses, 20, "it pauses within a command")
			require.Contains(t, progress, fmt.Sprintf("event %d,", whole.Session.Frame.Event))
			require.Equal(t, whole.Trace(), paused.Trace())

			for _, stopAt := range []int{1, pauses / 4, pauses - 5, pauses} {
				x := prepare()
				state := func() []any {
					return []any{x.Trace(), x.Session.History().Len(), x.Lessons.Position(), x.Editor.Open, x.Editor.Text}
				}
				before, update := state(), x.Begin(row.msg)
				for range stopAt {
					require.False(t, update.Run(alwaysLate))
				}
				update.Stop()
				require.ErrorIs(t, update.Err, player.ErrStopped)
				require.Equal(t, before, state())
				x.Send(row.msg)
				require.Equal(t, whole.Trace(), x.Trace(), "a second attempt starts afresh")
			}
		})
	}
}

func TestALessonOfTheCourseNeverPauses(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	require.True(t, x.Begin(app.Act{ID: action.OpenLesson}).Run(alwaysLate))
	require.True(t, x.Lessons.HasLesson())
}

func TestStoppingASavedLessonLeavesItsRunClosed(t *testing.T) {
	t.Parallel()
	author := pagetest.Written(t, roughLesson)
	author.Close()
	saved := autosave.Entry{ID: author.Run, Value: author.Browser.Runs[author.Run]}
	x := author.Browser.Open(t, "", "")
	before, update := x.Trace(), x.Begin(app.RunFetched{Entry: saved, Locked: true})
	require.False(t, update.Run(alwaysLate))
	update.Stop()
	require.Equal(t, before, x.Trace())
	require.Contains(t, x.Notices.Current.Text, "stopped the script")
}
