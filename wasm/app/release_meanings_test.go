package app_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/internal/pagetest"
)

// meaningsSamples is described in package grade. Each line of lessons.txt has the name of a lesson that its release played
// without a failure, the fingerprint at its end, and a link to its last step.
const meaningsSamples = "../../grade/testdata/meanings/"

// eachSample runs a test for each line of a table of releases 1.6 and 1.7.
func eachSample(t *testing.T, table string, test func(t *testing.T, release string, fields []string)) {
	for _, release := range []string{"1.6", "1.7"} {
		for line := range strings.Lines(frozen(t, meaningsSamples+release+"/"+table)) {
			fields := strings.Fields(line)
			t.Run(release+"/"+fields[0], func(t *testing.T) {
				t.Parallel()
				test(t, release, fields)
			})
		}
	}
}

func requireSolved(t *testing.T, x *pagetest.Tab) {
	t.Helper()
	require.Equal(t, challenge.Solved, x.Challenges.Attempt().Verdict())
	require.Positive(t, x.Challenges.Attempt().Count)
}

func openFragment(t *testing.T, fragment string) *pagetest.Tab {
	x := pagetest.NewBrowser().Open(t, "", fragment, pagetest.WithoutMotion)
	require.Empty(t, x.Notices.Current.Text)
	return x
}

func TestOldResultsOpenAsSolved(t *testing.T) {
	t.Parallel()
	eachSample(t, "solved.txt", func(t *testing.T, _ string, fields []string) {
		x := openFragment(t, fields[3])
		require.Empty(t, x.Challenges.Mode().Result.Problem)
		requireSolved(t, x)
		requireSolved(t, openFragment(t, x.Challenges.Link()))
	})
}

func TestOldLinksToChallengesCanBeSolvedAsBefore(t *testing.T) {
	t.Parallel()
	eachSample(t, "solved.txt", func(t *testing.T, release string, fields []string) {
		result, err := challenge.Parse(frozen(t, meaningsSamples+release+"/results/"+fields[0]+".txt"))
		require.NoError(t, err)
		x := openFragment(t, fields[4])
		require.Equal(t, script.Meanings17, x.Challenges.Source().Meanings)
		if result.Meanings() != script.Meanings17 {
			return // Nothing in the link shows that it is from release 1.6.
		}
		x = openFragment(t, x.Challenges.Link())
		pagetest.MakeMoves(t, x.Model, result.Result.Lines...)
		x.Pass(3000)
		x = x.Reload()
		requireSolved(t, x)
		handedIn := x.Challenges.ToHandIn().Result("Kim")
		require.Contains(t, handedIn, "\nmeanings 1.7\n")
		require.NoError(t, x.Load(handedIn))
		requireSolved(t, x)
	})
}

func TestAnOldLinkToAChallengeWhoseSetupNeedsRelease16(t *testing.T) {
	t.Parallel()
	text := strings.Replace(frozen(t, meaningsSamples+"challenges/later-fault-repaired.txt"), "reach ", "expect S1.up\nreach ", 1)
	packed, err := link.WrapLesson(script.MeaningsUnknown, text)
	require.NoError(t, err)
	x := openFragment(t, packed.At(1))
	pagetest.MakeMoves(t, x.Model, "crash 1")
	requireSolved(t, x)
}

func TestOldLinksToLessonsPlayAsBefore(t *testing.T) {
	t.Parallel()
	eachSample(t, "lessons.txt", func(t *testing.T, _ string, fields []string) {
		requireSameRun := func(x *pagetest.Tab) {
			p, h := x.Lessons.Player(), x.Session.History()
			x.Act(action.LessonGoTo, strconv.Itoa(p.Steps()))
			require.Empty(t, x.Lessons.Player().DifferingLines())
			require.Equal(t, fields[1], fmt.Sprintf("%016x", uint64(h.Fingerprint(h.At()))))
		}
		x := openFragment(t, fields[2])
		requireSameRun(x)
		requireSameRun(openFragment(t, x.Lessons.Player().Link.At(1)))
		x.Pass(3000)
		requireSameRun(x.Reload())
	})
}

func TestNewLinksRecordTodaysMeanings(t *testing.T) {
	t.Parallel()
	const setup = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nhostility rough for=1s\ncrash 1\nrun for 2s\n"
	lesson := pagetest.Opened(t, setup+"say S1 stays down.\n").Lessons.Player().Link.At(1)
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load(setup+"challenge Restart S1.\nreach All are up | up = 3\nallow restart 1\n"))
	for _, fragment := range []string{lesson, m.Challenges.Link()} {
		require.False(t, openFragment(t, fragment).Session.Frame.Nodes[0].Up)
	}
}

