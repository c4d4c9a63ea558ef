package app_test

import (
	"errors"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

// requireNoPanic fails the test if an error is a panic that the model has caught.
func requireNoPanic(t *testing.T, err error) {
	if fault, ok := errors.AsType[*transaction.Panic](err); ok {
		t.Fatalf("%v\n%s", fault.Cause, fault.Stack)
	}
}

// FuzzOpened opens any file that somebody could drop on the page, and goes through it.
func FuzzOpened(f *testing.F) {
	m := pagetest.Animated(f)
	require.NoError(f, m.Forward(10))
	f.Add(m.Autosave.Bytes())
	f.Add([]byte(pagetest.QuizLesson))
	f.Add([]byte(web.Template))
	f.Add([]byte("\xff\xfec\x00r\x00a\x00s\x00h\x00 \x001\x00"))
	f.Add([]byte("add-nodes 3 voters=(1,2,3) index=2\ncampaign 1\nstabilize\n----\nok\n"))
	f.Fuzz(func(t *testing.T, content []byte) {
		m := pagetest.Animated(t)
		hash := m.TraceHash()
		if err := m.Update(app.FileOpened{Name: "<b>a file</b>", Content: content}); err != nil {
			requireNoPanic(t, err)
			require.Equal(t, hash, m.TraceHash())
			return
		}
		for range min(m.Lessons.Player().Steps(), 5) {
			requireNoPanic(t, m.Update(app.Act{ID: action.LessonNext}))
		}
		_, err := m.FrameJSON()
		require.NoError(t, err)
	})
}

// FuzzBegin starts the page with anything in the browser's storage, which other programs of the
// same site can write, too.
func FuzzBegin(f *testing.F) {
	for _, settings := range []string{"", `{"version":1,"speed":-1,"lessons":"first-election 3/99"}`} {
		kept, err := os.ReadFile("testdata/release1/kept.json")
		require.NoError(f, err)
		f.Add(string(kept), settings, "say <b>")
	}
	settings, err := os.ReadFile("testdata/release1/settings.json")
	require.NoError(f, err)
	f.Add(`{"version":1,"event":-5,"total":1e9,"lesson":"lesson.first-election.99","saved":""}`, string(settings), "")
	f.Fuzz(func(t *testing.T, run, settings, draft string) {
		m, err := app.New(core.Defaults(), 3)
		require.NoError(t, err)
		m.Course.Lessons = slices.Clone(pagetest.CourseLessons)
		requireNoPanic(t, m.Update(app.Start{
			Window: browser.Window{Address: "https://example.org/", TabID: "t", Clock: func() int64 { return 1 }},
			Visit:  navigation.Visit{Run: "old-1", Settings: settings, SavedRuns: []autosave.Entry{{ID: "old-1", Value: run}}},
		}))
		requireNoPanic(t, m.Update(app.RestoreDraft{Draft: browser.SaveDraft{Text: draft}}))
		requireNoPanic(t, m.Update(app.Act{ID: action.OpenSavedRun, Arg: "old-1"}))
		_, err = m.FrameJSON()
		require.NoError(t, err)
	})
}
