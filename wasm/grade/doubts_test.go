package grade_test

import (
	"fmt"
	"testing"

	"glassraft/wasm/grade"

	"github.com/stretchr/testify/require"
)

func TestADoubtfulMatchIsAQuestion(t *testing.T) {
	t.Parallel()
	const (
		ann   = "Name,Student ID,Email\nAnn Lee,0041901,ann.lee@uni.example\nSam Roe,1042,sroe3@uni.example\n"
		chens = "Name,Student ID\nWei Chen,101\nWei Chen,102\n"
	)
	for name, row := range map[string]struct {
		class string
		paths []string
		want  string
	}{
		"a whole id":              {ann, []string{"0041901-Ann Lee.txt", "sroe3@uni.example.txt"}, "yy"},
		"a longer name, twice":    {ann, []string{"Mary Ann Lee/Mary Ann Lee.txt"}, "Q-"},
		"a login far outside":     {"Name,Login\nA B,abe\nC D,new\n", []string{"hw4-abe/new/hw.txt"}, "NN"},
		"a login in every path":   {"Name,Login\nA B,ab1\nC D,cd1\nE F,new\n", []string{"new uploads/ab1.txt", "new uploads/cd1.txt"}, "yy-"},
		"a login that is a name":  {"Name,Login\nCarl Hen,chen\nLi Chen,lchen\n", []string{"chen.txt"}, "QN"},
		"another id":              {ann, []string{"0052210-Ann Lee.txt"}, "Q-"},
		"a classmate's id":        {ann, []string{"0041901_Samuel Roe.txt"}, "NN"},
		"that id as a folder":     {ann, []string{"0041901/SamuelRoe.txt"}, "NN"},
		"an id and a title":       {ann, []string{"0041901_sample run.txt"}, "y-"},
		"another login":           {ann, []string{"Roe, Sam(sroe8)/a"}, "-Q"},
		"a longer login":          {ann, []string{"ann.lee.2/a"}, "Q-"},
		"another domain":          {ann, []string{"sroe3@other.example/a"}, "-Q"},
		"one name, two logins":    {"Name\nAnn Lee\nSam Roe\n", []string{"Ann Lee (al)/a", "Ann Lee (annl)/a", "Sam Roe/a"}, "Qy"},
		"a short id in a folder":  {ann, []string{"1042/ann.lee.txt"}, "NN"},
		"a short id in the file":  {ann, []string{"1042_ann.lee.txt"}, "NN"},
		"a tutor and a short id":  {ann, []string{"ann.lee/1042_hw.txt"}, "NN"},
		"a number by chance":      {ann, []string{"ann.lee/room 1042.txt"}, "QN"},
		"an unlike login":         {ann, []string{"Sam Roe (samr)/a"}, "-Q"},
		"the number of a course":  {chens, []string{"Wei Chen CS 101/a"}, "QN"},
		"rounded ids":             {"Name,Student ID\nAnn Lee,2.02302E+11\nAnn Lee,2.02302E+11\n", []string{"Ann Lee/a"}, "NN"},
		"grades are not teams":    {"Name,Login,HW\nA B,abe,4\nC D,cde,4\nE F,efg,5\n", []string{"efg/hw4.txt"}, "--y"},
		"ids are not times":       {"Name,Student ID\nA B,2023010001\nC D,2023010002\n", []string{"2023010002.txt"}, "-y"},
		"late only as a mark":     {"Name\nAnn Late\nSam Roe\n", []string{"x-late/Ann Late/a", "x-late/late/Sam Roe/a"}, "yY"},
		"titles are not students": {"Name,Login\nA B,abe\nSection B\nName,Login\nC D,cde\nAverage,-\n", []string{"cde/a"}, "-y"},
	} {
		var uploads []string
		for _, path := range row.paths {
			uploads = append(uploads, solvedBy(t, path, "")...)
		}
		book := bookOf(t, row.class, uploads...)
		require.Equal(t, row.want, marks(book), "%s: %v", name, book.Students)
	}
	require.Equal(t, "NN", marks(bookOf(t, ann, "hw.txt", "see attachment")))
	require.Equal(t, "NN", marks(bookOf(t, ann, solvedBy(t, "bo.sroe3@uni.example.txt", "Bo Diaz")...)), "part of an address")
	for _, path := range []string{"Sam Roe_1099", "Sam Roe sam@home.example", "Sam_Roe_sroe8", "Sam Roe (samr)"} {
		book := bookOf(t, ann, solvedBy(t, path, "Sam Roe")...)
		require.Contains(t, book.Students[1].Note, "the class list doesn't have", path)
	}
	signedByLogin := solvedBy(t, "Sam Roe_7_assignsubmission_file/a", "zodeg")
	require.Equal(t, "N-QY-", marks(bookOf(t, seminar, signedByLogin...)))
}