// A student has solved the challenge with release 1.7, and hands it in with this one.
func TestAStoredSolutionStaysOne(t *testing.T) {
	t.Parallel()
	text := frozen(t, meaningsSamples+"challenges/options-dropped.txt")
	solved := pagetest.NewBrowser()
	packed, err := link.WrapLesson(script.MeaningsUnknown, text)
	require.NoError(t, err)
	x := solved.Open(t, "", packed.At(1), pagetest.WithoutMotion)
	pagetest.MakeMoves(t, x.Model, "campaign 1", "deliver 1>2", "deliver 2>1")
	x.Close()
	require.Len(t, solved.Runs, 1)
	for id, stored := range solved.Runs {
		const mark = `,"meanings":"1.7"`
		require.Contains(t, stored, mark)
		solved.Runs[id] = strings.Replace(stored, mark, "", 1)

		requireSolved(t, solved.Copy().Open(t, id, ""))
		x := solved.Copy().Open(t, "", "")
		x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(text)})
		requireSolved(t, x)
	}

	x = pagetest.NewBrowser().Open(t, "", "")
	x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(text)})
	require.Equal(t, script.MeaningsToday, x.Challenges.Source().Meanings, "without a solution, a file has today's meanings")
}

// download runs an action, and returns the text of the file that it saves.
func download(t *testing.T, x *pagetest.Tab, id action.ID) string {
	x.Window.TakeRequests()
	require.NoError(t, x.Update(app.Act{ID: id}))
	for _, request := range x.Window.TakeRequests() {
		if file, is := request.(browser.Download); is {
			return string(file.Bytes)
		}
	}
	require.FailNow(t, "nothing was saved", id)
	return ""
}

// With the meanings of 1.7, the end of the random faults restarts S1.
func TestEveryCopyForOthersHasAMarkAndKeepsTheOriginals(t *testing.T) {
	t.Parallel()
	const setup = "# private\nglassraft 1\nadd-nodes 3 voters=(1,2,3)\nhostility rough for=1s\ncrash 1\nrun for 2s\n"
	for text, saves := range map[string][]action.ID{
		setup + "say Is S1 up?\n": {action.SaveSharedLesson, action.SaveLesson},
		setup + "challenge Crash S2.\nreach S2 is down | not S2.up\nallow crash 2\n": {action.SaveChallenge},
	} {
		oldLink, err := link.WrapLesson(script.Meanings17, text)
		require.NoError(t, err)
		for name, row := range map[string]struct {
			x    *pagetest.Tab
			want script.Meanings
		}{
			"a file":        {openText(t, text), script.MeaningsToday},
			"a marked file": {openText(t, script.WithMark(text, script.Meanings17)), script.Meanings17},
			"a link":        {openFragment(t, oldLink.At(1)), script.Meanings17},
		} {
			fragment := row.x.Lessons.Player().Link.At(1)
			if row.x.Challenges.IsOpen() {
				fragment = row.x.Challenges.Link()
			}
			_, _, mark, err := link.UnwrapLesson(fragment)
			require.NoError(t, err)
			require.Equal(t, row.want, mark, name)

			row.x.Act(action.Share, "")
			for _, id := range saves {
				copied := download(t, row.x, id)
				require.Contains(t, copied, "glassraft 1\n"+script.Mark(row.want), "%s, %s", name, id)
				require.Equal(t, row.want == script.Meanings17, openText(t, copied).Session.Frame.Nodes[0].Up, "%s, %s", name, id)
			}
		}
	}
}

func openText(t *testing.T, text string) *pagetest.Tab {
	x := openFragment(t, "")
	x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(text)})
	return x
}

func TestAnAttemptContinuesWhenItsChallengeGetsAMark(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Elect S2.\nadd-nodes 3 voters=(1,2,3)\nreach S2 leads | leader = S2\nallow campaign any\n"
	x := openText(t, text)
	pagetest.MakeMoves(t, x.Model, "campaign 2")
	x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(script.WithMark(text, script.Meanings17))})
	require.Equal(t, script.Meanings17, x.Challenges.Source().Meanings)
	require.Equal(t, 1, x.Challenges.Attempt().Count)
}

func TestAChallengeFromALinkIsGradedAndSavedWithTheLinksMark(t *testing.T) {
	t.Parallel()
	packed, err := link.WrapLesson(script.Meanings18, frozen(t, meaningsSamples+"challenges/every-up.txt"))
	require.NoError(t, err)
	x := openFragment(t, packed.At(1))
	require.Contains(t, download(t, x, action.SaveRun), "\nmeanings 1.8\n")
	x.Act(action.GradeResults, "")
	require.Contains(t, x.Grades.Own[0].Script, "\nmeanings 1.8\n")
}
