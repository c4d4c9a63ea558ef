package editor_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/lesson/editor"
	"glassraft/wasm/panels"
	"glassraft/web"
)

// typed returns a buffer in which the user has typed a text. The caret is at the ^.
func typed(text string) editor.Buffer {
	before, after, _ := strings.Cut(text, "^")
	var b editor.Buffer
	b.Type(before+after, len(utf16.Encode([]rune(before))))
	return b
}

func TestCompletionsAreForTheEndOfAWord(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"campa^": {"campaign"}, "# 🙂\ncampa^ 1": {"campaign"}, "campa^\nheal": {"campaign"}, "campa^i": nil, "# campa^": nil,
	} {
		require.Equal(t, want, typed(text).Completions, text)
	}
	require.Len(t, typed("^").Completions, 12)
}

func TestCompletingLeadsOnToTheNextWord(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ text, word, want string }{
		{"# é\ncampa^\nheal", "campaign", "# é\ncampaign ^\nheal"},
		{"glassraft 1\ncrash 1 ho^", "how=", "glassraft 1\ncrash 1 how=^"},
		{"glassraft 1\nexpect eve^", "every.", "glassraft 1\nexpect every.^"},
		{"glassraft 1\nhea^", "heal", "glassraft 1\nheal ^"},
	} {
		b, want := typed(row.text), typed(row.want)
		require.True(t, b.Complete(row.word), row.text)
		want.CaretTarget = slices.Index([]rune(row.want), '^')
		require.Equal(t, want, b)
	}
}

func TestThePreviewIsTheLastTextAtOrBeforeTheCaret(t *testing.T) {
	t.Parallel()
	lines := []string{"glassraft 1", "figure 16-bottom", "say One.", "figure 16-bottom", "ask Two?", "  + yes", "  - no", "say Three.", "heal"}
	figure := web.Figure("16-bottom")
	one, three := editor.Preview{Paragraphs: []string{"One."}, Figure: figure}, editor.Preview{Paragraphs: []string{"Three."}}
	two := editor.Preview{Question: "Two?", Choices: []script.Choice{{Text: "yes", Right: true}, {Text: "no"}}, Figure: figure}
	for i, want := range []editor.Preview{one, one, one, one, two, two, two, three, three} {
		b := typed(strings.Join(lines[:i+1], "\n") + "^\n" + strings.Join(lines[i+1:], "\n"))
		require.Equal(t, want, b.Preview, lines[i])
		require.Equal(t, i+1, b.Line())
	}

	b := editor.OpenAtEnd("glassraft 1\nsay Three.")
	b.Type("glassraft 1\nnonsense", 0)
	require.Equal(t, three, b.Preview, "it stays while the script is invalid")
	require.Equal(t, 2, b.Lines())
	b.Type("glassraft 1\n", 0)
	require.Zero(t, b.Preview)
	require.Zero(t, b.ErrorLine)
	require.Empty(t, b.Error)
}

func TestLongTextsAreNotCheckedOrNotOpened(t *testing.T) {
	t.Parallel()
	for length, wantLine := range map[int]int{99_999: 2, 100_000: 0, 1 << 20: 0} {
		const start = "glassraft 1\nnonsense\n#"
		b, err := editor.Open(start + strings.Repeat("a", length-len(start)))
		require.NoError(t, err)
		require.Equal(t, wantLine, b.ErrorLine, length)
	}
	page := apptest.New(t)
	m := editor.New(page.Session, page.Panels, page.Window)
	require.ErrorContains(t, m.Edit(strings.Repeat("a", 1<<20+1)), "script of 1048577 bytes (legal here: up to 1048576)")
	require.Equal(t, panels.TabStory, page.Panels.Tab)
}
