package grade_test

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app/link"
	"glassraft/wasm/grade"
	"glassraft/web"
)

// The files in testdata/version1 must never change: students and teachers have such files and links.
func TestVersion1StillOpens(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"challenge.txt", "challenge-link.txt"} {
		got, err := grade.Grade(grade.Input{
			Challenges: files(name, sample(t, name)),
			Results:    files("file", sample(t, "result.txt"), "link", sample(t, "result-link.txt")),
		})
		require.NoError(t, err)
		require.Equal(t, []string{"Student A|yes|6", "Student A|yes|6"}, lines(got, "who", "solved", "moves"))
	}
}

func TestEachResultGetsARowThatSaysWhy(t *testing.T) {
	t.Parallel()
	h := homework(t)
	whole := linkTo(t, resultOf(h, "A", best))
	for name, row := range map[string]struct{ content, want string }{
		"solved":           {resultOf(h, "A", best), "A|yes|5|"},
		"no name":          {resultOf(h, "", best), "file|yes|5|"},
		"other words":      {resultOf(homework(t, "How many", "Which", "quiet", "silent", "S2 wins", "done", "budget 12", "budget 12\nexpect safe"), "A", best), "A|yes|5|"},
		"unfinished":       {resultOf(h, "A", "campaign 2"), "A|no|1|Goal not reached: “S2 wins”."},
		"broken":           {resultOf(h, "A", "campaign 2; deliver 2>5"), "A|no|2|Broke the goal “S5 hears nothing”."},
		"out of moves":     {resultOf(h, "A", strings.Repeat("campaign 1; ", 11)+"campaign 1"), "A|no|12|Ran out of moves before the goal “S2 stands for election”."},
		"endless":          {resultOf(h, "A", strings.Repeat("campaign 1; ", 5000)+best), `A|no|12|Stopped at move 13: "campaign 1" is not a possible move: the budget is spent.`},
		"not allowed":      {resultOf(h, "A", "crash 5; "+best), `A|no|0|Stopped at move 1: "crash 5" is not a possible move.`},
		"wrong claim":      {resultOf(h, "A", "impossible 1"), "A|no|1|Called it impossible, but it can be done."},
		"easier goal":      {resultOf(homework(t, "leader = S2", "S2.term = 1"), "A", "campaign 2"), "A|not counted||The challenge was altered: it differs in its goals."},
		"two alterations":  {resultOf(homework(t, "12", "99", "3 times ", ""), "A", best), "A|not counted||The challenge was altered: it differs in the allowed moves and its budget."},
		"own right reason": {resultOf(homework(t, "hint How", "impossible\n  + a\n  - b\nhint How"), "A", "impossible 1"), "A|not counted||The challenge was altered: it differs in the right reason."},
		"a costly start":   {resultOf(homework(t, "\nreach S2 stands", "run for 100000s\nreach S2 stands"), "A", best), "A|not counted||The challenge was altered: it differs in its start."},
		"unknown":          {resultOf(homework(t, "quiet", "loud", "12", "13"), "A", best), "A|not counted||Unknown challenge: it is not one of those given."},
		"a challenge":      {h, "file|not counted||This is a challenge, not a result: it contains no moves."},
		"two results":      {resultOf(h, "A", "campaign 2") + "result B\n", "file|not counted||Damaged: line 21: result: given twice."},
		"another script":   {"glassraft 1\nadd-nodes 1 voters=(1)\n", "file|not counted||Damaged: it is a script, but neither a challenge nor a result."},
		"a cut link":       {whole[:100], "file|not counted||Damaged: this link cannot be opened: it has been cut short"},
		"a later version":  {strings.Replace(whole, "result1", "result2", 1), "file|not counted||Damaged: this link cannot be opened: it was made by another version"},
		"a long script":    {resultOf(h, "A", best) + strings.Repeat("#\n", 100_000), "file|not counted||Damaged: it has 200"},
		"prose":            {"I attach result1.txt.", "file|not counted||The file holds no result, and no link to one."},
		"empty":            {"\n", "file|not counted||The file can't be read: it is empty."},
		"a picture":        {"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "file|not counted||The file can't be read: it is not a text file, a spreadsheet or a zip archive; if it is UTF-16"},
		"old Excel":        {"\xd0\xcf\x11\xe0", "file|not counted||The file can't be read: it is in an old or encrypted format of Office; save it as CSV or .xlsx."},
		"a cut archive":    {zipOf(t, "a", h)[:50], "file|not counted||The file can't be read: it is a damaged archive"},
	} {
		got := lines(graded(t, "file.txt", row.content, "z.txt", resultOf(h, "Z", longer)), "who", "solved", "moves", "note")
		require.Len(t, got, 2, name)
		require.Equal(t, row.want, got[0][:min(len(row.want), len(got[0]))], name)
		require.Equal(t, "Z|yes|6|", got[1], name)
	}
}

func TestAClaimNeedsTheRightReason(t *testing.T) {
	t.Parallel()
	h := homework(t, "hint How", "impossible\n  - a\n  + b\nhint How")
	got, err := grade.Grade(grade.Input{Challenges: files("h", h), Results: files(
		"a", resultOf(h, "A", "impossible 1"), "b", resultOf(h, "B", "impossible 2"), "c", resultOf(h, "C", "impossible 2"))})
	require.NoError(t, err)
	require.Equal(t, []string{
		"no||Called it impossible, but for a wrong reason.", "yes|group 1 (2 results, the right reason)|", "yes|group 1 (2 results, the right reason)|",
	}, lines(got, "solved", "identical", "note"))
}

func TestAQuizSaysHowManyAnswersWereRight(t *testing.T) {
	t.Parallel()
	const quiz = "glassraft 1\nchallenge Vote.\nbe-a-node votes rounds=1\n"
	got, err := grade.Grade(grade.Input{Challenges: files("h", quiz), Results: files(
		"a", resultOf(quiz, "A", "seed 7"), "b", resultOf(strings.Replace(quiz, "votes", "commits", 1), "B", "seed 7"))})
	require.NoError(t, err)
	require.Equal(t, []string{"no|0|Unfinished. Got 0 of 1 right, and needed 1.", "not counted||The challenge was altered: it differs in its start."}, lines(got, "solved", "moves", "note"))
}

func TestIdenticalSolutionsFormGroups(t *testing.T) {
	t.Parallel()
	h := homework(t)
	twice := linkTo(t, resultOf(h, "F", strings.Replace(longer, "drop 2>1", "drop 2>5", 1)))
	got := graded(t, "a", resultOf(h, "A", best), "b", resultOf(h, "B", longer), "c", resultOf(h, "C", strings.ReplaceAll(best, "2", "S2")),
		"d", resultOf(h, "B", longer), "e", resultOf(h, "E", "campaign 2"), "e2", resultOf(h, "G", "campaign 2"), "f.csv", "name,link\nF,"+twice+"\nF,"+twice,
		"g", resultOf(h, "H", longer))
	const usual = "group 1 (2 results, the best known solution)"
	const three, repeated = "group 2 (3 results under 2 names)", "group 3 (2 results under 1 name)"
	require.Equal(t, []string{usual, three, usual, three, "", "", repeated, repeated, three}, lines(got, "identical"))
}

func TestTheTeachersFilesMustBeChallenges(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]string{
		"hello":                              "h: it holds neither a challenge nor a link to one",
		resultOf(homework(t), "A", best):     "h: it is a result",
		homework(t, "add-nodes", "title"):    "h: ",
		sample(t, "challenge-link.txt")[:90]: "cut short",
	} {
		_, err := grade.Grade(grade.Input{Challenges: files("h", content)})
		require.ErrorContains(t, err, want)
	}
}

