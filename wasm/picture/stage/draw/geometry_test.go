package draw_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// sizes are stage sizes from a small phone to a wide screen.
var sizes = []stage.Size{
	{Width: 250, Height: 200}, {Width: 320, Height: 250}, {Width: 360, Height: 640}, {Width: 640, Height: 500},
	{Width: 820, Height: 420}, {Width: 1024, Height: 768}, {Width: 1600, Height: 900},
}

// sizesToTest returns all sizes or, in the quick suite, only the first and the last.
func sizesToTest() []stage.Size {
	if !suite.IsFull() {
		return []stage.Size{sizes[0], sizes[len(sizes)-1]}
	}
	return sizes
}

// ringAlone is free play without a table, so that the ring never unrolls.
type ringAlone struct{ session.FreePlay }

func (*ringAlone) TableScope() table.Scope { return table.Scope{} }

// sized returns a page whose stage has the given size, and only a ring.
func sized(t require.TestingT, nodes int, size stage.Size) *app.Model {
	m := pagetest.Page(t, nodes)
	m.Session.SetMode(&ringAlone{})
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: size}))
	return m
}

type circle struct{ x, y, r float64 }

func (c circle) apart(o circle) float64 { return math.Hypot(c.x-o.x, c.y-o.y) - c.r - o.r }

// ground returns the circle that a node covers together with the ring that marks it as selected.
func ground(t require.TestingT, s map[string]vdom.Element, id core.NodeID) circle {
	g, ok := s[fmt.Sprintf("node.%d", id)]
	require.True(t, ok)
	x, y := scenetest.Place(t, g)
	return circle{x, y, scenetest.Number(t, scenetest.Attr(s[g.Key+".ground"], "r")) * scaleOf(t, g)}
}

func TestNodesStandApartAndInside(t *testing.T) {
	t.Parallel()
	for _, size := range sizesToTest() {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			t.Parallel()
			for n := 1; n <= core.NodesMax; n++ {
				m := sized(t, n, size)
				s, size := scenetest.Elements(scene.Draw(m)), m.Stage.Plan().Size
				var circles []circle
				for id := 1; id <= n; id++ {
					c := ground(t, s, core.NodeID(id))
					require.GreaterOrEqual(t, min(c.x-c.r, c.y-c.r, size.Width-c.x-c.r, size.Height-c.y-c.r), 0.0, "S%d of %d", id, n)
					for j, o := range circles {
						require.Positive(t, c.apart(o), "S%d and S%d of %d", id, j+1, n)
					}
					circles = append(circles, c)
				}
			}
		})
	}
}

func TestDraggedNodesStayInside(t *testing.T) {
	t.Parallel()
	for _, size := range sizes {
		m := sized(t, 5, size)
		for i, to := range []stage.Point{{X: -1, Y: -1}, {X: 2, Y: -1}, {X: 2, Y: 2}, {X: -1, Y: 2}, {X: 0.5, Y: 0.5}} {
			require.NoError(t, m.Update(app.MoveNode{Node: core.NodeID(i + 1), To: to}))
		}
		require.NoError(t, m.Do("link 4 5 loss=1%"))
		s, size := scenetest.Elements(scene.Draw(m)), m.Stage.Plan().Size
		for id := range core.NodeID(4) {
			c := ground(t, s, id+1)
			require.GreaterOrEqual(t, min(c.x-c.r, c.y-c.r, size.Width-c.x-c.r, size.Height-c.y-c.r), 0.0)
		}
		c := ground(t, s, 5)
		require.InDelta(t, size.Width/2, c.x, 0.1)
		require.InDelta(t, size.Height/2, c.y, 0.1)
		timer := s["timer.5"]
		require.True(t, strings.HasPrefix(scenetest.Attr(timer, "transform"), scenetest.Attr(s["node.5"], "transform")), "the timer must move with its node")
		require.Contains(t, scenetest.Attr(s["link.4.5.line"], "d"), fmt.Sprintf("L%.1f %.1f", c.x, c.y), "the links must move with their node")
	}
}

// atTime returns the page at another moment of the same event.
func atTime(m *app.Model, clock core.Time) *app.Model {
	later := *m
	later.Session.Clock = clock
	return &later
}

