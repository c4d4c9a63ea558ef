package draw_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/web"
)

// gapsOfArrived returns, for each arrived message, how far its label is from its receiver. Without a label, that is infinite.
func gapsOfArrived(t *testing.T, m *app.Model) (gaps []float64) {
	s := scene.Draw(m)
	labels := labelsOf(t, s)
	for _, g := range s {
		if !strings.HasPrefix(g.Key(), "cause.") {
			continue
		}
		_, receiver, _ := strings.Cut(g.Key(), ">S")
		gap := math.Inf(1)
		for _, a := range labels {
			for _, b := range labels {
				if a.Name == g.Key()+".pill" && b.Name == "node."+receiver {
					gap = min(gap, a.gap(b))
				}
			}
		}
		gaps = append(gaps, gap)
	}
	return gaps
}

var ringSize = stage.Size{Width: 960, Height: 560}

func TestArrivedLabelsTouchTheirReceivers(t *testing.T) {
	t.Parallel()
	labelled, touching := 0, 0
	count := func(m *app.Model) {
		if m.Stage.Plan().HasRows() {
			return
		}
		for _, gap := range gapsOfArrived(t, m) {
			if !math.IsInf(gap, 1) {
				labelled++
			}
			if gap <= 8 {
				touching++
			}
		}
	}
	for _, lesson := range suite.Sample(web.Lessons(), 6) {
		m := scenetest.LessonAt(t, lesson.Name, ringSize)
		for !m.Lessons.Player().Slide().Finished {
			count(m)
			pagetest.Send(t, m, app.Act{ID: action.LessonNext})
		}
	}
	for _, nodes := range []int{3, 5, 7} {
		m := pageAfter(t, ledBy1(nodes)+"link loss=40%\npropose 1 set x 5\n")
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: ringSize})
		for range 40 {
			pagetest.Press(t, m, action.Next)
			count(m)
		}
	}
	t.Logf("%d of %d labels touch their receivers", touching, labelled)
	require.Greater(t, labelled, 50)
	require.GreaterOrEqual(t, 100*touching, 95*labelled)
}

func TestAnArrivedMessageKeepsItsLabelAtACrowdedNode(t *testing.T) {
	t.Parallel()
	m := scenetest.LessonAt(t, "leader-completeness", ringSize)
	arrived := 0
	for !m.Lessons.Player().Slide().Finished {
		if gaps := gapsOfArrived(t, m); gaps != nil {
			require.LessOrEqual(t, slices.Min(gaps), 8.0, "step %d", m.Lessons.Player().Step())
			arrived++
		}
		pagetest.Send(t, m, app.Act{ID: action.LessonNext})
	}
	require.GreaterOrEqual(t, arrived, 3)
}

func TestARefusedAppendSaysWhereItContinues(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, ledBy1(3)+"propose 1 set x 5\nprocess-ready 1\ndeliver-msgs drop=(2,3)\n")
	for i := 0; i < 10 && stopPictureOf(scene.Draw(m)).causes == ""; i++ {
		pagetest.Press(t, m, action.Next)
	}
	require.Contains(t, stopPictureOf(scene.Draw(m)).causes, "after index 3")
}

// watch presses a control whenever the picture rests, and requires that no message moves back towards its sender.
func watch(t *testing.T, m *app.Model, control action.ID) {
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: ringSize})
	m.Appearance.ReducedMotion = false
	var painter scene.Painter
	reached := map[string]float64{}
	for turns := 0; m.Session.Situation() == nil && !m.Lessons.Position().Ended; turns++ {
		require.Less(t, turns, 10_000, "the run never comes to rest")
		if m.Moving() {
			pagetest.Animate(t, m, 50)
		} else {
			pagetest.Send(t, m, app.Act{ID: control})
		}
		elements, places := scenetest.Elements(painter.Draw(m)), m.Stage.Plan().Nodes
		for _, v := range m.Session.Frame.Messages {
			if e, isDrawn := elements["msg."+v.Name]; isDrawn {
				x, y := scenetest.Place(t, e)
				from := places[v.From-1]
				distance := stage.Pixel{X: x, Y: y}.Plus(from, -1).Dot(from.Direction(places[v.To-1]))
				require.Greater(t, distance, reached[v.Name]-2, "%s %s at event %d", v.Type, v.Name, m.Session.Frame.Event)
				reached[v.Name] = distance
			}
		}
	}
	require.NotEmpty(t, reached)
}

func TestNoMessageJumpsBackwards(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{3, 5} {
		for _, line := range []string{"propose 1 set x 5\n", "crash 1\n"} {
			watch(t, pageAfter(t, ledBy1(nodes)+line), action.Play)
			watch(t, pageAfter(t, ledBy1(nodes)+line), action.Next)
		}
	}
	for _, lesson := range []string{"a-write", "first-election"} {
		watch(t, scenetest.LessonAt(t, lesson, ringSize), action.LessonNext)
	}
}
