package lessons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/lessons"
)

func TestNotesListTheCardsThatOnlyAStopShows(t *testing.T) {
	t.Parallel()
	const text = `glassraft 1
add-nodes 3 voters=(1,2,3)
say Nobody leads.
campaign 1
stabilize
say S1 has won.
card 1 election
say S2 has voted, and then appended an entry.
card 2 vote
`
	notes := lessons.Notes(text)
	require.Len(t, notes, 1)
	require.Contains(t, notes[0], "line 9: note: S2 has changed")
	require.Empty(t, lessons.Notes("not a script"))
}
