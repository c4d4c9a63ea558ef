package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Subjects in braces must be replaced with their values; other text in braces
// stays.
func TestTextsTakeTheirValuesFromTheRun(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 5\nstabilize\ncampaign 2\n"
	for text, want := range map[string]string{
		"S1 leads term {S1.term}.":                           "S1 leads term 1.",
		"{leader} leads, and {leader.value(x)} is x":         "S1 leads, and 5 is x",
		"the logs are {S2.log}, { S2.commit } is committed":  "the logs are [1 1], 2 is committed",
		"x is {every.value(x)} everywhere, not {every.vote}": "x is 5 everywhere, not {every.vote}",
		"{} {x} {any.term} {S1.term = 1} {S1.term":           "{} {x} {any.term} {S1.term = 1} {S1.term",
	} {
		for _, verb := range []string{"say ", "ask "} {
			f, err := script.Parse(led + verb + text + "\n  + yes\n  - no\n")
			require.NoError(t, err)
			require.Equal(t, want, said(t, f)[:len(want)], verb+text)
		}
	}
}

// Texts written for earlier releases may contain such braces, so a missing
// value must not be an error.
func TestValuesThatTheRunHasNotStayText(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nadd-nodes 1 voters=(1)\ncrash 1\nsay S1 follows {S1.leader}, {leader.term}.\n")
	require.NoError(t, err)
	require.Equal(t, "S1 follows {S1.leader}, {leader.term}.", said(t, f))
}

// said returns what the last command of a script says.
func said(t *testing.T, f *script.File) string {
	t.Helper()
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	text := ""
	for o, more := r.Step(); more; o, more = r.Step() {
		require.NoError(t, o.Err)
		text = o.Said
	}
	return text
}

func TestNamedListsOnlyPlaceholders(t *testing.T) {
	t.Parallel()
	require.Equal(t, []string{"S1.term", "leader"}, script.Named("{S1.term} {no such thing} {leader} {S2.term"))
}

func TestTextsShowValuesWithoutQuotes(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose 1 set x a:b\nstabilize\nsay {S1.value(x)} and {S1.value(y)}\n")
	require.NoError(t, err)
	require.Equal(t, "a:b and none", said(t, f))
}
