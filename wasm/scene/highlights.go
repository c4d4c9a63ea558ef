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

// lessonHighlights returns what to highlight for the lesson's current text: the nodes that it names or offers as
// answers, and the values and message types that it mentions (see player.Slide). Outside the intro, nothing is
// highlighted during playback.
func lessonHighlights(m *app.Model) (named []core.NodeID, about []string) {
	if !m.Lessons.HasLesson() || m.Lessons.Playback().Active() && !m.Intro.IsOpen() {
		return nil, nil
	}
	l := m.Lessons.Player().Slide()
	if !m.Intro.IsOpen() {
		return l.HighlightedNodes, l.Subjects
	}
	if m.Intro.Turn() != intro.TurnPredict {
		return l.HighlightedNodes, nil
	}
	for i := range m.Session.Frame.Nodes {
		if n := &m.Session.Frame.Nodes[i]; slices.ContainsFunc(l.Choices, func(c player.Choice) bool { return c.Text == n.Name }) {
			named = append(named, n.ID)
		}
	}
	return named, nil
}

// highlightsOn returns what to highlight on a node: the index of an entry or 0, and whether to highlight its term.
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
		case entry > 0: // Only the first entry is highlighted.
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
