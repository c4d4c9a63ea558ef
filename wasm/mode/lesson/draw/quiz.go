package draw

import (
	"cmp"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/ui"
)

// drawQuizResult draws the score of the current attempt, and each missed question with the lesson that teaches it.
func drawQuizResult(b *ui.Builder, m *app.Model, parent string) {
	p := m.Lessons.Player()
	score := m.Course.Score(p.Lesson)
	box := b.Add(parent, "lesson.result", "div", "class", "quiz-result", "data-testid", "lesson-result")
	b.Text(box, box+".score", "h3", say.Fill("This attempt: {right} of {total} right", score.Right, score.Questions),
		"data-testid", "lesson-score")
	b.ActionButton(box, m, action.RetakeQuiz, "")
	if len(score.Missed) > 0 {
		b.Add(box, box+".list", "ul")
	}
	for _, q := range score.Missed {
		label := say.Fill("Question {number}: skipped", q.Number)
		switch q.Verdict {
		case course.Wrong:
			label = say.Fill("Question {number}: wrong", q.Number)
		case course.Unseen:
			label = say.Fill("Question {number}: not answered yet", q.Number)
		case course.Unscored:
			label = say.Fill("Question {number}: answered before the quiz kept a score", q.Number)
		}
		item := b.Add(box+".list", box+"."+strconv.Itoa(q.Number), "li", "class", ui.When(q.Verdict == course.Wrong, "wrong"))
		b.Text(item, item+".verdict", "strong", label, "data-testid", "lesson-missed")
		b.Text(item, item+".question", "p", p.TextAt(q.Step))
		if !q.Verdict.IsFinal() {
			b.Text(item, item+".answer", "button", say.Fill("Answer question {number}", q.Number), "type", "button",
				"data-act", string(action.LessonGoTo), "data-arg", strconv.Itoa(q.Step), "data-testid", "lesson-answer-missed")
		}
		drawTeachingLesson(b, m, item, item+".lesson", q.Lesson)
	}
}

// drawTeachingLesson draws a link to the lesson that teaches an answer.
func drawTeachingLesson(b *ui.Builder, m *app.Model, parent, key, name string) {
	title, link := cmp.Or(m.Course.Lesson(name).Title, name), m.Course.ResumeLink(name)
	b.Text(parent, key, "a", say.Fill("Lesson: “{lesson}”", title), "class", "link", "href", "#"+link,
		"data-act", string(action.OpenLesson), "data-arg", name, "data-testid", "lesson-taught")
}

// drawPracticeNote tells the reader if their answer to the current question can no longer change the score.
func drawPracticeNote(b *ui.Builder, m *app.Model, parent string) {
	if m.Lessons.IsAsking() && m.Lessons.HasFinalVerdict(m.Lessons.Player().Step()) && !m.Appearance.Presenting {
		b.Text(parent, "lesson.practice", "p", "You have already answered or skipped this question, so your score won’t change.",
			"class", "hint", "data-testid", "lesson-practice")
		b.ActionButton(parent, m, action.RetakeQuiz, "")
	}
}
