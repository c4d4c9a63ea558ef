package grade_test

import (
	"encoding/csv"
	"fmt"
	"html"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// typedCell is a value as a teacher types it, and as workbooks store it.
type typedCell struct {
	typed             string
	stored, format    string // in .xlsx; a text has neither
	attributes, shown string // in .ods
}

func textCell(text string) typedCell { return typedCell{typed: text, shown: text} }

func numberCell(typed string, n float64, format, kind, shown string) typedCell {
	stored := strconv.FormatFloat(n, 'G', 17, 64)
	return typedCell{typed, stored, format, fmt.Sprintf(`office:value-type=%q office:value=%q`, kind, stored), shown}
}

func drawCell(t *rapid.T) typedCell {
	oneOf := func(list ...string) string { return rapid.SampledFrom(list).Draw(t, "choice") }
	typed := rapid.StringMatching(`-?[1-9]\d{0,5}(\.\d{0,8}[1-9])?|0(\.\d{0,13}[1-9])?`).Draw(t, "number")
	n, err := strconv.ParseFloat(typed, 64)
	require.NoError(t, err)
	switch oneOf("number", "text", "percentage", "id", "date") {
	case "number":
		format := oneOf("0", "0.00", "General", "#,##0,", "0.0E+00", "# ?/?", `0" days; %"`, "[Red]0;(0)", ";;;", `"$"0`)
		return numberCell(typed, n, format, "float", fmt.Sprintf("%.0f", n))
	case "percentage":
		return numberCell(typed+"%", n/100, oneOf("0%", "0.00%"), "percentage", fmt.Sprintf("%.0f%%", n))
	case "id":
		id := rapid.IntRange(0, 99_999_999).Draw(t, "id")
		typed = fmt.Sprintf("%06d", id)
		return numberCell(typed, float64(id), "000000", "float", typed)
	case "date":
		const daysTo1970, secondsPerDay = 25569, 86400
		seconds := 2*rapid.Int64Range(0, 1e9).Draw(t, "time") + 1
		date := time.Unix(seconds, 0).UTC()
		cell := numberCell(date.Format(time.DateTime), daysTo1970+float64(seconds)/secondsPerDay, oneOf("d-mmm", "yyyy", "h:mm"), "date", "1 May")
		cell.attributes = `office:value-type="date" office:date-value="` + date.Format("2006-01-02T15:04:05") + `"`
		return cell
	}
	return textCell(oneOf("", "-", "--", "EX", "007", "7.50", "a, b; c", "say \"no\"\nor <yes>", "缺考"))
}

func asXLSX(t testing.TB, rows [][]typedCell) string {
	var formats, styles, sheet strings.Builder
	style := 0
	for _, row := range rows {
		sheet.WriteString("<row>")
		for _, cell := range row {
			if cell.stored == "" {
				fmt.Fprintf(&sheet, `<c t="inlineStr"><is><t>%s</t></is></c>`, html.EscapeString(cell.typed))
				continue
			}
			fmt.Fprintf(&formats, `<numFmt numFmtId="%d" formatCode="%s"/>`, 164+style, html.EscapeString(cell.format))
			fmt.Fprintf(&styles, `<xf numFmtId="%d"/>`, 164+style)
			fmt.Fprintf(&sheet, `<c s="%d"><v>%s</v></c>`, style, cell.stored)
			style++
		}
		sheet.WriteString("</row>")
	}
	formats.WriteString("<cellXfs>" + styles.String() + "</cellXfs>")
	return zipOf(t, "xl/workbook.xml", "", "xl/styles.xml", formats.String(), "xl/worksheets/sheet1.xml", sheet.String())
}

func asODS(t testing.TB, rows [][]typedCell) string {
	var sheet strings.Builder
	for _, row := range rows {
		sheet.WriteString("<table:table-row>")
		for len(row) > 0 {
			count := 1
			for count < len(row) && row[count] == row[0] {
				count++
			}
			fmt.Fprintf(&sheet, `<table:table-cell table:number-columns-repeated="%d" %s><text:p>%s</text:p></table:table-cell>`,
				count, row[0].attributes, html.EscapeString(row[0].shown))
			row = row[count:]
		}
		sheet.WriteString("</table:table-row>")
	}
	return odsOf(t, sheet.String())
}

func odsOf(t testing.TB, rows string) string {
	return zipOf(t, "mimetype", "", "content.xml", "<office:spreadsheet><table:table >"+rows)
}

func typedValues(rows [][]typedCell) [][]string {
	values := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			values[i] = append(values[i], cell.typed)
		}
	}
	return values
}

