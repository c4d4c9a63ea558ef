package lesson

import "glassraft/wasm/mode/course"

// This file scores a quiz of the course. Package course keeps the attempts.

// IsQuiz reports whether the reader is taking a quiz of the course.
func (m *Model) IsQuiz() bool { return m.Mode().takenLesson() != "" && m.Player().RefersToLessons() }

// HasFinalVerdict reports whether the question at a step of a quiz already has its verdict in the current attempt.
func (m *Model) HasFinalVerdict(step int) bool {
	return m.course.Verdict(m.Player().Lesson, m.Player().StepNames()[step-1]).IsFinal()
}

// recordVerdict records the verdict for the question at a step, if the lesson is a quiz and the question has no final
// verdict yet.
func (m *Model) recordVerdict(step int, v course.Verdict) {
	if m.IsQuiz() {
		m.course.RecordVerdict(m.Player().Lesson, m.Player().StepNames()[step-1], v)
	}
}

// skipRevealedQuestions counts an unanswered question as skipped as soon as the page gives its answer away, either by
// playing the outcome or by showing the next step. A question that the reader has only jumped over stays open.
//
// Showing the next step counts only if the reader has just navigated to it (hasMoved). A step that was opened by a
// link, a reload or the browser's history may belong to an earlier attempt. So may the step that this tab is still
// showing while another tab retakes the quiz.
func (m *Model) skipRevealedQuestions(hasMoved bool) {
	if !m.IsQuiz() {
		return
	}
	l := m.Player().Slide()
	if l.Prediction != nil && hasMoved {
		m.recordVerdict(l.Step-1, course.Skipped)
	}
	if l.Question != "" && m.IsUnderWay() {
		m.recordVerdict(l.Step, course.Skipped)
	}
}

// goBackTo moves back to a cursor. If that would give away the answer to an open question of a quiz, and so count it as
// skipped, it goes further back, to that question.
func (m *Model) goBackTo(cursor int) error {
	if err := m.GoToCommand(cursor); err != nil || !m.IsQuiz() {
		return err
	}
	if l := m.Player().Slide(); l.Prediction != nil && !m.HasFinalVerdict(l.Step-1) {
		return m.goBackTo(m.Player().CursorAtStep(l.Step - 1))
	}
	return nil
}

// retakeQuiz opens the quiz at its first step, without any answers.
func (m *Model) retakeQuiz() error {
	quiz := m.Player().Lesson
	m.course.StartAttempt(quiz)
	m.course.RecordProgress(quiz, course.Progress{Step: 1, Steps: m.Player().Steps()})
	err := m.OpenAt(course.Place{Name: quiz, Link: true})
	m.Mode().focusAt = m.Player().Cursor()
	return err
}
