package scene

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/intro"
	"glassraft/wasm/app/player"
)

// The first minute has actions of its own. There are no logs next to the stage yet, so each node shows
// the value that it holds.

// minuteState tells the style sheet about the first minute: "turn" means that it is the user's turn.
func minuteState(m *app.Model) string {
	if turn := m.Intro.Turn(); turn == intro.TurnCrash || turn == intro.TurnPredict {
		return "turn"
	}
	return when(m.Intro.IsOpen(), "yes")
}

// minuteControls draws the buttons that pause and leave the first minute.
func (b *builder) minuteControls(m *app.Model, head string) {
	if m.Intro.Turn() == intro.TurnLeave {
		return
	}
	if m.Intro.ContinuesByItself() || m.Intro.Turn() == intro.TurnCrash && !m.Appearance.ReducedMotion {
		b.playButton(m, head, "minute-play")
	}
	b.act(head, m, action.LeaveIntro, "Skip")
}

// playButton draws a button with a word that plays or pauses the run.
func (b *builder) playButton(m *app.Model, parent, testID string) {
	a, _ := m.Actions.ByID(action.Play)
	label := a.Label
	if m.Session.Playing {
		label = "Pause"
	}
	b.text(parent, "lesson.play", "button", label, "type", "button", "data-act", string(a.ID), "data-testid", testID, "title", a.Help+keyHint(a.Key))
}

// minuteMoves draws the buttons for what the user can do next.
func (b *builder) minuteMoves(m *app.Model) {
	row := "lesson.moves"
	primary := func(id action.ID, label string) {
		b.add("lesson.text", row, "div", "class", "moves", "role", "group", "aria-label", "What comes next")
		a, _ := m.Actions.ByID(id)
		b.text(row, "lesson.moves."+string(id), "button", label, "type", "button", "class", "primary", "data-act", string(id), "data-testid", string(id), "title", a.Help)
	}
	switch m.Intro.Turn() {
	case intro.TurnCrash:
		primary(action.LessonNext, "Crash S1")
	case intro.TurnLeave:
		primary(action.OpenFirstLesson, "Start lesson 1")
		b.act(row, m, action.LeaveIntro, "")
	case intro.TurnAuto:
		if m.Appearance.ReducedMotion {
			primary(action.LessonNext, "Continue")
		}
	}
}

// namedIn returns the nodes that the lesson's text is about or that the user can choose from, and the
// values and messages that the text is about: see player.Reading. In a lesson, nothing is marked while
// a film plays.
func namedIn(m *app.Model) (named []core.NodeID, about []string) {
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

// saidOf returns what the lesson's text is about if it names a node: an entry's index or 0, and whether it
// is about the node's term.
func (l layout) saidOf(n *view.Node) (entry core.Index, term bool) {
	if !slices.Contains(l.named, n.ID) {
		return 0, false
	}
	for _, word := range l.about {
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

// heldValue returns the value that a node holds, and whether the node has applied it. Outside the first
// minute it returns "".
func heldValue(m *app.Model, n *view.Node) (text string, applied bool) {
	if !m.Intro.IsOpen() {
		return "", false
	}
	for _, e := range slices.Backward(n.Log.Entries) {
		if e.Kind == view.KindRequest {
			return e.Label, max(n.Applied, n.Saved.Commit) >= e.ID.Index // a node that is down has only its disk
		}
	}
	return "", false
}

// client draws the client that asked for the value, with its request on the way to the node or the
// answer on the way back. It appears only in the first minute.
func (b *builder) client(m *app.Model) {
	if !m.Intro.IsOpen() {
		return
	}
	requests := m.Session.Checks().Requests()
	if len(requests) == 0 {
		return
	}
	asked := requests[0]
	says, class := "ok", "answer"
	if asked.Outcome != core.Answered {
		says, class = strings.Replace(strings.TrimPrefix(asked.Request, "set "), " ", "=", 1), "question"
	}
	l := b.layout
	from := l.node(asked.Node)
	at := point{min(from.x+clientApart, l.size.Width-clientReach), max(from.y-clientApart/4, clientReach)}
	b.in("client", [2]any{says, at}, func() {
		b.add(RootOver, "client", "svg:g", "class", "client", "transform", translate(at))
		b.add("client", "client.head", "svg:circle", "r", "8", "cy", "-16")
		b.add("client", "client.body", "svg:path", "d", "M-15 12a15 17 0 0 1 30 0z")
		b.text("client", "client.name", "svg:text", "client", "y", "27")
	})
	half := point{(from.x + l.reach + at.x) / 2, (from.y + at.y) / 2}
	b.in("client."+class, [2]any{says, at}, func() {
		key := b.add(RootOver, "client."+class, "svg:g", "class", "speech "+class, "transform", translate(half))
		wide := 16 + 8*float64(len(says))
		b.add(key, key+".ground", "svg:rect", "x", num(-wide/2), "y", "-11", "width", num(wide), "height", "22", "rx", "5")
		b.text(key, key+".text", "svg:text", says, "y", "5")
	})
}

// These place the client, in CSS pixels: its distance to the right of the node that it asks, and its
// least distance from the edges of the stage.
const (
	clientApart = 230
	clientReach = 36
)
