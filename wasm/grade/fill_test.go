package grade_test

import (
	"bytes"
	"encoding/binary"
	"encoding/csv"
	"fmt"
	"html"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// filledIn returns a class list after Sam Roe has solved the homework.
func filledIn(t testing.TB, class, column, points string) *table.Gradebook {
	book, _ := bookWith(t, table.Settings{Fills: []table.Fill{{Column: column, Points: points}}}, class, solvedBy(t, "a", "Sam Roe")...)
	return book
}

func TestOnlyTheGradeChangesInTheTeachersFile(t *testing.T) {
	t.Parallel()
	const canvas = "\ufeffStudent,ID,Section,HW 4 (884),Current Score\r\n,,,Manual Posting,\r\n    Points Possible,,,10.00,(read only)\r\n" +
		"\"Lee, Kim\",101,A,EX,80\r\n\"Roe, Sam\",103,A,$,80\r\n\"Student, Test\",104,A,,\r\nAverage,,,7.00,80\r\n"
	for name, row := range map[string]struct{ class, column, points, old, want string }{
		"Canvas":                    {canvas, "884", "", "", "10"},
		"a lower grade":             {canvas, "D", "", "7.00", "10"},
		"a higher grade":            {canvas, "D", "", "12", "12"},
		"a thousand":                {canvas, "D", "", `"1,000"`, `"1,000"`},
		"a letter":                  {canvas, "D", "", "B+", "B+"},
		"chosen points":             {canvas, "hw 4 (884)", "2,5", "", "2.5"},
		"Moodle's gradebook":        {strings.Replace(moodleExport, "sroe@example.edu,-", "sroe@example.edu,$", 1), "quiet", "100", "-", "100"},
		"Moodle's worksheet":        {"Identifier,Full name,Grade,Maximum Grade,Last modified (grade)\nParticipant 1,Sam Roe,$,100.00,-\n", "Grade", "", "", "100"},
		"Brightspace":               {"OrgDefinedId,Last Name,First Name,HW Points Grade <Numeric MaxPoints:10>,End-of-Line Indicator\n#007,Roe,Sam,$,#\n", "HW", "", "", "10"},
		"Blackboard":                {"\"Last Name\"\t\"First Name\"\t\"HW [Total Pts: 10 Score] |6646\"\n\"Roe\"\t\"Sam\"\t$", "HW", "", `"Needs Grading"`, `"10"`},
		"a row of points":           {"Last name,First name,Email,HW\nDate,,,5-Oct\nPoints,,,100\nLee,Kim,k@x.org,\nRoe,Sam,s@x.org,$\n", "HW", "", "", "100"},
		"a decimal comma":           {"Name;HW\nPoints;1.000,50\nSam Roe;$\n", "HW", "", "", "1000,5"},
		"a comma in quotes":         {"Name,HW\nKim Lee,\"1,5\"\nSam Roe,$\n", "HW", "2.5", "", `"2,5"`},
		"a short row":               {"sep=;\nName;A1;HW\rSam Roe$\r", "HW", "1", "", ";;1"},
		"no heading":                {"Name,,Exam\nSam Roe,$,\n", "b", "1", "", "1"},
		"grades that look like ids": {"Name,Lab\nKim Lee,100\nSam Roe,$\n", "B", "120", "110", "120"},
		"a header of two rows":      {"Name,Labs,,Exam\n,One,Two,\nSam Roe,3,$,\n", "Two", "1", "", "1"},
		"a remark below a heading":  {"Name,Lab,Exam\n,hidden,hidden\nSam Roe,$,\n", "Lab", "1", "", "1"},
		"headings that are letters": {"Name,C,B\nSam Roe,,$\n", "C:C", "1", "", "1"},
		"two sections":              {"Name,Student ID,HW\nSam Roe,007,$\nSam Roe,007,$\x1a", "HW", "1", "", "1"},
	} {
		filled := filledIn(t, strings.ReplaceAll(row.class, "$", row.old), row.column, row.points).Filled
		require.Empty(t, filled.Problem, name)
		require.Equal(t, strings.ReplaceAll(row.class, "$", row.want), string(filled.Content), name)
		require.Equal(t, "class-graded.csv", filled.Name)
	}
	book := filledIn(t, strings.Replace(canvas, "$", "7.00", 1), "D", "11")
	require.Equal(t, []table.Change{{Cell: "D5", Who: "Roe, Sam", ID: "103", Column: "HW 4 (884)", Old: "7.00", New: "11"}}, book.Filled.Changes)
	require.Equal(t, "Handed in nothing. The grade EX stays.", book.Students[0].Note)
	require.Contains(t, book.Filled.Warnings[1], "more than the 10")
}

func TestNeitherAColumnNorItsPointsAreGuessed(t *testing.T) {
	t.Parallel()
	const class = "Name,HW (884),HW (990),Quiz,Quiz,D\nPoints Possible,0,25,,\nSam Roe,,,,\n"
	for want, fill := range map[string]table.Fill{
		"choose B “HW (884)” or C “HW (990)”": {Column: "HW"},
		"choose D “Quiz” or E “Quiz”":         {Column: "quiz", Points: "1"},
		"what “HW (884)” is worth":            {Column: "884"},
		"what “Quiz” is worth":                {Column: "E"},
		"no column “Name” for grades":         {Column: "Name", Points: "1"},
		"choose D:D or F:F":                   {Column: "D", Points: "1"},
		"first give it a header":              {Column: "G", Points: "1"},
		"the points cannot be “=1”":           {Column: "990", Points: "=1"},
	} {
		filled := filledIn(t, class, fill.Column, fill.Points).Filled
		require.Contains(t, filled.Problem, want)
		require.Empty(t, filled.Content)
	}
	for _, column := range bookOf(t, class, solvedBy(t, "a", "Sam Roe")...).Columns {
		require.Equal(t, column.Letter+"3", filledIn(t, class, column.Name, "1").Filled.Changes[0].Cell, "each choice in the menu is clear")
	}
}

func TestChallengesInOneColumnAreAddedUp(t *testing.T) {
	t.Parallel()
	one, two := homework(t), homework(t, "quiet", "loud", "12", "13")
	in := grade.Input{
		Challenges: files("h", one, "i", two),
		Class:      files("class.csv", "Name,HW [10]\nA B,\nC D,\nE F,\nG H,\n"),
		Results:    files("a", resultOf(one, "A B", best), "b", resultOf(two, "A B", best), "c", resultOf(two, "C D", best), "e", resultOf(one, "E F", "campaign 2")),
		Fills:      []table.Fill{{Column: "HW", Points: "4"}, {Column: "HW", Points: "6"}},
	}
	got, err := grade.Grade(in)
	require.NoError(t, err)
	require.Equal(t, "Name,HW [10]\nA B,10\nC D,6\nE F,0\nG H,\n", string(got.Gradebook.Filled.Content))

	in.Fills[1].Points = ""
	got, err = grade.Grade(in)
	require.NoError(t, err)
	require.Contains(t, got.Gradebook.Filled.Problem, "choose the points of each")
}

func TestAWorkbookComesBackAsCSVWithoutFormulas(t *testing.T) {
	t.Parallel()
	row := func(number int, cells ...string) string {
		return fmt.Sprintf(`<row r="%d"><c t="str"><v>%s</v></c></row>`, number, strings.Join(cells, `</v></c><c t="str"><v>`))
	}
	sheet := row(1, "Raft") + row(3, "Name", "Student ID", "HW") + row(4, "Sam Roe", "007") + row(5, "=A1", "008", "-")
	book := filledIn(t, zipOf(t, "xl/workbook.xml", "", "xl/worksheets/sheet1.xml", sheet), "HW", "5")
	require.Equal(t, "\ufeffRaft,,\n,,\nName,Student ID,HW\nSam Roe,007,5\n'=A1,008,-\n", string(book.Filled.Content))
	require.Contains(t, book.Filled.Warnings[1], "comes back as CSV")
}

// returnedAs returns a value after it has come back from a workbook in which it has a format, or the number of a built-in one.
func returnedAs(t testing.TB, settings, format, value string) string {
	id := format
	if number, err := strconv.Atoi(format); err != nil || number == 0 {
		id = "164"
	}
	styles := `<numFmt numFmtId="164" formatCode="` + html.EscapeString(format) + `"/><cellXfs><xf numFmtId="0"/><xf numFmtId="` + id + `"/></cellXfs>`
	sheet := `<row><c t="str"><v>Name</v></c><c t="str"><v>HW</v></c><c t="str"><v>Section</v></c></row>` +
		`<row><c t="str"><v>Sam Roe</v></c><c r="C2" s="1"><v>` + html.EscapeString(value) + `</v></c></row>`
	class := zipOf(t, "xl/workbook.xml", settings, "xl/styles.xml", styles, "xl/worksheets/sheet1.xml", sheet)
	rows, err := csv.NewReader(bytes.NewReader(filledIn(t, class, "B", "1").Filled.Content)).ReadAll()
	require.NoError(t, err)
	return rows[1][2]
}

func TestAFormatHidesNothingOfAValue(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ format, value, want string }{
		{"General", "7.2999999999999998", "7.3"},
		{"General", "1.2345678E7", "12345678"},
		{"General", "1234567890123456", "1234567890123456"},
		{"000000", "417", "000417"},
		{`00\-0000`, "12345", "01-2345"},
		{`000\-00\-0000`, "12345678", "012-34-5678"},
		{`"S"0000`, "417", "S0417"},
		{`"S"00`, "417", "S417"},
		{"000000.00", "417", "000417"},
		{"2", "1234567", "1234567"},
		{"0", "9.4", "9.4"},
		{"00", "9.4", "9.4"},
		{"1", "0.33333333333333331", "0.333333333333333"},
		{"0.0#;[Red]-0.0#", "-1.005", "-1.005"},
		{"9", "0.57", "57%"},
		{"9", "0.855", "85.5%"},
		{"0%", "-0.055", "-5.5%"},
		{`[Magenta]0.0" pts"_)`, "300", "300"},
		{`#,##0.00\ [$€-407]`, "1200.5", "1200.5"},
		{"# ?/?", "2.5", "2.5"},
		{"0.00E+00", "20230101", "20230101"},
		{"@", "1.5", "1.5"},
		{"14", "45658", "2025-01-01"},
		{"14", "45691.5625", "2025-02-03 13:30:00"},
		{"14", "9.4", "9.4"},
		{"27", "45658", "2025-01-01"},
		{"30", "45658", "2025-01-01"},
		{"h:mm", "45691.5625", "2025-02-03 13:30:00"},
		{"[$-409]mmm d, yy h:mm AM/PM;@", "45691.5625", "2025-02-03 13:30:00"},
		{`yyyy"年"m"月"d"日"`, "45691", "2025-02-03"},
		{"32", "0.5", "12:00:00"},
		{"45", "0.003125", "00:04:30"},
		{"46", "1.5", "36:00:00"},
		{"[mm]:ss", "1.5", "36:00:00"},
		{`m"m"ss"s"`, "0.0021", "00:03:01.44"},
	} {
		require.Equal(t, row.want, returnedAs(t, "", row.format, row.value), row.format)
	}
	require.Equal(t, "2029-01-02", returnedAs(t, `<workbookPr date1904="1"/>`, "14", "45658"))
}

