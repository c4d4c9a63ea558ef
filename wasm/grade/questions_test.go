package grade_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// intoHW fills the column HW with ten points for a solution.
var intoHW = table.Settings{Fills: []table.Fill{{Column: "HW", Points: "10"}}}

func TestADoubtfulMatchLeavesItsCellUntilTheTeacherSaysYes(t *testing.T) {
	t.Parallel()
	const class = "Name,Login,ID,HW\nRobert Hale,rhale,0041900,\nAnn Lee,bob,0041901,$\nLi Chen,lchen,0041902,10\n"
	failed := []string{"0041901_first.txt", resultOf(homework(t), "Ann Lee", "campaign 2")}
	for name, uploads := range map[string][]string{
		"a nickname that is a login": solvedBy(t, "1.txt", "Bob"),
		"that nickname twice":        solvedBy(t, "bob.txt", "bob"),
		"that nickname, decorated":   solvedBy(t, "1.txt", "bob :)"),
		"decorated, and in the path": solvedBy(t, "bob.txt", "BOB!"),
		"that nickname as a folder":  solvedBy(t, "Bob/hw.txt", ""),
		"a namesake with another id": solvedBy(t, "Ann Lee 0049999.txt", "Ann Lee"),
		"after a certain failure":    append(solvedBy(t, "Ann Lee 0049999.txt", "Ann Lee"), failed...),
		"a similar uploader":         solvedBy(t, "Mary Ann Lee_17_assignsubmission_file/a.txt", ""),
		"Canvas's id by chance":      solvedBy(t, "leeanna_0041901_20849023_a.txt", ""),
		"two uploaders of one name":  solvedBy(t, "Ann Lee_17_assignsubmission_file/a.txt", "", "Ann Lee_18_assignsubmission_file/a.txt", ""),
		"an undecoded letter":        solvedBy(t, "a.txt", "Ann\xe9 Lee"),
		"a source that needs quotes": solvedBy(t, `=a, "b"/1.txt`, "Bob"),
	} {
		for _, old := range []string{"", "3"} {
			list := strings.Replace(class, "$", old, 1)
			book, _ := bookWith(t, intoHW, list, uploads...)
			require.Equal(t, list, string(book.Filled.Content), name)
			require.Equal(t, []int{1}, slices.Compact(asked(book)), name)
			require.Empty(t, book.Unmatched, name)

			settings := intoHW
			var err error
			settings.Assigned, err = grade.ReadAssigned(grade.Text("answers.csv", book.Answers), "")
			require.NoError(t, err)
			book, _ = bookWith(t, settings, list, uploads...)
			require.Equal(t, strings.Replace(class, "$", "10", 1), string(book.Filled.Content), name)
			require.Empty(t, book.Questions(), name)
		}
	}
}

func TestACertainMatchIsWrittenDespiteItsNote(t *testing.T) {
	t.Parallel()
	const class = "Name,ID,Email,Team,HW\nAnn Lee,0041901,ann@uni.example,Red,\nLi Chen,0041902,li@uni.example,Red,\nSam Roe,0041903,sam@uni.example,,\n"
	form := func(cells string) []string { return handIn{cells: cells}.upload(t, "Name,Email") }
	for name, row := range map[string]struct {
		uploads []string
		want    string
	}{
		"a team's upload":           {solvedBy(t, "late/Red_7_assignsubmission_file/hw.txt", "Annie"), "YY-"},
		"a late upload":             {solvedBy(t, "roesam_LATE_11_5001_a.txt", "Sam Roe"), "--Y"},
		"an upload of a friend's":   {solvedBy(t, "Sam Roe_17_assignsubmission_file/Li Chen.txt", "Li Chen"), "-NY"},
		"an uploader's id":          {solvedBy(t, "HW_0041903_attempt_2026-10-05-15-14-10_a.txt", "Ann Lee"), "N-Y"},
		"an address and a nickname": {form("Sammy Lee,sam@uni.example"), "--Y"},
		"a typed address":           {solvedBy(t, "a.txt", "sam@uni.example", "0041901.txt", "Ann Lee"), "yQy"},
		"a late id":                 {solvedBy(t, "late/0041903.txt", "Sam Roe"), "--Y"},
	} {
		book, _ := bookWith(t, intoHW, class, row.uploads...)
		require.Equal(t, row.want, marks(book), name)
		require.Len(t, book.Filled.Changes, strings.Count(strings.ToUpper(row.want), "Y"), name)
	}
}

