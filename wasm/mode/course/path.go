package course

import (
	"slices"

	"glassraft/web"
)

// NextLesson returns the lesson to take after the named lesson. On the one-hour path, this is the path's next lesson.
// Off the path or at its end, it is the next lesson of the course. After the last lesson, it returns the zero value.
func (m *Model) NextLesson(name string) web.Lesson {
	from := m.lessonsFrom(name)
	if len(from) < 2 {
		return web.Lesson{}
	}
	if i := slices.IndexFunc(from[1:], func(l web.Lesson) bool { return l.IsShort }); from[0].IsShort && i >= 0 {
		return from[1+i]
	}
	return from[1]
}

// SkippedLesson returns the lesson that directly follows the named lesson in its chapter, if NextLesson skips it
// because it is not on the path. Otherwise it returns the zero value.
func (m *Model) SkippedLesson(name string) web.Lesson {
	from := m.lessonsFrom(name)
	if len(from) < 2 || from[1].Chapter != from[0].Chapter || from[1].Name == m.NextLesson(name).Name {
		return web.Lesson{}
	}
	return from[1]
}

// Lesson returns the lesson with a name, or the zero value if there is none or the lessons are not loaded.
func (m *Model) Lesson(name string) web.Lesson {
	if from := m.lessonsFrom(name); from != nil {
		return from[0]
	}
	return web.Lesson{}
}

// lessonsFrom returns a lesson and all that follow it, or nil if there is no such lesson.
func (m *Model) lessonsFrom(name string) []web.Lesson {
	if i := slices.IndexFunc(m.Lessons, func(l web.Lesson) bool { return l.Name == name }); i >= 0 {
		return m.Lessons[i:]
	}
	return nil
}

// Path is the one-hour path, and how far the reader has come on it.
type Path struct {
	Lessons     []Item
	Done        int  // the number of finished lessons
	Started     bool // the reader has opened a lesson of the path, or Model.Latest is set
	Minutes     int  // for all lessons together
	MinutesLeft int
	// Next is the lesson to take now, which need not be on the path. It is the zero value once all lessons of the
	// course are finished, unless the reader is taking one again.
	Next Item
}

// Path returns the one-hour path. It is empty until the lessons are loaded.
func (m *Model) Path() Path {
	var p Path
	all, afterLastRead := m.items(), 0
	p.Started = m.Latest != ""
	for _, l := range all {
		if !l.IsShort {
			continue
		}
		p.Minutes += l.Minutes
		p.Started = p.Started || l.Started()
		if l.Read && !m.WasOnlyLookedUp(l.Name) {
			afterLastRead = len(p.Lessons) + 1
		}
		switch {
		case l.Done:
			p.Done++
		case l.Read: // Only its questions are left.
			p.MinutesLeft++
		case l.Started():
			p.MinutesLeft += l.Minutes - l.Minutes*(l.CurrentStep()-1)/l.Steps
		default:
			p.MinutesLeft += l.Minutes
		}
		p.Lessons = append(p.Lessons, l)
	}
	if i := slices.IndexFunc(all, func(l Item) bool { return l.Name == m.Latest && l.Bookmarked > 0 }); i >= 0 {
		p.Next = all[i] // Even a finished lesson goes on if the reader is taking it again.
		return p
	}
	inProgress := slices.DeleteFunc(slices.Clone(all), func(l Item) bool { return l.Name != m.Latest || l.Read && !l.IsRetaken })
	// Prefer the lesson in progress, and then the rest of the path. Only then return to lessons of the path that were
	// skipped or have unanswered questions. The remaining lessons of the course come last.
	for _, l := range slices.Concat(inProgress, p.Lessons[afterLastRead:], p.Lessons, all) {
		if !l.Done {
			p.Next = l
			break
		}
	}
	return p
}