func TestAStudentsOwnChallengeNeverCounts(t *testing.T) {
	t.Parallel()
	h, easy := homework(t), homework(t, "leader = S2", "S2.term = 1")
	renamed := strings.Replace(easy, "quiet", "quіet", 1) // with a Cyrillic letter
	honest, cheat := resultOf(h, "A", best), resultOf(easy, "X", "campaign 2")
	var flood string
	for i := range 5 {
		flood += linkTo(t, resultOf(renamed, fmt.Sprint("X", i), "campaign 2")) + "\n"
	}
	for name, row := range map[string]struct {
		own, course []string
		dropped     []string
		used        string // the source of the challenge that counts
		offered     int
	}{
		"the teacher's, dropped with the results": {dropped: []string{"h", h, "a", honest, "b", honest, "x", cheat}, offered: 1},
		"one student's files are the majority":    {dropped: []string{"e", easy, "a", honest, "x", cheat, "y", cheat}, offered: 1},
		"two of one title":                        {dropped: []string{"h", h, "e", easy, "a", honest, "x", cheat, "y", cheat}, offered: 2},
		"in a folder":                             {dropped: []string{"r/e", easy, "r/x", cheat}, offered: 1},
		"in an archive":                           {dropped: []string{"r.zip", zipOf(t, "e", easy, "x", cheat)}, offered: 1},
		"the teacher forgot theirs":               {dropped: []string{"e", easy, "a", honest, "x", cheat}, offered: 1},
		"many results in one file":                {dropped: []string{"e", renamed, "a", honest, "x", flood}, offered: 1},
		"a title that looks the same":             {dropped: []string{"e", renamed, "h", h, "a", honest, "b", honest, "x", flood}, offered: 2},
		"the teacher has chosen":                  {own: []string{"h", h}, dropped: []string{"h", h, "e", renamed, "x", flood}, used: "h", offered: 1},
		"a version of the course's":               {course: []string{h}, dropped: []string{"e", easy, "x", cheat}, used: "the course", offered: 1},
	} {
		got, err := grade.Grade(grade.Input{Challenges: files(row.own...), Course: row.course, Results: files(row.dropped...)})
		require.NoError(t, err, name)
		used := ""
		for _, c := range got.Challenges {
			used += c.Source
		}
		require.Equal(t, row.used, used, name)
		require.Len(t, got.Offered, row.offered, name)
		for _, r := range got.Rows {
			require.Equal(t, r.Who == "A" && used != "", r.Solved, "%s: %v", name, r.Cells())
			require.NotEqual(t, used, r.Source, name)
		}
	}
}

