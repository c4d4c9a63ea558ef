package grade_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app/link"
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

var allMeanings = append(script.AllMeanings(), script.MeaningsUnknown)

// gradeAgainst grades results, and accepts the meanings of some releases.
func gradeAgainst(t require.TestingT, challenge string, results []grade.File, accepted ...string) *table.Table {
	got, err := grade.Grade(grade.Input{Challenges: files("challenge.txt", challenge), Results: results, AlsoMeanings: accepted})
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
					results := files("file", result, "link", "#"+resultLink)
					got := gradeAgainst(t, teachers, results)
					if got.HasOpenQuestion() {
						require.Equal(t, []string{"undecided", "undecided"}, lines(got, "solved"))
						got = gradeAgainst(t, teachers, results, got.Claims.Releases...)
					}
					require.False(t, got.HasOpenQuestion())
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

// namesSolvedIn17 returns the names of the sample challenges that release 1.7 solved.
func namesSolvedIn17(t *testing.T) (names []string) {
	for row := range strings.Lines(meaningsSample(t, "1.7/solved.txt")) {
		names = append(names, strings.Fields(row)[0])
	}
	return names
}

func TestAMarkKeepsAChallengesCodeAndItsOldSolutions(t *testing.T) {
	t.Parallel()
	for row := range strings.Lines(meaningsSample(t, "1.7/solved.txt")) {
		fields := strings.Fields(row)
		name, code := fields[0], fields[1]
		teachers := meaningsSample(t, "challenges/"+name+".txt")
		for _, m := range allMeanings {
			f, err := script.Parse(script.WithMark(teachers, m))
			require.NoError(t, err)
			require.Equal(t, code, challenge.DefinitionOf(f).Code(), "%s with %v", name, m)
		}
		got := gradeAgainst(t, script.WithMark(teachers, script.Meanings17), files("file", meaningsSample(t, "1.7/results/"+name+".txt")))
		require.Equal(t, []string{"yes|"}, lines(got, "solved", "note"), name)
	}
}

// In these challenges, release 1.8 changed what the moves achieve. With today's meanings, "campaign 1" solves preVote, and
// crashing a node breaks a goal of nobodyCrashes.
const (
	preVote = "glassraft 1\nconfig prevote=true\nchallenge Ask for pre-votes.\nadd-nodes 3 voters=(1,2,3) checkquorum=true\n" +
		"reach S1 asks | S1.role = pre-candidate\nallow campaign 1\n"
	nobodyCrashes = "glassraft 1\nchallenge Elect S2.\nadd-nodes 3 voters=(1,2,3)\nreach S2 leads | leader = S2\n" +
		"keep every node stays up | every.up\nallow crash any\nallow campaign any\nallow stabilize\n"
	withACrash = "crash 1; campaign 2; stabilize"
)

func TestAResultsMarkNeverDecidesWhetherItGetsPoints(t *testing.T) {
	t.Parallel()
	type homework struct{ teachers, result string }
	all := []homework{
		{preVote, resultOf(preVote, "Kim", "campaign 1")},
		{nobodyCrashes, resultOf(nobodyCrashes, "Kim", withACrash)},
		{nobodyCrashes, resultOf(nobodyCrashes, "Kim", "campaign 2; stabilize")},
	}
	for _, name := range namesSolvedIn17(t) {
		all = append(all, homework{meaningsSample(t, "challenges/"+name+".txt"), meaningsSample(t, "1.7/results/"+name+".txt")})
	}
	suite.Check(t, func(t *rapid.T) {
		h, own := rapid.SampledFrom(all).Draw(t, "homework"), rapid.SampledFrom(allMeanings).Draw(t, "the teacher's mark")
		teachers := script.WithMark(h.teachers, own)
		_, setupErr := challenge.Parse(teachers)
		if setupErr != nil && own != script.MeaningsUnknown {
			return // Grading fails, as playing does.
		}
		if rapid.Bool().Draw(t, "as a link") {
			packed, err := link.WrapLesson(own, h.teachers)
			require.NoError(t, err)
			teachers = "#" + packed.At(1)
		}
		if rapid.Bool().Draw(t, "without the last move") {
			h.result = h.result[:strings.LastIndex(strings.TrimSpace(h.result), "\n")+1]
		}
		var results []grade.File
		for _, claimed := range allMeanings {
			results = append(results, grade.Text("mark "+claimed.String(), script.WithMark(h.result, claimed)))
		}
		got := gradeAgainst(t, teachers, results)
		for _, row := range got.Rows {
			require.True(t, row.Checked, row.Note)
			require.Equal(t, got.Rows[0].Solved, row.Solved, row.Source)
		}
		accepted := gradeAgainst(t, teachers, results, "1.6", "1.7", "1.8", "1.9")
		for i, row := range got.Rows {
			require.Equal(t, row.Solved || row.IsUndecided, accepted.Rows[i].Solved, "the answer only adds points")
		}
	})
}

func TestAResultThatNeedsItsOwnMeaningsIsAnOpenQuestion(t *testing.T) {
	t.Parallel()
	in := grade.Input{
		Challenges: files("challenge.txt", nobodyCrashes),
		Class:      files("class.csv", "Name,HW\nAnn Lee,\nLi Chen,\nKim Park,\n"),
		Results: files(
			"a.txt", resultOf(nobodyCrashes, "Ann Lee", withACrash),
			"b.txt", script.WithMark(resultOf(nobodyCrashes, "Li Chen", withACrash), script.Meanings18),
			"c.txt", resultOf(nobodyCrashes, "Kim Park", "campaign 2; stabilize")),
		Fills: []table.Fill{{Column: "HW", Points: "10"}},
	}
	for answer, want := range map[string]struct {
		solved, score string
		shown         script.Meanings
	}{
		"":     {"undecided", "", script.Meanings17},
		"1.6":  {"undecided", "", script.Meanings17},
		"1.7":  {"yes", "10", script.Meanings17},
		"none": {"no", "0", script.MeaningsToday},
	} {
		in.AlsoMeanings = strings.Fields(answer)
		got, err := grade.Grade(in)
		require.NoError(t, err)
		isOpen := want.score == ""
		require.Equal(t, []string{want.solved, "no", "yes"}, lines(got, "solved"), answer)
		require.Contains(t, got.Rows[0].Note, "only in release 1.7")
		require.Contains(t, got.Rows[0].Script, script.Mark(want.shown))
		require.Equal(t, &table.Claims{Results: 1, Releases: []string{"1.7"}, IsOpen: isOpen}, got.Claims)
		require.Equal(t, isOpen, got.HasOpenQuestion())

		book := got.Gradebook
		require.Equal(t, []string{want.score}, book.Students[0].Scores)
		require.Equal(t, isOpen, book.Students[0].NeedsLook)
		require.Equal(t, isOpen, book.Reminder() != "")
		require.Equal(t, "Name,HW\nAnn Lee,"+want.score+"\nLi Chen,0\nKim Park,10\n", string(book.Filled.Content))
	}
	in.AlsoMeanings = []string{"1,7"}
	_, err := grade.Grade(in)
	require.ErrorContains(t, err, "“1,7” names no meanings")
}

func TestTheMarkOfAnyCopyOfAChallengeCounts(t *testing.T) {
	t.Parallel()
	packed, err := link.WrapLesson(script.Meanings17, nobodyCrashes)
	require.NoError(t, err)
	in := grade.Input{Results: files("a.txt", resultOf(nobodyCrashes, "Ann Lee", withACrash)), Played: grade.Played{}}
	for _, row := range []struct {
		challenges []grade.File
		solved     string
	}{
		{files("file", nobodyCrashes), "undecided"},
		{files("file", nobodyCrashes, "link", "#"+packed.At(1)), "yes"},
		{files("link", "#"+packed.At(1), "file", nobodyCrashes), "yes"},
	} {
		in.Challenges = row.challenges
		got, err := grade.Grade(in)
		require.NoError(t, err)
		require.Equal(t, []string{row.solved}, lines(got, "solved"))
	}
	in.Challenges = files("link", "#"+packed.At(1), "file", script.WithMark(nobodyCrashes, script.Meanings18))
	_, err = grade.Grade(in)
	require.ErrorContains(t, err, "file: it is marked “meanings 1.8”, but the same challenge from link is marked “meanings 1.7”")
}

func TestAStudentsMarkedCopyHidesNoOfferedChallenge(t *testing.T) {
	t.Parallel()
	got, err := grade.Grade(grade.Input{Results: files("a.txt", script.WithMark(nobodyCrashes, script.Meanings17), "mine.txt", nobodyCrashes)})
	require.NoError(t, err)
	require.Len(t, got.Offered, 2)
	require.Contains(t, got.Offered[0].Why, "It is marked “meanings 1.7”.")
	require.NotContains(t, got.Offered[1].Why, "marked")
}

func TestAResultIsNotCreditedIfItsReleaseCannotPlayTheSetup(t *testing.T) {
	t.Parallel()
	teachers := meaningsSample(t, "challenges/crash-undone.txt")
	got := gradeAgainst(t, teachers, files("new", script.WithMark(resultOf(teachers, "Kim", "crash 1"), script.MeaningsToday)))
	require.Equal(t, []string{"no|The challenge’s setup fails in this release of Glassraft."}, lines(got, "solved", "note"))
}

// Releases 1.6 and 1.7 credit this result. Both its setup and its move rely on a backlog without a limit.
func TestAResultKeepsItsEndlessBacklog(t *testing.T) {
	t.Parallel()
	got := gradeAgainst(t, meaningsSample(t, "../backlog/challenge.txt"), files("file", meaningsSample(t, "../backlog/result.txt")), "1.7")
	require.Equal(t, []string{"yes|1"}, lines(got, "solved", "moves"), lines(got, "note"))
}
