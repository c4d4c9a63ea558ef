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
		{ID: action.GradeMeanings, Help: "Answer this question", Enabled: m.hasTable, Do: m.chooseMeanings},
		{ID: action.GradePick, Help: "Choose a result to give to other students", Enabled: m.hasGradebook, Do: action.IntArg(m.pick)},
		{ID: action.GradeAssign, Help: "Give this result to a student", Enabled: m.hasGradebook, Do: m.assign},
		{ID: action.GradeAccept, Help: "Answer this question", Enabled: m.hasGradebook, Do: m.accept},
		{ID: action.GradeConfirm, Help: "Accept these suggestions, or take them back", Enabled: m.hasGradebook, Do: m.confirm},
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

// chooseMeanings answers the question of table.Claims. arg holds the values of Settings.AlsoMeanings.
func (m *Model) chooseMeanings(arg string) error {
	return m.change(func(s *table.Settings) { s.AlsoMeanings = strings.Fields(arg) })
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

// parseIndexes returns the numbers in arg that are in the range [0, count).
func parseIndexes(arg string, count int) (indexes []int) {
	for field := range strings.FieldsSeq(arg) {
		if i, _ := cutIndex(field, count); i >= 0 {
			indexes = append(indexes, i)
		}
	}
	return indexes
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
	book := m.Table.Gradebook
	index, rest := cutIndex(arg, len(book.Uploads))
	if index < 0 {
		return action.ErrGone
	}
	u := book.Uploads[index]
	position, rest := cutIndex(rest, len(u.Students)+1)
	if position < 0 {
		return action.ErrGone
	}
	chosen := parseIndexes(rest, len(book.Students))
	return m.credit(index, slices.Concat(u.Students[:position], chosen, u.Students[min(position+1, len(u.Students)):]))
}

// accept answers a question. arg holds the indexes of the upload and of the students to add, who may be none.
func (m *Model) accept(arg string) error {
	book := m.Table.Gradebook
	index, rest := cutIndex(arg, len(book.Uploads))
	if index < 0 {
		return action.ErrGone
	}
	return m.credit(index, slices.Concat(book.Uploads[index].Students, parseIndexes(rest, len(book.Students))))
}

// credit gives an upload to exactly these students.
func (m *Model) credit(index int, students []int) error {
	uploads := slices.Clone(m.Table.Gradebook.Uploads)
	u := &uploads[index]
	if u.Reason != "" && !slices.Equal(students, []int{u.Suggested()}) {
		u.Reason, u.Why = "", ""
	}
	u.Students, u.Likely, u.IsAssigned = students, nil, true
	m.Picked = u.Key // Keep the upload in the list, however many others wait.
	return m.changeUploads(uploads, index)
}

// confirm accepts the suggestions for some uploads of a batch, or takes them back. arg holds their indexes, followed by
// a checkbox's value.
func (m *Model) confirm(arg string) error {
	uploads := slices.Clone(m.Table.Gradebook.Uploads)
	arg, isAccepted := strings.CutSuffix(arg, "true")
	indexes := parseIndexes(arg, len(uploads))
	m.Picked = ""
	for _, i := range indexes {
		u := &uploads[i]
		if u.Reason == "" {
			return action.ErrGone
		}
		u.Students, u.Likely, u.IsAssigned = []int{u.Suggested()}, nil, isAccepted
		if !isAccepted {
			u.Students, u.Likely = nil, u.Students
		}
		if !isAccepted && len(indexes) == 1 {
			m.Picked = u.Key // Show its menus, since the teacher may want to choose another student.
		}
	}
	return m.changeUploads(uploads, indexes...)
}

// changeUploads records the teacher's matches for the uploads that have changed, and shows them while the worker is
// grading.
func (m *Model) changeUploads(uploads []table.Upload, changed ...int) error {
	book := *m.Table.Gradebook
	book.Uploads = uploads
	isChanged, matches := map[string]bool{}, []table.Assigned{}
	for _, i := range changed {
		match := table.Assigned{Source: uploads[i].Key}
		for _, student := range uploads[i].Students {
			match.Students = append(match.Students, book.Students[student].Key)
		}
		isChanged[match.Source] = true
		if uploads[i].IsAssigned {
			matches = append(matches, match)
		}
	}
	kept := slices.DeleteFunc(slices.Clone(m.Table.Settings.Assigned), func(a table.Assigned) bool { return isChanged[a.Source] })
	err := m.change(func(s *table.Settings) { s.Assigned = append(kept, matches...) })
	m.Table.Gradebook = &book
	return err
}

func (m *Model) unassign(index int) error {
	uploads := slices.Clone(m.Table.Gradebook.Uploads)
	if index < 0 || index >= len(uploads) {
		return action.ErrGone
	}
	m.Picked = uploads[index].Key // Keep the upload in the list, so that the focus isn't lost.
	uploads[index].IsAssigned = false
	return m.changeUploads(uploads, index)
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