// FuzzNumberFormat checks that no format makes a number vanish or turn into a formula.
func FuzzNumberFormat(f *testing.F) {
	f.Add(`"="0.0#%;;`, 0.125)
	f.Add(`[$-409]d\.m\.yy h:mm AM/PM`, 45691.5)
	f.Fuzz(func(t *testing.T, format string, n float64) {
		if strings.Contains(format, "\x00") {
			t.Skip("the styles are not a text")
		}
		shown := returnedAs(t, "", format, strconv.FormatFloat(n, 'g', -1, 64))
		require.NotEmpty(t, shown)
		require.NotEqual(t, "=", shown[:1])
	})
}

// The file is written from its cells twice: before grading, and with the listed changes. The second must be the output, byte for byte.
func TestTheOutputDiffersOnlyInTheListedCells(outer *testing.T) {
	outer.Parallel()
	suite.Check(outer, func(t *rapid.T) {
		separator := rapid.SampledFrom([]string{",", ";", "\t"}).Draw(t, "separator")
		end := rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "line end")
		last := rapid.SampledFrom([]string{"", end, end + end}).Draw(t, "last line end")
		quotesAll := rapid.Bool().Draw(t, "quotes all")
		encoding := rapid.SampledFrom([]string{"utf-8", "marked", "utf-16le", "utf-16be", "gbk", "shift_jis", "windows-1250"}).Draw(t, "encoding")
		foreign := map[string]string{"gbk": "王小明", "shift_jis": "表ソポ", "windows-1250": "Łucja"}[encoding]
		if foreign == "" {
			foreign = "Ĭ上😀" // In UTF-16, these have the bytes of a comma and a line end.
		}
		write := func(rows [][]string) string {
			var lines []string
			for _, row := range rows {
				cells := slices.Clone(row)
				for i, cell := range cells {
					if quotesAll || strings.ContainsAny(cell, separator+"\"\n") {
						cells[i] = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
					}
				}
				lines = append(lines, strings.Join(cells, separator))
			}
			switch text := strings.Join(lines, end) + last; encoding {
			case "marked":
				return "\ufeff" + text
			case "utf-16le":
				return inUTF16("\ufeff"+text, binary.LittleEndian)
			case "utf-16be":
				return inUTF16("\ufeff"+text, binary.BigEndian)
			default:
				return encoded(outer, encoding, text)
			}
		}

		rows := [][]string{{"Name", "Student ID", "Remark", "HW"}, {"Points Possible", "", "", "7.5"}}
		var uploads []string
		for i := range rapid.IntRange(1, 5).Draw(t, "students") {
			id := strconv.Itoa(41000 + i)
			remark := rapid.SampledFrom([]string{"", foreign, "a, b; c", "say \"no\"\nor yes", " =1 "}).Draw(t, "remark")
			old := rapid.SampledFrom([]string{"", "-", "0", "3.25", "7.50", "9", "EX"}).Draw(t, "grade")
			rows = append(rows, []string{"Kim " + foreign, id, remark, old})
			if moves := rapid.SampledFrom([]string{"", best, "campaign 2"}).Draw(t, "moves"); moves != "" {
				uploads = append(uploads, id+".txt", resultOf(homework(outer), "", moves))
			}
		}
		rows = append(rows, []string{"Average", "", "", "1"})
		settings := table.Settings{Fills: []table.Fill{{Column: "HW"}}, Encoding: strings.Replace(encoding, "marked", "gbk", 1)}
		book, _ := bookWith(outer, settings, write(rows), uploads...)

		for _, change := range book.Filled.Changes {
			number, err := strconv.Atoi(strings.TrimPrefix(change.Cell, "D"))
			require.NoError(t, err)
			require.Equal(t, rows[number-1][3], change.Old)
			require.Contains(t, []string{" 0", "- 0", " 7.5", "- 7.5", "0 7.5", "3.25 7.5"}, change.Old+" "+change.New)
			rows[number-1][3] = change.New
		}
		require.Equal(t, write(rows), string(book.Filled.Content))
		for i, s := range book.Students {
			require.True(t, s.Total == "0" || slices.Contains([]string{"7.5", "7.50", "9", "EX"}, rows[i+2][3]), "a solution gets its points")
		}
	})
}

