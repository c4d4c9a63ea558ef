package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawLessonEnd says what the reader has learned, and what comes next. If they have left questions open, a button leads
// to the first of those.
func drawLessonEnd(b *ui.Builder, m *app.Model, parent string) {
	if m.Lessons.IsAtLinkedStep() || m.Lessons.IsLookUp() { // The reader has not taken the lesson.
		drawLogsButton(b, m, parent)
		return
	}
	p := m.Lessons.Player()
	box := b.Add(parent, "lesson.ending", "div", "class", "ending", "data-testid", "lesson-end")
	learned := say.Text("That’s the end of this lesson.")
	if p.Goal() != "" {
		learned = say.Fill("You can now {goal}.", p.Goal())
	}
	b.Text(box, "lesson.learned", "p", learned, "class", "learned")
	if next := whatComesNext(m); next != "" {
		b.Text(box, "lesson.coming", "p", next, "data-testid", "lesson-coming")
	}
	drawLogsButton(b, m, box)
	if m.Appearance.Presenting {
		return
	}
	if r, _ := m.Course.ProgressIn(p.Lesson); !r.Done {
		if left := m.Course.QuestionsLeft(p.Lesson); len(left) > 0 {
			b.Text(box, "lesson.unanswered", "button", say.Count(len(left), "{n} question to go", "{n} questions to go"), "type", "button", "class", "link",
				"data-act", string(action.LessonGoTo), "data-arg", strconv.Itoa(left[0]), "data-testid", "lesson-unanswered",
				"title", "Answer every question to finish the lesson")
		}
	}
	next := m.Course.SkippedLesson(p.Lesson)
	label := say.Fill("More on this: “{lesson}”", next.Title)
	if m.Course.EndsPath(p.Lesson) {
		next = m.Course.NextLesson(p.Lesson)
		label = say.Fill("Next in the course: “{lesson}”", next.Title)
	}
	if next.Name != "" {
		b.Text(box, "lesson.skipped", "button", label, "type", "button", "class", "link",
			"data-act", string(action.OpenLesson), "data-arg", next.Name, "data-testid", "lesson-skipped")
	}
}

func drawLogsButton(b *ui.Builder, m *app.Model, parent string) {
	if a, _ := m.Dispatcher.ByID(action.OpenLessonLogs); a.Enabled() {
		b.Text(parent, "lesson.logs", "button", a.Label, "type", "button", "class", "link",
			"data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help)
	}
}

// whatComesNext returns a sentence about what follows a lesson of the course. For any other lesson, it returns "".
func whatComesNext(m *app.Model) say.Text {
	p := m.Lessons.Player()
	switch {
	case p.Lesson == "":
		return ""
	case m.Course.EndsPath(p.Lesson):
		return "This was the last lesson of the hour."
	case p.NextTitle == "":
		return "This was the last lesson. What’s left are the challenges and free play."
	case m.Lessons.ForwardAction() == action.OpenChallenge:
		return say.Fill("Next: a challenge, and then “{lesson}”.", p.NextTitle)
	}
	return say.Fill("Next: “{lesson}”.", p.NextTitle)
}

// secondaryEndAction returns the action of the button beside the main button, or nil. If a challenge follows the
// lesson, one of the two buttons opens the challenge, and the other continues with the course.
func secondaryEndAction(m *app.Model, main action.ID) []action.ID {
	switch {
	case main == action.OpenChallenge && ui.IsEnabled(m, action.OpenNextLesson):
		return []action.ID{action.OpenNextLesson}
	case (main == action.OpenNextLesson || main == action.ShowEnding) && m.Lessons.Challenge() != "" && !m.Appearance.Presenting:
		return []action.ID{action.OpenChallenge}
	}
	return nil
}
