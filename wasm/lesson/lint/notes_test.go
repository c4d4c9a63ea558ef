package lint_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNotesListTheCardsThatOnlyAStopShows(t *testing.T) {
	t.Parallel()
	const text = `glassraft 1
title Cards
level basic
see Raft paper §5.2
section All of it
add-nodes 3 voters=(1,2,3)
say Nobody leads.
campaign 1
stabilize
say S1 has won.
card 1 election
say S2 has voted, and then appended an entry.
card 2 vote
expect S2.vote = S1
`
	require.Regexp(t, "^line 13: note: S2 has changed.*\n$", findings(t, text))
}
