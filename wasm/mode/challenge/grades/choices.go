package grades

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/grade/table"
)

// None is the value of the "none" option in a menu of students, results or columns.
const None = "-1"

// choiceActions returns the actions that change the settings. If a menu is part of a list, its action's argument is the
// menu's indexes followed by the chosen value, separated by spaces.
func (m *Model) choiceActions() []action.Action {
	return []action.Action{
		m.setting(action.GradeNameColumn, "Choose the column with the names", func(s *table.Settings) *string { return &s.NameColumn }),
		m.setting(action.GradeIDColumn, "Choose the column with the ids", func(s *table.Settings) *string { return &s.IDColumn }),
		m.setting(action.GradeEncoding, "Choose the encoding of the files", func(s *table.Settings) *string { return &s.Encoding }),
		{ID: action.GradePick, Help: "Choose a result to give to other students", Enabled: m.hasGradebook, Do: action.IntArg(m.pick)},
		{ID: action.GradeAssign, Help: "Give this result to a student", Enabled: m.hasGradebook, Do: m.assign},
		{ID: action.GradeUnassign, Help: "Forget your choice for this result", Enabled: m.hasGradebook, Do: action.IntArg(m.unassign)},
		{ID: action.GradeFillColumn, Help: "Choose the column of your class list for this challenge", Enabled: m.hasGradebook, Do: m.chooseColumn},
		{ID: action.GradeFillPoints, Help: "Say what a solution is worth", Enabled: m.hasGradebook, Do: m.choosePoints},
	}
}

// change applies edit to a copy of the settings, and asks the worker to grade the results again.
func (m *Model) change(edit func(*table.Settings)) error {
	changed := *m.Table
	edit(&changed.Settings)
	m.Table, m.Busy = &changed, true
	text, err := json.Marshal(changed.Settings)
	m.window.Send(browser.GradeWith{Settings: string(text)})
	return err
}

// setting returns an action that changes one of the settings. field points to that setting.
func (m *Model) setting(id action.ID, help say.Text, field func(*table.Settings) *string) action.Action {
	return action.Action{ID: id, Help: help, Enabled: m.hasTable, Do: func(value string) error {
		if value == Unset {
			value = ""
		}
		return m.change(func(s *table.Settings) { *field(s) = value })
	}}
}

// cutIndex splits arg at its first space, and parses the first part as an index. The index is -1 unless it is in the
// range [0, count).
func cutIndex(arg string, count int) (index int, rest string) {
	first, rest, _ := strings.Cut(arg, " ")
	index, err := strconv.Atoi(first)
	if err != nil || index < 0 || index >= count {
		return -1, rest
	}
	return index, rest
}

func (m *Model) pick(index int) error {
	m.Picked = ""
	if uploads := m.Table.Gradebook.Uploads; index >= 0 && index < len(uploads) {
		m.Picked = uploads[index].Key
	}
	return nil
}

// assign credits an upload to a student. arg holds three indexes: the upload, the position in the upload's list of
// students, and the student to put there. If the student is None, that position is removed.
func (m *Model) assign(arg string) error {
	book := *m.Table.Gradebook
	index, rest := cutIndex(arg, len(book.Uploads))
	if index < 0 {
		return action.ErrGone
	}
	book.Uploads = slices.Clone(book.Uploads)
	u := &book.Uploads[index]
	position, rest := cutIndex(rest, len(u.Students)+1)
	if position < 0 {
		return action.ErrGone
	}
	var chosen []int
	if student, _ := cutIndex(rest, len(book.Students)); student >= 0 {
		chosen = []int{student}
	}
	u.Students = slices.Concat(u.Students[:position], chosen, u.Students[min(position+1, len(u.Students)):])
	u.Likely = slices.DeleteFunc(slices.Clone(u.Likely), func(i int) bool { return slices.Contains(chosen, i) })
	u.IsAssigned, m.Picked = true, u.Key // Keep the upload in the list, however many others wait.
	assigned := table.Assigned{Source: u.Key}
	for _, i := range u.Students {
		assigned.Students = append(assigned.Students, book.Students[i].Key)
	}
	err := m.change(func(s *table.Settings) { s.Assigned = append(without(s.Assigned, u.Key), assigned) })
	m.Table.Gradebook = &book // Show the new choice while the worker is grading.
	return err
}

func (m *Model) unassign(index int) error {
	uploads := m.Table.Gradebook.Uploads
	if index < 0 || index >= len(uploads) {
		return action.ErrGone
	}
	m.Picked = uploads[index].Key // Keep the upload in the list, so that the focus isn't lost.
	return m.change(func(s *table.Settings) { s.Assigned = without(s.Assigned, m.Picked) })
}

func without(list []table.Assigned, source string) []table.Assigned {
	return slices.DeleteFunc(slices.Clone(list), func(a table.Assigned) bool { return a.Source == source })
}

// chooseColumn sets the column that receives a challenge's scores, and clears the points entered for the previous
// column. arg holds the indexes of the challenge and the column.
func (m *Model) chooseColumn(arg string) error {
	columns := m.Table.Gradebook.Columns
	return m.changeFill(arg, func(f *table.Fill, value string) {
		*f = table.Fill{}
		if i, _ := cutIndex(value, len(columns)); i >= 0 {
			f.Column = columns[i].Name
		}
	})
}

// choosePoints sets the points for solving a challenge. arg holds the challenge's index and the text that the teacher
// entered.
func (m *Model) choosePoints(arg string) error {
	return m.changeFill(arg, func(f *table.Fill, value string) { f.Points = value })
}

func (m *Model) changeFill(arg string, edit func(f *table.Fill, value string)) error {
	fills := make([]table.Fill, len(m.Table.Gradebook.Challenges))
	index, value := cutIndex(arg, len(fills))
	if index < 0 {
		return action.ErrGone
	}
	copy(fills, m.Table.Settings.Fills)
	edit(&fills[index], value)
	return m.change(func(s *table.Settings) { s.Fills = fills })
}
