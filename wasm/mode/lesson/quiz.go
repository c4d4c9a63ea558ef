package lesson

import (
	"glassraft/wasm/app/settings"
	"glassraft/wasm/mode/course"
)

// This file scores a quiz of the course. Package course keeps the attempts.

// IsQuiz reports whether the open lesson is a quiz of the course.
func (m *Model) IsQuiz() bool { return m.Player().Lesson != "" && m.Player().NamesLessons() }

// IsSettled reports whether the question at a step of a quiz already has its verdict in the current attempt.
func (m *Model) IsSettled(step int) bool {
	return m.course.Verdict(m.Player().Lesson, m.Player().StepNames()[step-1]).IsFinal()
}

// recordVerdict records how the question at a step counts, if the lesson is a quiz and the question is not settled yet.
func (m *Model) recordVerdict(step int, v course.Verdict) {
	if m.IsQuiz() && !m.IsSettled(step) {
		m.readOtherTabs()
		m.course.RecordVerdict(m.Player().Lesson, m.Player().StepNames()[step-1], v)
	}
}

// skipRevealedQuestions counts an unanswered question as skipped as soon as the page gives its answer away, either by
// playing the outcome or by showing the next step. A question that the reader has only jumped over stays open.
func (m *Model) skipRevealedQuestions() {
	if !m.IsQuiz() {
		return
	}
	l := m.Player().Slide()
	if l.Prediction != nil {
		m.recordVerdict(l.Step-1, course.Skipped)
	}
	if l.Question != "" && m.IsUnderWay() {
		m.recordVerdict(l.Step, course.Skipped)
	}
}

// retakeQuiz opens the quiz at its first step, without any answers.
func (m *Model) retakeQuiz() error {
	quiz := m.Player().Lesson
	m.readOtherTabs()
	m.course.StartAttempt(quiz)
	err := m.OpenAt(course.Place{Name: quiz, Link: true})
	m.Mode().focusAt = m.Player().Cursor()
	return err
}

// readOtherTabs takes over the attempts and verdicts that other tabs have stored.
func (m *Model) readOtherTabs() { m.course.MergeAchievements(m.window.Read(settings.ProgressKey)) }
