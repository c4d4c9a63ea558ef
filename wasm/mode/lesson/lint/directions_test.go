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

func TestADirectionMustNameWhatIsThere(t *testing.T) {
	t.Parallel()
	const (
		head = "glassraft 1\ntitle Pictures\nlevel basic\nsee Raft paper §5.2\nsection All of it\nadd-nodes 3 voters=(1,2,3)\n"
		led  = "campaign 1\nstabilize\n"
	)
	for lines, want := range map[string]string{
		"say Look.\nshow votes":                     "^line 8: no candidate has had another node's vote so far.*\n$",
		"say Look.\nshow copies":                    "^line 8: no two nodes have stored an entry.*\n$",
		"say Look.\nshow progress":                  "^line 8: no leader has a follower here.*\n$",
		"say Look.\ncard 2 vote":                    "^line 8: note: S2 has made no such decision so far.*\n$",
		led + "hide logs\nsay Look.\nshow progress": "^line 11: Match and Next are drawn in the logs.*\n$",
		led + "say Look.\nshow votes":               "^$",
		led + "propose 1 set x 1\nstabilize\nsay Look.\nshow copies progress": "^$",
	} {
		require.Regexp(t, want, findings(t, head+lines+"\nexpect safe\n"), lines)
	}
}
