package draw_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

func hasArrowInFlight(s vdom.Scene) bool { return len(scenetest.Drawn(s, "arrows.")) > 0 }

func TestALessonOmitsRoutineMessagesUnlessTheyMatter(t *testing.T) {
	t.Parallel()
	const (
		committed = "propose 1 set x 5\nprocess-ready 1\nstabilize 2 3\nstabilize 1\n"
		answered  = "stabilize 2 3\n"
	)
	for name, c := range map[string]struct{ lines, words string }{
		"heartbeats":          {heartbeatsOf1, "heartbeats"},
		"heartbeat responses": {heartbeatsOf1 + answered, "heartbeat responses"},
		"the commit index":    {committed, "append requests"},
		"its answers":         {committed + answered, "acknowledgements"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, size := range []stage.Size{ringSize, phoneSize} {
				open := func(text string) *app.Model {
					m := pagetest.Opened(t, ledBy1(3)+c.lines+"say "+text+"\ncard none\nshow none\n")
					pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
					return m
				}
				m := open("S1 has a log, and a client.")
				require.Len(t, m.Session.Frame.Messages, 2)
				require.Empty(t, stopPictureOf(scene.Draw(m)).sent)
				require.False(t, hasArrowInFlight(scene.Draw(m)))
				require.Empty(t, scenetest.Drawn(scene.Draw(m), "msg."), "not even dots")

				pagetest.Send(t, m, app.Act{ID: action.SelectMessage, Arg: m.Session.Frame.Messages[0].Name})
				for _, s := range []vdom.Scene{scene.Draw(m), scene.Draw(open("S1 has a log, and a client. Look at the " + c.words + "."))} {
					require.NotEmpty(t, stopPictureOf(s).sent)
					require.True(t, hasArrowInFlight(s))
				}
			}
		})
	}
}

func TestAQuestionKeepsTheHeartbeatThatItAsksAbout(t *testing.T) {
	t.Parallel()
	s := scene.Draw(scenetest.LessonAt(t, "log-repair.commit-too-early", ringSize))
	require.Equal(t, "heartbeat", stopPictureOf(s).sent)
	for _, question := range []string{"Will S1's heartbeats arrive?", "Will the heartbeats arrive?"} {
		m := pagetest.Opened(t, ledBy1(3)+heartbeatsOf1+"ask "+question+"\n  + yes\n  - no\nstabilize\n")
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: ringSize})
		require.Equal(t, "heartbeat, heartbeat", stopPictureOf(scene.Draw(m)).sent, question)
	}
}

func TestAQuestionLabelsOnlyTheRoutineMessagesThatItNames(t *testing.T) {
	t.Parallel()
	for _, size := range []stage.Size{ringSize, phoneSize} {
		labels := func(link string) string { return stopPictureOf(scene.Draw(scenetest.LessonAt(t, link, size))).sent }
		require.Contains(t, labels("responses-out-of-order.5"), "heartbeat")
		require.NotContains(t, labels("late-append.5"), "commit", "that request goes to S3")
	}
	s := scene.Draw(scenetest.LessonAt(t, "quiz.a-hanging-disk", ringSize))
	require.Equal(t, 1, strings.Count(stopPictureOf(s).sent, "heartbeat"), "only the one to S3")
}

func TestALabelledHeartbeatResponseDoesNotSeemToHaveArrived(t *testing.T) {
	t.Parallel()
	m := scenetest.LessonAt(t, "log-repair.heartbeats", ringSize)
	s, nodes := scene.Draw(m), m.Stage.Plan().Nodes
	require.Equal(t, "still here", stopPictureOf(s).sent)
	x, y := scenetest.Place(t, scenetest.WithAttr(s, "data-form", "pill")[0])
	require.Greater(t, nodes[0].Distance(stage.Pixel{X: x, Y: y}), 0.29*nodes[0].Distance(nodes[2]), "responses start at 30% of their way")
	require.True(t, hasArrowInFlight(s))
	isFaint := func(e vdom.Element) bool { return strings.Contains(scenetest.Attr(e, "class"), "faint") }
	require.False(t, slices.ContainsFunc(scenetest.Drawn(s, "arrows."), isFaint))
}

func TestTheLessonOnSlowWritesLabelsAtMostFiveMessages(t *testing.T) {
	t.Parallel()
	for _, size := range []stage.Size{ringSize, phoneSize} {
		for step := 1; step <= 12; step++ {
			p := stopPictureOf(scene.Draw(scenetest.LessonAt(t, "write-latency."+strconv.Itoa(step), size)))
			labels := strings.FieldsFunc(p.causes+","+p.sent, func(r rune) bool { return r == ',' })
			require.LessOrEqual(t, len(labels), 5, "step %d: %v", step, labels)
			if step == 8 {
				require.Equal(t, []string{"have index 5"}, labels, "the acknowledgement that commits the write")
			}
		}
	}
}

func TestAPresentationOmitsRoutineMessagesAtItsStops(t *testing.T) {
	t.Parallel()
	m := scenetest.LessonAt(t, "write-latency.6", ringSize)
	pagetest.Press(t, m, action.TogglePresenting)
	pagetest.Send(t, m, app.Key{Key: "PageDown"})
	pagetest.Send(t, m, app.Key{Key: "PageDown"}) // The second press skips to the stop.
	require.True(t, m.Lessons.IsAtStop())
	require.NotEmpty(t, m.Session.Frame.Messages)
	s := scene.Draw(m)
	require.False(t, hasArrowInFlight(s))
	require.Contains(t, stopPictureOf(s).causes, "commit", "the stop is about applying")
}

func TestAMoveKeepsTheHeartbeatThatTheReaderDelivers(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, ledBy1(3)+heartbeatsOf1+"say Go ahead.\nyou deliver-msgs 2\nsay Done.\n")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: ringSize})
	require.Equal(t, "heartbeat", stopPictureOf(scene.Draw(m)).sent)
}
