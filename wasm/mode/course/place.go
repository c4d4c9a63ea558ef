package course

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/web"
)

// Place identifies a step of a lesson.
type Place struct {
	Name string // the lesson's name; "" for the first lesson
	Step string // the step's name (see script.StepNames); if empty, resume where the reader left off, or start at the first step
	Link bool   // the place comes from a link

	// IsLookUp means that the reader only looks something up, so nothing that they do in the lesson counts as progress.
	IsLookUp bool
	Question string // if set, Find takes Name and Step from the question with this ID
}

// linkPrefix begins a link to a step of a lesson, such as "lesson.first-election.7". The link contains only the names of the
// lesson and the step, which stay valid when steps are added (see script.StepNames).
const linkPrefix = "lesson"

// LookUpSuffix follows the step in the link of a look-up. The URL, the browser's history and the saved run all hold that
// link, so a look-up stays one however the reader returns to it.
const LookUpSuffix = ".lookup"

// Link returns the fragment of a link to a step of a lesson.
func Link(name, step string) string { return linkPrefix + "." + name + "." + step }

// IsLink reports whether a fragment is a link to a lesson of the course.
func IsLink(fragment string) bool { return strings.HasPrefix(fragment, linkPrefix+".") }

// ParseLink parses the fragment of a link to a lesson of the course.
func ParseLink(fragment string) Place {
	name, step, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(trimPunctuation(fragment), linkPrefix), "."), ".")
	step, isLookUp := strings.CutSuffix(step, LookUpSuffix)
	return Place{Name: name, Step: step, Link: true, IsLookUp: isLookUp}
}

// AnswerTo returns the place that answers the frequently asked question with an ID.
func AnswerTo(id string) Place { return Place{Question: id, Link: true, IsLookUp: true} }

// ParseQuestionLink parses a fragment such as "ask.term". It returns false for any other kind of link.
func ParseQuestionLink(fragment string) (Place, bool) {
	id, is := strings.CutPrefix(trimPunctuation(fragment), "ask.")
	return AnswerTo(id), is
}

// Question returns the question with an ID, or the zero value.
func (m *Model) Question(id string) web.Question {
	if i := slices.IndexFunc(m.Questions, func(q web.Question) bool { return q.ID == id }); i >= 0 {
		return m.Questions[i]
	}
	return web.Question{}
}

// trimPunctuation removes what a chat program may have added to the end of a link.
func trimPunctuation(fragment string) string { return strings.TrimRight(fragment, ".,;:!?)]}>'\"") }

// Find returns the lesson at a place, and the place with any former lesson or step name replaced by the current name.
// If the lists that it needs are not loaded yet, it requests them and returns nil without an error; once they are
// loaded, TakePending returns the place. It returns link.ErrBroken if a link names a lesson or a question that does not
// exist.
func (m *Model) Find(at Place, window *browser.Window) (*web.Lesson, Place, error) {
	if at.Question != "" {
		m.FetchQuestions(window)
	}
	if len(m.Lessons) == 0 || m.lacksQuestions(at) {
		m.pending, m.pendingChallenge = &at, ChallengePlace{}
		m.FetchLessons(window)
		return nil, at, nil
	}
	if at.Question != "" {
		q := m.Question(at.Question)
		if q.Lesson == "" {
			return nil, at, say.Error("{failure}: no lesson here answers its question; look for it under Learn", link.ErrBroken)
		}
		at.Name, at.Step = q.Lesson, q.Anchor
	}
	for i, l := range m.Lessons {
		step, matches := at.Step, l.Name == at.Name || at.Name == "" && !at.Link
		if !matches {
			step, matches = matchesOldName(l, at)
		}
		if matches {
			at.Name, at.Step = l.Name, replacementStep(l, step)
			return &m.Lessons[i], at, nil
		}
	}
	if at.Link {
		return nil, at, unknownLessonError(at.Name, m.Lessons)
	}
	return nil, at, ErrGone
}

func (m *Model) lacksQuestions(at Place) bool { return at.Question != "" && len(m.Questions) == 0 }

// replacementStep returns the name of the step that replaces a step that was removed from l. It returns any other name
// unchanged.
func replacementStep(l web.Lesson, step string) string {
	for _, word := range strings.Fields(l.Was) {
		if now, is := strings.CutPrefix(word, "."+step+"="); is {
			return now
		}
	}
	return step
}

