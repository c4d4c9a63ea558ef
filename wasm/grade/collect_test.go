package grade_test

import (
	"encoding/binary"
	"encoding/csv"
	"net/url"
	"strings"
	"testing"
	"unicode"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
)

func inUTF16(text string, order binary.AppendByteOrder) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

func wrapped(text string, width int, end string) (out string) {
	for ; len(text) > width; text = text[width:] {
		out += text[:width] + end
	}
	return out + text
}

// spreadsheets returns one form's export in many formats: Zoë has solved the homework, Doe has not, and Eve has no link.
func spreadsheets(t testing.TB) map[string]string {
	one, two := linkTo(t, resultOf(homework(t), "", best)), linkTo(t, resultOf(homework(t), "", "campaign 2"))
	fill := strings.NewReplacer("$1", one, "$2", two).Replace
	commas := fill("Timestamp,Name,Link\n2026-01-02 10:00,Zoë,$1\n2026-01-02 11:00,\"Doe, J\",$2\n2026-01-02 12:00,Eve,\n")
	tabs := fill("Name\tLink\r\nZoë\t$1\r\nDoe, J\t$2\r\nEve\t\r\n")
	_, fragment, _ := strings.Cut(two, "#")
	return map[string]string{
		"commas.csv":      commas,
		"no extension":    commas,
		"mark.csv":        "\ufeff" + commas,
		"mac.csv":         strings.ReplaceAll(commas, "\n", "\r"),
		"title.csv":       "Homework 3: names and links,,\nCourse name,Raft,\n,,\n\n" + commas + ",,\n",
		"semicolons.csv":  fill("Name;Ergebnis\nZoë;$1\nDoe, J;$2\nEve;\n"),
		"sep.csv":         fill("\ufeffsep=;\r\nName;Link\r\nZoë;$1\r\n\r\nDoe, J;$2\r\nEve;\r\n"),
		"no header.csv":   fill("2/1/26 10:00;$1;Zoë\n2/1/26 11:00;$2;Doe, J\n2/1/26 12:00;;Eve"),
		"unicode.txt":     inUTF16("\ufeff"+tabs, binary.LittleEndian),
		"big-endian.tsv":  inUTF16("\ufeff"+tabs, binary.BigEndian),
		"formulas.csv":    fill("Name,Link\nZoë,\"=HYPERLINK(\"\"$1\"\";\"\"mine\"\")\"\n\"Doe, J\",\"=HYPERLINK(\"\"$2\"\",\"\"$2\"\")\"\nEve,later\n"),
		"wrapped.csv":     "Name,Link\nZoë,\"See,\n" + wrapped(one, 29, "\r\n") + ".\"\n\"Doe, J\",https://example.org/?url=" + url.QueryEscape(two) + "&x=1\nEve\n",
		"stray quote.tsv": fill("Name\tRemark\tLink\nZoë\t\"so hard\t$1\nDoe, J\tsay \"no\"\t$2\nEve\t\t\n"),
		"script.csv":      fill("Name,Answer\nZoë,\"" + resultOf(homework(t), "", best) + "\"\n\"Doe, J\",$2\nEve,\n"),
		"table.html": fill(`<!DOCTYPE html><table><tr><th>Name<th>Link<tr><td>Zo&euml;</td><td><a href="$1">mine</a></td></tr>` +
			`<tr><td><b>Doe</b>, J<td><a href='$2'>$2</a><tr><td>Eve<td></table>`),
		"form.ods": zipOf(t, "mimetype", "", "content.xml", fill(`<office:spreadsheet><table:table table:name="A">`+
			`<table:table-row><table:table-cell table:number-columns-repeated="2"/><table:table-cell><text:p>Name</text:p></table:table-cell></table:table-row>`+
			`<table:table-row><table:table-cell><text:p>$1</text:p></table:table-cell><table:table-cell/><table:table-cell><text:p>Zoë</text:p></table:table-cell></table:table-row>`+
			`<table:table-row><table:table-cell/><table:table-cell><text:a xlink:href="$2">x</text:a></table:table-cell><table:table-cell>Doe, J</table:table-cell></table:table-row>`+
			`<table:table-row><table:table-cell table:number-columns-repeated="2"/><table:table-cell>Eve</table:table-cell></table:table-row>`+
			`<table:table-row table:number-rows-repeated="1048000"><table:table-cell table:number-columns-repeated="1024"/></table:table-row></table:table>`)),
		"form.xlsx": zipOf(t, "xl/workbook.xml", "",
			"xl/sharedStrings.xml", fill(`<sst><si><t>Name</t></si><si><r><t>Z</t></r><r><t>oë</t></r><rPh><t>x</t></rPh></si><si><t>$1</t></si></sst>`),
			"xl/worksheets/sheet1.xml", `<sheetData><row r="1"><c r="B1" t="s"><v>0</v></c></row><row r="2"><c r="A2" t="s"><v>2</v></c><c r="B2" t="s"><v>1</v></c></row>`+
				`<row r="3"><c r="A3" s="1"/><c r="B3" t="inlineStr"><is><t>Doe, J</t></is></c><c r="AA3" t="str"><v>mine</v></c></row><row><c r="B4" t="str"><v>Eve</v></c></row>`+
				`</sheetData><hyperlinks><hyperlink ref="AA3" r:id="rId1" location="`+fragment+`"/></hyperlinks>`),
	}
}

func TestSpreadsheetsAreReadAsTheyAreSaved(t *testing.T) {
	t.Parallel()
	for name, content := range spreadsheets(t) {
		got := graded(t, name, content)
		require.Equal(t, []string{"Zoë|yes|5", "Doe, J|no|1", "Eve|not counted|"}, lines(got, "who", "solved", "moves"), name)
		require.Equal(t, "The row has no link to a result.", got.Rows[2].Note, name)
	}
}

