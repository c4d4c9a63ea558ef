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

func TestARuleWithoutEffectFailsWhereverItIsWritten(t *testing.T) {
	t.Parallel()
	const lease, rule, add = " checkquorum=true read-only=lease-based", " without=read-majority", "\nadd-nodes 3 voters=(1,2,3)"
	for text, want := range map[string][]int{
		"config" + lease + rule + add:                       {2},
		"config" + add + lease + rule:                       {3},
		"config" + rule + add + lease:                       {3},
		"config" + rule + "\nwith" + lease + add:            {4},
		"config" + lease + add + "\nadd-nodes 1" + rule:     {4},
		"config" + rule + add + "\nadd-nodes 1" + lease:     nil,
		"config" + lease + add + rule + " read-only=safe\n": nil,
	} {
		file, err := script.Parse("glassraft 1\n" + text + "\n")
		require.NoError(t, err)
		var lines []int
		for _, note := range file.Notes() {
			require.True(t, note.Fails)
			require.Contains(t, note.Text, "without=read-majority changes nothing")
			lines = append(lines, note.Line)
		}
		require.Equal(t, want, lines, text)
	}
}

func TestWhatRelease18StoredGetsNoNewFailures(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nadd-nodes 3 voters=(1,2,3) checkquorum=true read-only=lease-based without=read-majority\n" +
		"expect term >= 0 or $follower.up\nsay Choose.\ntry Who?\n  - S1 | term >= 0\n    crash 1\n  - S2\n    crash 2\n"
	today, err := script.Parse(text)
	require.NoError(t, err)
	require.Len(t, today.Notes(), 3)
	old, err := script.ParseAs(script.Meanings18, text)
	require.NoError(t, err)
	require.Empty(t, old.Notes())

	r, err := script.NewRunner(today)
	require.NoError(t, err)
	r.Run()
	saved, err := script.FileOf(r.History().Config(), r.History().Events())
	require.NoError(t, err)
	require.Empty(t, saved.Notes())
}