// matchesOldName reports whether at refers to l by a former name (see web.Lesson.Was), and returns the corresponding
// step of l. at.Name may also be just the lesson's former number, such as 2a for 02a-first-election.
func matchesOldName(l web.Lesson, at Place) (step string, is bool) {
	for _, word := range strings.Fields(l.Was) {
		old, now, moved := strings.Cut(word, "=")
		name, oldStep, hasStep := strings.Cut(old, ".")
		number, _, _ := strings.Cut(name, "-")
		hasSameNumber := strings.ContainsAny(number, "0123456789") && strings.TrimPrefix(at.Name, "0") == strings.TrimPrefix(number, "0")
		isNamed := at.Name == name || hasSameNumber
		switch {
		case isNamed && hasStep && oldStep == at.Step:
			return now, true
		case isNamed && !hasStep:
			step, is = at.Step, true
			if moved {
				step = now
			}
		}
	}
	return step, is
}

// StepNumber returns the position of at.Step in names, counting from 1. If no step has that name, it falls back to the
// step whose name is the nearest lower number, or to the first step, and also returns a message for the reader.
func (at Place) StepNumber(names []string) (step int, missing say.Text) {
	if i := slices.Index(names, at.Step); i >= 0 || at.Step == "" {
		return max(i, 0) + 1, ""
	}
	digits := len(at.Step) - len(strings.TrimLeft(at.Step, "0123456789")) // a chat program may have added text at the end
	wanted, _ := strconv.Atoi(at.Step[:digits])                           // too large a number becomes the largest int
	step = 1
	for i, name := range names {
		switch n, err := strconv.Atoi(name); {
		case err == nil && n == wanted:
			return i + 1, ""
		case err == nil && n < wanted:
			step = i + 1
		}
	}
	missing = "This lesson has no such step."
	if script.IsStepName(at.Step) { // anyone can make a link, so quote the name only if it is well-formed
		missing = say.Fill("This lesson has no step “{step}”.", say.Verbatim(at.Step))
	}
	switch step {
	case wanted: // The linked step was removed, and another step has its position.
		return step, "This lesson has changed since the link was made. This is its nearest step."
	case 1:
		return step, say.Sentences(missing, say.Text("This is its first one."))
	case len(names):
		return step, say.Sentences(missing, say.Fill("This is its last one, step {step}.", step))
	}
	return step, say.Sentences(missing, say.Fill("This is the nearest one, step {step}.", step))
}

// MistypedLinkError returns the error for a fragment with an unknown prefix. The error wraps link.ErrBroken, and shows
// the form that was probably meant.
func MistypedLinkError(fragment string) error {
	switch text := strings.ToLower(fragment); {
	case strings.HasPrefix(text, linkPrefix):
		return say.Error("{failure}: a link to a lesson must begin with “#lesson.”, as in #lesson.first-election", link.ErrBroken)
	case strings.HasPrefix(text, strings.TrimSuffix(challengeLinkPrefix, ".")):
		return say.Error("{failure}: a link to a challenge must begin with “#challenge.”, as in #challenge.just-enough-votes", link.ErrBroken)
	}
	return say.Error("{failure}: the part after its # has an unknown beginning; links look like #course or #lesson.first-election", link.ErrBroken)
}

// unknownLessonError returns the error for a link to a lesson that does not exist. It wraps link.ErrBroken, and suggests a
// lesson with a similar name.
func unknownLessonError(name string, lessons []web.Lesson) error {
	if name == "" {
		return say.Error("{failure}: it names no lesson", link.ErrBroken)
	}
	if !script.IsStepName(name) { // anyone can make a link, so quote the name only if it is well-formed
		return say.Error("{failure}: there is no lesson of this name here", link.ErrBroken)
	}
	var names []string
	for _, l := range lessons {
		names = append(names, l.Name)
	}
	words := name
	if _, rest, numbered := strings.Cut(name, "-"); numbered && name[0] <= '9' { // Old lesson names begin with a number.
		words = rest
	}
	near, found := script.Nearest(words, names)
	if !found {
		return say.Error("{failure}: there is no lesson “{name}” here", link.ErrBroken, say.Verbatim(name))
	}
	return say.Error("{failure}: there is no lesson “{name}” here (did you mean “{similar}”?)", link.ErrBroken, say.Verbatim(name), say.Verbatim(near))
}
