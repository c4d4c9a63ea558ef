package autosave_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// withEightRuns returns a tab whose browser has no place for another run, and a copy of the storage.
func withEightRuns(t *testing.T) (*pagetest.Tab, map[string]string) {
	b := pagetest.NewBrowser()
	for range 8 {
		x := b.Open(t, "", "")
		x.Work(3)
		x.Close()
		b.NowMs += 1000
	}
	require.Len(t, b.Runs, 8)
	return b.Open(t, "", ""), maps.Clone(b.Runs)
}

func TestEachLessonKeepsOneVisit(t *testing.T) {
	t.Parallel()
	x, own := withEightRuns(t)
	lessons := pagetest.CourseLessons[:10]
	for _, lesson := range slices.Concat(lessons, lessons) {
		x.Act(action.OpenLesson, lesson.Name)
		x.Act(action.LessonNext)
		x.Pass(3000)
		x.Act(action.LeaveLesson)
		x.Act(action.PreviousEvent)
		x.Pass(3000)
	}
	x.Act(action.StartOver)
	require.Subset(t, x.Browser.Runs, own)
	require.Len(t, x.Browser.Runs, 8+len(lessons))
}

func TestExperimentsHaveTheirOwnPlaces(t *testing.T) {
	t.Parallel()
	x, own := withEightRuns(t)
	var ids []string
	for range 25 {
		x.Send(app.OpenLink{Fragment: "lesson.a-write.1"})
		require.NoError(t, x.Do("crash 2"))
		x.Pass(3000)
		ids = append(ids, x.Run)
	}
	require.ElementsMatch(t, slices.AppendSeq(ids[1:], maps.Keys(own)), slices.Collect(maps.Keys(x.Browser.Runs)))
}

func TestAFullStorageLosesWorkOnlyForWork(t *testing.T) {
	t.Parallel()
	x, own := withEightRuns(t)
	for _, value := range own {
		x.Browser.Room += len(value)
	}
	x.Act(action.OpenLesson, "a-write")
	x.Pass(3000)
	require.Equal(t, own, x.Browser.Runs)
	require.Zero(t, x.Notices.Warning)

	x.Act(action.Propose)
	require.Contains(t, x.Browser.Runs, x.Run)
	require.Contains(t, x.Notices.Warning.Text, fmt.Sprintf("deleted %d of your earlier ones", 9-len(x.Browser.Runs)))
}
