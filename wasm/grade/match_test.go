package grade_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// seminar has two namesakes, a login that ends with another, and two teams. So a student's result also
// raises a question about their team-mate.
const seminar = "Last name,First name,Username,Student ID,Team\n" +
	"Ødegård,Zoë,zodeg,0041872,Team Blue\nChen,Wei,wchen3,0041901,Team Blue\nChen,Wei,wchen8,0052210,Team Red\n" +
	"Roe,Sam,sam_roe,0060013,Team Red\nRoe,Jane,roe,0088120,\n"

// solvedBy returns solutions from pairs of paths and of the names in the results.
func solvedBy(t testing.TB, pairs ...string) []string {
	pairs = slices.Clone(pairs)
	for i := 1; i < len(pairs); i += 2 {
		pairs[i] = resultOf(homework(t), pairs[i], best)
	}
	return pairs
}

// marks returns a letter for each student: y for a solution, n for none, and - for "Handed in nothing". A capital letter
// or ? has a note. Q is a student without a solution whom a question is about.
func marks(book *table.Gradebook) (text string) {
	for i, s := range book.Students {
		plain, noted := "n", "N"
		switch {
		case s.Total != "0":
			plain, noted = "y", "Y"
		case slices.Contains(asked(book), i):
			plain, noted = "q", "Q"
		case s.HasNothing:
			plain, noted = "-", "?"
		}
		if s.NeedsLook {
			plain = noted
		}
		text += plain
	}
	return text
}

// asked returns the likely students of all questions.
func asked(book *table.Gradebook) (students []int) {
	for _, u := range book.Questions() {
		students = append(students, u.Likely...)
	}
	return students
}

