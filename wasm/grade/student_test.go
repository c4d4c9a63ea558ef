package grade_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

const gradescopeList = `---
submission_1:
  :submitters:
  - :name: !binary |-
      Wm/Dqw==
    :sid: '007'
    :email: z@example.edu
  - :name: Kim Lee
    :sid: 12
  :created_at: 2026-10-05 15:14:10.000000000 Z
`

// uploads returns archives as platforms write them. Each has a result with the name Kim Lee.
func uploads(t testing.TB) map[string][]string {
	result := resultOf(homework(t), "Kim Lee", best)
	const attempt = "HW_3_s_roe_attempt_2026-10-05-15-14-10"
	const receipt = "Name: Sam Roe (s_roe)\nAssignment: HW_3\n\nSubmission Field:\n"
	pasted := "<p>" + strings.NewReplacer("\n", "<br>", "  ", "&nbsp; ", ">", "&gt;").Replace(result) + "</p>"
	return map[string][]string{
		"Canvas":                 {"roesam_LATE_34093_20849023_hw.txt", result},
		"Canvas, own result":     {"leekim_34094_20849024_hw-1.txt", result},
		"Canvas, text entry":     {"roesam_34093_text.html", "<html><h1>HW: Sam Roe</h1>" + pasted},
		"Canvas, id like a year": {"roesam_2045_20849023_result", result},
		"Canvas, quiz":           {"roesam34093_question_12_345_hw.txt", result},
		"Blackboard":             {attempt + ".txt", receipt, attempt + "_hw.txt", result},
		"Blackboard, text":       {attempt + ".txt", receipt + pasted + "\n\nComments:\n"},
		"Blackboard, nothing":    {attempt + ".txt", receipt},
		"Gradescope":             {"export/submission_1/hw.txt", result, "export/submission_metadata.yml", gradescopeList},
		"Moodle":                 {"Sam Roe_17_assignsubmission_file_hw.txt", result},
		"Brightspace":            {"17-8812 - Sam Roe - Oct 5, 2026 314 PM/hw.txt", result, "index.html", "<p>Submissions</p>"},
		"a teacher's own name":   {"results_2026_1005_all/cs_425_2026_all/2026-27 - Raft - 2026.txt", result},

		"Moodle's name in Canvas":     {"roesam_34093_20849023_Kim Lee_18_assignsubmission_file_hw.txt", result},
		"Canvas's name in Moodle":     {"Sam Roe_17_assignsubmission_file/leekim_34094_20849024_hw.txt", result},
		"Canvas's name in Blackboard": {"hw_sroe_attempt_2026-10-05-15-14-10_34094_20849024_hw.txt", result},
		"Gradescope's list in Moodle": {"Sam Roe_17_assignsubmission_file/a.zip", zipOf(t, "submission_1/hw.txt", result, "submission_metadata.yml", gradescopeList)},
		"a form in Moodle":            {"Sam Roe_17_assignsubmission_file/a.csv", "name,link\nKim Lee," + linkTo(t, result)},
	}
}

func TestThePlatformSaysWhoHandedItIn(t *testing.T) {
	t.Parallel()
	const other = "|yes|The result names “Kim Lee”."
	want := map[string][]string{
		"Canvas":                 {"roesam" + other + " It is marked as late.|34093"},
		"Canvas, own result":     {"leekim|yes||34094"},
		"Canvas, text entry":     {"roesam" + other + "|34093"},
		"Canvas, id like a year": {"roesam" + other + "|2045"},
		"Canvas, quiz":           {"roesam" + other + "|34093"},
		"Blackboard":             {"Sam Roe" + other + "|s_roe"},
		"Blackboard, text":       {"Sam Roe" + other + "|s_roe"},
		"Blackboard, nothing":    {"Sam Roe|not counted|The file holds no result, and no link to one.|s_roe"},
		"Gradescope":             {"Zoë <z@example.edu>|yes|Handed in by a group of 2.|007", "Kim Lee|yes|Handed in by a group of 2.|12"},
		"Moodle":                 {"Sam Roe" + other + "|17"},
		"Brightspace":            {"Sam Roe" + other + "|17"},
		"a teacher's own name":   {"Kim Lee|yes||"},

		"Moodle's name in Canvas":     {"roesam" + other + "|34093"},
		"Canvas's name in Moodle":     {"Sam Roe" + other + "|17"},
		"Canvas's name in Blackboard": {"sroe" + other + "|sroe"},
		"Gradescope's list in Moodle": {"Sam Roe" + other + "|17"},
		"a form in Moodle":            {"Sam Roe" + other + "|17"},
	}
	for name, pairs := range uploads(t) {
		require.Equal(t, want[name], lines(graded(t, "all.zip", zipOf(t, pairs...)), "who", "solved", "note", "id"), name)
		require.Equal(t, want[name], lines(graded(t, pairs...), "who", "solved", "note", "id"), "%s, unpacked", name)
	}
}

