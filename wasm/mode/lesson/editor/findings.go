package editor

import (
	"encoding/json"

	"glassraft/wasm/app/browser"
)

// Finding mirrors lint.Finding. Importing that package would make the main WebAssembly module larger, and slower to
// start.
type Finding struct {
	Line   int
	Text   string
	IsNote bool
}

// Report is the result of the worker's last check. It stays visible while the user edits, until a new one arrives.
type Report struct {
	Findings []Finding
	Failure  string // why the text could not be checked, or ""

	text string // the text that was checked
}

// IsChecking reports whether the text is a lesson or a challenge for which there is no up-to-date Report yet.
func (m *Model) IsChecking() bool { return m.isLessonOrChallenge() && m.Report.text != m.Text }

// Check asks the worker to check the text, once the user has stopped typing. It cancels a running check of an older
// text.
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

// ShowFindings stores the worker's result for a text: its findings as JSON, or the reason why the check failed. It
// ignores the result of an outdated check.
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
