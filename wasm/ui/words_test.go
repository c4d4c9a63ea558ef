package ui_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/say"
	"glassraft/wasm/ui"
)

func TestWideCharactersTakeMoreRoom(t *testing.T) {
	t.Parallel()
	require.Equal(t, 5, ui.LetterCount("größe"))
	require.Equal(t, 6, ui.LetterCount("任期 2"))
	require.Equal(t, "grö…", ui.Clip("größe", 4))
	require.Equal(t, "等待…", ui.Clip("等待回复", 5))
	require.Equal(t, "等…", ui.Clip("等待回复", 2))
}

// It is not parallel, because the catalogue is global.
func TestTextsAreMeasuredAndSplitAsTheyAreShown(t *testing.T) {
	say.Use(say.Catalogue{"term {term}": "任期 {term}", "read {key}": "读 {key}", "leader": "领导者", "One. Two.": "一。二。"})
	t.Cleanup(func() { say.Use(nil) })
	require.Equal(t, "任期 12 ", ui.Spaced(ui.TermText(12)))
	require.Equal(t, "一。二。", ui.Spaced("One. Two."))
	require.Equal(t, 6, ui.ShownLength("leader"))
	require.Equal(t, "读 leader", ui.RequestText("leader", true))
	first, rest := ui.FirstSentence("One. Two.")
	require.Equal(t, [2]string{"一。", "二。"}, [2]string{first, rest})
}
