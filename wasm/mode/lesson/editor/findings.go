package editor

import (
	"encoding/json"

	"glassraft/wasm/app/browser"
)

// Finding is a lint.Finding. Importing that package would make the page's program larger, and slower to start.
type Finding struct {
	Line   int
	Text   string
	IsNote bool
}

// Report is the worker's last answer. It stays while the user changes the text, until there is a new one.
type Report struct {
	Findings []Finding
	Failure  string // why the text could not be checked, or ""

	text string // the text that it is about
}

// IsChecking reports whether the text is a lesson or a challenge that Report is not about yet.
func (m *Model) IsChecking() bool { return m.isLessonOrChallenge() && m.Report.text != m.Text }

// Check has the worker check the text if that is due, and stops a check that is out of date.
func (m *Model) Check() {
	if m.Settled.File == nil || m.Error == "" && !m.isLessonOrChallenge() {
		m.Report = Report{}
	}
	due := ""
	if m.IsChecking() && !m.isTyping {
		due = m.Text
	}
	if m.window.Started() && due != m.checking {
		m.checking = due
		m.window.Send(browser.CheckDraft{Text: due})
	}
}

// ShowFindings takes the worker's findings about a text, or the error that kept it from checking.
func (m *Model) ShowFindings(text string, answer []byte, failure string) error {
	if text != m.checking {
		return nil
	}
	m.Report, m.checking = Report{Failure: failure, text: text}, ""
	if failure != "" {
		return nil
	}
	return json.Unmarshal(answer, &m.Report.Findings)
}