func gradedWith(t testing.TB, settings table.Settings, pairs ...string) *table.Table {
	got, err := grade.Grade(grade.Input{Challenges: files("homework.txt", homework(t)), Results: files(pairs...), Settings: settings})
	require.NoError(t, err)
	return got
}

func TestColumnsAreNeverGuessedSilently(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "Kim Lee", best))
	const unknown = "no column is known to name the student"
	for _, row := range []struct {
		sheet    string
		settings table.Settings
		who      string
		note     string
		asks     bool
	}{
		{sheet: "Section,\"Name (Last, First)\",Link\nTuesday,\"Roe, Sam\",$", who: "Roe, Sam|", note: "the name comes from “Name (Last, First)”"},
		{sheet: "Name of your partner,Name (tutor),2. Your full name,Link\nA B,C D,Sam Roe,$", who: "Sam Roe|", note: "from “2. Your full name”."},
		{sheet: "序号,来源,1、您的姓名：,学号,链接\n1,微信,王小明,007,$", who: "王小明|007", note: "the id comes from “学号”"},
		{sheet: "ID,Email,Name,Link\n1,anonymous,,$", who: "Kim Lee|", note: unknown, asks: true},
		{sheet: "name,id,link\nSam Roe,34090,$", who: "Sam Roe|34090", note: "the id comes from “id”"},
		{sheet: "Username,Link\nsroe@example.edu,$", who: "sroe@example.edu|", note: "the address comes from “Username”"},
		{sheet: "Partner's email,Link\nsroe@example.edu,$", who: "Kim Lee|", note: unknown, asks: true},
		{sheet: "Hópur,Nafn,Tengill\nTuesday,Sam Roe,$", who: "Kim Lee|", note: unknown, asks: true},
		{sheet: "Hópur,Nafn,Tengill\nTuesday,\"Lee, Kim\",$", who: "Lee, Kim|", note: "the name comes from “Nafn”"},
		{sheet: "Hópur,Nafn,Kt,Tengill\nTuesday,Sam Roe,007,$", settings: table.Settings{NameColumn: "nafn", IDColumn: "C"}, who: "Sam Roe|007", note: "“Nafn”; the id comes from “Kt”"},
		{sheet: "Name,X,Y,Link\nTuesday,Sam,Roe,$", settings: table.Settings{NameColumn: "B+Y"}, who: "Sam Roe|", note: "the name comes from “X” and “Y”."},
		{sheet: "Name,Vorname,Link\nPetersen,Peter,$", who: "Peter Petersen|", note: "“Name” and “Vorname”"},
		{sheet: "Email,X,Link\na@example.edu,b@example.edu,$", settings: table.Settings{IDColumn: "X"}, who: "b@example.edu|", note: "the address comes from “X”."},
		{sheet: "Name (who did you work with?),Your name,Link\nA B,Sam Roe,$", who: "Sam Roe|", note: "from “Your name”."},
		{sheet: "StartDate,Q1,Q2\nStart Date,Your name,Link\n\"{\"\"ImportId\"\":1}\",x,y\n2026,Sam Roe,$", who: "Sam Roe|", note: "from “Your name”"},
	} {
		got := gradedWith(t, row.settings, "a.csv", strings.Replace(row.sheet, "$", address, 1))
		require.Equal(t, []string{row.who}, lines(got, "who", "id"), row.sheet)
		require.Len(t, got.Notes, 1, row.sheet)
		require.Contains(t, got.Notes[0].Text, row.note, row.sheet)
		require.Equal(t, row.asks, got.Notes[0].Asks, row.sheet)
	}
	_, err := grade.Grade(grade.Input{Results: files("a.csv", "Nafn,Link\nSam,"+address), NameColumn: "Name"})
	require.EqualError(t, err, "no sheet with results has the column “Name” (columns found: Nafn)")
}

