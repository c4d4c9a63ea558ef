package lesson

import "glassraft/wasm/mode/course"

// RecordProgress records how far the reader is in a lesson of the course. A look at a linked step doesn't count.
// storedPlace reads the place that the storage holds, which all tabs share.
func (m *Model) RecordProgress(storedPlace func(lesson string) course.Progress) {
	p, mode := m.Player(), m.Mode()
	if p.Lesson == "" {
		return
	}
	step, last := max(p.Step(), 1), mode.lastStep
	mode.lastStep = step
	if last == 0 {
		mode.ownPlace = storedPlace(p.Lesson).Step
	}
	m.skipRevealedQuestions(last != 0 && last != step && !m.IsAtLinkedStep())
	if p.LeftScript() || m.IsAtLinkedStep() {
		return
	}
	mode.linkedStep, m.course.Latest = 0, p.Lesson
	if step != last {
		stored := storedPlace(p.Lesson)
		isOtherTabAhead := stored.Step != mode.ownPlace && stored.Step > step && stored.Steps == p.Steps()
		if step > last && isOtherTabAhead { // A step forward never lowers the place.
			step = stored.Step
		} else {
			mode.ownPlace = step
		}
		m.course.RecordProgress(p.Lesson, course.Progress{Step: step, Steps: p.Steps()})
	}
	if p.Cursor() == p.Len() {
		m.course.RecordRead(p.Lesson)
	}
}