func TestEveryCellThatIsNotListedKeepsItsValue(outer *testing.T) {
	outer.Parallel()
	suite.Check(outer, func(t *rapid.T) {
		rows := [][]typedCell{{textCell("Name"), textCell("Student ID"), textCell("Lab"), textCell("HW"), textCell("Exam")}}
		var uploads []string
		for i := range rapid.IntRange(1, 6).Draw(t, "students") {
			id := strconv.Itoa(41000 + i)
			row := []typedCell{textCell("Kim Lee"), numberCell(id, float64(41000+i), "0.00", "float", id+".00")}
			for len(row) < len(rows[0]) {
				count := rapid.IntRange(1, len(rows[0])-len(row)).Draw(t, "equal cells")
				row = append(row, slices.Repeat([]typedCell{drawCell(t)}, count)...)
			}
			rows = append(rows, row)
			if moves := rapid.SampledFrom([]string{best, "campaign 2", ""}).Draw(t, "moves"); moves != "" {
				uploads = append(uploads, id+".txt", resultOf(homework(outer), "", moves))
			}
		}
		var text strings.Builder
		require.NoError(t, csv.NewWriter(&text).WriteAll(typedValues(rows)))

		for _, class := range []string{text.String(), asXLSX(outer, rows), asODS(outer, rows)} {
			book, _ := bookWith(outer, table.Settings{Fills: []table.Fill{{Column: "HW", Points: "10"}}}, class, uploads...)
			want := typedValues(rows)
			for _, change := range book.Filled.Changes {
				number, err := strconv.Atoi(strings.TrimPrefix(change.Cell, "D"))
				require.NoError(t, err)
				require.Equal(t, want[number-1][3], change.Old)
				want[number-1][3] = change.New
			}
			got, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(book.Filled.Content), "\ufeff"))).ReadAll()
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
	})
}

func TestRareCellsKeepTheirValues(t *testing.T) {
	t.Parallel()
	const (
		ods  = `<table-row><table-cell>Name<table-cell>HW<table-cell>Other<table-row><table-cell>Sam Roe<table-cell/>`
		xlsx = `<row><c t="str"><v>Name</v></c><c t="str"><v>HW</v></c><c t="str"><v>Other</v></c></row><row><c t="str"><v>Sam Roe</v></c><c/>`
	)
	for name, row := range map[string]struct{ class, want string }{
		"a truth value":  {zipOf(t, "xl/workbook.xml", "", "xl/worksheets/sheet1.xml", xlsx+`<c t="b"><v>1</v></c>`), "TRUE"},
		"a duration":     {odsOf(t, ods+`<table-cell office:time-value="PT36H00M05S">12:00`), "36:00:05"},
		"a padded grade": {odsOf(t, ods+`<table-cell office:value="9.4">09`), "9.4"},
		"white space":    {odsOf(t, ods+`<table-cell>a<text:s text:c="2"/>b<text:tab/>c<text:line-break/>d`), "\"a  b\tc\nd\""},
		"a comment":      {odsOf(t, ods+`<table-cell><office:annotation><text:p>ill</text:p></office:annotation>EX`), "EX"},
		"equal rows":     {odsOf(t, ods+`<table-row table:number-rows-repeated="2"><table-cell/><table-cell/><table-cell>0`), "\n,,0\n,,0"},
	} {
		require.Equal(t, "\ufeffName,HW,Other\nSam Roe,1,"+row.want+"\n", string(filledIn(t, row.class, "HW", "1").Filled.Content), name)
	}
}

func TestIDsKeepTheirZerosAndGradesGetNoUnit(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ format, shown, want string }{
		{`000\.000\-00`, "000.000-09", "000.000-09"},
		{`0\ 000\ 000`, "0 000 009", "0 000 009"},
		{`"#"00000`, "#00009", "#00009"},
		{`_(000000_)`, "000009", "000009"},
		{`\00000`, "00009", "00009"},
		{`0####`, "09", "09"},
		{`00"/10"`, "09/10", "9"},
		{`00"0"`, "9", "9"},
		{`\(0\)`, "(9)", "9"},
		{`00" pts"`, "09 pts", "9"},
		{`"USD "0.00`, "USD 9.00", "9"},
	} {
		rows := [][]typedCell{
			{textCell("Name"), textCell("HW"), textCell("Other")},
			{textCell("Sam Roe"), textCell(""), numberCell("9", 9, row.format, "float", row.shown)},
		}
		for _, class := range []string{asXLSX(t, rows), asODS(t, rows)} {
			require.Contains(t, string(filledIn(t, class, "HW", "1").Filled.Content), "Sam Roe,1,"+row.want+"\n", row.format)
		}
	}
}

func TestRepeatedCellsAreLimited(t *testing.T) {
	t.Parallel()
	for _, start := range []string{`<table-row number-rows-repeated="9000"><table-cell>`, `<table-row><table-cell number-columns-repeated="9000">`} {
		_, err := grade.Grade(grade.Input{Class: files("class.ods", odsOf(t, start+strings.Repeat("a", 1000)))})
		require.ErrorContains(t, err, "cells")
	}
}
