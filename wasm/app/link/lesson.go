package link

import (
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
)

const (
	lessonPrefix  = "lesson"
	lessonVersion = "1"
)

// ErrLessonTooLong means that a lesson is too long for a link.
var ErrLessonTooLong = say.Error("the lesson is too long for a link; it can be saved as a file")

// Lesson is the packed text of a lesson, for links to all its steps. The zero value holds no lesson.
type Lesson struct{ packed string }

// WrapLesson packs the text of a lesson, and records its meanings unless they are unknown. It returns ErrLessonTooLong
// if the text is too long.
func WrapLesson(m script.Meanings, text string) (Lesson, error) {
	packed, err := packScript(script.Mark(m)+text, ErrLessonTooLong)
	return Lesson{packed}, err
}

// At returns the fragment of a link to a step of the lesson, from 1. It returns "" if there is no lesson.
func (l Lesson) At(step int) string {
	if l.packed == "" {
		return ""
	}
	return lessonPrefix + lessonVersion + "." + strconv.Itoa(max(step, 1)) + "." + l.packed
}

// WrapScript returns the fragment of a link to a script that stands for a run, and opens after some of its events. It
// is a lesson's link, in which the number of the next event takes the place of the step. It returns ErrRunTooLong if the
// text is too long.
func WrapScript(text string, events int) (string, error) {
	packed, err := packScript(script.Mark(script.MeaningsToday)+text, ErrRunTooLong)
	return Lesson{packed}.At(events + 1), err
}

// IsLesson reports whether a fragment starts like a link with the text of a lesson, a challenge or another script.
func IsLesson(fragment string) bool { return hasPrefix(fragment, lessonPrefix, lessonVersion) }

// UnwrapMarked is like UnwrapLesson, but returns the lesson as a file, which has the link's mark unless it has its own.
func UnwrapMarked(fragment string) (string, error) {
	text, _, m, err := UnwrapLesson(fragment)
	if err != nil {
		return "", err
	}
	if f, err := script.ParseAs(m.Candidates()[0], text); err == nil && f.MarkedMeanings() != script.MeaningsUnknown {
		return text, nil
	}
	return script.WithMark(text, m), nil
}

// UnwrapLesson returns the text of the lesson in a fragment, the link's step, and the lesson's meanings. These are
// unknown if the link is from release 1.7 or earlier. It returns ErrBroken if the link cannot be opened.
func UnwrapLesson(fragment string) (text string, step int, m script.Meanings, err error) {
	rest, err := cutPrefix(fragment, lessonPrefix, lessonVersion)
	if err != nil {
		return "", 0, m, err
	}
	at, rest, _ := strings.Cut(rest, ".")
	if step, err = strconv.Atoi(at); err != nil {
		return "", 0, m, errDamaged()
	}
	if text, err = unpackScript(rest, "lesson"); err != nil {
		return "", 0, m, err
	}
	name := ""
	if marked, is := strings.CutPrefix(text, script.MarkPrefix); is {
		name, text, _ = strings.Cut(marked, "\n")
	}
	if m, err = script.ParseMeanings(name); err != nil {
		return "", 0, m, errVersion()
	}
	return text, max(step, 1), m, nil
}
