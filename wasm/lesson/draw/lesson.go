package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/ui"
)

// drawLesson draws the open lesson: its text or question, its parts and its figure.
func drawLesson(b *ui.Builder, m *app.Model) {
	p := m.Lessons.Player()
	type stamp struct {
		script   any
		version  int
		next     bool
		back     bool
		present  bool
		turn     intro.Turn
		playing  bool
		playback bool
		nodes    int
		early    bool
		branch   any // the model's stamp while the user is on their own branch; otherwise nil
	}
	now := stamp{
		script:   p.ID(),
		version:  p.Version(),
		next:     ui.IsEnabled(m, action.LessonNext),
		back:     ui.IsEnabled(m, action.LessonBack),
		present:  m.Appearance.Presenting,
		turn:     m.Intro.Turn(),
		playing:  (m.Intro.IsOpen() || p.LeftScript()) && m.Session.Playing,
		playback: m.Lessons.Playback().Active(),
		nodes:    len(m.Session.Frame.Nodes),
		early:    p.Task().TooEarly,
	}
	if p.LeftScript() {
		now.branch = m.Stamp(false)
	}
	b.AddGroup("lesson.text", now, func() {
		l := p.Slide()
		b.Add(ui.RootLesson, "lesson.text", "div", "class", "words", "data-testid", "lesson")
		drawLessonHeader(b, m, l)
		drawLessonText(b, m, l)
		if m.Intro.IsOpen() {
			drawIntroButtons(b, m)
		} else {
			drawLessonButtons(b, m)
		}
	})
	b.AddGroup("lesson.parts", stamp{script: p.ID(), version: p.Version()}, func() { drawLessonContents(b, p.Slide()) })
	if drawn := p.Slide().Figure; drawn != "" {
		b.AddGroup("lesson.figure", drawn, func() { drawFigure(b, ui.RootFigure, "lesson.figure", drawn) })
	}
}

// drawLessonHeader shows the title of the lesson and the current step.
func drawLessonHeader(b *ui.Builder, m *app.Model, l player.Slide) {
	head := b.Add("lesson.text", "lesson.head", "div", "class", "head")
	if m.Intro.IsOpen() {
		b.Text(head, "lesson.title", "h2", l.Title, "data-testid", "lesson-title")
		drawIntroControls(b, m, head)
		return
	}
	b.Text(head, "lesson.title", "h2", l.Title, "data-testid", "lesson-title")
	if l.LeftScript {
		b.Text(head, "lesson.left", "span", "You left the lesson here and are on your own branch.", "class", "left")
	} else if l.Section != "" {
		b.Text(head, "lesson.section", "span", l.Section, "class", "part")
	}
	b.Text(head, "lesson.step", "span", say.Fill("step {number} of {total}", l.Step, l.Steps), "data-testid", "lesson-step")
	if l.Finished {
		drawLessonEnd(b, m, head)
		if next := m.Course.SkippedLesson(m.Lessons.Player().Lesson); next.Name != "" {
			b.Text(head, "lesson.skipped", "button", say.Fill("Next in this chapter: “{lesson}”", next.Title), "type", "button", "data-act", string(action.OpenLesson), "data-arg", next.Name, "data-testid", "lesson-skipped")
		}
	}
	if m.Appearance.Presenting {
		b.ActionButton(head, m, action.TogglePresenting, "Leave (Esc)")
	} else {
		b.ActionButton(head, m, action.LessonExplore, "")
		b.ActionButton(head, m, action.LeaveLesson, "")
	}
}

// drawLessonButtons draws Back and Continue. On the user's own branch, Play replaces Back, because a phone has no other
// Play button next to the lesson.
func drawLessonButtons(b *ui.Builder, m *app.Model) {
	row := b.Add("lesson.text", "lesson.moves", "div", "class", "moves", "role", "group", "aria-label", "Lesson")
	next, ids := m.Lessons.ForwardAction(), []action.ID{action.LessonBack}
	if next == action.LessonNext && m.Lessons.Player().Slide().Finished && !m.Lessons.Playback().Active() {
		next = action.ScriptRestart // No lesson follows. Only the button restarts: the keys stop at the end, as in a slide show.
	}
	if m.Lessons.Player().LeftScript() {
		drawPlayButton(b, m, row, "lesson-play")
		ids = nil
	}
	for _, id := range slices.Concat(ids, otherWayOn(m, next), []action.ID{next}) {
		a, _ := m.Dispatcher.ByID(id)
		b.Text(row, "lesson.moves."+string(id), "button", lessonLabels[id],
			"type", "button",
			"class", ui.When(id == next, "primary"),
			"data-act", string(id),
			"data-testid", strings.Replace(string(id), string(action.ScriptRestart), "lesson-restart", 1),
			"title", ui.ActionTitle(a),
			"aria-disabled", ui.When(!a.Enabled(), "true"),
			"aria-keyshortcuts", a.Key)
	}
}

