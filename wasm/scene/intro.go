package scene

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/intro"
)

// introState returns the value of data-minute for the style sheet: "turn" while the intro waits for the user, "yes"
// during the rest of it, and otherwise "".
func introState(m *app.Model) string {
	if turn := m.Intro.Turn(); turn == intro.TurnCrash || turn == intro.TurnPredict {
		return "turn"
	}
	return when(m.Intro.IsOpen(), "yes")
}

// drawIntroControls draws the name of the intro's current part, and the buttons that pause and skip the intro.
func drawIntroControls(b *builder, m *app.Model, head string) {
	if section := m.Lessons.Player().Slide().Section; section != "" {
		b.text(head, "lesson.section", "span", section, "class", "part")
	}
	if m.Intro.Turn() == intro.TurnLeave {
		return
	}
	if m.Intro.AdvancesAutomatically() || m.Intro.Turn() == intro.TurnCrash && !m.Appearance.ReducedMotion {
		drawPlayButton(b, m, head, "minute-play")
	}
	drawActionButton(b, head, m, action.LeaveIntro, "Skip")
}

// drawIntroButtons draws the buttons that continue from the current step of the intro.
func drawIntroButtons(b *builder, m *app.Model) {
	row := "lesson.moves"
	primary := func(id action.ID, label string) {
		b.add("lesson.text", row, "div", "class", "moves", "role", "group", "aria-label", "What comes next")
		a, _ := m.Dispatcher.ByID(id)
		b.text(row, "lesson.moves."+string(id), "button", label, "type", "button", "class", "primary", "data-act", string(id), "data-testid", string(id), "title", a.Help)
	}
	switch m.Intro.Turn() {
	case intro.TurnCrash:
		primary(action.LessonNext, "Crash S1")
	case intro.TurnLeave:
		primary(action.OpenFirstLesson, "Start lesson 1")
		drawActionButton(b, row, m, action.LeaveIntro, "")
	case intro.TurnAuto:
		if m.Appearance.ReducedMotion {
			primary(action.LessonNext, "Continue")
		}
	}
}

// storedValue returns the last value in a node's log, and whether the node has applied it. The intro has no log table
// and shows this value instead; outside the intro, it returns "".
func storedValue(m *app.Model, n *view.Node) (text string, applied bool) {
	if !m.Intro.IsOpen() {
		return "", false
	}
	for _, e := range slices.Backward(n.Log.Entries) {
		if e.Kind == view.KindRequest {
			return e.Label, max(n.Applied, n.Saved.Commit) >= e.ID.Index // If the node is down, use the commit index on its disk.
		}
	}
	return "", false
}

// drawIntroClient draws the intro's client, with its request on the way to the node or the reply on the way back.
func drawIntroClient(b *builder, m *app.Model) {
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
	from := l.nodePosition(asked.Node)
	at := point{min(from.x+clientDistance, l.size.Width-clientMargin), max(from.y-clientDistance/4, clientMargin)}
	b.addGroup("client", [2]any{says, at}, func() {
		b.add(RootOverlay, "client", "svg:g", "class", "client", "transform", translate(at))
		b.add("client", "client.head", "svg:circle", "r", "8", "cy", "-16")
		b.add("client", "client.body", "svg:path", "d", "M-15 12a15 17 0 0 1 30 0z")
		b.text("client", "client.name", "svg:text", "client", "y", "27")
	})
	half := point{(from.x + l.outerRadius + at.x) / 2, (from.y + at.y) / 2}
	b.addGroup("client."+class, [2]any{says, at}, func() {
		key := b.add(RootOverlay, "client."+class, "svg:g", "class", "speech "+class, "transform", translate(half))
		wide := 16 + 8*float64(len(says))
		b.add(key, key+".ground", "svg:rect", "x", formatCoord(-wide/2), "y", "-11", "width", formatCoord(wide), "height", "22", "rx", "5")
		b.text(key, key+".text", "svg:text", says, "y", "5")
	})
}

// The client's distance to the right of the node that it asks, and its least distance from the edges of the stage, in
// CSS pixels.
const (
	clientDistance = 230
	clientMargin   = 36
)
