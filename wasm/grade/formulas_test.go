package grade_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// workbooksOf returns lines of cells, separated by bars, as .xlsx and .ods. A cell such as 5=A1 has a value and a formula.
func workbooksOf(t testing.TB, lines ...string) []string {
	var xlsx, ods strings.Builder
	inODS := strings.NewReplacer("(", "([.", ":", ":.", ")", "])")
	for _, line := range lines {
		xlsx.WriteString("<row>")
		ods.WriteString("<table:table-row>")
		for cell := range strings.SplitSeq(line, "|") {
			value, formula, isFormula := strings.Cut(cell, "=")
			element, attribute := "", ""
			if isFormula {
				element, attribute = "<f>"+formula+"</f>", ` table:formula="of:=`+inODS.Replace(formula)+`"`
			}
			fmt.Fprintf(&xlsx, `<c t="str">%s<v>%s</v></c>`, element, value)
			fmt.Fprintf(&ods, `<table:table-cell%s>%s</table:table-cell>`, attribute, value)
		}
	}
	return []string{zipOf(t, "xl/workbook.xml", "", "xl/worksheets/sheet1.xml", xlsx.String()), odsOf(t, ods.String())}
}

func TestAFilledWorkbookHasNoOutdatedTotals(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		lines      []string
		want, note string
	}{
		"a total": {
			[]string{"Name|Lab|HW|Total|Remark", "Sam Roe|5||5=B2+C2|ill", "Kim Lee|3||3=B3+C3"},
			"Name,Lab,HW,Remark\nSam Roe,5,10,ill\nKim Lee,3,,\n", "Column D “Total” is left out",
		},
		"totals that are still empty": {
			[]string{"Total|Name|HW", "=C2|Sam Roe"}, "Name,HW\nSam Roe,10\n", "Column A “Total” is left out",
		},
		"computed names and grades": {
			[]string{"Name|HW", "Sam Roe=X1|2=1+1", "Kim Lee=X2|8=5+3"}, "Name,HW\nSam Roe,10\nKim Lee,8\n", "no formats or formulas",
		},
		"an average": {
			[]string{"Mean:|4=B4", "Name|Grade|HW", "Sam Roe|4", "Average|4=B3|0=C3", "Due|Friday"},
			"Name,Grade,HW\nSam Roe,4,10\nDue,Friday,\n", "Rows 1 and 4 are left out",
		},
		"an average with an unknown label": {
			[]string{"Name|Lab|HW", "Sam Roe|4", "Kim Lee|2", "Meðaltal|3=AVERAGE(B2:B3)|0=AVERAGE(C2:C3)"},
			"Name,Lab,HW\nSam Roe,4,10\nKim Lee,2,\n", "Row 4 is left out",
		},
		"an excused student who gets the average": {
			[]string{"Name|Lab|Quiz|HW", "Sam Roe|4|6", "Kim Lee|2|6=AVERAGE(C2:C2)"},
			"Name,Lab,Quiz (typed values only),HW\nSam Roe,4,6,10\nKim Lee,2,,\n", "In column C “Quiz”",
		},
		"rows that are numbered by a formula": {
			[]string{"No.|Name|HW", "1=ROWS(A$2:A2)|Sam Roe", "2=ROWS(A$2:A3)|Kim Lee", "3=ROWS(A$2:A4)|Ada Fox"},
			"No.,Name,HW\n1,Sam Roe,10\n2,Kim Lee,\n3,Ada Fox,\n", "no formats or formulas",
		},
		"a computed heading": {
			[]string{"Name|HW=X1", "Sam Roe"}, "Name,HW\nSam Roe,10\n", "no formats or formulas",
		},
		"a total that was typed over": {
			[]string{"Name|HW|Total", "Sam Roe||0=B2", "Kim Lee||EX"},
			"Name,HW,Total (typed values only)\nSam Roe,10,\nKim Lee,,EX\n", "In column C “Total”, the formulas are left out",
		},
		"a student who looks like a title": {
			[]string{"Name|ID|Lab|HW|Total", "Sam Roe|0041901|5||5=C2", "Kim Lee|0041902|3||3=C3", "Ada Fox||4||4=C4"},
			"Name,ID,Lab,HW\nSam Roe,0041901,5,10\nKim Lee,0041902,3,\nAda Fox,,4,\n", "Column E “Total” is left out",
		},
	} {
		for _, class := range workbooksOf(t, row.lines...) {
			filled := filledIn(t, class, "HW", "10").Filled
			require.Equal(t, "\ufeff"+row.want, string(filled.Content), name)
			require.Contains(t, strings.Join(filled.Warnings, " "), row.note, name)
		}
	}
}

func TestAFormulaThatIsStoredOnceCoversAllItsCells(t *testing.T) {
	t.Parallel()
	const (
		header = `<row><c t="str"><v>Name</v></c><c t="str"><v>HW</v></c><c t="str"><v>Sum</v></c></row>`
		xlsx   = header + `<row><c t="str"><v>Kim Lee</v></c><c r="C2">%s<v>0</v></c></row><row><c t="str"><v>Sam Roe</v></c><c r="C3">%s<v>0</v></c></row>`
		ods    = `<table-row><table-cell>Name<table-cell>HW<table-cell>Sum` +
			`<table-row><table-cell>Kim Lee<table-cell/><table-cell table:formula="of:=[.B2:.B3]" table:number-matrix-rows-spanned="2">0` +
			`<table-row><table-cell>Sam Roe<table-cell/><table-cell>0`
	)
	workbook := func(first, second string) string {
		return zipOf(t, "xl/workbook.xml", "", "xl/worksheets/sheet1.xml", fmt.Sprintf(xlsx, first, second))
	}
	for _, class := range []string{
		workbook(`<f t="shared" si="0" ref="C2:C3">B2</f>`, `<f t="shared" si="0"/>`), workbook(`<f t="array" ref="C2:C3">B2:B3</f>`, ""), odsOf(t, ods),
	} {
		require.Equal(t, "\ufeffName,HW\nKim Lee,\nSam Roe,5\n", string(filledIn(t, class, "HW", "5").Filled.Content))
	}
}
