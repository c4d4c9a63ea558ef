package table

import (
	"slices"
	"strconv"

	"glassraft/core/say"
)

// Caution warns teachers about the limits of automatic grading.
const Caution say.Text = "Use this for homework, not exams. Students can copy a solution, have a program search for one, " +
	"or look up the answer to a multiple-choice question in the challenge's file. The names that they type aren't verified."

// Headings are the names of a row's cells.
//
// Translators: the headings of the table of graded results.
var Headings = [...]say.Text{"who", "challenge", "solved", "moves", "identical", "note", "source", "id", "email"}

// Table is the outcome of grading. Its texts have no control characters, except for the scripts.
type Table struct {
	Challenges []Challenge // the teacher's challenges, and course challenges that have results
	Offered    []Challenge // unused challenges found among the submissions, which may be the teacher's
	Rows       []Row
	Unknown    int // the number of results whose challenge is missing
	Unreadable []Unreadable
	Claims     *Claims // nil if there are none

	Notes     []Note
	Columns   []string   // the columns of the sheets with results, as Settings names them
	Gradebook *Gradebook // nil without a class list
}

// Unreadable is a file or a link that can't be read.
type Unreadable struct{ Source, Why string }

// withUnreadable puts the number of unreadable files in front of a summary.
func withUnreadable(count int, summary string) string {
	if count == 0 {
		return summary
	}
	return say.Count(count, "{n} file or link can't be read. {summary}", "{n} files or links can't be read. {summary}", summary)
}

// Challenge describes a challenge, so that the teacher can see what the results were checked against.
type Challenge struct {
	Title, Code, Source string // Code is "" for an offered challenge
	Mark                string // the release in the challenge's mark, or ""
	Why                 string // for an offered challenge: why it was not used
	Script              string // the text of an offered challenge, or of a course challenge that wasn't assigned
}

// CodeAndMark returns the challenge's code, and its mark if it has one.
func (c *Challenge) CodeAndMark() string {
	if c.Mark == "" {
		return c.Code
	}
	return c.Code + ", meanings " + c.Mark
}

// Row describes one submission.
type Row struct {
	Who, Challenge string
	ID, Mail       string // according to the LMS or the form; "" if unknown
	Checked        bool   // the moves were played on the teacher's challenge
	Unknown        bool   // the teacher's challenge is missing
	Differences    string // which parts of the student's copy of the challenge were altered, or ""
	Solved         bool
	IsUndecided    bool // the result is one of Table.Claims, and the teacher hasn't answered
	Moves          int
	Identical      string // a label shared by solutions with the same moves; "" if this one is unique
	Note           string
	Source         string // the file, and the row of a spreadsheet
	Script         string // the teacher's challenge (or else the student's copy) and the moves; "" if unreadable
}

// Cells returns the row's texts in the order of Headings.
func (r *Row) Cells() [len(Headings)]string {
	// Translators: whether a student has solved a challenge.
	var solved, moves say.Text = "no", ""
	switch {
	case r.Solved:
		solved = "yes"
	case r.IsUndecided:
		solved = "undecided"
	case !r.Checked:
		solved = "not counted"
	}
	if r.Checked {
		moves = strconv.Itoa(r.Moves)
	}
	return [...]string{r.Who, r.Challenge, solved, moves, r.Identical, r.Note, r.Source, r.ID, r.Mail}
}

// Summary counts the rows of each kind.
func (t *Table) Summary() string {
	var solved, unsolved, undecided, uncounted int
	for i := range t.Rows {
		switch r := &t.Rows[i]; {
		case r.Solved:
			solved++
		case r.IsUndecided:
			undecided++
		case r.Checked:
			unsolved++
		default:
			uncounted++
		}
	}
	summary := say.Fill("{solved} solved, {unsolved} not solved, {uncounted} not counted", solved, unsolved, uncounted)
	if undecided > 0 {
		summary = say.Fill("{summary}, {undecided} undecided", summary, undecided)
	}
	return withUnreadable(len(t.Unreadable), summary)
}

// HasOpenQuestion reports whether a grade or a name may still change when the teacher answers.
func (t *Table) HasOpenQuestion() bool {
	hasOpenClaim := t.Claims != nil && t.Claims.IsOpen
	hasOpenMatch := t.Gradebook != nil && t.Gradebook.countWaiting() > 0
	return hasOpenClaim || hasOpenMatch || slices.ContainsFunc(t.Notes, func(n Note) bool { return n.Asks })
}

// Answer is what the worker sends to the web app, as JSON.
type Answer struct {
	Table
	CSV      string
	Settings Settings // the settings that produced the table
}
