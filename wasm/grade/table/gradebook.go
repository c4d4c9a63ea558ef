package table

import (
	"slices"

	"glassraft/core/say"
)

// BeforeImport introduces the warnings of a filled class list.
const BeforeImport say.Text = "Before you import your file:"

// Gradebook has a row for each student of a class list.
type Gradebook struct {
	Challenges []string // the challenges' titles, in the order of Student.Scores and Settings.Fills
	Students   []Student
	Unmatched  []Unmatched
	CSV        string // the gradebook as a report; "" if LMS is set
	LMS        string // the LMS that exported the class list, if importing the CSV there could erase grades
	Unreadable int    // the length of Table.Unreadable

	Uploads  []Upload
	Assigned string // Settings.Assigned as a file for the command
	Answers  string // a file like Assigned that says yes to every question

	Columns []Column // the class list's columns that can be filled
	Filled  *Filled  // nil unless Settings.Fills names a column
}

// Column is a column of the class list.
type Column struct {
	Name            string // the value to use in Fill.Column
	Letter, Heading string
	Points          string // the maximum points according to the class list, or ""
}

// String describes the column for a teacher who chooses one.
func (c Column) String() string {
	letter, heading := say.Verbatim(c.Letter), say.Verbatim(c.Heading)
	if c.Points == "" {
		return say.Fill("{letter} “{heading}”", letter, heading)
	}
	return say.Fill("{letter} “{heading}”, worth {points}", letter, heading, c.Points)
}

// Filled is the teacher's class list with the scores in it.
type Filled struct {
	Problem  string   // why the list can't be filled; if set, the other fields are empty
	Plan     []string // which challenge goes into which column
	Warnings []string // what the teacher must know before importing the file
	Changes  []Change
	Name     string
	Content  []byte
}

// Change is a cell that differs from the class list.
type Change struct{ Cell, Who, ID, Column, Old, New string }

// ChangeHeadings are the names of a change's cells.
//
// Translators: the headings of the list of cells that change in a teacher's file.
var ChangeHeadings = []say.Text{"student", "old grade", "new grade", "cell", "id", "column"}

// Cells returns the change's texts in the order of ChangeHeadings.
func (c *Change) Cells() []string { return []string{c.Who, c.Old, c.New, c.Cell, c.ID, c.Column} }

// Summary counts the changes.
func (f *Filled) Summary() string {
	return say.Count(len(f.Changes), "{n} cell of your file changes", "{n} cells of your file change")
}

// Student is a row of a gradebook.
type Student struct {
	Key        string // the value to use in Assigned.Students
	Who, ID    string
	Scores     []string // for each challenge: its points, "0", or "" if no counted result decides it
	Total      string
	Note       string
	HasResult  bool // at least one result is credited to the student
	HasNothing bool // no submission is credited to the student, mentions them or could be theirs
	NeedsLook  bool // the note says what the teacher should check
}

// Label returns the student's name and ID.
func (s *Student) Label() string {
	if s.ID == "" || s.ID == s.Who {
		return s.Who
	}
	return s.Who + " (" + s.ID + ")"
}

// Unmatched is a submission that has no student, not even a likely one.
type Unmatched struct{ Who, Source, Why string }

// Headings returns the names of a student's cells.
func (g *Gradebook) Headings() []string {
	// Translators: the headings of a gradebook.
	return slices.Concat([]say.Text{"student", "id"}, g.Challenges, []say.Text{"total", "note"})
}

// Cells returns the student's texts in the order of Gradebook.Headings.
func (s *Student) Cells() []string {
	return slices.Concat([]string{s.Who, s.ID}, s.Scores, []string{s.Total, s.Note})
}

// Summary counts the students, and what needs the teacher's attention.
func (g *Gradebook) Summary() string {
	var missing, doubtful int
	for i := range g.Students {
		if !g.Students[i].HasResult {
			missing++
		}
		if g.Students[i].NeedsLook {
			doubtful++
		}
	}
	summary := say.Fill("{students}: {missing} without a result, {doubtful} to check, {unmatched}",
		say.Count(len(g.Students), "{n} student", "{n} students"), missing, doubtful,
		say.Count(len(g.Unmatched), "{n} result matches nobody", "{n} results match nobody"))
	if waiting := g.countWaiting(); waiting > 0 {
		summary = say.Count(waiting, "{summary}; in all, {n} result needs your decision", "{summary}; in all, {n} results need your decision", summary)
	}
	return withUnreadable(g.Unreadable, summary)
}
