package setup

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/given"
	"glassraft/core/say"
	"glassraft/wasm/app/link"
)

// CopyState says whether the link to the question is on the clipboard.
type CopyState uint8

const (
	NotCopied CopyState = iota
	Copied
	CopyRefused // the browser denied clipboard access, so the dialog shows the link
)

// Link returns a URL that opens the dialog with the current logs and size. It doesn't include the options.
func (m *Model) Link() string {
	return m.window.Link(link.WrapGiven(len(m.Question.Logs), formatLogs(m.Question, ",", "/")))
}

// OnCopied records the outcome of a request to copy text to the clipboard. It ignores any text other than m.Link().
func (m *Model) OnCopied(text string, done bool) {
	switch {
	case text != m.Link():
	case done:
		m.Copy = Copied
	default:
		m.Copy = CopyRefused
	}
}

// OpenLink opens the dialog with the logs from a URL fragment, and leaves the current run as it is. It returns
// link.ErrBroken if the fragment holds no valid logs.
func (m *Model) OpenLink(fragment string) error {
	nodes, logs, err := link.UnwrapGiven(fragment)
	if err != nil {
		return err
	}
	q, err := given.Parse(logs, nodes)
	if err != nil {
		return say.Error("{failure}. {problem} Correct the link, or ask for it again", link.ErrBroken, err)
	}
	text, point := formatLogs(q, " ", "\n"), OwnLogs
	for _, p := range StartingPoints {
		if p.logs == text {
			point = p.Name
		}
	}
	if point == OwnLogs {
		m.ownLogs = text
	}
	m.set(FieldPoint, point)
	m.set(FieldLogs, text)
	m.adjustSize()
	m.isSizeSet = nodes != m.Size()
	m.set(FieldNodes, strconv.Itoa(nodes))
	m.open()
	return nil
}

// formatLogs formats the logs that the user typed. It omits the remaining nodes instead of writing empty logs for them,
// because that would change the question: a No must hold whatever logs the omitted nodes have.
func formatLogs(q given.Question, betweenTerms, betweenLogs string) string {
	logs := make([]string, q.Typed)
	for node := range logs {
		logs[node] = FormatLog(q.Logs[node], betweenTerms)
	}
	return strings.Join(logs, betweenLogs)
}

// FormatLog writes a log as given.Parse reads it.
func FormatLog(log given.Log, separator string) string {
	terms := make([]string, len(log))
	for i, term := range log {
		terms[i] = "_"
		if term != given.Gap {
			terms[i] = fmt.Sprint(term)
		}
	}
	return cmp.Or(strings.Join(terms, separator), "-")
}
