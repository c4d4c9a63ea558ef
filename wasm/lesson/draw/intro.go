package draw

import (
	"slices"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/ui"
)

// IntroLook returns what the introduction shows: only its text and the stage, so that the page also starts faster.
func IntroLook(m *app.Model) ui.Look {
	look := textLook(m, m.Lessons.Player().Slide())
	look.Screen = drawIntro
	look.Parts = ui.PartStage | ui.PartLogs | ui.PartRulesOff
	waitsForUser := m.Intro.Turn() == intro.TurnCrash || m.Intro.Turn() == intro.TurnPredict
	look.Page["data-minute"] = ui.Either(waitsForUser, "turn", "yes")
	look.Header = ui.HeaderLook{WaysAsCards: true}
	look.Stage = ui.StageLook{Node: storedValue, NoWrites: true, PlainClient: true}
	return look
}

// drawIntro draws the introduction's sentence or question, above the stage.
func drawIntro(b *ui.Builder, m *app.Model) {
	p, isPlayingBack := m.Lessons.Player(), m.Lessons.Playback().Active()
	stamp := [6]any{p.ID(), p.Version(), m.Intro.Turn(), m.Session.Playing, isPlayingBack, m.Appearance.ReducedMotion}
	b.AddGroup("lesson.text", stamp, func() {
		l := p.Slide()
		b.Add(ui.RootLesson, "lesson.text", "div", "class", "words", "data-testid", "lesson")
		head := b.Add("lesson.text", "lesson.head", "div", "class", "head")
		b.Text(head, "lesson.title", "h2", l.Title, "data-testid", "lesson-title")
		drawIntroControls(b, m, head)
		isPast := isPlayingBack && !m.Intro.NarratesPlayback()
		body := b.Add("lesson.text", "lesson.said", "div", "class", "said"+ui.When(l.Question != "", " asks")+ui.When(isPast, " past"), "aria-live", "polite")
		drawParagraphs(b, m, body, l)
		if l.Question != "" {
			drawQuestion(b, m, body, l, action.LessonAnswer)
		}
		drawIntroButtons(b, m)
	})
}

// drawIntroControls draws the name of the intro's current part, and the buttons that pause and skip the intro.
func drawIntroControls(b *ui.Builder, m *app.Model, head string) {
	if section := m.Lessons.Player().Slide().Section; section != "" {
		b.Text(head, "lesson.section", "span", section, "class", "part")
	}
	if m.Intro.Turn() == intro.TurnLeave {
		return
	}
	if m.Intro.AdvancesAutomatically() || m.Intro.Turn() == intro.TurnCrash && !m.Appearance.ReducedMotion {
		drawPlayButton(b, m, head, "minute-play")
	}
	b.ActionButton(head, m, action.LeaveIntro, "Skip")
}

// drawIntroButtons draws the buttons that continue from the current step of the intro.
func drawIntroButtons(b *ui.Builder, m *app.Model) {
	row := "lesson.moves"
	primary := func(id action.ID, label say.Text) {
		b.Add("lesson.text", row, "div", "class", "moves", "role", "group", "aria-label", "What comes next")
		a, _ := m.Dispatcher.ByID(id)
		b.Text(row, "lesson.moves."+string(id), "button", label, "type", "button", "class", "primary", "data-act", string(id), "data-testid", string(id), "title", a.Help)
	}
	switch m.Intro.Turn() {
	case intro.TurnCrash:
		primary(action.LessonNext, "Crash S1")
	case intro.TurnLeave:
		primary(action.OpenFirstLesson, "Start lesson 1")
		b.ActionButton(row, m, action.LeaveIntro, "")
	case intro.TurnAuto:
		if m.Appearance.ReducedMotion {
			primary(action.LessonNext, "Continue")
		}
	}
}

// storedValue returns the last value in a node's log, which the introduction shows in the node.
func storedValue(n *view.Node) ui.NodeExtras {
	for _, e := range slices.Backward(n.Log.Entries) {
		if e.Kind == view.KindRequest {
			return ui.NodeExtras{Value: e.Label, Committed: n.Commit >= e.ID.Index}
		}
	}
	return ui.NodeExtras{}
}
