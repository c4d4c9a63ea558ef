package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawLessonEnd says that the lesson is finished, or only read: then a button leads to the first question that was skipped.
func drawLessonEnd(b *ui.Builder, m *app.Model, parent string) {
	head := b.Add(parent, "lesson.ending", "p", "class", "ending")
	name := m.Lessons.Player().Lesson
	var skipped []int
	if r, _ := m.Course.ProgressIn(name); !r.Done {
		skipped = m.Course.Unanswered(name)
	}
	// Translators: the state of a lesson; "read" is a past participle.
	b.Text(head, "lesson.end", "span", ui.Either(len(skipped) == 0, "finished", "read"), "data-testid", "lesson-end")
	if len(skipped) > 0 && !m.Appearance.Presenting {
		b.Text(head, "lesson.unanswered", "button", say.Count(len(skipped), "{n} question to go", "{n} questions to go"), "type", "button", "class", "unanswered",
			"data-act", string(action.LessonGoTo), "data-arg", strconv.Itoa(skipped[0]), "data-testid", "lesson-unanswered",
			"title", "Answer every question to finish the lesson")
	}
	if next := m.Course.SkippedLesson(name); next.Name != "" {
		b.Text(head, "lesson.skipped", "button", say.Fill("Next in this chapter: “{lesson}”", next.Title), "type", "button",
			"data-act", string(action.OpenLesson), "data-arg", next.Name, "data-testid", "lesson-skipped")
	}
}

// otherWayOn returns the action next to the big button, which is main, at the end of a lesson that has a challenge: one of them
// leads to the challenge, and the other to the next lesson.
func otherWayOn(m *app.Model, main action.ID) []action.ID {
	switch {
	case main == action.OpenChallenge && ui.IsEnabled(m, action.OpenNextLesson):
		return []action.ID{action.OpenNextLesson}
	case main == action.OpenNextLesson && m.Lessons.Challenge() != "" && !m.Appearance.Presenting:
		return []action.ID{action.OpenChallenge}
	}
	return nil
}