func TestAnOfferedChallengeHasARowOnlyAfterAnotherIsChosen(t *testing.T) {
	t.Parallel()
	h := homework(t)
	in := grade.Input{Results: files("a", resultOf(h, "A", best), "h", h)}
	got, err := grade.Grade(in)
	require.NoError(t, err)
	require.Len(t, got.Offered, 1)
	require.Equal(t, []string{"A|not counted|Grading this result needs your challenge. Press “Choose your challenge”, or pass -challenge to the command."}, lines(got, "who", "solved", "note"))

	in.Challenges = files("mine", homework(t, "12", "13"))
	got, err = grade.Grade(in)
	require.NoError(t, err)
	require.Equal(t, []string{"A|not counted", "h|not counted"}, lines(got, "who", "solved"))
}

func TestAnAlteredResultOpensOnTheTeachersCopy(t *testing.T) {
	t.Parallel()
	row := graded(t, "x", resultOf(homework(t, "leader = S2", "S2.term = 1"), "X", "campaign 2")).Rows[0]
	require.Equal(t, "its goals", row.Differences)
	require.Contains(t, row.Script, "leader = S2")
	require.Contains(t, row.Script, "result X\n  campaign 2\n")
}

func TestTheTeachersVersionReplacesTheCourses(t *testing.T) {
	t.Parallel()
	h, harder, other := homework(t), homework(t, "12", "5"), homework(t, "quiet", "loud", "12", "13")
	got, err := grade.Grade(grade.Input{Challenges: files("h", harder), Course: []string{h, other}, Results: files("a", resultOf(h, "A", best), "b", resultOf(other, "B", best))})
	require.NoError(t, err)
	require.Equal(t, []string{"not counted|The challenge was altered: it differs in its budget.", "yes|This challenge is the course's, not yours."}, lines(got, "solved", "note"))
}