func TestTheClassListFindsItsStudentsInAnyPath(t *testing.T) {
	t.Parallel()
	const zoe, attempt = "Zoë Ødegård", "_attempt_2026-10-05-15-14-10_hw.txt"
	for name, row := range map[string]struct {
		class, archive string
		uploads        []string
		want, note     string
	}{
		"a login in brackets":   {uploads: []string{"Chen, Wei(wchen8)/a/hw.txt", "Wei Chen", "Roe, Sam(sam_roe)/a/hw.txt", ""}, want: "--yy-"},
		"an id in front":        {uploads: []string{"0041901_hw.txt", "", "60013-hw.txt", ""}, want: "QyQy-"},
		"a name without spaces": {uploads: []string{"ZoeOdegard4.txt", zoe, "SamRoe.txt", ""}, want: "yQQQ-", note: "similar name “SamRoe”"},
		"part of a login":       {uploads: []string{"wchen33.txt", "", "zodeg.txt", ""}, want: "yQNNN", note: "unclear who handed in all.zip/wchen33.txt"},
		"a friend's result":     {uploads: []string{"Roe_Jane_roe_51/hw.txt", zoe, "wchen3/hw.txt", ""}, want: "Qy--N", note: "so choose whose it is"},
		"a friend's file":       {uploads: []string{"wchen3/zodeg.txt", "", "roe/hw.txt", ""}, want: "NN--y", note: "both “wchen3” and “zodeg”"},
		"a platform's record":   {uploads: []string{"HW_roe" + attempt, zoe}, want: "N---Y", note: "but counts for Jane Roe"},
		"Sakai's record":        {uploads: []string{"HW/Chen, Wei(wchen3)/Submission attachment(s)/a", zoe}, want: "QY---"},
		"ILIAS's record":        {uploads: []string{"HW/Abgaben/Chen_Wei_wchen3_51012/a", zoe}, want: "QY---"},
		"only like a record":    {uploads: []string{"HW/Abgaben/Chen_Wei_zodeg_4/a", zoe}, want: "NNN--"},
		"another's team":        {uploads: []string{"Team Red_zodeg.txt", zoe, "roe.txt", ""}, want: "N-QQy"},
		"two teams":             {uploads: []string{"Team Red/Team Blue.txt", "", "roe.txt", ""}, want: "QQQQy"},
		"an id with a decimal":  {class: "Name,ID\nKim Lee,100041.0\nSam Roe,100410.0\n", uploads: []string{"100041.txt", ""}, want: "y-"},
		"one name twice":        {uploads: []string{"anon_k3_1.txt", zoe, "anon_q8_2.txt", zoe}, want: "QQNNN", note: "2 uploads seem to be this student's"},
		"a namesake":            {uploads: []string{"Wei Chen_12_assignsubmission_file/a.txt", "Wei Chen"}, want: "-NN--", note: "may be this student's"},
		"a namesake's own word": {uploads: []string{"Wei Chen/wchen8.txt", "Wei Chen"}, want: "-NQQ-", note: "only “wchen8” tells them apart"},
		"an unlisted namesake":  {uploads: []string{"Sam Roe(sroe2)/a", "", "zodeg/a", "", "wchen3/a", ""}, want: "yyQQ-", note: "only by the name"},
		"a stranger's upload":   {uploads: []string{"Max Muster(mm)/a", zoe, "wchen3/a", ""}, want: "Qy---", note: "only by the name “Zoë Ødegård” in the result"},
		"a teacher's folder":    {uploads: []string{"roe/zodeg.txt", "", "roe/wchen3.txt", ""}, want: "yy---"},
		"the only uploader":     {uploads: []string{"roe/a.txt", zoe, "roe/b.txt", zoe}, want: "N---N"},
		"an assignment's id":    {uploads: []string{"zodeg/88120.txt", "", "wchen3-88120.txt", ""}, want: "yy---"},
		"an id in two roles":    {uploads: []string{"0041872_0088120.txt", "", "0088120_0041901.txt", ""}, want: "QQ--Q"},
		"a login with a bar":    {uploads: []string{"HW3_sam_roe" + attempt, ""}, want: "--Qy-"},
		"a late upload":         {uploads: []string{"roesam_LATE_11_5001_a.txt", "Sam Roe"}, want: "--QY-", note: "marked as late"},
		"a late anonymous one":  {uploads: []string{"LATE_anon_k2M9q_20849024_hw.txt", "Sam Roe"}, want: "--QY-", note: "marked as late"},
		"a name with a modifier letter": {
			class:   "Student,ID,SIS User ID,SIS Login ID,Section\nジョーンズ メアリー,51013,,,A\n山田 花子,51014,,,A\n",
			uploads: []string{"ジョーンズメアリー_LATE_51013_20849025_hw.txt", "山田 花子"}, want: "YN",
		},
		"a quiz with a modifier letter": {
			class:   "Student,ID,SIS User ID,SIS Login ID,Section\nジョーンズ メアリー,51013,,,A\n山田 花子,51014,,,A\n",
			uploads: []string{"ジョーンズメアリー51013_question_12_345_hw.txt", "山田 花子"}, want: "YN",
		},
		"a team":               {uploads: []string{"Team Blue_305_assignsubmission_file/a.txt", zoe}, want: "YY---", note: "each member of “Team Blue”"},
		"a team in any folder": {uploads: []string{"teamred 41872/a.txt", "", "roe/a.txt", ""}, want: "--QQy"},
		"a team's folder":      {uploads: []string{"Team Blue/a.txt", zoe, "Team Blue/wchen3.txt", "", "Team Red/b.txt", "Sam Roe"}, want: "QyQQ-"},
		"an archive like an attempt": {
			archive: "gradebook_CS451-F26_Raft_2026-10-12-09-30-05.zip",
			uploads: []string{"HW_zodeg" + attempt, "", "HW_wchen8" + attempt, ""}, want: "yQyQ-",
		},
		"an archive like an upload": {
			class: canvasClass, archive: "cs_425_001_hw3.zip",
			uploads: []string{"leekim_102_5001_a.txt", "", "roesam_103_5002_a.txt", ""}, want: "-yy",
		},
		"a group's number": {
			class:   "Identifier,Full name,Group\nParticipant 304,Kim Lee,Blue\nParticipant 305,Sam Roe,Red\nParticipant 306,Ada Fox,Blue\n",
			uploads: []string{"Blue_305_assignsubmission_file/a.txt", ""}, want: "Y-Y",
		},
		"a login under an unknown heading": {
			class: "Name,Kenni\nKim Lee,klee\nKim Lee,kiml\n", uploads: []string{"kiml.txt", ""}, want: "-y",
		},
		"a login that is a namesake's name": {
			class: "Name,Login\nKim Lee,leekim\nKim Lee,kim.lee\n", uploads: []string{"leekim_hw.txt", "", "kim.lee_hw.txt", ""}, want: "NY",
		},
		"a name as the id": {
			class: "Identifier,Name\nKim Lee,\nSam Roe,\n", uploads: []string{"a.txt", "Roe, Sam"}, want: "-y",
		},
		"Chinese": {
			class:   "作业统计\n班级：计科2301\n学员,编码,作业4\n张伟,02023001,\n张伟,02023002,\n欧阳娜,02023003,\n李思远,02023004,\n",
			uploads: []string{"张伟02023002作业.txt", "张伟", "02023004-李思远/a.txt", "欧阳娜"}, want: "-yNN",
		},
	} {
		book := bookOf(t, cmp.Or(row.class, seminar), cmp.Or(row.archive, "all.zip"), zipOf(t, solvedBy(t, row.uploads...)...))
		require.Equal(t, row.want, marks(book), "%s: %v", name, book.Students)
		require.Contains(t, fmt.Sprint(book.Students), row.note, name)
	}
}

