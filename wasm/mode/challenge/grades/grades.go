package grades

import (
	"encoding/json"
	"slices"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/grade/table"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/mode/lesson/editor"
)

// Model holds the table. It outlasts the dialog, so that the teacher can open a result and come back.
type Model struct {
	Table   *table.Answer // nil until there is one
	Busy    bool          // the worker is grading
	Percent int           // how far it has come
	Error   say.Text      // why the last files were refused
	// Own lists the challenges that were opened or written in this browser, and don't count yet.
	Own []table.Challenge
	// Next is the row of the result after the one that was opened last; 0 if there is none.
	Next int
	// Picked is the key of a result that the teacher wants to give to other students, or "".
	Picked string

	lastAnswer   *table.Answer    // Table without the choices that the worker has yet to take
	pendingSaves []func()         // they save the files that the teacher asked for while the worker was grading
	savedMatches []table.Assigned // the matches that were made by hand, as of the latest file that has them
	dialogs      *dialog.Model
	window       *browser.Window
	challenges   *game.Model
	editor       *editor.Model
	openFile     func(name string, content []byte) error
}

// LinkField is the name of the text field for the link to the teacher's challenge.
const LinkField = "challenge-link"

// Automatic is the choice in a menu of the settings that leaves the decision to the worker. No heading begins with a space.
const Automatic = " automatic"

// ownMax limits Model.Own.
const ownMax = 3

// New returns a Model that opens a result with openFile.
func New(
	dialogs *dialog.Model,
	window *browser.Window,
	challenges *game.Model,
	editor *editor.Model,
	openFile func(name string, content []byte) error,
) Model {
	return Model{dialogs: dialogs, window: window, challenges: challenges, editor: editor, openFile: openFile}
}

// IsOpen reports whether the dialog is open. All files that the user drops or chooses are then for grading.
func (m *Model) IsOpen() bool { return m.dialogs.Shows(dialog.Grades) }

// HasUnsavedMatches reports whether there are matches made by hand that no downloaded file contains.
// The browser stores no data about students, so leaving the page would lose those matches.
func (m *Model) HasUnsavedMatches() bool {
	isSame := func(a, b table.Assigned) bool { return a.Source == b.Source && slices.Equal(a.Students, b.Students) }
	return m.hasTable() && len(m.Table.Settings.Assigned) > 0 && !slices.EqualFunc(m.Table.Settings.Assigned, m.savedMatches, isSame)
}

// KeepsResults reports whether new files are added to the earlier ones. Otherwise they replace them.
func (m *Model) KeepsResults() bool { return m.IsOpen() || m.HasUnsavedMatches() }

// ShowProgress shows which fraction of the results is graded. At 0, it opens the dialog.
func (m *Model) ShowProgress(fraction float64) {
	if fraction == 0 && !m.IsOpen() {
		if !m.KeepsResults() {
			m.Table, m.lastAnswer, m.pendingSaves, m.savedMatches = nil, nil, nil, nil
		}
		m.open()
	}
	m.Busy, m.Percent, m.Error = true, int(100*fraction), ""
}

// Show shows the worker's table, or why there is no new one.
func (m *Model) Show(answer []byte, failure string) error {
	waiting := m.pendingSaves
	m.pendingSaves = nil
	m.Busy, m.Error = false, failure
	if failure != "" {
		m.Table = m.lastAnswer // The menus must not show a choice that the saved files lack.
		return nil
	}
	m.lastAnswer = &table.Answer{}
	m.Table, m.Next = m.lastAnswer, 0
	err := json.Unmarshal(answer, m.Table)
	m.findOwn()
	if err != nil {
		return err
	}
	for _, save := range waiting {
		save()
	}
	return nil
}

func (m *Model) open() {
	m.dialogs.Open(dialog.Grades)
	m.findOwn()
}

// findOwn brings Own up to date.
func (m *Model) findOwn() {
	var used []table.Challenge
	m.Own = nil
	if m.hasTable() {
		used = m.Table.Challenges
	}
	for _, text := range append([]string{m.editor.Text}, m.challenges.OwnTexts()...) {
		f, err := script.Parse(text)
		if err != nil || !challenge.Is(f) || slices.ContainsFunc(f.Commands, isResult) {
			continue
		}
		d := challenge.DefinitionOf(f)
		own := table.Challenge{Title: d.Title, Code: d.Code(), Source: say.Text("this browser"), Script: text}
		isSame := func(c table.Challenge) bool { return c.Code == own.Code }
		if slices.ContainsFunc(used, isSame) || slices.ContainsFunc(m.Own, isSame) {
			continue
		}
		m.Own = append(m.Own, own)
		if len(m.Own) == ownMax {
			return
		}
	}
}

func isResult(c script.Command) bool {
	moves, is := c.Action.(script.Moves)
	return is && moves.Verb == "result"
}

func (m *Model) openResult(index int) error {
	rows := m.Table.Rows
	if index < 0 || index >= len(rows) || rows[index].Script == "" {
		return action.ErrGone
	}
	if err := m.openFile(rows[index].Who, []byte(rows[index].Script)); err != nil {
		return err
	}
	m.challenges.SetGrade(rows[index].Checked, rows[index].Differences)
	m.Next = 0
	for i := index + 1; i < len(rows) && m.Next == 0; i++ {
		if rows[i].Script != "" {
			m.Next = i
		}
	}
	return nil
}

func (m *Model) useLink() error {
	text := strings.TrimSpace(m.dialogs.Current.Values[LinkField])
	if text == "" {
		m.Error = "Paste the link to your challenge into the field first."
		return nil
	}
	m.dialogs.Input(LinkField, "")
	m.window.Send(browser.GradeAgainst{Name: say.Text("your link"), Script: text})
	return nil
}

