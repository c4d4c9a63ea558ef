package script

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheExamplesInAdviceAreValidCommands(t *testing.T) {
	t.Parallel()
	between := regexp.MustCompile(` \([a-z ]+\)( or | and then )?`) // a remark, and the word before the next example
	for word, advice := range suggestedCommands {
		for _, example := range between.Split(advice, -1) {
			if example != "" {
				_, err := ParseCommand(example)
				require.NoError(t, err, word)
			}
		}
		_, err := ParseCommand(word + " =")
		require.ErrorContains(t, err, "write it like this: "+advice, word)
	}
}
