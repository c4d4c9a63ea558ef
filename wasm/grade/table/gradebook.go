package table

import (
	"slices"

	"glassraft/core/say"
)

// BeforeImport introduces the warnings of a gradebook.
const BeforeImport say.Text = "Before you import the gradebook:"

// Gradebook has a row for each student of a class list.
type Gradebook struct {
	Challenges []string // the headings of the scores
	Students   []Student
	Unmatched  []Unmatched
	CSV        string   // with the identifying columns of the class list
	Warnings   []string // what the teacher must know before importing the CSV, or the filled file
	Unreadable int      // the length of Table.Unreadable

	Uploads  []Upload
	Assigned string // Settings.Assigned as a file for the command

	Titles  []string // of the challenges, in the order of Settings.Fills
	Columns []Column // those of the class list that can be filled
	Filled  *Filled  // nil unless Settings.Fills names a column
}

// Upload is something that the teacher can give to students.
type Upload struct {
	Key         string // for Assigned.Source
	Who, Source string
	Students    []int  // those for whom it counts
	Why         string // why it counts for nobody, or what the teacher should check
	IsAssigned  bool   // the teacher has chosen the students
}

// Column is a column of the class list.
type Column struct {
	Name            string // for Fill.Column
	Letter, Heading string
	Points          string // what the class list says that it is worth, or ""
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
	Problem     string   // why it can't be made, as an error; the other fields are then empty
	Plan        []string // which challenge goes into which column
	Changes     []Change
	Name        string
	Content     []byte
	IsConverted bool // it is CSV, which the class list was not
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
	Key        string // for Assigned.Students
	Who, ID    string
	Scores     []string // for each challenge: its points, "0", or "" if there is no result
	Total      string
	Note       string
	HasResult  bool // at least one result counts for the student
	HasNothing bool // the student has handed in nothing, no upload names them, and no unclear upload could be theirs
	NeedsLook  bool // the note says what the teacher should check
}

// Unmatched is something that was handed in, and that belongs to no student.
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
	return withUnreadable(g.Unreadable, summary)
}
