package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestPlayReadsALessonWithItsValues(t *testing.T) {
	t.Parallel()
	name := written(t, `glassraft 1
title One node
add-nodes 1 voters=(1)
say S1 is in
  term {S1.term}.
campaign 1
ask Is term {S1.term} its first?
  + yes
  - no
    why It began in term 0, not {S1.term}.
`)
	require.Equal(t, "# One node\n\nS1 is in term 0.\n\nIs term 1 its first?\n  + yes\n  - no\n    It began in term 0, not 1.\n", printed(t, "play", "-read", name))
	require.Regexp(t, `term 0\.\n\n    S1 .*candidate`, printed(t, "play", "-read", "-why", name))
	var errs strings.Builder
	wrong := written(t, "glassraft 1\nadd-nodes 1 voters=(1)\n----\nwrong\n")
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", "-read", wrong}, &errs, &errs))
	require.Contains(t, errs.String(), ":2: the output differs")
	explained := printed(t, "play", "-read", "-why", "first-election")
	requireWrapped(t, explained)
	require.NotContains(t, explained, "INFO")
	require.NotContains(t, explained, "{")
}

func TestPlayReadsEachOptionWithItsOwnValues(t *testing.T) {
	t.Parallel()
	name := written(t, `glassraft 1
add-nodes 3 voters=(1,2,3)
say Nobody leads.
try Who asks?
  - S1 | leader = S1
    campaign 1
    stabilize
    why {leader} wins.
  - S2 | leader = S2
    campaign 2
    stabilize
    why {leader} wins.
say Now {leader} leads.
`)
	require.Equal(t, "Nobody leads.\n\nWho asks?\n  - S1\n    S1 wins.\n  - S2\n    S2 wins.\n\nNow none leads.\n", printed(t, "play", "-read", name))
}
