package scene_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/scene"
)

// lessonAt returns a page at a step of a lesson, with a stage of the given size.
func lessonAt(t *testing.T, link string, size stage.Size) *app.Model {
	t.Helper()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: scene.RootStage, Size: size}))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + link}))
	return m
}

// rect is a named rectangle on the stage or the timeline.
type rect struct {
	name                     string
	left, top, right, bottom float64
}

func (a rect) over(b rect) bool {
	return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

// rectOf estimates the rectangle that an element's words cover; x and y are the
// position of its parent.
func rectOf(t *testing.T, e scene.Element, x, y float64, letter float64) rect {
	t.Helper()
	wide := letter * float64(utf8.RuneCountInString(strings.TrimSpace(e.Text)))
	if at := attr(e, "x"); at != "" {
		x += number(t, at)
	}
	y += number(t, attr(e, "y"))
	switch attr(e, "text-anchor") {
	case "start":
	case "end":
		x -= wide
	default:
		x -= wide / 2
	}
	return rect{e.Key, x, y - 9, x + wide, y + 2}
}

// The labels of messages cover neither nodes, nor the words next to them, nor the marks
// of cut links, nor one another.
func TestLabelsLieOnNothing(t *testing.T) {
	t.Parallel()
	labels := 0
	for _, link := range []string{"split-vote.3", "figure-8-overwritten.6", "vote-not-on-disk.5", "wiped-and-asked.4", "log-repair.3"} {
		for _, size := range []stage.Size{{Width: 480, Height: 496}, {Width: 424, Height: 306}, {Width: 372, Height: 208}, {Width: 372, Height: 286}} {
			m := lessonAt(t, link, size)
			s := elements(scene.Draw(m))
			var taken, shown []rect
			for key, e := range s {
				switch {
				case strings.HasSuffix(key, ".note") && strings.HasPrefix(key, "node."), strings.HasSuffix(key, ".detail"):
					x, y := place(t, s[e.Parent])
					taken = append(taken, rectOf(t, e, x, y, 5.8))
				case strings.HasSuffix(key, ".cross"):
					x, y := place(t, e)
					taken = append(taken, rect{key, x - 5, y - 5, x + 5, y + 5})
				case attr(e, "class") == "label" && strings.HasPrefix(key, "msg."):
					x, y := place(t, s[e.Parent])
					shown = append(shown, rectOf(t, e, x, y, 5.8))
				}
			}
			for i, label := range shown {
				labels++
				where := fmt.Sprintf("%s at %v", link, size)
				require.True(t, label.left >= 0 && label.right <= size.Width && label.top >= 0 && label.bottom <= size.Height, "%s: %s leaves the stage", where, label.name)
				for _, o := range append(taken, shown[:i]...) {
					require.False(t, label.over(o), "%s: %s lies on %s", where, label.name, o.name)
				}
				for id := range m.Session.Frame.Nodes {
					c := ground(t, s, core.NodeID(id+1))
					near := circle{min(max(c.x, label.left), label.right), min(max(c.y, label.top), label.bottom), 0}
					require.Positive(t, near.apart(c), "%s: %s lies on S%d", where, label.name, id+1)
				}
			}
		}
	}
	require.Greater(t, labels, 12)
}

// moved returns the position of an element's parent, adding up the translations of all
// its ancestors.
func moved(t *testing.T, s map[string]scene.Element, e scene.Element) (x, y float64) {
	t.Helper()
	for around := s[e.Parent]; attr(around, "transform") != ""; around = s[around.Parent] {
		at := strings.TrimSuffix(strings.TrimPrefix(attr(around, "transform"), "translate("), ")")
		dx, dy, _ := strings.Cut(at, ",")
		x, y = x+number(t, dx), y+number(t, dy)
	}
	return x, y
}

// A label is on the side of the link on which its message travels, so that the labels of the
// two directions never collide.
func TestLabelsStandBesideTheWay(t *testing.T) {
	t.Parallel()
	sides := map[string]int{}
	for _, places := range [][2]stage.Point{{{X: 0.2, Y: 0.5}, {X: 0.8, Y: 0.5}}, {{X: 0.5, Y: 0.2}, {X: 0.5, Y: 0.8}}} {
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
			require.NoError(t, m.Update(app.MoveNode{Node: 1, To: stage.Point{X: x, Y: 0.1}}))
			require.NoError(t, m.Update(app.MoveNode{Node: 2, To: stage.Point{X: x, Y: 0.9}}))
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
