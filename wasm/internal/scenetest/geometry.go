package scenetest

import (
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/vdom"
)

// Number parses a coordinate.
func Number(t require.TestingT, text string) float64 {
	n, err := strconv.ParseFloat(text, 64)
	require.NoError(t, err)
	return n
}

// Place returns an element's position on the stage.
func Place(t require.TestingT, e vdom.Element) (x, y float64) {
	inner, ok := strings.CutPrefix(Attr(e, "transform"), "translate(")
	require.True(t, ok, e.Key)
	inner, _, _ = strings.Cut(inner, ")")
	first, second, ok := strings.Cut(inner, ",")
	require.True(t, ok, e.Key)
	return Number(t, first), Number(t, second)
}

// Rect is a named rectangle on the stage or the timeline.
type Rect struct {
	Name                     string
	Left, Top, Right, Bottom float64
}

// Overlaps reports whether two rectangles overlap.
func (a Rect) Overlaps(b Rect) bool {
	return a.Left < b.Right && b.Left < a.Right && a.Top < b.Bottom && b.Top < a.Bottom
}
