package lesson

import "glassraft/wasm/mode/course"

// takenLesson returns the name of the lesson in which the reader makes progress. It is "" for a look-up, and for a
// lesson that is not in the course.
func (s *Mode) takenLesson() string {
	if s.isLookUp {
		return ""
	}
	return s.player.Lesson
}

// RecordProgress records the furthest step of the lesson that the reader is taking, and the step to which they have just
// moved. Opening a link to a step and going back from there count as neither. readStored returns the progress in the
// browser's storage, which all tabs share.
func (m *Model) RecordProgress(readStored func(lesson string) course.Progress) {
	p, mode := m.Player(), m.Mode()
	if mode.takenLesson() == "" {
		return
	}
	step, last := max(p.Step(), 1), mode.lastStep
	mode.lastStep = step
	hasMoved := last != 0 && last != step && !m.IsAtLinkedStep()
	m.skipRevealedQuestions(hasMoved)
	if step < mode.linkedStep {
		mode.linkedStep = step
	}
	if p.LeftScript() || m.IsAtLinkedStep() {
		return
	}
	mode.linkedStep = 0
	if step != last {
		stored := readStored(p.Lesson)
		if last == p.Steps() && m.IsQuiz() && m.IsAsking() && !m.HasFinalVerdict(step) {
			stored.Step = step // The reader has left the result for an open question, so the attempt goes on.
		}
		m.recordStep(step, stored)
		m.course.RecordVisit(p.Lesson)
	}
	if hasMoved {
		if p.Exercise() != "" { // The reader is still at the end, even if they rewind the run for the exercise.
			step = p.Steps()
		}
		m.course.RecordBookmark(p.Lesson, step)
	}
	if p.Cursor() == p.Len() {
		m.course.RecordRead(p.Lesson)
	}
}

// recordStep records a step, unless the reader has been further, in this tab or another.
func (m *Model) recordStep(step int, stored course.Progress) {
	p := m.Player()
	if stored.Steps != p.Steps() { // The lesson has changed, so the stored number may be that of another step.
		stored.Step = m.course.ResumeStep(p.Lesson, p.Steps())
	}
	m.course.RecordProgress(p.Lesson, course.Progress{Step: max(step, stored.Step), Steps: p.Steps()})
}
