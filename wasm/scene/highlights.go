package scene

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/intro"
	"glassraft/wasm/app/player"
)

// lessonHighlights returns the nodes that the lesson's text is about or that the user can choose from, and the
// values and messages that the text is about: see player.Reading. In a lesson, nothing is marked while
// a film plays.
func lessonHighlights(m *app.Model) (named []core.NodeID, about []string) {
	if !m.Lessons.HasLesson() || m.Lessons.Playback().On() && !m.Intro.IsOpen() {
		return nil, nil
	}
	l := m.Lessons.Player().Read()
	if !m.Intro.IsOpen() {
		return l.Named, l.About
	}
	if m.Intro.Turn() != intro.TurnPredict {
		return l.Named, nil
	}
	for i := range m.Session.Frame.Nodes {
		if n := &m.Session.Frame.Nodes[i]; slices.ContainsFunc(l.Choices, func(c player.Choice) bool { return c.Text == n.Name }) {
			named = append(named, n.ID)
		}
	}
	return named, nil
}

// highlightsOn returns what the lesson's text is about if it names a node: an entry's index or 0, and whether it
// is about the node's term.
func (l layout) highlightsOn(n *view.Node) (entry core.Index, term bool) {
	if !slices.Contains(l.highlightedNodes, n.ID) {
		return 0, false
	}
	for _, word := range l.highlightedTopics {
		node, value, _ := strings.Cut(word, ".")
		switch {
		case node != n.Name:
		case value == "term":
			term = true
		case entry > 0: // the first one is what they are about
		case value == "last":
			entry = n.Log.Last().Index
		case value == "commit":
			entry = n.Commit
		case value == "applied":
			entry = n.Applied
		}
	}
	return entry, term
}
