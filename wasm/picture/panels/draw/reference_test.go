package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/challenge"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// The tab Figure 2 shows the event's node and message, marks its rules, and follows the selection. Closed, it draws nothing.
func TestTheReference(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nconfig without=one-vote\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\ndeliver-msgs 2\n")
	require.NoError(t, m.Update(app.Act{ID: action.ScriptRunToEnd}))
	element := func(key string) vdom.Element {
		for _, e := range scene.Draw(m).All() {
			if e.Key == key {
				return e
			}
		}
		return vdom.Element{}
	}
	require.Empty(t, element("reference.all"))
	require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabReference}))
	require.Equal(t, "Persistent state: S2", element("reference.currentTerm.box.title").Text)
	require.Equal(t, "S1", element("reference.votedFor.item.value").Text)
	require.Equal(t, "S1", element("reference.candidateId.item.value").Text)
	require.Equal(t, "true", scenetest.Attr(element("reference.vote-log.item"), "aria-current"))
	require.Equal(t, "who-may-lead", scenetest.Attr(element("used.vote-log.item.title"), "data-arg"))
	require.Empty(t, scenetest.Attr(element("reference.commit.item"), "aria-current"))
	require.Empty(t, scenetest.Attr(element("reference.one-vote.item"), "aria-current"))
	require.Equal(t, "Switched off: a node may vote for several candidates in one term.", element("reference.one-vote.item.off").Text)

	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "3"}))
	require.Equal(t, "Persistent state: S3", element("reference.currentTerm.box.title").Text)
	require.Equal(t, "none", element("reference.votedFor.item.value").Text)
}

// In a challenge, the reference marks the rules of the move, and not those of the write that follows it.
func TestTheReferenceInAChallenge(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	text := "glassraft 1\nchallenge Elect S1.\nadd-nodes 3 voters=(1,2,3)\nreach S1 leads | leader = S1\nallow campaign any\nresult Ada\n  campaign 1\n"
	require.NoError(t, m.Challenges.Open(challenge.Source{Text: text}))
	require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabReference}))
	require.Contains(t, scenetest.TextIn(scene.Draw(m), ui.RootReference), "The rules for S1 in this moveStart an election")
}

func TestTheReferenceStaysOpenInALesson(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nsay One.\nsay Two.\n")
	require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabReference}))
	require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
	require.Equal(t, 2, m.Lessons.Player().Step())
	require.NotEmpty(t, scenetest.TextIn(scene.Draw(m), ui.RootReference))
}

// A candidate's stop ends with the write of its vote, but the timeout before that has decided.
func TestAtAStopTheReferenceAndTheSourceShowTheEventThatDecided(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Click(t, m, action.ShowTab, panels.TabReference)
	pagetest.Press(t, m, action.Next)
	end, decided, rules := m.Session.Frame.Event, m.Source.Event(), scenetest.Words(m, "used")
	require.Less(t, decided, end)

	pagetest.Press(t, m, action.PreviousEvent)
	require.Contains(t, m.Session.Explanation.Sentence, "becomes a candidate")
	require.Equal(t, decided, m.Source.Event())
	require.Equal(t, rules, scenetest.Words(m, "used"))

	pagetest.Press(t, m, action.NextEvent)
	require.Equal(t, end, m.Source.Event())
	require.NotEqual(t, rules, scenetest.Words(m, "used"))
}
