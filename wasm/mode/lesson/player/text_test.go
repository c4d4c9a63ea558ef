package player_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/mode/lesson/player"
)

const outputs = `glassraft 1
log-level none
add-nodes 1 voters=(1)
# A comment.
crash 1

----
a

crash 1
log-level none
----

# The end.
`

func TestOutputsAreComparedWithThoseOfTheScript(t *testing.T) {
	t.Parallel()
	p := open(t, outputs, 0)
	output, shown := p.Output(2)
	require.True(t, shown)
	require.Equal(t, player.Output{Stated: true, Lines: []string{"a"}}, output)
	require.Equal(t, player.Part{First: 4, Before: []string{"# A comment."}, Lines: []string{"crash 1"}, Expected: new("a\n")}, p.Parts()[2])

	goTo(t, p, p.Len())
	var shownAt []int
	for i := range p.Len() {
		if _, shown := p.Output(i); shown {
			shownAt = append(shownAt, i)
		}
	}
	require.Equal(t, []int{2, 3, 4}, shownAt)
	output, _ = p.Output(2)
	require.Equal(t, []player.DiffLine{{Mark: '-', Text: "a"}}, output.Diff)
	output, _ = p.Output(3)
	require.Contains(t, output.Error, "down")
	require.Empty(t, output.Diff)
	require.Equal(t, []int{5, 10}, p.DifferingLines())
	same, stated := p.CountMatches()
	require.Equal(t, []int{1, 2}, []int{same, stated})
}

func TestScrollingLastsUntilThePlayerMoves(t *testing.T) {
	t.Parallel()
	p := open(t, outputs, 0)
	require.Equal(t, 1, p.ScrollLine())
	goTo(t, p, p.Len())
	for _, line := range []int{0, 4, 14} {
		version := p.Version()
		p.ScrollTo(line)
		require.NotEqual(t, version, p.Version())
		require.True(t, p.Scrolled())
	}
	goTo(t, p, p.CursorAfterLine(5))
	require.False(t, p.Scrolled())
	require.Equal(t, 5, p.ScrollLine())

	p.ScrollTo(9)
	version := p.Version()
	seek(t, p, 1)
	require.Equal(t, 3, p.ScrollLine())
	require.NotEqual(t, version, p.Version())
}

func TestAPartHasAllLinesOfItsCommand(t *testing.T) {
	t.Parallel()
	p := open(t, "glassraft 1\nsay One\n  and two.\n", 0)
	require.Equal(t, []string{"say One", "  and two."}, p.Parts()[0].Lines)
}
