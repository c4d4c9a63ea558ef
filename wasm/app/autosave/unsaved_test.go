package autosave_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

func TestClosingAsksUntilRefusedWorkIsSafe(t *testing.T) {
	t.Parallel()
	x, _ := withRuns(t, 1)
	x.Browser.Room = x.Browser.Used()
	x.Send(app.SaveNow{})
	require.False(t, x.ClosingLosesWork(), "a new cluster isn't work")
	x.Work(3)
	require.True(t, x.ClosingLosesWork())
	x.Act(action.SaveRun)
	require.False(t, x.ClosingLosesWork())
	x.Work(3)
	require.True(t, x.ClosingLosesWork(), "the file lacks the new events")

	x.Act(action.StartOver)
	x.Work(4)
	x.Act(action.StartOver)
	require.True(t, x.ClosingLosesWork(), "the two runs that were left")
	x.Act(action.SaveRefusedRun)
	require.Len(t, x.Files, 3)
	require.False(t, x.ClosingLosesWork())
}

func TestALeftRunIsStoredOnceThereIsRoom(t *testing.T) {
	t.Parallel()
	x, own := withRuns(t, 2)
	x.Browser.Room = x.Browser.Used()
	x.Work(3)
	left := x.Autosave.ID()
	x.Act(action.StartOver)
	for id := range maps.Keys(own) {
		x.Act(action.DeleteSavedRun, id)
	}
	x.Act(action.CloseDialog)
	require.Contains(t, x.Browser.Runs, left)
	require.False(t, x.ClosingLosesWork())
	require.Zero(t, x.Notices.Warning)
}

func TestTheFileOfAChallengeHasItsMoves(t *testing.T) {
	t.Parallel()
	for _, leaves := range []bool{false, true} {
		x, _ := withRuns(t, 1)
		x.Browser.Room = x.Browser.Used()
		x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(pagetest.TwoLeaders(t))})
		x.Act(action.MakeMove, "campaign 1")
		x.Send(app.SaveNow{})
		if leaves {
			x.Act(action.StartOver)
		}
		x.Act(action.ID(pagetest.Buttons(x.Notices.Warning)[0]))
		c, err := challenge.Parse(string(x.Files[0].Bytes))
		require.NoError(t, err)
		require.Equal(t, []string{"campaign 1"}, c.Result.Lines)
	}
}

func TestEverythingThatTheLastReleaseListedIsStillListed(t *testing.T) {
	t.Parallel()
	packed, err := link.WrapLesson(lessonText("Homework"))
	require.NoError(t, err)
	attempt := &session.SavedAttempt{Name: "two-leaders", Text: pagetest.TwoLeaders(t)}
	b, run := pagetest.NewBrowser(), pagetest.Leading(t).Autosave.Bytes()
	for id, r := range map[string]autosave.Record{
		"own": {}, "untouched": {Untouched: true}, "looked at": {Untouched: true, Attempt: attempt}, "hint": {Attempt: attempt},
		"lesson": {Lesson: packed.At(1)}, "the same": {Lesson: packed.At(1)}, "changed": {Lesson: "lesson.a.1", OwnEvents: true},
		"only read": {Lesson: "lesson.a.1", Title: "Only read"},
	} {
		r.Version, r.Run = 1, run
		b.Runs[id] = string(pagetest.AsJSON(t, r))
	}
	x := b.Open(t, "", "")
	for range 12 {
		x.Act(action.StartOver)
		x.Pass(3000)
	}
	x.Work(1)
	texts := listed(x.Reload())
	require.Len(t, texts, 7+1)
	require.NotContains(t, strings.Join(texts, "\n"), "Only read")
}

func TestRowsAndFilesTellRunsApart(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	for _, nodes := range []string{"3 voters=(1,2,3)", "5 voters=(1,2,3,4,5)", "5 voters=(1,2,3,4)"} {
		require.NoError(t, x.Load("glassraft 1\nadd-nodes "+nodes+"\n"))
		require.NoError(t, x.Do("campaign 1"))
		x.Act(action.SaveRun)
	}
	texts := strings.Join(listed(x), "\n")
	require.Equal(t, 1, strings.Count(texts, "3 nodes"))
	require.Equal(t, 2, strings.Count(texts, "5 nodes"))
	require.Regexp(t, `^run-3-nodes-2-events-\w{4}\.graft$`, x.Files[0].Name)
	require.NotEqual(t, x.Files[1].Name, x.Files[2].Name)
}

func TestASavedRunIsASCII(t *testing.T) {
	t.Parallel()
	const title = "Ann’s 𝔯un, 第一"
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Send(app.FileOpened{Name: title, Content: pagetest.Leading(t).Autosave.Bytes()})
	x.Work(1)
	value := x.Browser.Runs[x.Run]
	require.Less(t, slices.Max([]rune(value)), rune(unicode.MaxASCII))
	record, err := autosave.Entry{Value: value}.Read()
	require.NoError(t, err)
	require.Equal(t, title, record.Title)
}
