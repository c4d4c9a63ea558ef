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
	Warnings   []string // what the teacher must know before importing the CSV
}

// Student is a row of a gradebook.
type Student struct {
	Who, ID    string
	Scores     []string // for each challenge: its points, "0", or "" if there is no result
	Total      string
	Note       string
	HasNothing bool // the student has handed in nothing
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
		if g.Students[i].HasNothing {
			missing++
		}
		if g.Students[i].NeedsLook {
			doubtful++
		}
	}
	return say.Fill("{students}: {missing} handed in nothing, {doubtful} to check, {unmatched}",
		say.Count(len(g.Students), "{n} student", "{n} students"), missing, doubtful,
		say.Count(len(g.Unmatched), "{n} result matches nobody", "{n} results match nobody"))
}
