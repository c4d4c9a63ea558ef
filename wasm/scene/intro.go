package scene

import (
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/intro"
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
	primary := func(id action.ID, label say.Text) {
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

// storedValue returns the last value in a node's log, and whether the node knows that it is committed. The intro has no log table
// and shows this value instead; outside the intro, it returns "".
func storedValue(m *app.Model, n *view.Node) (text string, committed bool) {
	if !m.Intro.IsOpen() {
		return "", false
	}
	for i := len(n.Log.Entries) - 1; i >= 0; i-- {
		if e := &n.Log.Entries[i]; e.Kind == view.KindRequest {
			return e.Label, n.Commit >= e.ID.Index
		}
	}
	return "", false
}