// The comparison of scripts must accept what the page writes.
func TestResultsForTheCourseCount(t *testing.T) {
	t.Parallel()
	var in grade.Input
	for i, listed := range web.Challenges() {
		if in.Course = append(in.Course, listed.Text); !suite.IsFull() && i%4 != 0 {
			continue
		}
		c, err := challenge.Parse(listed.Text)
		require.NoError(t, err)
		a, err := c.Replay(c.Solution)
		require.NoError(t, err)
		in.Results = append(in.Results, grade.Text(listed.Name, linkTo(t, a.Result(fmt.Sprint(a.Verdict() == challenge.Solved)))))
	}
	got, err := grade.Grade(in)
	require.NoError(t, err)
	for _, row := range got.Rows {
		require.True(t, row.Checked, row.Source)
		require.Equal(t, row.Who == "true", row.Solved, row.Source)
	}
}

func TestHostileFilesAreRefused(t *testing.T) {
	t.Parallel()
	h := homework(t)
	padded := linkTo(t, resultOf(h, "A", best)+strings.Repeat("#", 60_000))
	var many string
	for i := range 101 {
		many += fmt.Sprintf("#result1.%d.x ", i)
	}
	for name, row := range map[string]struct{ content, want string }{
		"a bomb":           {zipOf(t, "a", strings.Repeat("a", 1<<20)), "it is too large when unpacked"},
		"nested archives":  {zipOf(t, "a", zipOf(t, "b", zipOf(t, "c", h))), "an archive in an archive in an archive"},
		"many small bombs": {"name,link\n" + strings.Repeat("A,"+padded+"\n", 20), "the links in this file unpack to far more than results do"},
		"many links":       {many, "More than 100 links in one place"},
		"many wide tables": {strings.Repeat(`<table><tr><td colspan="999998"><td>x</table>`, 1000) + "glassraft 1", "it has more than 1000000 cells"},
		"a wide row":       {"a" + strings.Repeat(",", 1_100_000) + padded, "it has more than 1000000 cells"},
	} {
		got := graded(t, "a.csv", row.content, "z", resultOf(h, "Z", best))
		require.Contains(t, got.Rows[len(got.Rows)-2].Note, row.want, name)
		require.True(t, got.Rows[len(got.Rows)-1].Solved, name)
	}
	got, err := grade.Grade(grade.Input{Results: []grade.File{
		{Name: "huge", Size: 1 << 40}, {Name: "locked", Read: func() ([]byte, error) { return nil, errors.New("permission denied") }},
	}})
	require.NoError(t, err)
	require.Equal(t, []string{"The file can't be read: it is larger than 32 MiB.", "The file can't be read: permission denied."}, lines(got, "note"))
}

// A link that is refused for its size has been unpacked up to the limit, and that work must count, too.
func TestOversizedLinksCountTowardsTheLimitOfTheirFile(t *testing.T) {
	t.Parallel()
	packed := bytes.NewBuffer(make([]byte, 4)) // the place of the checksum
	w, err := flate.NewWriter(packed, flate.BestCompression)
	require.NoError(t, err)
	_, err = w.Write(bytes.Repeat([]byte("a"), 70_000))
	require.NoError(t, errors.Join(err, w.Close()))
	encoded := base64.RawURLEncoding.EncodeToString(packed.Bytes())
	row := fmt.Sprintf("A,#result1.%d.%s\n", len(encoded), encoded)

	notes := lines(graded(t, "a.csv", "name,link\n"+strings.Repeat(row, 5)), "note")
	const (
		oversized = "Damaged: this link cannot be opened: its result is longer than a link can hold."
		notRead   = "Damaged: the links in this file unpack to far more than results do."
	)
	require.Equal(t, []string{oversized, oversized, oversized, notRead, notRead}, notes)
}

func TestNamesStayText(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"Zoë 李": "Zoë 李", "=1+1": "'=1+1", "+1": "'+1", "-x": "'-x", "@A1": "'@A1", "＝1": "'＝1", "007": "'007", "1e5": "'1e5", "March 1": "'March 1", "May": "May",
		"true": "'true", `A "B", C`: `"A ""B"", C"`, "A;=1+1": `"A;'=1+1"`, "A\r\n\t=B": "A =B", "\x1b[2J\u202eA": "�[2J�A",
	} {
		got := graded(t, "f.csv", "name,link\n\""+strings.ReplaceAll(name, `"`, `""`)+"\","+linkTo(t, resultOf(homework(t), "", best)))
		require.Equal(t, "\ufeffwho,challenge,solved,moves,identical,note,source,id,email\n"+want+",Homework: a quiet election,yes,5,,,\"f.csv, row 2\",,\n", grade.CSV(got))
	}
}