func TestMessagesGoFromSenderToReceiver(t *testing.T) {
	t.Parallel()
	for _, size := range sizesToTest() {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			t.Parallel()
			for _, n := range []int{2, 3, 5, 9, 25} {
				m := sized(t, n, size)
				size := m.Stage.Plan().Size
				scenetest.Until(t, m, pagetest.HasMessages(n-1))
				require.NoError(t, m.Do("duplicate "+m.Session.Frame.Messages[0].Name))
				for _, v := range m.Session.Frame.Messages {
					s := scenetest.Elements(scene.Draw(m))
					from, to := ground(t, s, v.From), ground(t, s, v.To)
					at := func(clock core.Time) circle {
						x, y := scenetest.Place(t, scenetest.Elements(scene.Draw(atTime(m, clock)))["msg."+v.Name])
						require.True(t, x >= 5 && y >= 5 && x <= size.Width-5 && y <= size.Height-5, "a message leaves the stage")
						return circle{x, y, 0}
					}
					start, end := at(v.Sent), at(v.Due)
					require.Less(t, start.apart(from), start.apart(to)+from.r, "of %d nodes", n)
					require.Less(t, end.apart(to), end.apart(from)+to.r, "of %d nodes", n)
					if from.apart(to) > 30 && v.ID.Copy == 0 {
						slack := 0.11 * (from.apart(to) + 2*to.r) // A pill may need it on a small stage.
						require.Less(t, start.apart(from), start.apart(to)+slack, "a message starts on its sender's half, of %d nodes", n)
						require.Less(t, end.apart(to), end.apart(from)+slack, "a message ends on its receiver's half, of %d nodes", n)
						require.Positive(t, start.apart(from), "a message covers its sender, of %d nodes", n)
						require.Positive(t, end.apart(to), "a message covers its receiver, of %d nodes", n)
					}
					left := math.Inf(1)
					for clock := v.Sent; clock <= v.Due; clock += (v.Due - v.Sent) / 5 {
						now := at(clock).apart(to)
						require.LessOrEqual(t, now, left+0.2, "a message moves backwards, of %d nodes", n) // Coordinates are rounded.
						left = now
					}
					require.Equal(t, end, at(v.Due+core.Millisecond), "a message must stop at its receiver")
					require.Equal(t, start, at(v.Sent-core.Millisecond))
					if n > 5 {
						break // one of many is enough
					}
				}
			}
		})
	}
}

func TestDirectionsOfALinkKeepApart(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 2)
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("process-ready 1"))
	require.NoError(t, m.Do("campaign 2"))
	require.NoError(t, m.Do("process-ready 2"))
	require.Len(t, m.Session.Frame.Messages, 2)
	s := scene.Draw(atTime(m, m.Session.Frame.Messages[0].Due))
	var x []float64
	for _, v := range m.Session.Frame.Messages {
		e, ok := scenetest.Find(s, "msg."+v.Name)
		require.True(t, ok)
		at, _ := scenetest.Place(t, e)
		x = append(x, at)
	}
	require.NotEqual(t, x[0], x[1], "one node is above the other, so the messages must be on the left and on the right")
	require.InDelta(t, 10, math.Abs(x[0]-x[1]), 0.2)
}

func TestTimerRunsDown(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	n := m.Session.Frame.Nodes[0]
	for tenth := range core.Time(14) { // Beyond the end of the timer, which lasts ten tenths.
		clock := n.Timer.Due - n.Timer.Total + n.Timer.Total*tenth/10
		e, ok := scenetest.Find(scene.Draw(atTime(m, clock)), "timer.1")
		if tenth >= 10 {
			require.False(t, ok, "the time is up")
			continue
		}
		require.True(t, ok)
		require.Equal(t, "1", scenetest.Attr(e, "pathLength"))
		dash, rest, _ := strings.Cut(scenetest.Attr(e, "stroke-dasharray"), " ")
		require.Equal(t, "1", rest)
		require.InDelta(t, 1-float64(tenth)/10, scenetest.Number(t, dash), 0.001)
	}
	e, ok := scenetest.Find(scene.Draw(atTime(m, n.Timer.Due-2*n.Timer.Total)), "timer.1")
	require.True(t, ok)
	require.Equal(t, "1.000 1", scenetest.Attr(e, "stroke-dasharray"), "before the timer starts, its circle is full")
}

func TestOnlyNodesThatWaitForALeaderHaveATimer(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load(scenetest.LedCluster+"crash 2\n"))
	s := scenetest.Elements(scene.Draw(m))
	require.NotContains(t, s, "timer.1")
	require.NotContains(t, s, "timer.2")
	require.Contains(t, s, "timer.3")
	require.NotContains(t, scenetest.Elements(scene.Draw(pagetest.Page(t, 10))), "timer.3", "small nodes have none")
}

func TestZoomIsAPartOfTheStage(t *testing.T) {
	t.Parallel()
	m := sized(t, 3, stage.Size{Width: 800, Height: 400})
	box := func() string { return scenetest.Attr(scenetest.Elements(scene.Draw(m))[ui.RootStage], "viewBox") }
	require.Equal(t, "-103.0 -2.0 800.0 400.0", box())
	require.NoError(t, m.Update(app.ZoomAt{At: stage.Point{X: 0.5, Y: 0.5}, Factor: 2}))
	require.Equal(t, "97.0 98.0 400.0 200.0", box())
	require.NoError(t, m.Update(app.PanStage{By: stage.Point{X: 1, Y: 0.25}}))
	require.Equal(t, "-103.0 48.0 400.0 200.0", box(), "panning must stop at the edge of the stage")
	require.NoError(t, m.Update(app.Act{ID: action.FitStage}))
	require.Equal(t, "-103.0 -2.0 800.0 400.0", box())
}