func TestAnUnknownColumnGivesEveryoneANoteAndNobodyAGrade(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "", best))
	require.Equal(t, "NNNNN", marks(bookOf(t, seminar, "a.csv", "Kenni,Partner,Link\nwchen3,zodeg,"+address+"\n0060013,,"+address)))
}

func TestTheBarsInPastedResultsDoNotSeparateCells(t *testing.T) {
	t.Parallel()
	result := resultOf(homework(t), "", best) + strings.Repeat("\n# a | b", 5)
	form := "Login,Result\nzodeg,\"" + result + "\"\nwchen3,\"" + result + "\"\n"
	require.Equal(t, []int{0, 1}, credited(bookOf(t, seminar, "form.csv", form)))
}

func TestARowThatNamesTwoStudentsGivesBothANote(t *testing.T) {
	t.Parallel()
	const class = "Name,Login,Email\nAnn Lee,alee,alee@x.org\nSam Roe,sroe,sroe@x.org\nJane Fox,lee,fox@x.org\n"
	for name, row := range map[string]struct{ header, cells, want string }{
		"two columns of names":     {"Student 1,Student 2", "Ann Lee,Sam Roe", "QQ-"},
		"a partner's login":        {"Name,Partner", "Ann Lee,sroe", "YQ-"},
		"a nickname":               {"Name,Thanks to", "Annie,Sam Roe", "NNN"},
		"only unknown headings":    {"Vinur,Nafn", "Sam Roe,Annie", "NNN"},
		"another's address":        {"Email,Name", "alee@x.org,Sam Roe", "NN-"},
		"only another's name":      {"Who sat next to you?", "Sam Roe", "NNN"},
		"a reviewer's address":     {"Reviewer's email,Name", "sroe@x.org,Annie", "NNN"},
		"a neighbour's address":    {"Neighbour's email,Name", "sroe@x.org,Annie", "NNN"},
		"a remark":                 {"Name,Remarks", "Ann Lee,Partner: Sam Roe", "YQ-"},
		"two names in one cell":    {"Email,Name", "alee@x.org,Ann Lee and Sam Roe", "YQ-"},
		"a partner from elsewhere": {"Name,Partner", "Ann Lee,Kim Park", "y--"},
		"a last name as a login":   {"Last name,Time,First name", "Lee,21:00,Ann", "y--"},
	} {
		form := row.header + ",Link\n" + row.cells + "," + linkTo(t, resultOf(homework(t), "", best))
		require.Equal(t, row.want, marks(bookOf(t, class, "form.csv", form)), name)
	}
}

func TestEachMemberInThePlatformsMetadataGetsTheResult(t *testing.T) {
	t.Parallel()
	book := bookOf(t, "Name,Student ID\nZoë,007\nKim Lee,12\nSam Roe,103\n", uploads(t)["Gradescope"]...)
	require.Equal(t, "YY-", marks(book))
	require.Equal(t, "Homework: a quiet election: Handed in by a group of 2.", book.Students[1].Note)
	require.Len(t, book.Uploads, 1)
}

func TestAPlatformsOwnFileGetsNoNote(t *testing.T) {
	t.Parallel()
	book := bookOf(t, seminar, "zodeg/hw.txt", resultOf(homework(t), "", "campaign 2"), "zodeg/timestamp.txt", "20261005151410000")
	require.Equal(t, "nQ---", marks(book))
	require.Empty(t, book.Unmatched)
}

