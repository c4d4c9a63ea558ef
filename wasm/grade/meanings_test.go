package grade_test

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// testdata/meanings has a challenge for each command or condition whose meaning has changed. The folders 1.6 and 1.7 have
// the results that those releases (commits 2d725aa0 and a6b57d41) wrote for the challenges that they could solve. Each
// line of solved.txt has a challenge's name, its code, the number of moves, and links to the result and to the challenge.
// These files must never change.
func meaningsSample(t *testing.T, name string) string {
	content, err := os.ReadFile("testdata/meanings/" + name)
	require.NoError(t, err)
	return string(content)
}

func gradeAgainst(t *testing.T, challenge string, results ...string) *table.Table {
	got, err := grade.Grade(grade.Input{Challenges: files("challenge.txt", challenge), Results: files(results...)})
	require.NoError(t, err)
	return got
}

func TestResultsKeepTheirGradeWhenAMeaningChanges(t *testing.T) {
	t.Parallel()
	for release, count := range map[string]int{"1.6": 13, "1.7": 14} {
		rows := slices.Collect(strings.Lines(meaningsSample(t, release+"/solved.txt")))
		require.Len(t, rows, count)
		for _, row := range rows {
			fields := strings.Fields(row)
			name, code, moves, resultLink, challengeLink := fields[0], fields[1], fields[2], fields[3], fields[4]
			t.Run(release+"/"+name, func(t *testing.T) {
				t.Parallel()
				result := meaningsSample(t, release+"/results/"+name+".txt")
				for _, teachers := range []string{meaningsSample(t, "challenges/"+name+".txt"), "#" + challengeLink} {
					got := gradeAgainst(t, teachers, "file", result, "link", "#"+resultLink)
					require.Equal(t, []string{"yes|" + moves, "yes|" + moves}, lines(got, "solved", "moves"), lines(got, "note"))
					if release+name != "1.6keep-links-false" { // Release 1.7 changed its code.
						require.Equal(t, code, got.Challenges[0].Code)
					}

					shown, err := challenge.Parse(got.Rows[0].Script)
					require.NoError(t, err)
					a, err := shown.Replay(shown.Result.Lines)
					require.NoError(t, err)
					require.Equal(t, challenge.Solved, a.Verdict(), "the replay agrees with the grade")
				}
			})
		}
	}
}

func TestANoteSaysIfOnlyOldMeaningsSolveAChallenge(t *testing.T) {
	t.Parallel()
	for sample, want := range map[string]string{
		"1.6/results/links-replaced":        "These moves solve it in release 1.6 of Glassraft, but not in this one.",
		"1.7/results/options-dropped":       "These moves solve it in release 1.7 of Glassraft, but not in this one.",
		"1.7/results/crash-undone":          "These moves solve it in release 1.7 of Glassraft, but not in this one.",
		"1.7/results/option-at-its-default": "",
	} {
		got := gradeAgainst(t, meaningsSample(t, "challenges/"+path.Base(sample)+".txt"), "file", meaningsSample(t, sample+".txt"))
		require.Equal(t, []string{want}, lines(got, "note"), sample)
	}
}

func TestAResultIsGradedWithTheMeaningsThatItRecords(t *testing.T) {
	t.Parallel()
	teachers := meaningsSample(t, "challenges/links-replaced.txt")
	var results []string
	for _, m := range []script.Meanings{script.Meanings16, script.Meanings17, script.MeaningsToday} {
		c, err := challenge.ParseAs(m, teachers)
		require.NoError(t, err)
		results = append(results, m.String(), c.ResultOf("Kim", c.Solution))
	}
	got := gradeAgainst(t, teachers, results...)
	require.Equal(t, []string{"yes|1.6", "no|1.7", "no|1.9"}, lines(got, "solved", "source"))
	require.Contains(t, lines(got, "note")[0], "in release 1.6")
	require.Len(t, got.Challenges, 1)
}

func TestAnOldResultGainsNothingFromTodaysMeanings(t *testing.T) {
	t.Parallel()
	const teachers = "glassraft 1\nconfig prevote=true\nchallenge Ask for pre-votes.\nadd-nodes 3 voters=(1,2,3) checkquorum=true\n" +
		"reach S1 asks | S1.role = pre-candidate\nallow campaign 1\n"
	c, err := challenge.Parse(teachers)
	require.NoError(t, err)
	got := gradeAgainst(t, teachers, "new", c.ResultOf("Kim", []string{"campaign 1"}), "old", resultOf(teachers, "Lee", "campaign 1"))
	require.Equal(t, []string{"yes|new", "no|old"}, lines(got, "solved", "source"))
}

func TestAResultIsNotCreditedIfItsReleaseCannotPlayTheSetup(t *testing.T) {
	t.Parallel()
	teachers := meaningsSample(t, "challenges/crash-undone.txt")
	got := gradeAgainst(t, teachers, "new", script.WithMark(resultOf(teachers, "Kim", "crash 1"), script.MeaningsToday))
	require.Equal(t, []string{"no|The challenge’s setup fails in the release of Glassraft that made this result."}, lines(got, "solved", "note"))
}

// Releases 1.6 and 1.7 credit this result. Both its setup and its move rely on a backlog without a limit.
func TestAResultKeepsItsEndlessBacklog(t *testing.T) {
	t.Parallel()
	got := gradeAgainst(t, meaningsSample(t, "../backlog/challenge.txt"), "file", meaningsSample(t, "../backlog/result.txt"))
	require.Equal(t, []string{"yes|1"}, lines(got, "solved", "moves"), lines(got, "note"))
}
