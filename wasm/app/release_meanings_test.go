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
