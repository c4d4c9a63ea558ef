package scene_test

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/scene"
)

// The arrow on a link that is cut in one direction points in the other one, and is
// closer to the end that messages still reach.
func TestArrowOfAHalfCutLink(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		line       string
		start, end int // of the direction that works
	}{{"cut 1 2", 2, 1}, {"cut 2 1", 1, 2}} {
		m := page(t, 3)
		require.NoError(t, m.Do(row.line))
		s := elements(scene.Draw(m))
		arrow, there := s["link.1.2.arrow"]
		require.True(t, there)
		move, turn, _ := strings.Cut(attr(arrow, "transform"), " ")
		arrow.Attrs = []scene.Attr{{Name: "transform", Value: move}}
		x, y := place(t, arrow)
		start, end := ground(t, s, 1), ground(t, s, 2)
		if row.start == 2 {
			start, end = end, start
		}
		require.Less(t, math.Hypot(x-end.x, y-end.y), math.Hypot(x-start.x, y-start.y), row.line)
		angle := number(t, strings.TrimSuffix(strings.TrimPrefix(turn, "rotate("), ")")) * math.Pi / 180
		require.Positive(t, math.Cos(angle)*(end.x-start.x)+math.Sin(angle)*(end.y-start.y), row.line)
	}
}

// A link on which only the latency has changed shows that latency and looks like the
// others. A link that loses or reorders messages looks damaged.
func TestALinkThatIsOnlyQuickIsNotDamaged(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Do("link 1 3 latency-min-us=5000 latency-max-us=5000"))
	s := elements(scene.Draw(m))
	require.Equal(t, "link paced", attr(s["link.1.3"], "class"))
	require.Equal(t, "5 ms", s["link.1.3.there"].Text)
	require.NotContains(t, s, "link.1.3.back")
	require.Contains(t, s["link.1.3.title"].Text, "S1 to S3: takes 5 ms; back: as usual")
	require.Equal(t, "link", attr(s["link.1.2"], "class"))

	for _, row := range []struct{ line, class string }{
		{"link 1 3 loss=10%", "link lossy"},
		{"link 3 1 latency-min-us=9000 latency-max-us=9000", "link paced"},
		{"link 3 1 reorder=10%", "link lossy"},
		{"cut 1 3", "link half"},
	} {
		m = page(t, 3)
		require.NoError(t, m.Do("link 1 3 latency-min-us=5000 latency-max-us=5000"))
		require.NoError(t, m.Do(row.line))
		require.Equal(t, row.class, attr(elements(scene.Draw(m))["link.1.3"], "class"), row.line)
	}
}
