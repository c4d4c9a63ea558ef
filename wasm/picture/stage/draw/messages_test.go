package draw_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// shownMessages returns the words of each message that is a pill, and "·" for each dot.
func shownMessages(m *app.Model) string {
	var shown []string
	s := scene.Draw(m)
	for _, e := range s.All() {
		switch scenetest.Attr(e, "data-form") {
		case "pill":
			shown = append(shown, wordsOnPill(s, e.Key))
		case "dot":
			shown = append(shown, "·")
		}
	}
	return strings.Join(shown, ", ")
}

func wordsOnPill(s vdom.Scene, key string) string {
	var words []string
	for _, e := range s.All() {
		if strings.HasPrefix(e.Key, key+".") && e.Tag != "svg:title" {
			words = append(words, strings.Fields(e.Text)...)
		}
	}
	return strings.Join(words, " ")
}

func TestAMessageIsAPillOrADot(t *testing.T) {
	t.Parallel()
	const (
		write    = "propose 1 set x 5\nprocess-ready 1\n"
		answers  = write + "deliver-msgs 2 3\nprocess-ready 2 3\n"
		round    = "process-ready 1\ndeliver-msgs 2\nprocess-ready 2\ndeliver-msgs 1\n"
		catchUp  = "cut 1 2\n" + write + "propose 1 set x 6\nstabilize\nheal\ntick-heartbeat 1\n" + round + round + "process-ready 1\n"
		snapshot = "crash 2\npropose 1 set x 2\nstabilize\nsnapshot 1\ncompact 1 3\nrestart 2\nrun until in-flight(MsgSnap) = 1\n"
	)
	for _, row := range []struct {
		name        string
		nodes       int
		lines, want string
	}{
		{"votes", 5, "campaign 1\nstabilize\ncampaign 2\nprocess-ready 2\n", "vote S2?, vote S2?, vote S2?, vote S2?"},
		{"answers", 3, answers, "have index 3, have index 3"},
		{"many answers keep their words", 5, write + "deliver-msgs 2 3 4 5\nprocess-ready 2 3 4 5\n", "have index 3, have index 3, have index 3, have index 3"},
		{"an empty entry has its index", 2, "campaign 2\nrun until S2.role = leader\nprocess-ready 2\n", "index 3 term 2"},
		{"several entries", 2, catchUp, "index 3–4 term 1 x=5 and 1 more"},
		{"no heartbeats above seven nodes", 8, "tick-heartbeat 1\nprocess-ready 1\n", ""},
		{"heartbeats", 3, "tick-heartbeat 1\nprocess-ready 1\n", "·, ·"},
		{"the older of two that touch", 2, write + "propose 1 set x 6\nprocess-ready 1\nclock 2 50%\n", "·, index 4 term 1 x=6"},
		{"only the current one among several nodes", 6, write, "index 3 term 1 x=5"},
		{"none among many nodes", 10, write, strings.Repeat("·, ", 8) + "·"},
		{"a snapshot between close neighbours", 25, snapshot, "up to index 3 x=2 snapshot term 1"},
	} {
		m := scenetest.AfterScript(t, ledBy1(row.nodes)+row.lines, app.Act{ID: action.SetStepping, Arg: "events"})
		if row.nodes < stage.ManyNodes { // The ring becomes wide.
			require.NoError(t, m.Update(app.Resize{Root: "stage", Size: stage.Size{Width: 1200, Height: 500}}))
		}
		got := shownMessages(m)
		if !strings.Contains(row.want, ",") {
			got = strings.Trim(got, "·, ")
		}
		require.Equal(t, row.want, got, row.name)
	}
}

func TestInALessonOnlyTheMessagesOfTheTextHaveWords(t *testing.T) {
	t.Parallel()
	const run = "glassraft 1\nadd-nodes 4 voters=(1,2,3,4)\ncampaign 1\ncampaign 2\nprocess-ready 1 2\n"
	for text, want := range map[string]string{
		"Nothing is decided yet.": "",
		"S1 is a candidate.":      "vote S1?",
	} {
		m := pagetest.Opened(t, run+"say "+text+"\ncard none\n")
		require.Len(t, m.Session.Frame.Messages, 6)
		require.Contains(t, shownMessages(m), want, text)
		require.Equal(t, want != "", strings.Contains(shownMessages(m), "vote"), text)
	}
}

func TestAnAppendRequestNamesTheEntryBeforeIfTheTextDoes(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"The append request names index 2.": "index 3 term 1 x=5 after index 2, term 1",
		"The append request has index 3.":   "index 3 term 1 x=5",
	} {
		m := pagetest.Opened(t, ledBy1(2)+"propose 1 set x 5\nprocess-ready 1\nsay "+text+"\ncard none\n")
		require.Equal(t, want, shownMessages(m), text)
	}
}

func TestInRowsAResponseStandsBesideItsSender(t *testing.T) {
	t.Parallel()
	const lines = "propose 1 set x 5\nprocess-ready 1\ndeliver-msgs 2 drop=(3)\nprocess-ready 2\n" +
		"say S2 acknowledges the entry, and will apply it to its state machine.\ncard none\n"
	m := pagetest.Opened(t, ledBy1(3)+lines)
	pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: 390, Height: 330}})
	s, plan := scenetest.Elements(scene.Draw(m)), m.Stage.Plan()
	require.True(t, plan.HasRows())
	key := "msg." + m.Session.Frame.Messages[0].Name
	_, y := scenetest.Place(t, s[key])
	require.Equal(t, "pill", scenetest.Attr(s[key], "data-form"))
	require.InDelta(t, plan.Nodes[1].Y, y, 1)
}

