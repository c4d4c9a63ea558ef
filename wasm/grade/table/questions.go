package table

import (
	"slices"

	"glassraft/core/say"
)

// Upload is a submission that the teacher can match to students by hand.
type Upload struct {
	Key         string // the value to use in Assigned.Source
	Who, Source string
	Students    []int  // who is credited, as indexes into Gradebook.Students
	Likely      []int  // who gets no credit unless the teacher confirms it
	Why         string // why nobody is credited, or what the teacher should check
	IsAssigned  bool   // the teacher has chosen the students
	IsUndecided bool   // as in Row
	// Reason is the same for questions that have the same kinds of doubt, and isn't for display. It is "" unless the
	// upload points to one student and nobody else. It remains after the teacher has accepted that student.
	Reason string
}

// Suggested returns the student of an upload that has a Reason.
func (u *Upload) Suggested() int { return slices.Concat(u.Students, u.Likely)[0] }

// IsWaiting reports whether the teacher has yet to decide who gets credit for the upload.
func (u *Upload) IsWaiting() bool { return len(u.Likely) > 0 || len(u.Students) == 0 && !u.IsAssigned }

// Questions returns the uploads that have a likely student. Those of each batch are adjacent, and come first.
func (g *Gradebook) Questions() (questions []Upload) {
	isListed := make([]bool, len(g.Uploads))
	for _, i := range slices.Concat(g.Batches()...) {
		questions, isListed[i] = append(questions, g.Uploads[i]), true
	}
	for i, u := range g.Uploads {
		if !isListed[i] {
			questions = append(questions, u)
		}
	}
	return slices.DeleteFunc(questions, func(u Upload) bool { return len(u.Likely) == 0 })
}

// Question asks whether an upload should count for its likely students.
func (g *Gradebook) Question(u *Upload) string {
	var names []string
	for _, i := range u.Likely {
		names = append(names, g.Students[i].Label())
	}
	var template say.Text = "Should {source} count for {students}? {reason}"
	if len(u.Students) > 0 {
		template = "Should {source} also count for {students}? {reason}"
	}
	return say.Fill(template, say.Verbatim(u.Source), say.List(names), u.Why)
}

// Batches returns the indexes of the uploads that the teacher can accept together: two or more with the same Reason.
func (g *Gradebook) Batches() (batches [][]int) {
	places := map[string]int{}
	for i, u := range g.Uploads {
		if u.Reason == "" {
			continue
		}
		if _, is := places[u.Reason]; !is {
			places[u.Reason], batches = len(batches), append(batches, nil)
		}
		batches[places[u.Reason]] = append(batches[places[u.Reason]], i)
	}
	return slices.DeleteFunc(batches, func(batch []int) bool { return len(batch) < 2 })
}

func (g *Gradebook) countWaiting() (count int) {
	for i := range g.Uploads {
		if u := &g.Uploads[i]; u.IsWaiting() || u.IsUndecided {
			count++
		}
	}
	return count
}

// Reminder tells a teacher who saves the grades how many uploads are waiting. It returns "" if none are.
func (g *Gradebook) Reminder() string {
	count := g.countWaiting()
	if count == 0 {
		return ""
	}
	return say.Count(count, "{n} result still needs your decision, so a grade may be missing.", "{n} results still need your decision, so grades may be missing.")
}
