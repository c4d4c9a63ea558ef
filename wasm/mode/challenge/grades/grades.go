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

// Model holds the table. The table is kept when the dialog closes, so that the teacher can open a result and come back.
type Model struct {
	Table   *table.Answer // nil until there is one
	Busy    bool          // the worker is grading
	Percent int           // the worker's progress
	Error   say.Text      // why the last files were rejected
	// Own lists challenges that were opened or written in this browser, and aren't used for grading yet.
	Own []table.Challenge
	// Next is the row of the result after the one that was opened last; 0 if there is none.
	Next int
	// Picked is the key of the upload that the teacher has selected in order to change its students, or "".
	Picked string

	lastAnswer   *table.Answer    // the worker's last table; Table may also have newer choices
	pendingSaves []func()         // downloads that were requested while the worker was grading
	savedMatches []table.Assigned // the manual matches at the time of the last download that had them
	dialogs      *dialog.Model
	window       *browser.Window
	challenges   *game.Model
	editor       *editor.Model
	openFile     func(name string, content []byte) error
}

// LinkField is the name of the text field for the link to the teacher's challenge.
const LinkField = "challenge-link"

// Unset is the value of the menu option that leaves a setting empty. Its leading space distinguishes it from every
// column header.
const Unset = " unset"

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

// ShowProgress shows the fraction of the results that has been graded. If the fraction is 0, it also opens the dialog.
func (m *Model) ShowProgress(fraction float64) {
	if fraction == 0 && !m.IsOpen() {
		if !m.KeepsResults() {
			m.Table, m.lastAnswer, m.pendingSaves, m.savedMatches = nil, nil, nil, nil
		}
		m.open()
	}
	m.Busy, m.Percent, m.Error = true, int(100*fraction), ""
}

// Show shows the table that the worker has sent as JSON. If failure is set, it shows that message and the previous
// table.
func (m *Model) Show(answer []byte, failure string) error {
	waiting := m.pendingSaves
	m.pendingSaves = nil
	m.Busy, m.Error = false, failure
	if failure != "" {
		m.Table = m.lastAnswer // Discard the failed choices, which a downloaded file wouldn't reflect.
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
		if err != nil || !challenge.Is(f) || f.Result() != nil {
			continue
		}
		d := challenge.DefinitionOf(f)
		own := table.Challenge{Title: d.Title, Code: d.Code(), Mark: f.MarkedMeanings().String(), Source: say.Text("this browser"), Script: text}
		isSame := func(c table.Challenge) bool { return c.CodeAndMark() == own.CodeAndMark() }
		if slices.ContainsFunc(used, isSame) || slices.ContainsFunc(m.Own, isSame) {
			continue
		}
		m.Own = append(m.Own, own)
		if len(m.Own) == ownMax {
			return
		}
	}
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

func (m *Model) canSaveGradebook() bool { return m.hasGradebook() && m.Table.Gradebook.LMS == "" }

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

// whenGraded returns an action that calls save if exists reports true. While the worker is grading, both calls are
// delayed, so that the file includes the teacher's latest choice. Clicking a save button can itself start the grading,
// because the points field then loses the focus and submits its value.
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

// CanSaveFilled reports whether the teacher may ask to save the filled class list: a column is chosen, or the worker is
// grading. It doesn't require valid points, because the teacher may have typed them into a field that hasn't submitted
// its value yet.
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

const unsavedMatchesWarning say.Text = "Your matches aren’t saved. Save your file or your choices first, or press “Start over” again to discard them."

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
		{ID: action.SaveGradebook, Help: "Save the scores and notes for a spreadsheet program", Enabled: m.canSaveGradebook, Do: m.whenGraded(m.canSaveGradebook, m.saveGradebook)},
		{ID: action.SaveAssigned, Help: "Save the matches that you made by hand", Enabled: m.canSaveAssigned, Do: m.whenGraded(m.canSaveAssigned, m.saveAssigned)},
		{ID: action.SaveFilled, Help: "Save your class list with the scores in it", Enabled: m.CanSaveFilled, Do: m.whenGraded(m.hasFilled, m.saveFilled)},
		{ID: action.ClearGrades, Help: "Forget these results and challenges", Enabled: m.IsOpen, Do: action.Simple(m.clear)},
	}, m.choiceActions()...)
}
