package autosave_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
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

func TestWorkThatTheFileLacksGetsANewWarning(t *testing.T) {
	t.Parallel()
	x, _ := withRuns(t, 1)
	x.Browser.Room = x.Browser.Used()
	x.Work(3)
	require.Contains(t, x.Notices.Warning.Text, "This run isn’t saved")
	x.Act(action.SaveRun)
	require.Zero(t, x.Notices.Warning, "the user has followed its advice")
	x.Work(3)
	require.Contains(t, x.Notices.Warning.Text, "This run isn’t saved")
}

func TestALeftRunIsStoredOnceThereIsRoom(t *testing.T) {
	t.Parallel()
	x, own := withRuns(t, 2)
	x.Browser.Room = x.Browser.Used()
	x.Work(3)
	left := x.Session.Total()
	x.Act(action.StartOver)
	for id := range maps.Keys(own) {
		x.Act(action.DeleteSavedRun, id)
	}
	x.Act(action.CloseDialog)
	require.Equal(t, []int{left}, storedTotals(x.Browser))
	require.False(t, x.ClosingLosesWork())
	require.Zero(t, x.Notices.Warning)
}

// storedTotals returns the length of each stored run that is work.
func storedTotals(b *pagetest.Browser) (totals []int) {
	for _, value := range b.Runs {
		if record, err := (autosave.Entry{Value: value}).Read(); err == nil && record.IsWork() {
			totals = append(totals, record.Total)
		}
	}
	return totals
}

// outgrown is a tab that has left a run for a lesson, after the storage refused the run's latest events.
type outgrown struct {
	*pagetest.Tab

	at           navigation.Location // where the run was
	stored, left int                 // the lengths of its two versions
}

func outgrow(t *testing.T) outgrown {
	x := outgrown{Tab: pagetest.NewBrowser().Open(t, "", "")}
	x.Work(10)
	x.at, x.stored = x.Navigation.Location(), x.Session.Total()
	x.Browser.Room = x.Browser.Used()
	x.Browser.NowMs += 1000
	x.Work(300)
	x.left = x.Session.Total()
	x.Act(action.OpenLesson, pagetest.CourseLessons[0].Name)
	return x
}

func TestALeftRunDoesNotReplaceWorkOnItsOlderVersion(t *testing.T) {
	t.Parallel()
	for _, inOtherTab := range []bool{false, true} {
		x := outgrow(t)
		y := x.Tab
		if inOtherTab {
			x.Act(action.LessonNext)
			x.Send(app.SaveNow{}) // The tab gives up the run's lock for the lesson's.
			y = x.Browser.Open(t, "", "")
		}
		y.Act(action.ListSavedRuns)
		y.Act(action.OpenSavedRun, x.at.Run)
		require.Equal(t, x.stored, y.Session.Total())
		y.Work(100)
		x.Browser.Room = 0
		for _, tab := range []*pagetest.Tab{y, x.Tab, x.Tab} {
			listed(tab)
		}
		require.ElementsMatch(t, []int{x.left, y.Session.Total()}, storedTotals(x.Browser))
		require.False(t, x.ClosingLosesWork())
	}
}

