package grade_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

const tutorials = "Name,ID,Email,Tutorial group\nIda Marsh,5100201,ida@uni.example,Group 2\nJon Pike,5100202,jon@uni.example,Group 2\n" +
	"Raj Iyer,5100204,raj@uni.example,Group 2\nWei Zhang,5100205,wei@uni.example,Group 3\nAl Roth,5100206,al@uni.example,Group 3\n"

// afterSayingYes returns the gradebook of a teacher who has accepted every suggestion.
func afterSayingYes(t *testing.T, class string, uploads ...string) *table.Gradebook {
	answers, err := grade.ReadAssigned(grade.Text("answers.csv", bookOf(t, class, uploads...).Answers), "")
	require.NoError(t, err)
	book, _ := bookWith(t, table.Settings{Assigned: answers}, class, uploads...)
	return book
}

func TestAGroupsNameIsAQuestionUnlessItIsTheUploader(t *testing.T) {
	t.Parallel()
	others := solvedBy(t, "5100205.txt", "", "5100206.txt", "")
	for name, uploads := range map[string][]string{
		"next to a name":     solvedBy(t, "Ida Marsh (group 2) hw4.txt", "Ida Marsh"),
		"alone":              solvedBy(t, "Group 2.txt", ""),
		"as a folder":        solvedBy(t, "Group 2/hw4.txt", "Ida Marsh"),
		"in an archive":      {"group2.zip", zipOf(t, solvedBy(t, "hw4.txt", "")...)},
		"next to an address": solvedBy(t, "Group 2 ida@uni.example.txt", "Ida Marsh"),
		"with a year and id": solvedBy(t, "group2_2027_5100201_hw4.txt", "Ida Marsh"),
		"with an id and day": solvedBy(t, "group2_5100201_20270106_hw4.txt", ""),
		"with a timestamp":   solvedBy(t, "hw4_group2_final_2027-01-06-10-00-00.txt", ""),
	} {
		uploads = append(uploads, others...)
		book := bookOf(t, tutorials, uploads...)
		require.Equal(t, "QQQyy", marks(book), name)
		require.Contains(t, book.Questions()[0].Why, "“Group 2”", name)
		require.Equal(t, "yyyyy", marks(afterSayingYes(t, tutorials, uploads...)), name)
	}
	require.Equal(t, "YYYyy", marks(bookOf(t, tutorials, append(solvedBy(t, "Group 2_305_assignsubmission_file/a.txt", ""), others...)...)))
}

func TestAGroupsUploadIsCertainIfTheLMSIsRecognised(t *testing.T) {
	t.Parallel()
	const class = "Student,ID,SIS User ID,SIS Login ID,Section,Team\nIda Marsh,34093,5100201,imarsh,A,Red\n" +
		"Jon Pike,34094,5100202,jpike,A,Red\nAl Roth,34095,5100206,aroth,A,Blue\n"
	for path, want := range map[string]string{
		"red_34093_20849023_hw.txt":                  "YYy",
		"red_5100201_20270106_hw.txt":                "QQy",
		"red_6824_5100201_hw.txt":                    "QQy",
		"HW4_Red_attempt_2027-01-06-10-00-00_hw.txt": "YYy",
	} {
		require.Equal(t, want, marks(bookOf(t, class, solvedBy(t, path, "", "aroth.txt", "")...)), path)
	}
}

func TestNamedPartnersAreSuggestedWithoutTheirTeamMates(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{"Ida Marsh & Wei Zhang": "Q--Q-", "Ida Marsh & Jon Pike": "QQ---"} {
		require.Equal(t, want, marks(bookOf(t, tutorials, solvedBy(t, "hw.txt", typed)...)), typed)
	}
}

func TestASubmissionThatNamesTwoStudentsSuggestsBoth(t *testing.T) {
	t.Parallel()
	const class = "Name,ID,Email\nIda Marsh,5100201,ida@uni.example\nJon Pike,5100202,jon@uni.example\nRaj Iyer,5100204,raj@uni.example\n"
	const both, upload = "Ida Marsh and Jon Pike", "Ida Marsh_17_assignsubmission_file/"
	for name, row := range map[string]struct {
		uploads     []string
		want, after string
	}{
		"in both places":          {solvedBy(t, both+".txt", both), "QQ-", "yy-"},
		"in the file name":        {solvedBy(t, both+".txt", "Jon Pike"), "QQ-", "yy-"},
		"in a folder's name":      {solvedBy(t, both+"/hw.txt", ""), "QQ-", "yy-"},
		"in the typed name":       {solvedBy(t, "hw.txt", both), "QQ-", "yy-"},
		"typed, with one id":      {solvedBy(t, "5100202.txt", both), "QQ-", "yy-"},
		"by their ids":            {solvedBy(t, "5100201_5100202.txt", ""), "QQ-", "yy-"},
		"by typed addresses":      {solvedBy(t, "hw.txt", "ida@uni.example, jon@uni.example"), "QQ-", "yy-"},
		"three of them":           {solvedBy(t, "hw.txt", "Raj Iyer, "+both), "QQQ", "yyy"},
		"in two columns":          {handIn{cells: "Ida Marsh,Jon Pike"}.upload(t, "Student 1,Student 2"), "QQ-", "yy-"},
		"a sender and a partner":  {handIn{cells: "ida@uni.example,Jon Pike"}.upload(t, "Email,Partner"), "YQ-", "yy-"},
		"typed by an uploader":    {solvedBy(t, upload+"hw.txt", both), "YQ-", "yy-"},
		"in an upload's name":     {solvedBy(t, upload+both+".txt", ""), "YQ-", "yy-"},
		"a partner who is done":   {solvedBy(t, upload+"hw.txt", both, "5100202.txt", ""), "YY-", ""},
		"a copy of another's":     {solvedBy(t, upload+"hw.txt", "Jon Pike"), "YN-", ""},
		"a word of another's":     {solvedBy(t, "Ida Marsh and Jon.txt", "Ida Marsh"), "QN-", "yN-"},
		"an id and a name differ": {solvedBy(t, "5100201.txt", "Jon Pike"), "NN-", ""},
	} {
		book := bookOf(t, class, row.uploads...)
		require.Equal(t, row.want, marks(book), name)
		if row.after == "" {
			require.Empty(t, book.Questions(), name)
			continue
		}
		require.Equal(t, row.after, marks(afterSayingYes(t, class, row.uploads...)), name)
	}
}

func TestChoosingOneOfTheSuggestedStudentsAnswersTheQuestion(t *testing.T) {
	t.Parallel()
	onlyIda := table.Settings{Assigned: []table.Assigned{{Source: "a.txt", Students: []string{"5100201"}}}}
	book, _ := bookWith(t, onlyIda, tutorials, solvedBy(t, "a.txt", "Ida Marsh and Wei Zhang")...)
	require.Empty(t, book.Questions())
	require.Contains(t, book.Students[3].Note, "a.txt names this student, but counts for Ida Marsh")

	onlyIda.Assigned[0].Source = "Group 2.txt"
	book, _ = bookWith(t, onlyIda, tutorials, append(solvedBy(t, "Group 2.txt", ""), "5100202.txt", resultOf(homework(t), "", "campaign 2"))...)
	require.Equal(t, []string{"0"}, book.Students[1].Scores)
	require.NotContains(t, book.Answers, "Group 2.txt")

	book, _ = bookWith(t, table.Settings{Assigned: []table.Assigned{{Source: "Group 2.txt"}}}, tutorials, solvedBy(t, "Group 2.txt", "")...)
	require.Empty(t, book.Reminder(), "choosing nobody is an answer too")
}
