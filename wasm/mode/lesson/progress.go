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

// RecordProgress records how far the reader is in the lesson that they are taking. Merely opening a link to a step
// doesn't count as progress. readStored returns the progress in the browser's storage, which all tabs share.
func (m *Model) RecordProgress(readStored func(lesson string) course.Progress) {
	p, mode := m.Player(), m.Mode()
	if mode.takenLesson() == "" {
		return
	}
	step, last := max(p.Step(), 1), mode.lastStep
	mode.lastStep = step
	// A link has opened this step, so the reader isn't starting again.
	isResumed := step > 1 && m.IsAtLinkedStep()
	if last == 0 && !isResumed {
		mode.lastStoredStep = readStored(p.Lesson).Step
	}
	hasMoved := last != 0 && last != step && !m.IsAtLinkedStep()
	m.skipRevealedQuestions(hasMoved)
	if p.LeftScript() || m.IsAtLinkedStep() {
		return
	}
	mode.linkedStep = 0
	if step != last {
		m.recordStep(step, step > last, readStored(p.Lesson))
		m.course.RecordVisit(p.Lesson)
	}
	if p.Cursor() == p.Len() {
		m.course.RecordRead(p.Lesson)
	}
}

// recordStep records the step that the reader has gone to. When the reader moves forward, it doesn't overwrite a later
// step that another tab has stored since this tab's last write.
func (m *Model) recordStep(step int, isForward bool, stored course.Progress) {
	p, mode := m.Player(), m.Mode()
	isOtherTabAhead := stored.Step != mode.lastStoredStep && stored.Step > step && stored.Steps == p.Steps()
	if isForward && isOtherTabAhead {
		step = stored.Step
	} else {
		mode.lastStoredStep = step
	}
	m.course.RecordProgress(p.Lesson, course.Progress{Step: step, Steps: p.Steps()})
}