func TestWhoIsWhatTheTeachersSystemSays(t *testing.T) {
	t.Parallel()
	address := linkTo(t, resultOf(homework(t), "Kim Lee", best))
	for sheet, want := range map[string]string{
		"Name,Link\n\"Lee, KIM\",$": "Lee, KIM|",
		"Name,Link\nSam,$":          "Sam|The result names “Kim Lee”.",
		"Name,Link\n,$":             "Kim Lee|",
		"Link\n$":                   "Kim Lee|",
		"Surname,First name,E-mail address,\nLee,Kim,k@x.org,$": "Kim Lee <k@x.org>|",
		"Nom,Prénom,Lien\nLee,Kim,$":                            "Kim Lee|",
		"ID,Email,Name,Your name,\n1,anonymous,,Kim Lee,$":      "Kim Lee|",
		"Timestamp,Link,Who are you?\n1/2/26,$,kim.lee@x.org":   "Kim Lee|",
		"Student ID,Link\n007,$":                                "007|The result names “Kim Lee”.",
	} {
		require.Equal(t, []string{want}, lines(graded(t, "a.csv", strings.Replace(sheet, "$", address, 1)), "who", "note"), sheet)
	}
}

func TestLinksAreFoundInTexts(t *testing.T) {
	t.Parallel()
	result := resultOf(homework(t), "Zoë", best)
	address := linkTo(t, result)
	for name, content := range map[string]string{
		"UTF-16":      inUTF16("\ufeff"+strings.ReplaceAll(result, "\n", "\r\n"), binary.BigEndian),
		"a comment":   "\ufeff# mine\n\n" + result,
		"a fragment":  address[strings.Index(address, "#")+1:],
		"a letter":    "Dear teacher, hello,\n\nhere, at last: (" + address + ").\nBest, Zoë\n",
		"in brackets": "<" + address + ">",
		"quoted":      wrapped(address, 30, "\r\n> "),
		"by mail":     wrapped(address, 28, "=\r\n"),
		"a shortcut":  "[InternetShortcut]\r\nURL=" + address + "\r\n",
		"HTML":        `<p><a href="` + address + `">` + address[:60] + `…</a></p>`,
		"broken HTML": "<p>" + wrapped(address, 30, "<wbr>") + "</p>",
		"Word":        zipOf(t, "word/document.xml", "<w:p><w:t>"+wrapped(address, 90, "</w:t><w:t>")+"</w:t></w:p>"),
	} {
		require.Equal(t, []string{"Zoë|yes|"}, lines(graded(t, "a.txt", content), "who", "solved", "note"), name)
	}
}

func TestSourcesNameTheFileAndTheRow(t *testing.T) {
	t.Parallel()
	one, two := linkTo(t, resultOf(homework(t), "", best)), linkTo(t, resultOf(homework(t), "", longer))
	got := graded(t, "form.csv", "Title\nName,A,B\n\nA,\""+one+"\n"+two+"\","+one[:80]+"lost\nB,,"+two, "all.zip", zipOf(t,
		"Sam Roe_17_assignsubmission_file/mine.zip", zipOf(t, "r.txt", one), "__MACOSX/._b.txt", "", ".DS_Store", "", "b.txt", two))
	require.Equal(t, []string{
		"Sam Roe|5|all.zip/Sam Roe_17_assignsubmission_file/mine.zip/r.txt", "b|6|all.zip/b.txt",
		"A|5|form.csv, row 4", "A|6|form.csv, row 4", "A||form.csv, row 4", "B|6|form.csv, row 5",
	}, lines(got, "who", "moves", "source"))
}

// requireSoundTable checks that a file gets a row, and that the table is safe to print and to open.
func requireSoundTable(t *testing.T, name, content string) {
	got := graded(t, name, content)
	require.NotEmpty(t, got.Rows)
	records, err := csv.NewReader(strings.NewReader(grade.CSV(got))).ReadAll()
	require.NoError(t, err)
	require.Len(t, records, len(got.Rows)+1)
	for i, row := range got.Rows {
		require.True(t, row.Solved || row.Note != "")
		for _, cell := range records[i+1] {
			require.False(t, strings.ContainsFunc(cell, unicode.IsControl) || strings.IndexAny(cell, "=+-@") == 0, cell)
		}
	}
}

// FuzzResult changes the script inside a link, where the checksum would stop a change to the link itself.
func FuzzResult(f *testing.F) {
	f.Add(resultOf(homework(f), "A", best))
	f.Add(resultOf(homework(f, "12", "13"), "=B", "impossible 1"))
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) < 8000 {
			requireSoundTable(t, "a.txt", linkTo(t, text))
		}
	})
}

func FuzzSpreadsheet(f *testing.F) {
	for _, content := range spreadsheets(f) {
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content string) { requireSoundTable(t, "a.csv", content) })
}

// FuzzWorkbook changes the XML inside .xlsx and .ods files.
func FuzzWorkbook(f *testing.F) {
	f.Add(`<si><t>#result1.4.abcd</t></si><row r="2"><c r="B2" t="s"><f>x</f><v>0</v></c></row><hyperlink ref="B2" location="result1.1.a"/>`)
	f.Add(`<office:spreadsheet><table:table ><table-row><table-cell number-columns-repeated="3"><p>#result1.4.abcd</p></table-cell></table-row>`)
	f.Fuzz(func(t *testing.T, markup string) {
		requireSoundTable(t, "a.xlsx", zipOf(t, "xl/workbook.xml", "", "xl/sharedStrings.xml", markup, "xl/worksheets/sheet1.xml", markup))
		requireSoundTable(t, "a.ods", zipOf(t, "mimetype", "", "content.xml", markup))
	})
}