func TestAResultThatWasNotCountedLeavesItsCell(t *testing.T) {
	t.Parallel()
	const class = "Name,ID,HW\nAnn Lee,0041901,\n"
	altered, failed := resultOf(homework(t, "12", "99"), "Ann Lee", best), resultOf(homework(t), "Ann Lee", "campaign 2")
	const reason = "0041901_a.txt wasn't counted. The challenge was altered: it differs in its budget."
	for name, row := range map[string]struct {
		uploads     []string
		grade, note string
	}{
		"altered":                  {[]string{"0041901_a.txt", altered}, "", reason},
		"altered, after a failure": {[]string{"0041901_a.txt", altered, "0041901_b.txt", failed}, "", reason},
		"damaged, after a failure": {[]string{"0041901_a.txt", linkTo(t, altered)[:99], "0041901_b.txt", failed}, "", "cut short"},
		"altered, and solved":      {append(solvedBy(t, "0041901_b.txt", "Ann Lee"), "0041901_a.txt", altered), "10", ""},
		"only a failure":           {[]string{"0041901_b.txt", failed, "0041901_c.pdf", "%PDF"}, "0", "it is a PDF"},
	} {
		book, _ := bookWith(t, intoHW, class, row.uploads...)
		require.Equal(t, "Name,ID,HW\nAnn Lee,0041901,"+row.grade+"\n", string(book.Filled.Content), name)
		require.Equal(t, []string{row.grade}, book.Students[0].Scores, name)
		require.Contains(t, book.Students[0].Note, row.note, name)
	}
}

func TestASharedColumnWaitsForAllItsChallenges(t *testing.T) {
	t.Parallel()
	one, two := homework(t), homework(t, "quiet", "loud", "12", "13")
	got, err := grade.Grade(grade.Input{
		Challenges: files("h", one, "i", two),
		Class:      files("class.csv", "Name,ID,HW\nAnn Lee,0041901,\n"),
		Results:    files("0041901.txt", resultOf(one, "", "campaign 2"), "Ann Lee 0049999.txt", resultOf(two, "", best)),
		Fills:      []table.Fill{{Column: "HW", Points: "4"}, {Column: "HW", Points: "6"}},
	})
	require.NoError(t, err)
	require.Empty(t, got.Gradebook.Filled.Changes)
}

func TestATeamMateWithoutAResultIsAskedAbout(t *testing.T) {
	t.Parallel()
	const teams = "Name,Team\nAnn Lee,Red\nLi Chen,Red\nMia Cole,Blue\nDana Rew,Blue\nSam Roe,Green\nKim Oak,Green\n"
	uploads := solvedBy(t, "Red.txt", "Ann Lee", "Red-again.txt", "Li Chen", "Blue.txt", "Mia Cole")
	book := bookOf(t, teams, uploads...)
	require.Equal(t, "yyyQ--", marks(book))
	require.Contains(t, book.Students[3].Note, "Blue.txt comes from this student's group, “Blue”")
	answers, err := grade.ReadAssigned(grade.Text("answers.csv", book.Answers), "")
	require.NoError(t, err)
	book, _ = bookWith(t, table.Settings{Assigned: answers}, teams, uploads...)
	require.Equal(t, "yyyy--", marks(book), "Mia Cole keeps her grade")

	for _, names := range [][3]string{{"3", "3", "4"}, {"A", "A", "B"}, {"🔥", "🔥", "🌊"}, {"红队", "红队", "蓝队"}, {"Team Red", "red", "Blue"}} {
		class := fmt.Sprintf("Name,Team\nAnn Lee,%s\nLi Chen,%s\nMia Cole,%s\nDana Rew,%[3]s\n", names[0], names[1], names[2])
		require.Equal(t, "yQ--", marks(bookOf(t, class, solvedBy(t, "Ann Lee/hw.txt", "Ann Lee")...)), names)
	}
	require.Equal(t, "yQ", marks(bookOf(t, "Name,Team\nAnn Lee,3\nLi Chen,3\n", solvedBy(t, "Ann Lee/3_hw4.txt", "Ann Lee")...)), "one team")
	require.Equal(t, "yQ", marks(bookOf(t, "Name,Team\nAnn Lee,Red\nLi Chen,red\n", solvedBy(t, "a.txt", "Ann Lee")...)), "two spellings")
	require.Equal(t, "y-", marks(bookOf(t, "Name,Team\nAnn Lee,-\nLi Chen,-\n", solvedBy(t, "a.txt", "Ann Lee")...)), "no team")

	large := teams
	for _, letter := range "abcdefghijk" {
		large += fmt.Sprintf("Bo Diaz%c,Green\n", letter)
	}
	require.Equal(t, "yQ----"+strings.Repeat("-", 11), marks(bookOf(t, large, solvedBy(t, "a.txt", "Ann Lee")...)), "a team next to a section")
	require.Equal(t, "----y-"+strings.Repeat("-", 11), marks(bookOf(t, large, solvedBy(t, "a.txt", "Sam Roe")...)), "a section")
	require.Equal(t, "----yQ"+strings.Repeat("Q", 11), marks(bookOf(t, large, solvedBy(t, "team green.txt", "Sam Roe")...)), "its name")
}

