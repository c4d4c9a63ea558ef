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

func TestALessonOrChallengeIsPlayedWithItsMark(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"say Hello.", "challenge Win."} {
		f, err := script.ParseAs(script.Meanings18, "glassraft 1\nmeanings 1.7\nadd-nodes 1\n"+command)
		require.NoError(t, err)
		require.Equal(t, script.Meanings17, f.Meanings)
	}
}

func TestAMarkedLessonCanBePlayedOnEtcd(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nmeanings 1.8\nadd-nodes 1\nsay Hello.\n")
	require.NoError(t, err)
	f, err = f.OnEtcd()
	require.NoError(t, err)
	require.Equal(t, script.Meanings18, f.MarkedMeanings())
}

func TestWithMarkSetsTheMarkOfAFileAsPeopleSaveIt(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"glassraft 1\nsay Hello.\n",
		"\ufeffglassraft 1\r\nmeanings 1.6\r\nsay Hello.\r\n",
		"# Week 3\n\n  glassraft\u00a01\n\n# old\n\tmeanings  1.8 \nconfig seed=2\nsay Hello.\n",
		"glassraft 1\nconfig\nmeanings 1.8\nsay Hello.\n",
		"glassraft 1\nsay Two\n  meanings 1.8\n",
	} {
		original, err := script.Parse(text)
		require.NoError(t, err)
		for _, m := range []script.Meanings{script.MeaningsUnknown, script.Meanings17} {
			f, err := script.Parse(script.WithMark(text, m))
			require.NoError(t, err, text)
			require.Equal(t, m, f.MarkedMeanings(), text)
			require.Equal(t, original.Commands[0].Action, f.Commands[0].Action, text)
		}
	}
	const interaction = "add-nodes 1\n"
	require.Equal(t, interaction, script.WithMark(interaction, script.Meanings17))
}

func TestAMisplacedMarkIsAnError(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"meanings 1.7\nadd-nodes 1":              "script:2: meanings: only a lesson, a challenge or a result can have this line",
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
