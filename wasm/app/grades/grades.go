package grades

import (
	"encoding/json"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/grade/table"
)

// Model holds the table. It outlasts the dialog, so that the teacher can open a result and come back.
type Model struct {
	Table   *table.Answer // nil until there is one
	Busy    bool          // the worker is grading
	Percent int           // how far it has come
	Error   string        // why the last files were refused

	dialogs  *dialog.Model
	window   *browser.Window
	openFile func(name string, content []byte) error
}

// New returns a Model that opens a result with openFile.
func New(dialogs *dialog.Model, window *browser.Window, openFile func(name string, content []byte) error) Model {
	return Model{dialogs: dialogs, window: window, openFile: openFile}
}

// IsOpen reports whether the dialog is open. All files that the user drops or chooses are then for grading.
func (m *Model) IsOpen() bool { return m.dialogs.Shows(dialog.Grades) }

// ShowProgress shows which fraction of the results is graded. At 0, it opens the dialog.
func (m *Model) ShowProgress(fraction float64) {
	if fraction == 0 && !m.IsOpen() {
		m.Table = nil // These results replace the earlier ones.
		m.dialogs.Open(dialog.Grades)
	}
	m.Busy, m.Percent, m.Error = true, int(100*fraction), ""
}

// Show shows the worker's table, or why there is no new one.
func (m *Model) Show(answer []byte, failure string) error {
	if m.Busy, m.Error = false, failure; failure != "" {
		return nil
	}
	m.Table = &table.Answer{}
	return json.Unmarshal(answer, m.Table)
}

func (m *Model) hasTable() bool { return m.Table != nil }

func (m *Model) openResult(row int) error {
	if row < 0 || row >= len(m.Table.Rows) || m.Table.Rows[row].Script == "" {
		return action.ErrGone
	}
	return m.openFile(m.Table.Rows[row].Who, []byte(m.Table.Rows[row].Script))
}

func (m *Model) useChallenge(index int) error {
	if index < 0 || index >= len(m.Table.Offered) {
		return action.ErrGone
	}
	m.window.Send(browser.GradeAgainst{Name: m.Table.Offered[index].Source, Script: m.Table.Offered[index].Script})
	return nil
}

func (m *Model) choose(kind string) error {
	m.window.Send(browser.ChooseFile{Kind: kind})
	return nil
}

func (m *Model) save() {
	m.window.Send(browser.Download{Name: "grades.csv", Type: "text/csv", Bytes: []byte(m.Table.CSV)})
}

func (m *Model) clear() {
	m.Table, m.Busy, m.Error = nil, false, ""
	m.window.Send(browser.ForgetResults{})
}

func (m *Model) open() { m.dialogs.Open(dialog.Grades) }

// Actions returns the actions of the dialog.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{ID: action.GradeResults, Label: "Grade results …", Help: "Check the results of challenges that your students have handed in as homework", Do: action.Simple(m.open)},
		{ID: action.ChooseToGrade, Help: "Choose from your computer", Enabled: m.IsOpen, Do: m.choose},
		{ID: action.GradeAgainst, Help: "Grade the results against this challenge", Enabled: m.hasTable, Do: action.IntArg(m.useChallenge)},
		{ID: action.OpenGraded, Help: "Open this result. Run > Grade results leads back here", Enabled: m.hasTable, Do: action.IntArg(m.openResult)},
		{ID: action.SaveGrades, Help: "Save the table for a spreadsheet program", Enabled: m.hasTable, Do: action.Simple(m.save)},
		{ID: action.ClearGrades, Help: "Forget these results and challenges", Enabled: m.IsOpen, Do: action.Simple(m.clear)},
	}
}
