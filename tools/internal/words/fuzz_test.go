package words_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/words"
)

// FuzzTranslation checks that a translation is complete or refused, whatever a translator sends.
func FuzzTranslation(f *testing.F) {
	const original = "# The page\nCampaign\n{1} of {2} votes\n"
	f.Add(original, "Campaign\n= Kandidieren\n\n{1} of {2} votes\n= {2} Stimmen, davon {1}\n")
	f.Add(original, "\ufeffCampaign\r\n=Kandidieren\r\n{1} of {2} votes\r\n= {1}\r\n")
	f.Fuzz(func(t *testing.T, original, text string) {
		pieces := words.ParseOriginal(original)
		said, err := words.ParseTranslation(pieces, text)
		if err != nil {
			return
		}
		for _, piece := range pieces {
			require.NotEmpty(t, said[piece])
		}
	})
}
