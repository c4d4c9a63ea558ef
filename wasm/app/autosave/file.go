package autosave

import (
	"fmt"
	"hash/crc32"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
)

// This file turns the run on screen, or a saved one, into a file.

// OwnRun is the argument with which action.SaveRun first returns from a repeat or a preview to the user's run.
const OwnRun = "own"

// SaveAsFile downloads the run on screen with all its branches or, in a challenge, the moves.
func (m *Model) SaveAsFile() {
	m.window.Send(m.shownRecord(script.SaveOnBranch(m.session.History())).file())
	if m.session.ShowsInstead() {
		return
	}
	m.inFile = m.State()
	if m.problem == ProblemFull {
		m.endWarning()
	}
}

// Bytes serialises the run on screen, with all its branches and its position.
func (m *Model) Bytes() []byte {
	if m.session.ShowsInstead() {
		return script.Save(m.session.History())
	}
	return m.serialise()
}

// FileName returns a name for a file that is made from the run on screen. suffix includes the dot.
func (m *Model) FileName(suffix string) string { return m.shownRecord(m.Bytes()).fileName(suffix) }

// shownRecord returns what a file needs to know about the run on screen.
func (m *Model) shownRecord(saved []byte) Record {
	h := m.session.History()
	return Record{Run: saved, Nodes: len(h.Cluster().Nodes()), Total: len(h.Line()), Attempt: m.session.Mode().Bookmark().Attempt}
}

// fileName returns a name with the figures of the run's row in Saved runs, and a checksum that tells similar runs apart.
func (r Record) fileName(suffix string) string {
	nodes := ""
	if r.Nodes > 0 {
		nodes = fmt.Sprintf("-%d-nodes", r.Nodes)
	}
	return fmt.Sprintf("run%s-%d-events-%04x%s", nodes, r.Total, uint16(crc32.ChecksumIEEE(r.Run)), suffix)
}

// file returns the run as a file. A challenge's events wouldn't bring the challenge back, so its file is a result.
func (r Record) file() browser.Download {
	a := r.Attempt
	if a == nil {
		return browser.Download{Name: r.fileName(".graft"), Type: "application/octet-stream", Bytes: r.Run}
	}
	text := a.Text // Somebody else's result is saved as it is.
	if c, err := challenge.ParseFor(a.Text, a.MadeWith().Candidates(), a.Moves, nil); err == nil && c.Result == nil {
		text = a.PortableText() // An own challenge without moves keeps its comments and its solution.
		if len(a.Moves) > 0 || a.Name != "" {
			text = c.ResultOf(a.Player, a.Moves)
		}
	}
	name := fmt.Sprintf("challenge-%d-moves-%04x.txt", len(a.Moves), uint16(crc32.ChecksumIEEE([]byte(text))))
	return browser.Download{Name: name, Type: "text/plain", Bytes: []byte(text)}
}