var lessonLabels = map[action.ID]say.Text{
	// Translators: "Back to it" returns from the reader's own branch to the lesson or the script.
	action.LessonBack: "Back", action.LessonNext: "Continue", action.OpenNextLesson: "Next lesson", action.ReturnToScript: "Back to it",
	action.ScriptRestart: "Start over", action.OpenChallenge: "Challenge",
}

// drawLessonText draws the text or the question of the current step. Long ones get a class for smaller type, so that
// they fit.
func drawLessonText(b *ui.Builder, m *app.Model, l player.Slide) {
	if l.LeftScript {
		drawOwnBranch(b, m, l)
		return
	}
	if showsOnlyExercise(l) {
		l.Paragraphs, l.Question, l.Prediction = shownParagraphs(l), "", nil
	} else if !slices.Contains(l.Paragraphs, l.Exercise) {
		l.Task = player.Task{} // The reader has moved along the timeline to an earlier text.
	}
	if l.Prediction != nil && l.Question != "" && l.Revealed { // This question's outcome takes the room of the previous explanation.
		previous := *l.Prediction
		previous.Why = ""
		l.Prediction = &previous
	}
	size := sizeClass(l)
	if m.Appearance.Presenting {
		size = presentedSizeClass(l)
	}
	isPast := m.Lessons.Playback().Active() && !m.Intro.NarratesPlayback()
	body := b.Add("lesson.text", "lesson.said", "div",
		"class", "said"+size+ui.When(l.Question != "", " asks")+ui.When(isPast, " past"),
		"aria-live", "polite",
		"data-in-view", strconv.Itoa(l.Step+1))
	if f := l.Prediction; f != nil {
		drawPreviousAnswer(b, m, body, l.Step, *f)
	}
	for i, text := range l.Paragraphs {
		b.Text(body, fmt.Sprintf("lesson.said.%d.%d", l.Step, i), "p", text,
			"class", ui.When(text == l.Exercise, "task"),
			"data-names", ui.NamesIn(m, text),
			"data-testid", "lesson-say")
	}
	drawTask(b, body, l.Task)
	if l.Question != "" {
		drawQuestion(b, m, body, l)
	}
	if len(l.Paragraphs) == 0 && l.Question == "" {
		b.Text(body, "lesson.silent", "p", "This step has no text. Press Continue.", "class", "hint")
	}
	for i, text := range l.Errors {
		b.Text(body, fmt.Sprintf("lesson.error.%d", i), "p", text, "class", "error", "role", "alert", "data-testid", "lesson-error")
	}
}

// showsOnlyExercise reports whether the lesson's exercise takes the place of the text: the reader has gone back to the start to
// do it, or needs the room for a hint.
func showsOnlyExercise(l player.Slide) bool {
	return l.Exercise != "" && (l.Task.Hint != "" || l.Step <= 1 && !slices.Contains(l.Paragraphs, l.Exercise))
}

// shownParagraphs returns the text of a step, or the exercise that takes its place.
func shownParagraphs(l player.Slide) []string {
	if showsOnlyExercise(l) {
		return []string{l.Exercise}
	}
	return l.Paragraphs
}

// drawPreviousAnswer shows the user's answer to the previous question, the correct one, and the explanation of the user's.
func drawPreviousAnswer(b *ui.Builder, m *app.Model, parent string, step int, f player.Prediction) {
	key := b.Add(parent, fmt.Sprintf("lesson.foretold.%d", step), "div",
		"class", "foretold"+ui.When(f.Correct, " right")+ui.When(f.Chosen != "" && !f.Correct, " wrong"),
		"data-testid", "lesson-foretold")
	line := func(name, class string, label say.Text, text string) {
		p := b.Add(key, key+"."+name, "p", "class", class)
		b.Text(p, p+".label", "span", ui.Spaced(label))
		b.Text(p, p+".text", "span", text)
	}
	switch lesson := m.Lessons.Player().Lesson; {
	case f.Correct:
		line("right", "right", "✓ You were right:", f.Right)
	case f.Chosen == "" && !m.Appearance.Presenting:
		answeredEarlier := lesson != "" && !slices.Contains(m.Course.Unanswered(lesson), step-1)
		line("right", "", ui.Either(answeredEarlier, "The answer:", "Skipped. The answer:"), f.Right)
	default:
		if f.Chosen != "" {
			line("chosen", "", "✗ You said:", f.Chosen)
		}
		line("right", "right", "✓ Correct answer:", f.Right)
	}
	drawWhy(b, parent, key+".why", f.Why)
}

