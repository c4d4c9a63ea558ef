package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestCards(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]script.Card{
		"card none":     {},
		"card 2":        {Node: 2},
		"card S3 vote":  {Node: 3, Kind: "vote"},
		"card 1 quorum": {Node: 1, Kind: "quorum"},
	} {
		f, err := script.Parse("glassraft 1\nsay A.\ncard 1\nsay B.\nexpect safe\nsee a book\n" + line + "\n")
		require.NoError(t, err)
		require.Equal(t, want, f.Commands[5].Action)
		back, err := script.ParseCommand(want.String())
		require.NoError(t, err)
		require.Equal(t, want, back)
	}
}

func TestIllegalCards(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"card 1":                 "script:2: card: must be directly below a text or a question",
		"say A.\nheal\ncard 1":   "script:4: card: must be directly below a text or a question",
		"say A.\ncard 1\ncard 2": "script:4: card: given twice for one text",
		"say A.\ncard":           "card: node is missing",
		"say A.\ncard 0":         "card: a card names its node",
		"say A.\ncard leader":    "card: a card names its node",
		"say A.\ncard 1 poll":    `card: kind "poll" (legal: term, vote,`,
		"say A.\ncard none vote": `card: unexpected "vote"`,
	} {
		_, err := script.Parse("glassraft 1\n" + lines + "\n")
		require.ErrorContains(t, err, want, lines)
	}
}