func TestFilesThatNoStudentHasHandedInArePassedOver(t *testing.T) {
	t.Parallel()
	const class = "Name,Login,HW\nAnn Lee,alee,\nSam Roe,sroe,\nJane Fox,jfox,\n"
	everybodys := slices.Concat(solvedBy(t, "alee/files/hw.txt", ""), []string{"alee/notes.txt", "Thanks", "sroe/notes.txt", "", "jfox/notes.txt", "\n"})
	book := bookOf(t, class, "all.zip", zipOf(t, append(everybodys, "list.csv", strings.ReplaceAll(class, ",", ";"))...))
	require.Equal(t, "3 students: 2 without a result, 0 to check, 0 results match nobody", book.Summary())

	require.Equal(t, "yNN", marks(bookOf(t, class, append(solvedBy(t, "alee/hw.txt", ""), "sroe/hw.txt", "", "jfox/hw.txt", "")...)), "failed uploads")
	require.Len(t, bookOf(t, class, append(everybodys, "list.csv", strings.ReplaceAll(class, "Fox", "Ray"))...).Unmatched, 1, "another list")
	require.Equal(t, "NN-", marks(bookOf(t, class, "alee/hw.txt", "", "sroe/hw.txt", "")), "nothing but failed uploads")
}

func TestAnUnreadableFileComesFirstAndCouldBeAnybodys(t *testing.T) {
	t.Parallel()
	cut := zipOf(t, "a", homework(t))[:50]
	book := bookOf(t, seminar, "all.zip", cut)
	require.Equal(t, "NNNNN", marks(book))
	require.Contains(t, book.Unmatched[0].Why, "it is a damaged archive")
	require.True(t, strings.HasPrefix(book.Summary(), "1 file or link can't be read. 5 students: 5 without a result"))
	require.Equal(t, "N----", marks(bookOf(t, seminar, "zodeg.zip", cut)))
}

func TestRowsThatAreNotStudents(t *testing.T) {
	t.Parallel()
	for class, want := range map[string]int{
		"Last name,First name,Email,HW\nDate,,,5-Oct\nPoints,,,100\nLee,Kim,k@x.org,\nRoe,Sam,s@x.org,\n": 2,
		"Name,Student ID,HW\nKim Lee,007,\nAda Fox,,\nSam Roe,008,\nMeðaltal,,7\n":                        3,
		"Name,Student ID\nAda Fox,007\nSam Roe,008\nKim Lee,\n":                                           3,
		"Student ID,Name,HW\n007,Kim Lee,\n008,Sam Roe,\nAverage,,7\n":                                    2,
		"Nr,Name,HW\n1,Kim Lee,3\n2,Sam Roe,5\n,Meðaltal,4\n":                                             2,
		"Name,ID,Kenni\nKim Lee,007,klee\nKim Lee,007,klee\nSam Roe,008,sroe\nAda Fox,,afox\n":            3,
		"Bekkur 3\n\n1. Kim Lee\n2) Sam Roe\n":                                                            2,
		"Student ID,Name,Kenni\n007,Kim Lee,klee\n008,Sam Roe,sroe\nFox,,afox\n":                          3,
		"Name,Login\n---,---\nKim Lee,klee\n-,-\nSam Roe,sroe\n":                                          2,
		"Name,Student ID\nKim Lee,007\nSam Roe,008\nTotal,2\nTotals,Totals\n":                             2,
		"Kim Lee\n=====\nSam Roe\nAda Fox\nTotal: 3 students\n":                                           3,
		"Last name,First name,Student ID\nLee,Kim,41001\nSum,Ada,41002\nSum,,41003\n":                     3,
		"Kim Lee\nSam Roe\nAverage\n":                                                                     2,
	} {
		require.Len(t, bookOf(t, class, solvedBy(t, "a", "Kim Lee")...).Students, want, class)
	}
}

func TestASkippedRowThatMayNameSomebodyGetsANote(t *testing.T) {
	t.Parallel()
	for class, want := range map[string]string{
		"1. Kim Lee\n2. Sam Roe\nAda Fox\n":                           "“Ada Fox” has no number",
		"Name,ID,Kenni\nKim Lee,007,klee\n,,afox\nSam Roe,008,sroe\n": "“afox” has no number",
	} {
		_, notes := bookWith(t, table.Settings{}, class, solvedBy(t, "a", "Kim Lee")...)
		require.Contains(t, fmt.Sprint(notes), want, class)
	}
}

