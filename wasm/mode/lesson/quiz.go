package lesson

import (
	"glassraft/wasm/app/settings"
	"glassraft/wasm/mode/course"
)

// This file scores a quiz of the course. Package course keeps the attempts.

// IsQuiz reports whether the open lesson is a quiz of the course.
func (m *Model) IsQuiz() bool { return m.Player().Lesson != "" && m.Player().NamesLessons() }

// HasFinalVerdict reports whether the question at a step of a quiz already has its verdict in the current attempt.
func (m *Model) HasFinalVerdict(step int) bool {
	return m.course.Verdict(m.Player().Lesson, m.Player().StepNames()[step-1]).IsFinal()
}

// recordVerdict records how the question at a step counts, if the lesson is a quiz and the question has no final verdict.
func (m *Model) recordVerdict(step int, v course.Verdict) {
	if m.IsQuiz() && !m.HasFinalVerdict(step) { // RecordVerdict checks this too, but only after we have read the storage.
		m.mergeOtherTabs()
		m.course.RecordVerdict(m.Player().Lesson, m.Player().StepNames()[step-1], v)
	}
}

// skipRevealedQuestions counts an unanswered question as skipped as soon as the page gives its answer away, either by
// playing the outcome or by showing the next step. A question that the reader has only jumped over stays open.
//
// hasMoved is true if the reader has just gone to the current step. Only such a step counts. The step that a link, a
// reload or the browser's history opens may belong to an earlier attempt, and so may the step at which this tab rests
// while another tab retakes the quiz.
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

// retakeQuiz opens the quiz at its first step, without any answers.
func (m *Model) retakeQuiz() error {
	quiz := m.Player().Lesson
	m.mergeOtherTabs()
	m.course.StartAttempt(quiz)
	err := m.OpenAt(course.Place{Name: quiz, Link: true})
	m.Mode().focusAt = m.Player().Cursor()
	return err
}

// mergeOtherTabs takes over the attempts and verdicts that other tabs have stored.
func (m *Model) mergeOtherTabs() { m.course.MergeAchievements(m.window.Read(settings.ProgressKey)) }
