package card_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/scene"
)

// refusal has S3, which lacks an entry, ask for votes. S1 refuses, and then S2.
const refusal = `glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
cut 1 3
propose 1 set x 5
stabilize
say The log of S3 lacks an entry.
campaign 3
process-ready 3
deliver-msgs 1
deliver-msgs 2
`

func secondStep(t *testing.T, rest string) *app.Model {
	m := pagetest.Opened(t, refusal+rest)
	m.Appearance.ReducedMotion = true
	require.Nil(t, m.Cards.Shown(), "the events before the first text have no card")
	pagetest.Act(t, m, action.LessonNext, "")
	return m
}

func titleOf(m *app.Model) string {
	return strings.Join(scenetest.TextsOf(scene.Draw(m), "decision-title"), "")
}

func TestWhichCardAStepHas(t *testing.T) {
	t.Parallel()
	for rest, want := range map[string]string{
		"say Both refuse.\n":                       "S2 refuses to vote for S3",
		"say S1 refuses, like S2.\n":               "S2 refuses to vote for S3",
		"say S2 refuses.\ncard 1\n":                "S1 refuses to vote for S3",
		"say S2 has an entry.\ncard 2 append\n":    "", // S2 has entered another term since.
		"say S1 refuses.\ncard none\n":             "",
		"crash 2\nsay S2 has refused, and died.\n": "", // A later stop has happened.
	} {
		require.Equal(t, want, titleOf(secondStep(t, rest)), rest)
	}
}

func TestAStepWithoutEventsKeepsTheCard(t *testing.T) {
	t.Parallel()
	m := secondStep(t, "say S1 refuses.\nsay That is the rule.\ncrash 3\nsay Nobody decides anything.\n")
	first := titleOf(m)
	pagetest.Act(t, m, action.LessonNext, "")
	require.Equal(t, first, titleOf(m))
	pagetest.Act(t, m, action.LessonNext, "")
	require.Empty(t, titleOf(m))
}

func TestAHeartbeatOfANewTermHasACard(t *testing.T) {
	t.Parallel()
	const rest = "crash 1\ncampaign 2\nrun for 1s\nrestart 1\nrun for 1s\nsay S1 is back.\n"
	require.Contains(t, titlesAtStops(t, secondStep(t, rest+"card 1 term\n")), "S1 follows S2")
}

func TestACardIsTiedToItsCells(t *testing.T) {
	t.Parallel()
	m := secondStep(t, "say S2 refuses.\n")
	require.Equal(t, view.CheckLength, m.Cards.Shown().Decider().Kind)
	var captions []string
	for _, c := range narration.Cells(m.Cards.Shown(), m.Session.Frame) {
		captions = append(captions, c.Caption)
	}
	require.ElementsMatch(t, []string{"S3’s log ends at index 1", "S2’s log ends at index 2"}, captions)
}

func TestTheCardOpensTheSourceAtItsOwnEvent(t *testing.T) {
	t.Parallel()
	m := secondStep(t, "say S1 refuses.\ncard 1\n")
	pagetest.Act(t, m, action.CardSource, "")
	require.True(t, m.Source.IsOpen())
	require.Equal(t, m.Session.Frame.Event-1, m.Source.Event(), "the last event is S2's refusal")
}

func TestFreePlayShowsTheCardOfTheEventOrOfTheStop(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Until(t, m, pagetest.HasLeader)
	require.Equal(t, view.DecideElection, m.Cards.Shown().Kind)
	pagetest.Press(t, m, action.NextEvent)
	require.Equal(t, view.DecideCommit, m.Cards.Shown().Kind)
	pagetest.Press(t, m, action.Play)
	require.Equal(t, view.DecideElection, m.Cards.Shown().Kind)
}

func TestTheListsOfVotersAppearWhenTheyDiffer(t *testing.T) {
	t.Parallel()
	lists := func(m *app.Model) string { return scenetest.Words(m, "voter-lists") }
	require.Empty(t, lists(secondStep(t, "say S2 refuses.\n")))
	m := pagetest.Page(t, 3)
	pagetest.Act(t, m, action.OpenLesson, "joint-consensus")
	m.Appearance.ReducedMotion = true
	var seen string
	for !m.Lessons.Player().Slide().Finished {
		pagetest.Act(t, m, action.LessonNext, "")
		seen += lists(m) + "\n"
	}
	require.Contains(t, seen, "S1 and S2 use | new | S1 | S2 | S3 | and old | S1 | S2 | S3 | S4 | S5 | S3, S4 and S5 use")
}

func TestACardThatALessonAsksForOutlastsAnyNumberOfHeartbeats(t *testing.T) {
	suite.FullOnly(t, "plays a minute of heartbeats for each row")
	t.Parallel()
	const won = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Start.\ncampaign 1\nstabilize\nrun for 60s\nsay S1 has won, and committed its log.\n"
	for asked, want := range map[string]string{
		"card 1 election": "S1 wins term 1",
		"":                "S1 wins term 1",
		"card 1":          "S1 commits index 1",
		"card 2 vote":     "S2 votes for S1",
		"card 2 commit":   "S2 learns that index 1 is committed",
	} {
		m := pagetest.Opened(t, won+asked+"\n")
		m.Appearance.ReducedMotion = true
		pagetest.Act(t, m, action.LessonNext, "")
		require.Contains(t, titlesAtStops(t, m), want, asked)
	}
}

func TestASnapshotShowsItsVotersWhenTheyAreOutOfDate(t *testing.T) {
	t.Parallel()
	m := secondStep(t, "heal\ncampaign 1\nstabilize\nsnapshot 1\nsay The voters are those of the snapshot.\n"+
		"propose-conf-change 1\nr3\n----\n\nstabilize\nsay S3 has left.\n")
	require.Empty(t, scenetest.Words(m, "voter-lists"))
	pagetest.Act(t, m, action.LessonNext, "")
	require.Contains(t, scenetest.Words(m, "voter-lists"), "S1’s snapshot has | S1 | S2 | S3")
}