// FuzzFill checks that a file without changes stays as it is, and that a filled file needs no further change.
func FuzzFill(f *testing.F) {
	f.Add(canvasClass, "F")
	f.Add(moodleExport, "E")
	f.Add("Name,Labs,,C\n,Lab 1.2,Lab 1b\n---\nSam Roe,,,\nTotal: 1", "Lab 1b")
	f.Add("sep=|\nName|HW\n\x83|\nSam Roe", "B")
	f.Add(inUTF16("\ufeffName\tHW [2]\r\nSam Roe\t\"\"", binary.BigEndian), "B")
	in := grade.Input{Challenges: files("h", homework(f)), Results: files(solvedBy(f, "a", "Sam Roe")...),
		Encoding: "shift_jis"}
	f.Fuzz(func(t *testing.T, class, column string) {
		fill := func(class string) *table.Filled {
			in.Class, in.Fills = files("class.csv", class), []table.Fill{{Column: column, Points: "50"}}
			got, err := grade.Grade(in)
			if err != nil || got.Gradebook.Filled == nil {
				return &table.Filled{}
			}
			return got.Gradebook.Filled
		}
		first := fill(class)
		if first.Content == nil || strings.Contains(strings.Join(first.Warnings, " "), "comes back as CSV") {
			return
		}
		require.Equal(t, len(first.Changes) == 0, class == string(first.Content))
		require.Empty(t, fill(string(first.Content)).Changes)
	})
}

