package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestParagraphsBeginOnlyAfterASentence(t *testing.T) {
	t.Parallel()
	say := script.Say{Text: "One is\nwrapped,\ntwice.\nTwo:\nThree?\nFour!\nFive"}
	require.Equal(t, []string{"One is wrapped, twice.", "Two:", "Three?", "Four!", "Five"}, say.Paragraphs())
	require.Equal(t, []string{"一。", "二， 三？", "四"}, script.Say{Text: "一。\n二，\n三？\n四"}.Paragraphs())
}

func TestActionsPrintAllTheirArguments(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"process-append-thread 1 3", "process-apply-thread 1 3", "hostility rough for=2000ms seed=7 compact-after=12", "hostility lossy keep-links=false"} {
		a, err := script.ParseCommand(text)
		require.NoError(t, err)
		require.Equal(t, text, a.String())
	}
}
