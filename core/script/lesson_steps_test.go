package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Links lead to steps by name, so names must stay the same when other steps are
// added or removed.
func TestStepsKeepTheirNames(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"say a\nsay b\nask c\n  + d\n  - e\nsay f\n":   {"1", "2", "3", "4"},
		"say a\nstep new\nsay between\nsay b\nsay c\n": {"1", "new", "2", "3"},
		"say a\nstep 3\nsay c\nsay d\n":                {"1", "3", "4"}, // step 2 was removed
		"add-nodes 1\n":                                nil,
	} {
		f, err := script.Parse("glassraft 1\n" + text)
		require.NoError(t, err)
		require.Equal(t, want, f.StepNames(), text)
		require.Empty(t, f.Notes())
	}
}

func TestNamesOfStepsThatNoLinkCanHold(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"two words", "a.b", "größe", "a234567890b234567890c234567890d234567890e"} {
		_, err := script.Parse("glassraft 1\nstep " + name + "\nsay a\n")
		require.Error(t, err, name)
	}
	f, err := script.Parse("glassraft 1\nsay a\nstep 1\nsay b\n")
	require.NoError(t, err)
	require.Equal(t, []script.Note{{Line: 4, Text: `another step is called "1", too: links lead to the first one; give this one its own name with step`}}, f.Notes())
}

func TestStepNamesHaveOneToFortyCharacters(t *testing.T) {
	t.Parallel()
	require.False(t, script.IsStepName(""))
	require.True(t, script.IsStepName("a234567890B234567890-234567890d234567890"))
}
