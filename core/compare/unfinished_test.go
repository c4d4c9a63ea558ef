package compare_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/core/script"
)

func TestARepeatOfAnUnfinishedComparisonIsTheOneThatWasPlayed(t *testing.T) {
	t.Parallel()
	q := compare.Question{Scripts: [2]*script.File{parse(t, busy), parse(t, busy+"disk 1 1%\n")}}
	c, err := compare.Run(q.Scripts[compare.A], q.Scripts[compare.B], compare.Options{Repeats: 1})
	require.NoError(t, err)
	require.Equal(t, c.Script(1, compare.B), q.Unfinished(c.Repeats, 20).Script(1, compare.B))
}