func TestALinkToTheChallengeIsNoResult(t *testing.T) {
	t.Parallel()
	lesson, err := link.WrapLesson(script.MeaningsToday, homework(t))
	require.NoError(t, err)
	quoted := "Your homework: https://example.org/#" + lesson.At(1) + "\n"
	got := graded(t, "a", quoted, "b", quoted+linkTo(t, resultOf(homework(t), "B", best)))
	require.Equal(t, []string{"not counted|This is a challenge, not a result: it contains no moves.", "yes|"}, lines(got, "solved", "note"))
}

// BenchmarkAThousandResults grades a spreadsheet in which no two results have the same moves.
func BenchmarkAThousandResults(b *testing.B) {
	h := homework(b)
	var sheet strings.Builder
	sheet.WriteString("name,link\n")
	for i := range 1000 {
		moves := ""
		for n := i; len(moves) < 7*len("campaign 1; "); n /= 3 {
			moves += []string{"campaign 1; ", "campaign 3; ", "campaign 4; "}[n%3]
		}
		moves += best
		fmt.Fprintf(&sheet, "Student %d,%s\n", i, linkTo(b, resultOf(h, "", moves)))
	}
	for b.Loop() {
		got := graded(b, "form.csv", sheet.String())
		require.Len(b, got.Rows, 1000)
		require.Equal(b, 12, got.Rows[999].Moves)
	}
}

// BenchmarkAThousandUploads matches an archive with a class list. All results have the same moves, so little time goes into playing them.
func BenchmarkAThousandUploads(b *testing.B) {
	class := "Last name,First name,Username,Student ID,Section\n"
	var uploads []string
	for i := range 1000 {
		first, last := "Zoë"+string(rune('a'+i%25)), "Kovács"+string(rune('a'+i/25%8))+string(rune('a'+i/200))
		class += fmt.Sprintf("%s,%s,user%d,%07d,Section %d\n", last, first, i, 41000+i, i%9)
		name := fmt.Sprintf("Homework 4/%s, %s(user%d)/Submission attachment(s)/homework-4.txt", last, first, i)
		uploads = append(uploads, name, resultOf(homework(b), first+" "+last, best))
	}
	archive := zipOf(b, uploads...)
	for b.Loop() {
		book := bookOf(b, class, "all.zip", archive)
		require.Equal(b, "1000 students: 0 without a result, 0 to check, 0 results match nobody", book.Summary())
	}
}

func TestCopiesOfAChallengeAreOneAssignment(t *testing.T) {
	t.Parallel()
	first, renamed := homework(t), homework(t, "quiet", "loud")
	for name, in := range map[string]grade.Input{
		"two files":              {Challenges: files("h", first, "i", renamed)},
		"a copy of the course's": {Challenges: files("h", first), Course: []string{renamed}},
	} {
		in.Class = files("class.csv", "Name\nAnn Lee\nSam Roe\nLi Chen\n")
		altered := homework(t, "quiet", "loud", "12", "99")
		in.Results = files("a", resultOf(first, "Ann Lee", best), "b", resultOf(renamed, "Sam Roe", best), "c", resultOf(altered, "Li Chen", best))
		got, err := grade.Grade(in)
		require.NoError(t, err)
		require.Equal(t, []string{"Homework: a quiet election"}, got.Gradebook.Challenges, name)
		require.Equal(t, []int{0, 1}, credited(got.Gradebook), name)
		require.Equal(t, "its budget", got.Rows[2].Differences, name)
		require.Len(t, got.Challenges, 1, name)
		if in.Course == nil {
			require.Equal(t, "“Homework: a loud election” from i is the same challenge as “Homework: a quiet election”, so they count as one.", got.Notes[0].Text)
		}
	}
}
