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
	require.Regexp(t, "^line 13: note: the card won't appear .* of S2 have changed.*\n$", findings(t, text))
}

func TestADirectionMustNameWhatIsThere(t *testing.T) {
	t.Parallel()
	const (
		head = "glassraft 1\ntitle Pictures\nlevel basic\nsee Raft paper §5.2\nsection All of it\nadd-nodes 3 voters=(1,2,3)\n"
		led  = "campaign 1\nstabilize\n"
	)
	for lines, want := range map[string]string{
		"say Look.\nshow votes":                     "^line 8: there are no votes to show.*\n$",
		"say Look.\nshow copies":                    "^line 8: there are no copies to show.*\n$",
		"say Look.\nshow progress":                  "^line 8: there is no progress to show.*\n$",
		"say Look.\ncard 2 vote":                    "^line 8: note: S2 hasn't made such a decision yet.*\n$",
		led + "hide logs\nsay Look.\nshow progress": "^line 11: progress is shown in the logs.*\n$",
		led + "say Look.\nshow votes":               "^$",
		led + "propose 1 set x 1\nstabilize\nsay Look.\nshow copies progress": "^$",
	} {
		require.Regexp(t, want, findings(t, head+lines+"\nexpect safe\n"), lines)
	}
	const option = " | safe\n    campaign 1\n    stabilize\n    why It wins.\n"
	require.Regexp(t, `^line 9: option "Read": S2 hasn't made such a decision.*\n$`,
		findings(t, head+"say Look.\nexpect safe\ntry Which?\n  - Vote"+option+"    card 2 vote\n  - Read"+option+"    card 2 read\nsay Done.\nexpect safe\n"))
}
