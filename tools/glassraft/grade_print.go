package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"glassraft/core/say/english"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

// formatGrades returns the gradebook if there is one, and otherwise the table of results.
func formatGrades(t *table.Table, isCSV bool) string {
	var rows [][]string
	switch book := t.Gradebook; {
	case book != nil && isCSV:
		return book.CSV
	case isCSV:
		return grade.CSV(t)
	case book != nil:
		for i := range book.Students {
			rows = append(rows, book.Students[i].Cells())
		}
		return alignColumns(book.Headings(), rows, book.Challenges) + formatUnmatched(book)
	}
	for i := range t.Rows {
		cells := t.Rows[i].Cells()
		rows = append(rows, cells[:])
	}
	return alignColumns(table.Headings[:], rows, nil)
}

// alignColumns aligns rows in columns. It leaves out a column that is empty, unless its heading is among those kept.
func alignColumns(headings []string, rows [][]string, kept []string) string {
	lines := make([][]string, len(rows)+1)
	for column, heading := range headings {
		isEmpty := !slices.ContainsFunc(rows, func(cells []string) bool { return cells[column] != "" })
		if isEmpty && !slices.Contains(kept, heading) {
			continue
		}
		lines[0] = append(lines[0], heading)
		for i, cells := range rows {
			lines[i+1] = append(lines[i+1], cells[column])
		}
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, cells := range lines {
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	_ = w.Flush() // A strings.Builder accepts every write.
	return b.String()
}

func formatUnmatched(book *table.Gradebook) (text string) {
	if len(book.Unmatched) > 0 {
		text = "\nThese match nobody, and don't count:\n"
	}
	for _, u := range book.Unmatched {
		text += fmt.Sprintf("  %s (%s): %s\n", u.Who, u.Source, u.Why)
	}
	return text
}

func printEncodings(w io.Writer) {
	fmt.Fprintln(w, "Common encodings:")
	for _, e := range table.Encodings {
		fmt.Fprintf(w, "  %-13s %s\n", e.Name, e.Label)
	}
}

// howToDecide has the flags that answer a note.
var howToDecide = map[table.Topic]string{
	table.AboutColumns:  " Choose the columns with -name-column and -id-column.",
	table.AboutEncoding: " Use -encoding, as in -encoding windows-1252.",
}

// printGradeSummary says what the results were checked against, and how they were read. A gradebook in CSV has no room for all that the
// teacher must check, so that comes here.
func printGradeSummary(w io.Writer, t *table.Table, isCSV bool) {
	summary := t.Summary()
	if t.Gradebook != nil {
		summary = t.Gradebook.Summary()
	}
	fmt.Fprintf(w, "\n%s.\n", summary)
	for _, u := range t.Unreadable {
		fmt.Fprintf(w, "%s: %s\n", u.Source, u.Why)
	}
	if book := t.Gradebook; book != nil && isCSV {
		for _, s := range book.Students {
			if s.Note != "" {
				fmt.Fprintf(w, "%s: %s\n", s.Label(), s.Note)
			}
		}
		fmt.Fprintln(w, formatUnmatched(book))
	}
	if book := t.Gradebook; book != nil && len(book.Unmatched) > 0 {
		fmt.Fprintln(w, "Give a result to a student with -assign.")
	}
	if identical := countIdentical(t); t.Gradebook != nil && identical > 0 { // A gradebook has no column for this.
		fmt.Fprintf(w, "%d results have identical moves or quiz questions. To see which, run grade again with only the -challenge flag.\n", identical)
	}
	for _, c := range t.Challenges {
		fmt.Fprintf(w, "Checked against “%s”, code %s, from %s.\n", c.Title, c.CodeAndMark(), c.Source)
	}
	for _, c := range t.Offered {
		fmt.Fprintf(w, "Not used: “%s” in %s. If it is your own, give it with -challenge.\n", c.Title, c.Source)
	}
	if t.Unknown > 0 {
		fmt.Fprintf(w, "The challenge of %s is missing: give it with -challenge.\n", english.Count(t.Unknown, "result"))
	}
	for _, note := range t.Notes {
		if note.Asks {
			note.Text += howToDecide[note.About]
		}
		fmt.Fprintln(w, note.Text)
	}
	if c := t.Claims; c != nil && c.IsOpen {
		fmt.Fprintf(w, "\nQuestion. %s\nTo give the points, add -also-meanings %s. To refuse them, add -also-meanings %s.\n",
			c.Question(), strings.Join(c.Releases, " -also-meanings "), table.NoOtherMeanings)
	}
	if book := t.Gradebook; book != nil {
		fmt.Fprint(w, formatQuestions(book), formatGradeColumns(book))
	}
}

// formatQuestions lists the doubtful matches, and the lines for -assign that accept them.
func formatQuestions(book *table.Gradebook) string {
	if book.Answers == "" {
		return ""
	}
	text := "\nQuestions. These students get no grade from the result unless you say so:\n"
	questions := book.Questions()
	for i, u := range questions {
		if i > 0 && u.Reason != questions[i-1].Reason { // Set each batch apart.
			text += "\n"
		}
		text += "  " + book.Question(&u) + "\n"
	}
	text += "To say yes, copy a result's lines from below into your file of matches. A new file needs the header too.\n"
	return text + "Then run grade again with -assign FILE:\n" + strings.TrimPrefix(book.Answers, "\ufeff")
}

// countIdentical returns the number of results that are identical to another one.
func countIdentical(t *table.Table) (count int) {
	for i := range t.Rows {
		if t.Rows[i].Identical != "" {
			count++
		}
	}
	return count
}

// formatGradeColumns offers the columns that -fill can name: those with points, if there are any.
func formatGradeColumns(book *table.Gradebook) string {
	columns := slices.DeleteFunc(slices.Clone(book.Columns), func(c table.Column) bool { return c.Points == "" })
	if len(columns) == 0 {
		columns = book.Columns
	}
	if book.Filled != nil || len(columns) == 0 {
		return ""
	}
	text := "\nTo get your own file back with the scores in it, choose a column with -fill:\n"
	for _, c := range columns {
		text += fmt.Sprintf("  %s\n", c)
	}
	return text
}

// printChanges prints the warnings about the teacher's own file, and lists the cells that change.
func printChanges(w io.Writer, filled *table.Filled) {
	fmt.Fprintf(w, "\n%s\n  %s\n", table.BeforeImport, strings.Join(filled.Warnings, "\n  "))
	fmt.Fprintf(w, "\n%s\n%s.\n", strings.Join(filled.Plan, "\n"), filled.Summary())
	var rows [][]string
	for i := range filled.Changes {
		rows = append(rows, filled.Changes[i].Cells())
	}
	if len(rows) > 0 {
		fmt.Fprint(w, alignColumns(table.ChangeHeadings, rows, []string{"old grade"}))
	}
}