// mails returns one student's solution as mail programs save it.
func mails(t testing.TB) map[string]string {
	result := resultOf(homework(t), "", best)
	address := linkTo(t, result)
	const from = "From: =?iso-8859-2?Q?Zo=EB?= <z@example.edu>\r\nSubject: HW\r\n"
	const parts = "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n"
	inBase64 := func(text string) string {
		return "Content-Transfer-Encoding: base64\r\n\r\n" + wrapped(base64.StdEncoding.EncodeToString([]byte(text)), 76, "\r\n")
	}
	filtered := strings.NewReplacer("-", "-2D", "_", "-5F", ":", "-3A", "/", "_", "#", "-23").Replace(address)
	return map[string]string{
		"base64":           from + inBase64("Hello\n"+address),
		"quoted-printable": from + "Content-Transfer-Encoding: quoted-printable\r\n\r\nHello,\r\n\r\n" + strings.ReplaceAll(result, "=", "=3D") + "\r\nThanks",
		"text and HTML":    from + parts + inBase64(address) + "\r\n--b\r\nContent-Type: text/html\r\n" + inBase64(`<a href="`+address+`">here</a>`) + "\r\n--b--",
		"an attachment": from + parts + "Content-Type: image/png\r\n" + inBase64("\x89PNG\x00") +
			"\r\n--b\r\nContent-Disposition: attachment; filename=hw.txt\r\n" + inBase64(result) + "\r\n--b--",
		"an mbox":      "From z@example.edu Mon Oct  5 15:14:10 2026\n" + from + "\r\n" + address + "\n",
		"Proofpoint 2": from + "\r\nhttps://urldefense.proofpoint.com/v2/url?u=" + filtered + "&d=x\r\n",
		"Proofpoint 3": from + "\r\nhttps://urldefense.com/v3/__" + strings.Replace(address, "#", "*", 1) + "__;Iw!!x$\r\n",
	}
}

func TestSavedMailIsReadUnderItsSender(t *testing.T) {
	t.Parallel()
	for name, content := range mails(t) {
		require.Equal(t, []string{"Zoë <z@example.edu>|yes|"}, lines(graded(t, "a.eml", content), "who", "solved", "note"), name)
	}
	box := mails(t)["an mbox"] + "\nFrom k@example.edu Mon Oct  5 15:15:10 2026\nFrom: k@example.edu\n\nI forgot.\n"
	require.Equal(t, []string{"Zoë <z@example.edu>|yes|a, message 1", "k@example.edu|not counted|a, message 2"}, lines(graded(t, "a", box), "who", "solved", "source"))
}

func TestHyperlinksOfCellsAreFollowed(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "Kim", best))
	_, fragment, _ := strings.Cut(address, "#")
	got := graded(t, "a.xlsx", zipOf(t, "xl/workbook.xml", "",
		"xl/styles.xml", `<numFmt numFmtId="164" formatCode="000"/><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs>`,
		"xl/worksheets/_rels/sheet1.xml.rels", `<Relationship Target="`+address+`" Id="rId1"/>`,
		"xl/worksheets/sheet1.xml", `<row><c t="str"><v>Student ID</v></c></row>`+
			`<row><c><v>1.2345678E7</v></c><c r="B2" t="str"><v>mine</v></c></row><row><c s="1"><v>9</v></c><c r="B3" t="str"><v>mine</v></c></row>`+
			`<hyperlink ref="B2" r:id="rId1"/><hyperlink ref="B3" location="`+fragment[:255]+`"/>`))
	require.Equal(t, []string{"yes|12345678", "not counted|009"}, lines(got, "solved", "id"))
	require.Contains(t, got.Rows[1].Note, "LibreOffice cuts a hyperlink at 255 characters")
}

func TestEachTableOfAWebPageHasItsOwnHeader(t *testing.T) {
	t.Parallel()
	section := "<table><tr><td>Homework 3<tr><td>Name<td>Link<tr><td>Kim<td>" + linkTo(t, resultOf(homework(t), "", best)) + "</table>"
	require.Equal(t, []string{"Kim|a, sheet 1, row 3", "Kim|a, sheet 2, row 3"}, lines(graded(t, "a", section+"<h1>B</h1>"+section), "who", "source"))
}

func TestAMergedCellShiftsNoColumn(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "", best))
	page := `<table><tr><td>Section<td>Name<td>Partner<td>Link<tr><td rowspan="2">A<td>Kim<td>Sam<td>` + address + "<tr><td>Sam<td>Kim<td>" + address
	require.Equal(t, []string{"Kim", "Sam"}, lines(graded(t, "a", page), "who"))
}

func TestEachPastedResultGetsARow(t *testing.T) {
	t.Parallel()
	text := "Here are both:\n" + resultOf(homework(t), "A", "campaign 2") + "\nAnd then:\n" + resultOf(homework(t), "A", best)
	require.Equal(t, []string{"no", "yes"}, lines(graded(t, "a", text), "solved"))
}

func FuzzMail(f *testing.F) {
	for _, content := range mails(f) {
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content string) { requireSoundTable(t, "a.eml", content) })
}

// FuzzPlatform changes the names and the metadata in a platform's archive. The result in it must not get lost.
func FuzzPlatform(f *testing.F) {
	for _, pairs := range uploads(f) {
		f.Add(pairs[0], pairs[len(pairs)-1])
	}
	result := resultOf(homework(f), "", best)
	f.Fuzz(func(t *testing.T, name, metadata string) {
		got := graded(t, "export/submission_metadata.yml", metadata, name+".txt", metadata, "export/"+name+"/hw.txt", result)
		require.Contains(t, lines(got, "solved"), "yes")
	})
}
