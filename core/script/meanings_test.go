package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestAResultRecordsItsMeanings(t *testing.T) {
	t.Parallel()
	const result = "glassraft 1\nconfig seed=2\nresult Kim\n  campaign 1\n"
	for _, m := range []script.Meanings{script.MeaningsUnknown, script.Meanings16, script.Meanings17, script.Meanings18, script.MeaningsToday} {
		text := script.WithMark(result, m)
		f, err := script.Parse(text)
		require.NoError(t, err)
		require.Equal(t, m, f.MarkedMeanings())
		require.Equal(t, text, f.String())
	}
}

func TestOnlyAResultCanHaveAMark(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"meanings 1.7\nadd-nodes 1":              "script:2: meanings: only a result can have this line",
		"meanings 9.9\nresult":                   `script:2: meanings: "9.9" is unknown to this release`,
		"meanings\nresult":                       "script:2: meanings: this line must come directly below the first one, and name a release",
		"config seed=2\nmeanings 1.7\nresult":    "script:3: meanings: this line must come directly below",
		"result\nmeanings 1.7":                   "script:3: meanings: this line must come directly below",
		"meanings 1.7\nmeanings 1.6\nresult Kim": "script:3: meanings: this line must come directly below",
	} {
		_, err := script.Parse("glassraft 1\n" + text)
		require.ErrorContains(t, err, want, text)
	}
}
