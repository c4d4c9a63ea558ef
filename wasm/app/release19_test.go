package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

// The link holds a script in which Glassraft elects S1, and the user then starts clients and shuts S1 down.
func TestALinkToAScriptOfRelease19KeepsWhoElectedTheFirstLeader(t *testing.T) {
	t.Parallel()
	x := openedLink(t, frozen(t, "release19/script-link.txt"))
	require.Equal(t,
		"event=1000 total=2702 events=2702 step=0 moves=0 trace=1ba1d0d0beebf29b014babf1f29fa98feab9cdfc9f8a9b6c538e2f278ccc43bf",
		positionOf("release19", x))
	require.Equal(t, 23, x.Session.PreparedEvents())
}

// The user presented the run, and left the rehearsed branch at event 60 to cut off S2.
func TestAKeptRunOfRelease19KeepsItsRehearsal(t *testing.T) {
	t.Parallel()
	x := reopened(t, "release19/kept.json")
	require.Equal(t,
		"event=124 total=124 events=309 step=0 moves=0 trace=dc924a5741742dc7e1cb81dd0126a60b93cf4f7496e78a757183b683d38d8dc7",
		positionOf("release19", x))
	require.Equal(t,
		session.Rehearsal{End: 245, Latest: session.Departure{At: 309, End: 309}, Departures: []session.Departure{{At: 60, End: 245}}},
		x.Session.Rehearsal)
}

// The script's fourth and last command, which hadn't run yet, crashes S3.
func TestAKeptRunOfRelease19KeepsTheRestOfItsScript(t *testing.T) {
	t.Parallel()
	x := reopened(t, "release19/kept-script.json")
	require.Equal(t, 3, x.Lessons.Player().Cursor())
	require.NoError(t, x.Lessons.GoToCommand(4))
	require.False(t, x.Session.Frame.Nodes[2].Up)
}

// In the lesson and the challenge, a leader shuts down right after its election, and hands over first.
func TestTheLessonAndTheResultOfRelease19KeepTheirMeanings(t *testing.T) {
	t.Parallel()
	lesson := openedLink(t, frozen(t, "release19/lesson-link.txt"))
	require.Equal(t, 1, lesson.Lessons.Player().Step())
	require.EqualValues(t, 2, pagetest.Leader(t, lesson.Model).Term)

	for _, x := range []*pagetest.Tab{openedFile(t, "release19/result.txt"), openedLink(t, frozen(t, "release19/result-link.txt"))} {
		require.Equal(t, "1.9", x.Challenges.Source().Meanings.String())
		require.Equal(t, challenge.Solved, x.Challenges.Attempt().Verdict())
		require.Equal(t, 1, x.Challenges.Attempt().Count)
	}
}

// The reader reached step 5 of 12, and went back one step.
func TestABookmarkOfRelease19DecidesWhereALessonOpens(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.Settings, b.Bookmarks = frozen(t, "release19/settings.json"), frozen(t, "release19/bookmarks.txt")
	require.Equal(t, 4, b.Open(t, "", "").Course.ResumeStep("a-write", 12))
}