func (m *Model) hasTable() bool { return m.Table != nil }

func (m *Model) useOffered(index int) error { return m.use(m.Table.Offered, index) }

func (m *Model) addToGradebook(index int) error { return m.use(m.Table.Challenges, index) }

func (m *Model) useOwn(index int) error { return m.use(m.Own, index) }

func (m *Model) use(list []table.Challenge, index int) error {
	if index < 0 || index >= len(list) {
		return action.ErrGone
	}
	m.window.Send(browser.GradeAgainst{Name: list[index].Source, Script: list[index].Script})
	return nil
}

func (m *Model) choose(kind string) error {
	m.window.Send(browser.ChooseFile{Kind: kind})
	return nil
}

func (m *Model) save() {
	m.window.Send(browser.Download{Name: "grades.csv", Type: "text/csv", Bytes: []byte(m.Table.CSV)})
}

func (m *Model) hasGradebook() bool { return m.hasTable() && m.Table.Gradebook != nil }

func (m *Model) saveGradebook() {
	m.downloadWithMatches(browser.Download{Name: "gradebook.csv", Type: "text/csv", Bytes: []byte(m.Table.Gradebook.CSV)})
}

// downloadWithMatches saves a file that reflects the matches made by hand.
func (m *Model) downloadWithMatches(file browser.Download) {
	m.savedMatches = m.Table.Settings.Assigned
	m.window.Send(file)
}

func (m *Model) canSaveAssigned() bool {
	return m.hasGradebook() && m.Table.Gradebook.Assigned != ""
}

func (m *Model) saveAssigned() {
	m.downloadWithMatches(browser.Download{Name: "assigned.csv", Type: "text/csv", Bytes: []byte(m.Table.Gradebook.Assigned)})
}

// whenGraded returns an action that saves a file, if there is one, once it includes the teacher's latest choice. A click on a button
// can itself start the grading, because it takes the focus from the field with the points.
func (m *Model) whenGraded(exists func() bool, save func()) func(string) error {
	saveNow := func() {
		if exists() {
			save()
		}
	}
	return action.Simple(func() {
		if m.Busy {
			m.pendingSaves = append(m.pendingSaves, saveNow)
			return
		}
		saveNow()
	})
}

// CanSaveFilled reports whether the teacher has chosen a column. The points may still be in their field, unknown to the model.
func (m *Model) CanSaveFilled() bool {
	return m.hasGradebook() && (m.Busy || m.Table.Gradebook.Filled != nil)
}

func (m *Model) hasFilled() bool {
	if !m.hasGradebook() {
		return false
	}
	filled := m.Table.Gradebook.Filled
	return filled != nil && filled.Problem == ""
}

func (m *Model) saveFilled() {
	filled := m.Table.Gradebook.Filled
	m.downloadWithMatches(browser.Download{Name: filled.Name, Type: "application/octet-stream", Bytes: filled.Content})
}

const unsavedMatchesWarning say.Text = "Your matches aren’t saved. Save the gradebook first, or press “Start over” again to discard them."

func (m *Model) clear() {
	if m.HasUnsavedMatches() && m.Error != unsavedMatchesWarning {
		m.Error = unsavedMatchesWarning
		return
	}
	m.Table, m.lastAnswer, m.pendingSaves, m.savedMatches = nil, nil, nil, nil
	m.Busy, m.Error, m.Picked = false, "", ""
	m.findOwn()
	m.window.Send(browser.ForgetResults{})
}

// Actions returns the actions of the dialog.
func (m *Model) Actions() []action.Action {
	return append([]action.Action{
		{ID: action.GradeResults, Label: "Grade results …", Help: "Check the results of challenges that your students have handed in as homework", Do: action.Simple(m.open)},
		{ID: action.ChooseGradeFiles, Help: "Choose from your computer", Enabled: m.IsOpen, Do: m.choose},
		{ID: action.GradeAgainst, Help: "Grade the results against this challenge", Enabled: m.hasTable, Do: action.IntArg(m.useOffered)},
		{ID: action.GradeAsSet, Help: "Give this challenge a column in the gradebook", Enabled: m.hasTable, Do: action.IntArg(m.addToGradebook)},
		{ID: action.GradeAgainstOwn, Help: "Grade the results against this challenge", Enabled: m.IsOpen, Do: action.IntArg(m.useOwn)},
		{ID: action.GradeAgainstLink, Help: "Grade the results against the challenge in this link", Enabled: m.IsOpen, Do: func(string) error { return m.useLink() }},
		{ID: action.OpenGraded, Help: "Open this result", Enabled: m.hasTable, Do: action.IntArg(m.openResult)},
		{ID: action.SaveGrades, Help: "Save the table for a spreadsheet program", Enabled: m.hasTable, Do: m.whenGraded(m.hasTable, m.save)},
		{ID: action.SaveGradebook, Help: "Save the gradebook for your learning platform", Enabled: m.hasGradebook, Do: m.whenGraded(m.hasGradebook, m.saveGradebook)},
		{ID: action.SaveAssigned, Help: "Save the matches that you made by hand", Enabled: m.canSaveAssigned, Do: m.whenGraded(m.canSaveAssigned, m.saveAssigned)},
		{ID: action.SaveFilled, Help: "Save your class list with the scores in it", Enabled: m.CanSaveFilled, Do: m.whenGraded(m.hasFilled, m.saveFilled)},
		{ID: action.ClearGrades, Help: "Forget these results and challenges", Enabled: m.IsOpen, Do: action.Simple(m.clear)},
	}, m.choiceActions()...)
}
