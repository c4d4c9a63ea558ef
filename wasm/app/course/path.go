package course

import (
	"slices"

	"glassraft/web"
)

// NextLesson returns the lesson to take after a lesson: the next one on the one-hour path, if both are on that path, and
// otherwise the next one of the course. After the last lesson, it returns the zero value.
func (m *Model) NextLesson(name string) web.Lesson {
	from := m.startingAt(name)
	if len(from) < 2 {
		return web.Lesson{}
	}
	if i := slices.IndexFunc(from[1:], func(l web.Lesson) bool { return l.IsShort }); from[0].IsShort && i >= 0 {
		return from[1+i]
	}
	return from[1]
}

// SkippedLesson returns the lesson that follows a lesson in its chapter, if NextLesson skips it. Otherwise it returns the
// zero value.
func (m *Model) SkippedLesson(name string) web.Lesson {
	from := m.startingAt(name)
	if len(from) < 2 || from[1].Chapter != from[0].Chapter || from[1].Name == m.NextLesson(name).Name {
		return web.Lesson{}
	}
	return from[1]
}

// startingAt returns a lesson and all that follow it, or nil if there is no such lesson.
func (m *Model) startingAt(name string) []web.Lesson {
	if i := slices.IndexFunc(m.Lessons, func(l web.Lesson) bool { return l.Name == name }); i >= 0 {
		return m.Lessons[i:]
	}
	return nil
}