func TestNoUncertainCellIsFilled(t *testing.T) {
	t.Parallel()
	const sheet = `<row><c t="str"><v>Name</v></c><c t="str"><v>HW</v></c></row><row><c t="str"><v>Sam Roe</v></c><c><f>6+6</f></c></row>`
	for name, row := range map[string]struct{ class, column, points, want string }{
		"part of a number":     {"Name,HW10,HW 1\nSam Roe,,\n", "HW1", "1", "Sam Roe,,1"},
		"another header":       {"Name,HW4,HW5\nA B,,\nName,HW5,HW4\nSam Roe,,\n", "HW4", "1", "row 3 begins a section"},
		"a long row":           {"Name,Remark,HW\nA B,,\nSam Roe,ill, away,\n", "HW", "1", "Row 3 has more cells"},
		"a bare colspan":       {"<table><tr><th>Name<th colspan=2>Quiz<th>HW<tr><td>Sam Roe<td>1<td>2</table>", "HW", "5", "Sam Roe,1,2,5"},
		"a > in an attribute":  {`<table><tr><th>Name<th>Exam<th>HW<tr><td>Sam Roe<td title="if > 50">81</table>`, "HW", "5", "Sam Roe,81,5"},
		"a comment":            {"<table><tr><th>Name<th>HW<!-- <tr><td>Kim Old</table><table> --><tr><td>Sam Roe</table>", "HW", "5", "Sam Roe,5"},
		"a style in a cell":    {"<table><tr><th>Name<th>Exam<th>HW<tr><td>Sam Roe<td><style><!--td {}--></style><noscript><b>81</b></table>", "HW", "5", "Sam Roe,81,5"},
		"attempts":             {"Name,HW (max 3 attempts)\nSam Roe,\n", "HW", "", "choose the points"},
		"a year":               {"Name,HW [2026]\nSam Roe,\n", "HW", "", "choose the points"},
		"another's maximum":    {"Name,HW4,Max points HW5\nSam Roe,,50\n", "HW4", "", "choose the points"},
		"a formula":            {zipOf(t, "xl/workbook.xml", "", "xl/worksheets/sheet1.xml", sheet), "HW", "1", "The grade =6+6 stays"},
		"a year after a slash": {"Name,Homework 3 / 2026\nSam Roe,\n", "B", "", "choose the points"},
		"one of a series":      {"Name,Quiz 3 out of 5\nSam Roe,\n", "B", "", "choose the points"},
		"out of some points":   {"Name,Quiz 3 (out of 5)\nSam Roe,\n", "B", "", "Sam Roe,5"},
		"another unit":         {"Name,HW [Total Pts: 2.5 Percentage]\nSam Roe,\n", "B", "", "choose the points"},
		"points and a weight":  {"Name,HW <MaxPoints:8 Weight:5>\nSam Roe,\n", "B", "", "Sam Roe,8"},
		"a part of a lab":      {"Name,Lab 1.2,Lab 1b,Lab 1-3\nSam Roe,,,\n", "Lab 1", "1", "has no column “Lab 1”"},
		"a lab's relatives":    {"Name,Lab 1(a),Pre-Lab 1\nSam Roe,,\n", "Lab 1", "1", "has no column “Lab 1”"},
		"another maximum":      {"Name,HW (group size max 2)\nSam Roe,\n", "B", "", "choose the points"},
		"a year in brackets":   {"Name,HW (/2026)\nSam Roe,\n", "B", "", "choose the points"},
		"a row of points":      {"Name,Login,HW,,Exam\n,,10,20,\nSam Roe,sroe,,,\n", "HW", "1", "Sam Roe,sroe,1,,"},
		"a student called Sum": {"Name,ID,HW\nSam Roe,1002,\nSum,1003,\n", "HW", "1", "Sum 1003"},
		"a lab and its parts":  {"Name,Lab 1.2,Lab 1 (77)\nSam Roe,,\n", "Lab 1", "1", "Sam Roe,,1"},
		"rows that differ":     {"Task,Name,Login,Score\na,Sam Roe,sroe,\nb,Sam Roe,sroe,\n", "Score", "1", "a,Sam Roe,sroe,\nb,Sam Roe,sroe,\n"},
		"their note":           {"Task,Name,Login,Score\na,Sam Roe,sroe,\nb,Sam Roe,sroe,\n", "Score", "1", "rows 2 and 3 differ"},
		"no header":            {"1. Kim Lee,,\n2. Sam Roe,,EX\n", "C", "1", "give it a header"},
		"typed points":         {"Name;HW\nSam Roe;\n", "HW", "3.333", "Sam Roe;3,333"},
	} {
		book := filledIn(t, row.class, row.column, row.points)
		require.Contains(t, fmt.Sprint(book.Filled.Problem, string(book.Filled.Content), book.Students), row.want, name)
	}
}

func TestATableThatEndsInsideATagIsRefused(t *testing.T) {
	t.Parallel()
	const class = `<table><tr><th>Name<th>Exam<tr><td>Ann Lee<td class="a>81<tr><td>Sam Roe<td>64</table>`
	_, err := grade.Grade(grade.Input{Class: files("class.html", class)})
	require.ErrorContains(t, err, "is never closed")
}