func TestTwoListsSideBySideAreRefused(t *testing.T) {
	t.Parallel()
	for name, class := range map[string]string{
		"below titles":     "Monday,,,,Thursday\nID,Name,HW,,ID,Name,HW\n7011,Kim Lee,,,7021,Sam Roe,\n7012,Jo Doe,,,7022,Al Poe,\n",
		"days":             "Name (Mon),HW4 (Mon),,Name (Thu),HW4 (Thu)\nUma Rao,,,Nia Obi,\nTom Falk,,,Per Holm,\n",
		"no known heading": "Monday lab,HW4 Mon,Thursday lab,HW4 Thu\nUma Rao,,Nia Obi,\nTom Falk,,Per Holm,\n",
		"short names":      "姓名(周一),HW,姓名(周四),HW2\n张伟,,李思远,\n王芳,,刘洋,\n",
		"only names":       "Uma Rao,Nia Obi\nTom Falk,Per Holm\n",
		"parts of names":   "First (Mon),Last (Mon),HW (Mon),First (Thu),Last (Thu),HW (Thu)\nUma,Rao,,Nia,Obi,\n",
		"a short list":     "Name,HW,NAME,HW\nKim Lee,,Sam Roe,\nJo Doe,,,\nAl Poe,,,\n",
		"equal surnames":   "Last name,First name,HW,Last name,First name,HW\nRoe,Sam,,Lee,An,\nPoe,Al,,Lee,Bo,\n",
		"numbered":         "Name,ID,HW,Name2,ID2,HW2\nKim Lee,77011,,Sam Roe,770021,\nJo Doe,770012,,,,\n",
		"no headings":      "Name,ID,HW,,,\nKim Lee,770011,,,Sam Roe,770021\n",
		"another order":    "Name,ID,HW,No,Pupil\nKim Lee,770011,,770021,Sam Roe\n",
		"numbered ids":     "ID,HW,ID2,HW2\n770011,,770021,\n",
		"only ids":         "学号,HW,学号,HW\n7011,,7021,\n7012,,7022,\n",
		"other headings":   "Name,HW,Student,HW\nKim Lee,,Sam Roe,\n",
		"unknown headings": "Kennitala,Nafn,HW,Kennitala,Nafn,HW\n770011,Kim Lee,,770021,Sam Roe,\n770012,Jo Doe,,770022,Al Poe,\n",
	} {
		_, err := grade.Grade(grade.Input{Class: files("class.csv", class)})
		require.ErrorContains(t, err, "side by side", name)
		_, err = grade.Grade(grade.Input{Results: files("class.csv", class), FindsClass: true})
		require.ErrorContains(t, err, "side by side", name)
	}
}

