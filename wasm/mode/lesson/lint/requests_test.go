package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/lint"
)

func TestARequestThatTheStoreRejectsGetsANoteAtItsLine(t *testing.T) {
	t.Parallel()
	const head = "glassraft 1\ntitle A write\nlevel basic\nsee Raft paper §5.3\nsection One\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nsay A client writes.\n"
	for command, isRejected := range map[string]bool{
		"propose 1 x=5": true, "propose leader x = 5": true, "propose 1 put x 5": true, "you propose 1 set x=5": true,
		"propose 1 set x 5": false, "propose leader @anna/1 append x 5": false,
	} {
		file, err := script.Parse(head + command + "\nstabilize\n")
		require.NoError(t, err, command)
		var lines []int
		for _, f := range lint.Check(t.Context(), file, lint.QuickStatesMax) {
			require.Equal(t, strings.Contains(f.Text, "is invalid"), !f.IsNote, f)
			if strings.Contains(f.Text, "the state machine rejects") {
				lines = append(lines, f.Line)
			}
		}
		require.Equal(t, map[bool][]int{true: {10}}[isRejected], lines, command)
	}
}
