package scene_test

import (
	"fmt"
	"math"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/scene"
)

// No node covers the words of another, on any stage.
func TestWordsBelowANodeCanBeRead(t *testing.T) {
	t.Parallel()
	shown := map[string]int{}
	for _, size := range append(sizes, stage.Size{Width: 374, Height: 364}, stage.Size{Width: 700, Height: 430}) {
		for n := 2; n <= 9; n++ {
			m := sized(t, n, size)
			voted(t, m)
			s := elements(scene.Draw(m))
			for id := 1; id <= n; id++ {
				for _, line := range []string{"note", "detail"} {
					words, there := s[fmt.Sprintf("node.%d.%s", id, line)]
					if !there {
						continue
					}
					shown[words.Text[:4]]++
					at := ground(t, s, core.NodeID(id))
					below := number(t, attr(words, "y"))
					for other := 1; other <= n; other++ {
						if other == id {
							continue
						}
						o := ground(t, s, core.NodeID(other))
						dx := max(math.Abs(o.x-at.x)-3*float64(utf8.RuneCountInString(words.Text)), 0)
						for _, y := range []float64{below, below - 8} { // the baseline of the letters, and their tops
							require.Greater(t, math.Hypot(dx, o.y-at.y-y), o.r, "%v, %d nodes: S%d lies on “%s” of S%d", size, n, other, words.Text, id)
						}
					}
				}
			}
		}
	}
	require.Positive(t, shown["comm"])
	require.Positive(t, shown["vote"])
}

// voted lets every node vote for S1, which does not know it yet.
func voted(t *testing.T, m *app.Model) {
	t.Helper()
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("process-ready 1"))
	for id := 2; id <= len(m.Session.Frame.Nodes); id++ {
		require.NoError(t, m.Do(fmt.Sprintf("deliver-msgs %d", id)))
		require.NoError(t, m.Do(fmt.Sprintf("process-ready %d", id)))
	}
}

// A label is on the side of the link on which its message travels, so that the labels of the
// two directions never collide.
func TestLabelsStandBesideTheWay(t *testing.T) {
	t.Parallel()
	sides := map[string]int{}
	for _, places := range [][2]stage.Place{{{X: 0.2, Y: 0.5}, {X: 0.8, Y: 0.5}}, {{X: 0.5, Y: 0.2}, {X: 0.5, Y: 0.8}}} {
		for _, from := range []core.NodeID{1, 2} {
			m := page(t, 2)
			for i, p := range places {
				require.NoError(t, m.Update(app.MoveNode{Node: core.NodeID(i + 1), To: p}))
			}
			require.NoError(t, m.Do(fmt.Sprintf("campaign %d", from)))
			require.NoError(t, m.Do(fmt.Sprintf("process-ready %d", from)))
			until(t, m, hasMessages(1))
			v := m.Session.Frame.Messages[0]
			s := elements(scene.Draw(m))
			label, there := s["msg."+v.Name+".label"]
			require.True(t, there)
			x, y := number(t, attr(label, "x")), number(t, attr(label, "y"))
			a, b := ground(t, s, v.From), ground(t, s, v.To)
			// This is the right-hand side when travelling from a to b, because y grows downwards.
			across := -x*(b.y-a.y) + y*(b.x-a.x)
			require.Positive(t, across, "from S%d at %v, the label stands at %v, %v", from, places, x, y)
			sides[attr(label, "text-anchor")]++
		}
	}
	require.Equal(t, map[string]int{"start": 2, "end": 2}, sides, "each side must be used twice")
}

// If a link runs along the edge of the stage, its labels are on the inner side.
func TestLabelsStayOnTheStage(t *testing.T) {
	t.Parallel()
	for _, x := range []float64{0, 1} {
		for _, from := range []core.NodeID{1, 2} {
			m := page(t, 2)
			require.NoError(t, m.Update(app.MoveNode{Node: 1, To: stage.Place{X: x, Y: 0.1}}))
			require.NoError(t, m.Update(app.MoveNode{Node: 2, To: stage.Place{X: x, Y: 0.9}}))
			require.NoError(t, m.Do(fmt.Sprintf("campaign %d", from)))
			require.NoError(t, m.Do(fmt.Sprintf("process-ready %d", from)))
			until(t, m, hasMessages(1))
			s := elements(scene.Draw(m))
			v := m.Session.Frame.Messages[0]
			label := s["msg."+v.Name+".label"]
			at, _ := place(t, s["msg."+v.Name])
			wide := 6 * float64(utf8.RuneCountInString(v.Label))
			start := at + number(t, attr(label, "x"))
			if attr(label, "text-anchor") == "end" {
				start -= wide
			}
			require.GreaterOrEqual(t, start, 0.0)
			require.LessOrEqual(t, start+wide, m.Stage.Size().Width)
		}
	}
}