func TestOneListMayRepeatAHeading(t *testing.T) {
	t.Parallel()
	for name, class := range map[string]string{
		"the names again":  "ID,Name,HW,ID,Name\n7011,Sam Roe,,7011,\"Roe, Sam\"\n",
		"two addresses":    "Email,Name,HW,Email\ns@example.edu,Sam Roe,,r@example.org\n",
		"two ids":          "ID,Name,HW,ID\n7011,Sam Roe,,sroe\n",
		"a preferred name": "Name,HW,Preferred name\nSam Roe,,Sammy Roe\n",
		"a transcription":  "Name,HW,ФИО\nSam Roe,,Сэм Роу\n",
		"double names":     "Nombre,Apellidos,HW\nSam,Roe,\nAna Sol,Gil Paz,\nJuan Luis,Rey Mora,\n",
		"plural headings":  "Given names,Family names,Preferred name,HW\nSam,Roe,Mule,\n",
		"own tutors":       "Name,HW,Name (tutor)\nSam Roe,,Al Poe\n",
		"two scripts":      "Name,HW,姓名\nSam Roe,,罗山\n",
		"a tutor":          "Name,HW,Name\nSam Roe,,Al Poe\nKim Lee,,Al Poe\n",
		"a partner":        "Name,ID,HW,Partner,Partner ID\nSam Roe,770011,,Al Poe,770021\n",
		"classmates":       "Name,ID,HW,Buddy,No\nSam Roe,770011,,Al Poe,770021\nAl Poe,770021,,Sam Roe,770011\n",
		"a phone":          "Name,ID,HW,Town,Phone\nSam Roe,770011,,New York,5550100123\n",
		"an empty half":    "Name,HW,Name,Lab\nSam Roe,,,\n",
	} {
		require.Len(t, filledIn(t, class, "HW", "1").Filled.Changes, 1, name)
	}
}