func drawWhy(b *ui.Builder, parent, key, why string) {
	if why != "" {
		b.Text(parent, key, "p", why, "class", "because", "data-testid", "lesson-why")
	}
}

// revealedWhy returns the explanation of the reader's answer to the current question, once its outcome is known.
func revealedWhy(l player.Slide) string {
	for _, c := range l.Choices {
		if c.Chosen && l.Revealed {
			return c.Why
		}
	}
	return ""
}

// drawQuestion draws a question and its choices. The chosen answer and, once the outcome is seen, the correct one are
// marked with text as well as colour.
func drawQuestion(b *ui.Builder, m *app.Model, parent string, l player.Slide) {
	b.Text(parent, fmt.Sprintf("lesson.question.%d", l.Step), "p", l.Question, "id", "lesson-question", "class", "question", "data-names", ui.NamesIn(m, l.Question), "data-testid", "lesson-question")
	if m.Lessons.Playback().Active() && !l.Answered {
		return // The playback is showing the answer.
	}
	list := b.Add(parent, fmt.Sprintf("lesson.choices.%d", l.Step), "div", "class", "answers"+answersSizeClass(l), "role", "group", "aria-labelledby", "lesson-question")
	revealed := l.Answered && l.Revealed
	verdict := say.Text("Continue to find out.")
	if m.Intro.IsOpen() {
		verdict = "Let's see."
	}
	for i, c := range l.Choices {
		mark, class := "", ""
		switch {
		case revealed && c.Right:
			mark, class = "✓ ", "right"
			verdict = ui.Either(c.Chosen, "That is right.", "Not quite. The correct answer is marked ✓.")
		case revealed && c.Chosen:
			mark, class = "✗ ", "wrong"
		}
		b.Text(list, fmt.Sprintf("%s.%d", list, i), "button", mark+say.Shown(c.Text),
			"type", "button",
			"class", class,
			"data-act", string(action.LessonAnswer),
			"data-arg", strconv.Itoa(i),
			"data-testid", "lesson-choice",
			"data-focus", ui.When(i == 0 && l.Focus > 0 && !l.Answered, strconv.Itoa(l.Focus)),
			"data-in-view", ui.When(revealed && c.Right, "right"),
			"aria-pressed", ui.When(l.Answered, fmt.Sprint(c.Chosen)),
			"aria-disabled", ui.When(revealed, "true"))
	}
	if l.Answered && (revealed || !m.Appearance.Presenting) { // A presenter does not need to be told how to continue.
		b.Text(parent, fmt.Sprintf("lesson.verdict.%d", l.Step), "p", verdict, "class", "verdict", "data-testid", "lesson-verdict")
	}
	drawWhy(b, parent, fmt.Sprintf("lesson.why.%d", l.Step), revealedWhy(l))
}

// drawLessonContents draws the lesson's level, its table of contents and its further reading.
func drawLessonContents(b *ui.Builder, l player.Slide) {
	b.Add(ui.RootLessonContents, "lesson.parts", "div", "class", "contents", "role", "group", "aria-label", "Parts of the lesson")
	if l.Grade != "" {
		b.Text("lesson.parts", "lesson.grade", "p", ui.Labelled(l.Title, l.Grade), "class", "hint")
	}
	for i, s := range l.Sections {
		b.Text("lesson.parts", fmt.Sprintf("lesson.parts.%d", i), "button", s.Title, "type", "button", "data-act", string(action.LessonGoTo), "data-arg", strconv.Itoa(s.Step),
			"data-testid", "lesson-section", "aria-current", ui.When(s.Current, "true"))
	}
	for i, text := range l.References {
		see := b.Add("lesson.parts", fmt.Sprintf("lesson.see.%d", i), "p", "class", "source")
		// Translators: stands before a reference to the literature.
		b.Text(see, see+".label", "span", ui.Spaced("see"))
		b.Text(see, see+".text", "span", text)
	}
}

// drawPlayButton draws a text button that plays or pauses the run.
func drawPlayButton(b *ui.Builder, m *app.Model, parent, testID string) {
	a, _ := m.Dispatcher.ByID(action.Play)
	label := a.Label
	if m.Session.Playing {
		label = say.Text("Pause")
	}
	b.Text(parent, "lesson.play", "button", label, "type", "button", "data-act", string(a.ID), "data-testid", testID, "title", ui.ActionTitle(a))
}