func TestAFailureThatMayBeTheLastAttemptGetsANote(t *testing.T) {
	t.Parallel()
	solved, failed := resultOf(homework(t), "Zoë Ødegård", best), resultOf(homework(t), "Zoë Ødegård", "campaign 2")
	form := func(first, second string) string {
		return "Username,Link\nzodeg," + linkTo(t, first) + "\nzodeg," + linkTo(t, second)
	}
	require.Equal(t, "YQ---", marks(bookOf(t, seminar, "zodeg/9/hw.txt", solved, "zodeg/10/hw.txt", failed)))
	require.Equal(t, "YQ---", marks(bookOf(t, seminar, "form.csv", form(solved, failed))))
	require.Equal(t, "yQ---", marks(bookOf(t, seminar, "form.csv", form(failed, solved))))
}

func bookWith(t testing.TB, settings table.Settings, class string, pairs ...string) (*table.Gradebook, []table.Note) {
	got, err := grade.Grade(grade.Input{Challenges: files("h", homework(t)), Class: files("class.csv", class), Results: files(pairs...), Settings: settings})
	require.NoError(t, err)
	return got.Gradebook, got.Notes
}

func TestTheTeacherGivesResultsToStudents(t *testing.T) {
	t.Parallel()
	two := linkTo(t, resultOf(homework(t), "", best)) + "\n" + linkTo(t, resultOf(homework(t), "", longer))
	uploads := append(solvedBy(t, "=x/Wei Chen.txt", "", "b/zodeg.txt", ""), "links", two)
	book, _ := bookWith(t, table.Settings{Assigned: []table.Assigned{
		{Source: "=x/Wei Chen.txt", Students: []string{"wchen8", "Sam Roe"}},
		{Source: "Downloads/b/zodeg.txt"},
		{Source: "links"},
		{Source: "links, result 2", Students: []string{"88120"}},
	}}, seminar, uploads...)
	require.Equal(t, "--yyy", marks(book))
	require.Contains(t, book.Assigned, "\n'=x/Wei Chen.txt,wchen8,Wei Chen\n")

	saved, err := grade.ReadAssigned(grade.Text("assigned.csv", book.Assigned), "")
	require.NoError(t, err)
	again, _ := bookWith(t, table.Settings{Assigned: saved}, seminar, "Downloads/all.zip", zipOf(t, uploads...))
	require.Equal(t, "--yyy", marks(again))

	for want, assigned := range map[string]table.Assigned{
		"must fit one result, and fits 0":  {Source: "c.txt", Students: []string{"roe"}},
		"must fit one student, and fits 2": {Source: "zodeg.txt", Students: []string{"Wei Chen"}},
	} {
		book, notes := bookWith(t, table.Settings{Assigned: []table.Assigned{assigned}}, seminar, uploads...)
		require.Equal(t, "yQNNN", marks(book))
		require.Contains(t, fmt.Sprint(notes), want)
	}
}

func TestNamesakesWithoutIDsCanBeChosen(t *testing.T) {
	t.Parallel()
	const class = "Name\nKim Lee\nKim Lee\n"
	key := bookOf(t, class).Students[1].Key
	book, _ := bookWith(t, table.Settings{Assigned: []table.Assigned{{Source: "a", Students: []string{key}}}}, class, solvedBy(t, "a", "Kim Lee")...)
	require.Equal(t, "-y", marks(book))
}

func FuzzAssigned(f *testing.F) {
	f.Add("source,student\na/b.txt,zodeg\n'=x,\nb.txt,student no. 2\n", "a/b.txt")
	f.Add("Source;Student\nx;Wei Chen", "Team Blue/张伟007 sam_roe\xff")
	result := resultOf(homework(f), "", best)
	f.Fuzz(func(t *testing.T, content, name string) {
		assigned, _ := grade.ReadAssigned(grade.Text("a.csv", content), "gbk")
		book, _ := bookWith(t, table.Settings{Assigned: assigned}, seminar, name+".txt", result)
		require.Len(t, book.Students, 5)
	})
}

type person struct{ first, last, login, id string }

func (p person) name() string { return p.first + " " + p.last }

