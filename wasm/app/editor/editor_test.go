package editor_test

import (
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/editor"
	"glassraft/wasm/app/internal/apptest"
)

func TestErrorsAndCompletionsFollowTheText(t *testing.T) {
	t.Parallel()
	b, err := editor.Open("glassraft 1\n")
	require.NoError(t, err)
	const text = "glassraft 1\n# 🙂\ncampa"
	b.Type(text, len(utf16.Encode([]rune(text))))
	require.Equal(t, 3, b.ErrorLine)
	require.False(t, b.Complete("crash"))
	require.True(t, b.Complete("campaign"))
	require.Equal(t, "glassraft 1\n# 🙂\ncampaign ", b.Text)
	require.Equal(t, len(utf16.Encode([]rune(b.Text))), b.CaretTarget)
}

func TestOnlyAChangedTextSurvivesClosing(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	m := editor.New(page.Session, page.Panels, page.Window)
	require.NoError(t, m.Edit("glassraft 1\n"))
	m.Close()
	require.False(t, m.HasHiddenDraft())

	require.NoError(t, m.Edit("glassraft 1\n"))
	m.Input("mine", 4)
	m.Close()
	m.SaveDraft()
	m.SaveDraft()
	require.Equal(t, []browser.SaveDraft{{Text: "mine", Closed: true}}, apptest.Requests[browser.SaveDraft](page))
	require.NoError(t, page.Do(t, m.Actions(), action.ResumeDraft, ""))
	require.True(t, m.Open)
	require.Equal(t, "mine", m.Text)
}
