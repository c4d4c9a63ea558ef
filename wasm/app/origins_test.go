package app_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/internal/pagetest"
)

// storyOf returns the items of a tab's story, one on each line.
func storyOf(x *pagetest.Tab) (text string) {
	story := x.Session.Story()
	for i := range story.Len() {
		text += x.Session.ItemSoFar(story, i).Text + "\n"
	}
	return text
}

func TestAReloadRemembersWhatTheUserDid(t *testing.T) {
	t.Parallel()
	x := openedLink(t, "")
	require.NoError(t, x.Load("glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\n"))
	require.NoError(t, x.Do("crash 4"))
	x.RunRequests()
	require.Contains(t, storyOf(x), "You crashed S4")
	require.Contains(t, storyOf(x.Reload()), "You crashed S4")
}

func TestARunOfAnEarlierReleaseIsToldWithoutYou(t *testing.T) {
	t.Parallel()
	story := storyOf(openedFile(t, "release16/faults.graft"))
	require.Contains(t, story, "crashed")
	require.NotContains(t, story, "You")
}

func TestWhatIfSaysThatAnEarlierReleasesFaultsAreFixed(t *testing.T) {
	t.Parallel()
	x := openedFile(t, "release16/faults.graft")
	x.Act(action.WhatIf)
	x.Send(app.Input{Field: setup.FieldNodes, Text: "7"})
	x.Send(app.Submit{})
	require.Contains(t, x.WhatIf.Question.About(), "every repeat has the same fixed sequence of faults")
}

// The samples hold one run in version 4. A script elected a leader and turned on random faults, and after those, the
// user crashed S2 and asked a question.
func TestTheSamplesOfVersion4OpenWithTheirOrigins(t *testing.T) {
	t.Parallel()
	fragment := frozen(t, "release17/link.txt")
	require.True(t, strings.HasPrefix(fragment, "run4."))
	b := pagetest.NewBrowser()
	b.Runs["kept-1"] = frozen(t, "release17/kept.json")
	for _, x := range []*pagetest.Tab{openedFile(t, "release17/run.graft"), openedLink(t, fragment), b.Open(t, "kept-1", "")} {
		h, actors := x.Session.History(), map[history.Actor]int{}
		for _, id := range h.Line() {
			origin := h.Origin(id)
			actors[origin.Actor]++
			if origin.Actor == history.Faults {
				require.Equal(t, schedule.Rough, origin.Schedule.Weather.Hostility)
			}
		}
		require.Equal(t, map[history.Actor]int{history.UserScript: 2, history.Scheduler: 195, history.Faults: 4, history.User: 1}, actors)
		require.Equal(t, history.WhatIf{Scripts: sampleScripts, End: h.End(h.At())}, h.WhatIf())
	}
}

var sampleScripts = [2]string{"glassraft 1\nadd-nodes 3 voters=(1,2,3)\n", "glassraft 1\nconfig prevote=true\nadd-nodes 3 voters=(1,2,3)\n"}
