package scene

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/lesson/mention"
	"glassraft/wasm/lesson/player"
)

// marks holds what the sentence on the page names, which the picture marks.
type marks struct {
	nodes    []core.NodeID
	entries  []mention.Entry
	messages []core.MsgID
}

func newMarks(m *app.Model) marks {
	var found mention.Found
	if p := m.Lessons.Player(); p.HasLesson() && !p.LeftScript() {
		found = findInSlide(m, p.Slide())
	} else if marksExplanation(m) {
		found = mention.Find(m.Session.Explanation.Sentence, mention.Explanation, m.Session.Frame)
	}
	return marks{found.Nodes, found.Entries, found.Messages}
}

// marksExplanation reports whether the names in the current event's explanation are marked. While the run plays, they would
// only flicker.
func marksExplanation(m *app.Model) bool { return !m.Session.Playing && !m.Challenges.IsOpen() }

// findInSlide returns what a lesson's text or question names. The intro's question is answered by clicking a node, so there
// it returns the answers.
func findInSlide(m *app.Model, l player.Slide) mention.Found {
	text, kind := strings.Join(shownParagraphs(l), "\n"), mention.Statement
	switch {
	case m.Intro.IsOpen() && m.Intro.Turn() == intro.TurnPredict:
		text, kind = "", mention.Question
		for _, c := range l.Choices {
			text += c.Text + " "
		}
	case l.Question != "" && !showsOnlyExercise(l):
		text, kind = l.Question, mention.Question
	}
	found := mention.Find(text, kind, m.Session.Frame)
	if m.Lessons.Playback().Active() || m.Lessons.Player().AwayFromCursor() {
		return mention.Found{Nodes: found.Nodes} // The entries and messages of another moment are not those that the text means.
	}
	return found
}

func (k marks) hasNode(id core.NodeID) bool { return slices.Contains(k.nodes, id) }

// hasEntry reports whether the sentence names an entry of this node alone.
func (k marks) hasEntry(id core.NodeID, index core.Index) bool {
	return slices.Contains(k.entries, mention.Entry{Node: id, Index: index})
}

// hasColumn reports whether the sentence names an index of all logs.
func (k marks) hasColumn(index core.Index) bool { return k.hasEntry(0, index) }

func (k marks) hasMessage(v *view.Message) bool { return slices.Contains(k.messages, v.ID) }

// namesIn returns the value of data-names for a sentence: its nodes and terms, each with a class. The sentence stays one
// text, so that it is translated as a whole, and patch.js wraps the names afterwards.
func namesIn(m *app.Model, sentence string) string {
	nodes, terms := mention.Names(sentence, m.Session.Frame)
	names := make([]string, 0, len(nodes)+len(terms))
	for _, id := range nodes {
		names = append(names, id.String()+"=who")
	}
	for _, term := range terms {
		names = append(names, say.Shown(termText(term))+"="+termClass(term))
	}
	return strings.Join(names, ",")
}