func TestATeamMateIsAskedAboutForEachChallenge(t *testing.T) {
	t.Parallel()
	one, two := homework(t), homework(t, "quiet", "loud", "12", "13")
	got, err := grade.Grade(grade.Input{
		Challenges: files("h", one, "i", two),
		Class:      files("class.csv", "Name,Team\nAnn Lee,3\nLi Chen,3\n"),
		Results:    files("a", resultOf(one, "Ann Lee", best), "b", resultOf(two, "Li Chen", best)),
	})
	require.NoError(t, err)
	require.Equal(t, []int{1, 0}, asked(got.Gradebook))

	large := "Name,Team\nAnn Lee,Red\n"
	for _, letter := range "abcdefghijkl" {
		large += fmt.Sprintf("Bo Diaz%c,Red\n", letter)
	}
	got, err = grade.Grade(grade.Input{
		Challenges: files("h", one, "i", two),
		Class:      files("class.csv", large+"Sam Roe,Blue\n"),
		Results:    files("Red_hw1", resultOf(one, "Ann Lee", best), "Red_hw2", resultOf(two, "Ann Lee", best)),
	})
	require.NoError(t, err)
	require.Len(t, got.Gradebook.Questions(), 2, "a group of more than 12")
}

func TestQuestionsWithTheSameReasonFormABatch(t *testing.T) {
	t.Parallel()
	const class = "Name,Email,Team\nAnn Lee,alee@uni.example,\nSam Roe,sroe@uni.example,\nKim Oak,koak@uni.example,\nMia Cole,mcole@uni.example,\n" +
		"Ida Marsh,imarsh@uni.example,Red\nJon Pike,jpike@uni.example,Red\nRaj Iyer,riyer@uni.example,Blue\nAl Roth,aroth@uni.example,Blue\n" +
		"Eva Lund,elund@uni.example,Green\nWei Zhang,wzhang@uni.example,Green\nBo Diaz,bdiaz@uni.example,\nLu Fox,lfox@uni.example,\nZed Ng,zng@uni.example,\n"
	uploads := solvedBy(t, "1.txt", "alee", "2.txt", "sroe", "koak@cs.uni.example.txt", "", "mcole@cs.uni.example.txt", "",
		"Red.txt", "", "Blue.txt", "", // two groups
		"3.txt", "elund", // a team-mate has no result
		"Bo Diaz and Zed.txt", "Bo Diaz", "Lu Fox and Zed.txt", "Lu Fox") // two possible partners
	batchesWith := func(assigned ...table.Assigned) (batches []string) {
		book, _ := bookWith(t, table.Settings{Assigned: assigned}, class, uploads...)
		for _, batch := range book.Batches() {
			var pairs []string
			for _, i := range batch {
				u := &book.Uploads[i]
				require.NotEmpty(t, u.Why)
				pairs = append(pairs, u.Source+": "+book.Students[u.Suggested()].Who)
			}
			batches = append(batches, strings.Join(pairs, ", "))
		}
		return batches
	}
	want := []string{"1.txt: Ann Lee, 2.txt: Sam Roe", "koak@cs.uni.example.txt: Kim Oak, mcole@cs.uni.example.txt: Mia Cole"}
	require.Equal(t, want, batchesWith())
	require.Equal(t, want, batchesWith(table.Assigned{Source: "1.txt", Students: []string{"Ann Lee"}}), "an accepted pair stays")
	require.Equal(t, want[1:], batchesWith(table.Assigned{Source: "1.txt", Students: []string{"Zed Ng"}}))
}
