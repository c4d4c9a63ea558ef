package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Some mistakes of word processors and people leave a valid script that does something else.
func TestNotesAboutWhatIsProbablyMeant(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, text string
		want       []script.Note
	}{
		{"quotes that are a part of the request", "glassraft 1\npropose 1 set x “5 apples”\n", []script.Note{{Line: 2, Text: `“ (U+201C) is a part of the request (a quote is a plain ")`}}},
		{"quotes in a request to the leader", "glassraft 1\npropose leader set x “5 apples”\n", []script.Note{{Line: 2, Text: `“ (U+201C) is a part of the request (a quote is a plain ")`}}},
		{"quotes in quotes", "glassraft 1\npropose 1 set x \"“5” apples\"\n", nil},
		{"no first line", "add-nodes 3 voters=(1,2,3) index=2\nrun for 1s\n", []script.Note{{Line: 1, Text: script.WithoutVersion}}},
		{"a script of theirs with a command of ours", "add-nodes 1 voters=(1) index=2\n----\nok\n\nrun for 1s\n", nil},
		{"a script of theirs", "add-nodes 1 voters=(1) index=2\npropose 1 “x”\n", nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse(row.text)
			require.NoError(t, err)
			require.Equal(t, row.want, file.Notes())
		})
	}
}

func TestAScriptStatesSomethingWithAnOutputOrACondition(t *testing.T) {
	t.Parallel()
	for last, want := range map[string]bool{
		"campaign 1": false, "run for 1s": false,
		"campaign 1\n----\nok": true, "expect leader = S1": true, "run until leader = S1": true,
	} {
		file, err := script.Parse("glassraft 1\nadd-nodes 1 voters=(1)\n" + last + "\n")
		require.NoError(t, err)
		require.Equal(t, want, file.States(), last)
	}
}
