package logview

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/logs/recording"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/timeline"
)

// Model shows logs on the page. It keeps the most recent logs after they are closed, so that the user can reopen them.
type Model struct {
	Reports

	session  *session.Model
	panels   *panels.Model
	timeline *timeline.Model
	dialogs  *dialog.Model
	notices  *notice.Model
	window   *browser.Window
	hooks    Hooks
}

// Hooks are the callbacks through which the log view reaches the rest of the page.
type Hooks struct {
	BeforeOpen func() error // called before logs are shown; must stop any search or playback
	OpenScript func(name, text string) error
}

// New returns a Model that works with the given parts of the page.
func New(
	session *session.Model,
	panels *panels.Model,
	timeline *timeline.Model,
	dialogs *dialog.Model,
	notices *notice.Model,
	window *browser.Window,
	hooks Hooks,
) Model {
	return Model{
		session:  session,
		panels:   panels,
		timeline: timeline,
		dialogs:  dialogs,
		notices:  notices,
		window:   window,
		hooks:    hooks,
	}
}

// IsOpen reports whether the page shows the logs and not the run.
func (m *Model) IsOpen() bool { return m.session.InMode(session.ModeLogs) }

// ShowProgress displays the fraction of the log files that the worker has read.
func (m *Model) ShowProgress(files int, fraction float64) {
	if fraction == 0 {
		m.dialogs.Close() // The user may have chosen the files in the dialog about logs.
	}
	m.notices.Print(say.Count(files, "Reading {n} file: {percent} %. Nothing leaves this browser.", "Reading {n} files: {percent} %. Nothing leaves this browser.",
		fmt.Sprintf("%.0f", fraction*100)))
}

// Open shows the worker's analysis of the logs. If the worker failed, failure holds its error message.
func (m *Model) Open(answer []byte, failure string) error {
	m.notices.ClearOutput()
	if failure != "" {
		return transaction.NoRollback(errors.New(failure))
	}
	reports, err := Decode(answer)
	if err != nil {
		return transaction.NoRollback(err)
	}
	reports.ChooseChangedCluster(&m.Reports)
	m.Reports = reports
	if m.Clusters() > 1 {
		m.notices.Print(say.Fill("This is the report of {cluster}, one of {clusters}.", m.Label(m.Cluster()), m.Clusters()))
	}
	return m.showCluster()
}

// UncoverRun closes the logs, if they are open, and restores the run's mode, timeline, selection and tab. The caller must then
// seek, or start another run.
func (m *Model) UncoverRun() {
	if mode, open := m.session.Mode().(*Mode); open {
		m.session.SetMode(mode.coveredMode)
		m.timeline.Restore(mode.coveredTimeline)
		m.panels.Restore(mode.coveredTab, mode.coveredSelection)
	}
}

// showCluster shows the report of the chosen cluster, at the end of its logs. If no logs are open yet, it first saves the state of the run's view.
func (m *Model) showCluster() error {
	mode, open := m.session.Mode().(*Mode)
	if !open {
		if err := m.hooks.BeforeOpen(); err != nil {
			return err
		}
		m.session.Pause()
		mode = &Mode{
			reports:          &m.Reports,
			session:          m.session,
			coveredMode:      m.session.Mode(),
			coveredTimeline:  m.timeline.View,
			coveredSelection: m.panels.Selection,
			coveredTab:       m.panels.Tab,
		}
	}
	m.session.SetMode(mode)
	m.timeline.ShowRecording(m.Track())
	m.panels.Restore(panels.TabReport, panels.Selection{})
	m.dialogs.Close()
	m.dialogs.CloseMenu()
	m.openMainIncident()
	return m.session.SeekIndex(m.Total())
}

func (m *Model) chooseCluster(cluster int) error {
	if !m.Choose(cluster) {
		return action.ErrGone
	}
	return m.showCluster()
}

// Close closes the logs, if they are open, and shows the run that they covered.
func (m *Model) Close() error {
	if !m.IsOpen() {
		return nil
	}
	m.session.Pause()
	m.UncoverRun()
	return m.session.Seek(m.session.History().At())
}

// reopen shows the logs that were closed last.
func (m *Model) reopen() error {
	m.notices.Dismiss()
	return m.showCluster()
}

// parsePassage parses an action's argument as the number of a passage, counted from 1.
func (m *Model) parsePassage(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || !m.IsOpen() || n < 1 || n > len(m.Report()) {
		return 0, action.ErrGone
	}
	return n, nil
}

// toggleEvidence expands or collapses a passage. An incident expands to its sentences, and a sentence to the log lines
// that it cites. Expanding also goes to the event that the passage is about.
func (m *Model) toggleEvidence(text string) error {
	n, err := m.parsePassage(text)
	switch {
	case err != nil:
		return err
	case m.Report()[n-1].Kind == recording.Incident:
		m.Opened ^= m.incidentBit(n)
		if !m.IsOpened(n) {
			return nil
		}
	case m.Passage == n:
		m.Passage = 0
		return nil
	default:
		m.Passage = n
	}
	if event := m.EventOf(n); event > 0 {
		return m.session.SeekIndex(event)
	}
	return nil
}

// simulateElection opens the script that reproduces an election from the logs.
func (m *Model) simulateElection(text string) error {
	n, err := m.parsePassage(text)
	if err != nil {
		return err
	}
	p := m.Report()[n-1]
	if p.Script == "" {
		return action.ErrGone
	}
	if err := m.hooks.OpenScript(say.Text("An election from your logs"), p.Script); err != nil {
		return err
	}
	m.notices.Pin("This is a simulation: the real library repeats the election of your logs, with S1, S2 and so on in place of your members. At its end, the script says what would have helped.",
		notice.NewButton("Back to the report", action.ReopenLogs, ""))
	return nil
}

// LessonSuffix is appended to the passage number in the argument of action.ReadMore, to open the passage's lesson
// instead of its documentation link.
const LessonSuffix = ".lesson"

// readMore opens a passage's documentation link or lesson. It uses a new tab, so that the report stays open.
func (m *Model) readMore(text string) error {
	text, wantsLesson := strings.CutSuffix(text, LessonSuffix)
	n, err := m.parsePassage(text)
	if err != nil {
		return err
	}
	switch p := m.Report()[n-1]; {
	case !wantsLesson && strings.HasPrefix(p.Link, "https://"):
		m.window.Send(browser.OpenPage{Address: p.Link})
	case p.Lesson != "":
		m.window.Send(browser.OpenPage{Address: m.window.Link(p.Lesson)})
	default:
		return action.ErrGone
	}
	return nil
}

// OnCopied tells the user whether the report was copied to the clipboard. It does nothing while a dialog is open, because then the
// copied text came from the dialog.
func (m *Model) OnCopied(done bool) {
	if !m.IsOpen() || m.dialogs.IsOpen() {
		return
	}
	m.notices.Print("The report is on the clipboard.")
	if !done {
		m.notices.Print("The browser did not allow this page to copy the report. Select its text and copy it yourself.")
	}
}