func TestASelectedMessageShowsItsWords(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(10)+"tick-heartbeat 1\nprocess-ready 1\n", app.Act{ID: action.SelectMessage})
	require.Equal(t, "heartbeat", strings.Trim(shownMessages(m), "·, "))
}

func TestArrowsExistOnlyWhileMessagesFly(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]bool{ledBy1(3): false, ledBy1(9) + "campaign 2\nprocess-ready 2\n": true, ledBy1(10) + "campaign 2\nprocess-ready 2\n": false} {
		_, ok := scenetest.Find(scene.Draw(scenetest.AfterScript(t, script)), "arrows")
		require.Equal(t, want, ok, script)
	}
}

func TestALostMessageLeavesACross(t *testing.T) {
	t.Parallel()
	for line, isBeforeWall := range map[string]bool{"partition 1 | 2": true, "cut 1 2": true, "crash 2": false} {
		m := scenetest.AfterScript(t, ledBy1(2)+line+"\npropose 1 set x 5\nprocess-ready 1\n")
		v := m.Session.Frame.Messages[0]
		last, _ := scenetest.Find(scene.Draw(atTime(m, v.Due)), "msg."+v.Name)
		require.NoError(t, m.Do("deliver "+v.Name))
		s := scenetest.Elements(scene.Draw(m))
		require.Equal(t, "lost", scenetest.Attr(s["lost."+v.Name], "class"), line)
		middle := (ground(t, s, 1).y + ground(t, s, 2).y) / 2
		for _, e := range []vdom.Element{last, s["lost."+v.Name]} {
			_, y := scenetest.Place(t, e)
			require.Equal(t, isBeforeWall, y < middle-stage.WallWidth/2, "%s: %s", line, e.Key)
		}

		require.NoError(t, m.Do("clock 1 50%"))
		require.Equal(t, "lost fading", scenetest.Attr(scenetest.Elements(scene.Draw(m))["lost."+v.Name], "class"), line)
		require.NoError(t, m.Seek(m.Session.Frame.Event-2))
		require.NotContains(t, scenetest.Elements(scene.Draw(m)), "lost."+v.Name, line)
	}
}

func TestAPillPutsAMembershipChangeIntoWords(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+"propose-conf-change 1 r3\nprocess-ready 1\n")
	pill, text := scenetest.RequireTestID(t, m, "message")
	require.Contains(t, scenetest.Attr(pill, "aria-label"), "remove S3")
	require.NotContains(t, scenetest.Attr(pill, "aria-label"), "r3")
	require.Contains(t, text, "remove S3")
}

func TestASnapshotInFlightKeepsItsValues(t *testing.T) {
	t.Parallel()
	const lines = "partition 3\npropose 1 set x 2\nstabilize\nsnapshot 1\ncompact 1 3\nheal\nsend-snapshot 1 3\n" +
		"propose 1 set x 3\nstabilize 1 2\nsnapshot 1\n"
	m := scenetest.AfterScript(t, ledBy1(3)+lines)
	require.EqualValues(t, 4, m.Session.Frame.Nodes[0].Log.Snapshot.ID.Index)
	i := slices.IndexFunc(m.Session.Frame.Messages, func(v view.Message) bool { return v.Snapshot })
	require.Equal(t, []view.Pair{{Key: "x", Value: "2"}}, m.Table.InMessage(&m.Session.Frame.Messages[i]).Values)
}

func TestASnapshotInFlightShowsItsSessions(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(3)+"partition 3\npropose 1 @mia/1 set x 2\nstabilize\nsnapshot 1\ncompact 1 3\nheal\ntick-heartbeat 1\nrun until in-flight(MsgSnap) > 0\n")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 1400, Height: 800}})
	require.Contains(t, shownMessages(m), "session: mia #1")
}

func TestAnEmptyAppendRequestThatCannotCommitIsAQuestion(t *testing.T) {
	t.Parallel()
	var l draw.Layout
	require.Equal(t, "have index 2?", l.Labels(&view.Message{Type: "MsgApp", Index: 2, Commit: 5})[0])
	require.Equal(t, "commit index 5", l.Labels(&view.Message{Type: "MsgApp", Index: 5, Commit: 5})[0])
}

func TestACrowdSharesOneGroupOnlyWhileTheRunPlays(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(9)+strings.Repeat("propose 1 set x 1\nprocess-ready 1\n", 6))
	messages := func() int { return len(scenetest.WithAttr(scene.Draw(m), "data-testid", "message")) }
	require.Equal(t, 48, messages())

	pagetest.Click(t, m, action.SelectMessage, m.Session.Frame.Messages[0].Name)
	pagetest.Press(t, m, action.Play)
	require.Equal(t, 1, messages(), "the selected one")
	dots := scenetest.Drawn(scene.Draw(m), "crowd.")
	require.Len(t, dots, 1)
	require.GreaterOrEqual(t, strings.Count(scenetest.Attr(dots[0], "d"), "M"), 8, "at least one for each follower")

	m.Session.Pause()
	require.Equal(t, 48, messages())
	require.Empty(t, scenetest.Drawn(scene.Draw(m), "crowd"))
}

func TestDotsPassBehindTheCurrentMessage(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, ledBy1(7)+"propose 1 set x 1\nprocess-ready 1\npropose 1 set x 2\nprocess-ready 1\n")
	require.NoError(t, m.Forward(1))
	messages := scenetest.WithAttr(scene.Draw(m), "data-testid", "message")
	require.Greater(t, len(messages), 6)
	require.Equal(t, "pill", scenetest.Attr(messages[len(messages)-1], "data-form"))
}