// uploadNames are the ways in which platforms and teachers name an upload. n is different for each.
var uploadNames = []func(p person, n int) string{
	func(p person, _ int) string { return fmt.Sprintf("%s, %s(%s)/", p.last, p.first, p.login) },
	func(p person, n int) string { return fmt.Sprintf("%s_%s_%s_%d/", p.last, p.first, p.login, 500+n) },
	func(p person, n int) string { return fmt.Sprintf("%s_%d_assignsubmission_file/", p.name(), 500+n) },
	func(p person, n int) string {
		return fmt.Sprintf("%d-88120 - %s - Oct 1, 2026 314 PM/", 500+n, p.name())
	},
	func(p person, n int) string {
		return fmt.Sprintf("%s_%s_%d_", strings.ToLower(p.last+p.first), p.id, 500+n)
	},
	func(p person, _ int) string { return "HW 4_" + p.login + "_attempt_2026-10-01-15-14-10_" },
	func(p person, _ int) string { return p.id + "-" + p.name() + "/" },
	func(p person, _ int) string { return p.id + "_" },
	func(p person, _ int) string { return strings.ToUpper(p.login) + "@uni.example " },
	func(p person, n int) string { return fmt.Sprintf("%s (%d)/", p.name(), n) },
}

func drawClass(t *rapid.T) (people []person, list string) {
	list = "First name,Last name,Username,Student ID\n"
	firstID := rapid.SampledFrom([]int{88118, 1040}).Draw(t, "first id")
	for i := range rapid.IntRange(2, 7).Draw(t, "students") {
		p := person{
			first: rapid.SampledFrom([]string{"Wei", "Zoë", "Ana", "Ana Maria", "Sam"}).Draw(t, "first name"),
			last:  rapid.SampledFrom([]string{"Chen", "Silva", "Roe"}).Draw(t, "last name"),
			login: "user" + strings.Repeat("1", i+1),
			id:    fmt.Sprint(firstID + i),
		}
		people, list = append(people, p), list+strings.Join([]string{p.first, p.last, p.login, p.id}, ",")+"\n"
	}
	return people, list
}

// Students hand in their own results and those of others, under file names that they choose. The teacher nests, packs and renames the uploads.
func TestNobodyGetsAnothersCreditWithoutANote(outer *testing.T) {
	outer.Parallel()
	suite.Check(outer, func(t *rapid.T) {
		people, list := drawClass(t)
		anybody := rapid.SampledFrom(people)
		nameUpload := rapid.SampledFrom(uploadNames).Draw(t, "platform")
		var uploads []string
		hasUploaded := make([]bool, len(people))
		for i, p := range people {
			if hasUploaded[i] = rapid.Bool().Draw(t, "has uploaded"); !hasUploaded[i] {
				continue
			}
			other := anybody.Draw(t, "other")
			typed := rapid.SampledFrom([]string{p.name(), "", other.name(), other.id}).Draw(t, "typed")
			file := rapid.SampledFrom([]string{"hw", p.login, other.login, other.name(), other.id}).Draw(t, "file") + ".txt"
			content := resultOf(homework(outer), typed, best)
			if rapid.Bool().Draw(t, "is packed") {
				file, content = "mine.zip", zipOf(outer, file, content)
			}
			uploads = append(uploads, rapid.SampledFrom([]string{"", "", "checked/"}).Draw(t, "folder")+nameUpload(p, i)+file, content)
		}
		tutor := anybody.Draw(t, "tutor")
		teachers := rapid.SampledFrom([]string{"all", "cs_425_001_hw3", "book_CS4_Raft_2026-10-12-09-30-05", tutor.login, tutor.name()})
		folder := teachers.Draw(t, "teacher's folder") + "/"
		for i := 0; i < len(uploads); i += 2 {
			uploads[i] = folder + uploads[i]
		}
		if len(uploads) > 0 && rapid.Bool().Draw(t, "is an archive") {
			uploads = []string{teachers.Draw(t, "archive") + ".zip", zipOf(outer, uploads...)}
		}

		book := bookOf(outer, list, uploads...)
		for i, s := range book.Students {
			if !s.NeedsLook {
				require.Equal(t, hasUploaded[i], s.Total == "1", "%v in\n%v\n%v", people[i], book.Students, book.Uploads)
			}
		}
	})
}

func TestALinkIsFoundBetweenAngleBrackets(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "", best))
	for _, format := range []string{`<?xml version="1.0"?><a><title/><![CDATA[Mine: %s ]]></a>`, "<my result %s>", `<a hidden href="%s">mine</a>`} {
		require.Equal(t, []int{0}, credited(bookOf(t, seminar, "zodeg.html", fmt.Sprintf(format, address))), format)
	}
}