func TestEveryWayBackLeadsToTheVersionThatWasLeft(t *testing.T) {
	t.Parallel()
	ways := map[string]func(outgrown){
		"Play":              func(x outgrown) { x.Act(action.GoToFreePlay) },
		"Back":              func(x outgrown) { x.Send(app.HistoryNavigated(x.at)) },
		"a notice's button": func(x outgrown) { x.Act(action.OpenSavedRun, x.at.Run) },
		"the first row":     func(x outgrown) { x.Act(action.ListSavedRuns); x.Send(rows(x.Tab)[0].buttons["Open"]) },
	}
	meanwhile := map[string]func(outgrown){
		"at once":          func(outgrown) {},
		"after a download": func(x outgrown) { x.Act(action.SaveRefusedRun) },
		"after storing":    func(x outgrown) { x.Browser.Room = 0; listed(x.Tab) },
		"for a second time": func(x outgrown) {
			x.Act(action.GoToFreePlay)
			x.Act(action.OpenLesson, pagetest.CourseLessons[1].Name)
		},
	}
	for way, goBack := range ways {
		for when, prepare := range meanwhile {
			t.Run(way+" "+when, func(t *testing.T) {
				t.Parallel()
				x := outgrow(t)
				prepare(x)
				goBack(x)
				require.Equal(t, x.left, x.Session.Total())
				require.Equal(t, x.Browser.Room > 0, strings.Contains(x.Notices.Warning.Text, "This run isn’t saved"))

				x.Work(20)
				x.Browser.Room = 0
				listed(x.Tab)
				require.ElementsMatch(t, []int{x.stored, x.Session.Total()}, storedTotals(x.Browser))
				require.Zero(t, x.Notices.Warning)
				require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
			})
		}
	}
}

func TestAWarningStaysWhileAnyWorkIsRefused(t *testing.T) {
	t.Parallel()
	for want, events := range map[string]int{"just left": 3, "This run isn’t saved": 3000} {
		x := outgrow(t)
		x.Act(action.StartOver)
		x.Work(events)
		listed(x.Tab)
		for len(storedTotals(x.Browser)) == 1 {
			x.Browser.Room += 100
			require.Less(t, x.Browser.Room, 20_000, "nothing more is stored")
			x.Send(app.SaveNow{})
		}
		require.Contains(t, x.Notices.Warning.Text, want)

		x.Act(action.DismissNotice, notice.ArgWarning)
		x.Send(app.SaveNow{})
		require.Zero(t, x.Notices.Warning, "an autosave doesn't repeat it")
	}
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
	packed, err := link.WrapLesson(script.MeaningsToday, lessonText("Homework"))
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

func TestSavedRunsCountsItsRowsAndShowsSizesWhenFull(t *testing.T) {
	t.Parallel()
	x, own := withRuns(t, 3)
	text := func(key string) string { return scenetest.TextIn(scene.Draw(x.Model), key) }
	x.Editor.AddDraft(strings.Repeat("a", 4_500))
	x.Act(action.ListSavedRuns)
	require.Equal(t, "3 runs, 1 draft", text("card.count"))
	require.NotContains(t, text("card"), "kB")
	x.Act(action.CloseDialog)

	x.Browser.Room = x.Browser.Used()
	x.Work(3)
	x.Act(action.StartOver)
	x.Work(3000)
	x.Act(action.ListSavedRuns)
	require.Equal(t, "4 runs, 1 draft", text("card.count"))
	list := rows(x)
	require.Contains(t, list[0].text, "5 kB · draft")
	require.Contains(t, list[1].text, "not saved yet")
	for _, r := range list[2:] {
		require.Contains(t, r.text, fmt.Sprintf("%.0f kB · ", math.Ceil(float64(len(own[r.id]))/1000)))
	}
	var missingKB int
	_, err := fmt.Sscanf(text("card.full"), "The browser’s storage is full. To save the current run, free %d kB.", &missingKB)
	require.NoError(t, err)

	x.Send(list[2].buttons["Delete"])
	require.Equal(t, "3 runs, 1 draft", text("card.count"))
	x.Browser.Room = x.Browser.Used() + missingKB*1000
	x.Send(app.SaveNow{})
	require.Contains(t, x.Browser.Runs, x.Run)
	require.Contains(t, text("card.full"), "full", "the rows don't shift")

	x.Browser.Room = 0
	x.Act(action.CloseDialog)
	require.NotContains(t, strings.Join(listed(x), "\n"), "kB")
}

func TestARefusedDraftShowsSizes(t *testing.T) {
	t.Parallel()
	x, _ := withRuns(t, 1)
	x.Browser.Room = x.Browser.Used()
	x.Editor.AddDraft(lessonText("Mine"))
	require.Contains(t, listed(x)[1], "kB")
}
