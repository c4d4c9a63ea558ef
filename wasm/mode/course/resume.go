package course

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// This file decides at which step a lesson opens. doc.go describes the format of a bookmark.

// RecordBookmark records the step to which the reader has just moved. Call RecordProgress first.
func (m *Model) RecordBookmark(lesson string, step int) {
	m.DecodeBookmarks(lesson + ":" + strconv.Itoa(step) + m.bookmarkSuffix(lesson))
}

// bookmarkSuffix returns what follows the step in a bookmark that is up to date.
func (m *Model) bookmarkSuffix(lesson string) string {
	r := m.progress[lesson]
	return fmt.Sprintf("/%d/%d", r.Step, r.Steps)
}

// EncodeBookmarks returns the bookmarks as text for the browser's storage.
func (m *Model) EncodeBookmarks() string { return m.encodedBookmarks }

// DecodeBookmarks reads bookmarks in the format of EncodeBookmarks. They replace those of the same lessons.
func (m *Model) DecodeBookmarks(text string) {
	bookmarks := map[string]string{} // Copy on write: a rollback may restore a model that shares the old map.
	maps.Copy(bookmarks, m.bookmarks)
	for _, word := range strings.Fields(text) {
		lesson, _, _ := strings.Cut(word, ":")
		bookmarks[lesson] = word
	}
	m.bookmarks, m.encodedBookmarks = bookmarks, strings.Join(slices.Sorted(maps.Values(bookmarks)), " ")
}

// bookmarkedStep returns the step at which the reader has left off in the middle of a lesson. It returns 0 if the
// bookmark is missing, outdated or at the last step, or if a quiz has no open question left.
func (m *Model) bookmarkedStep(lesson string) int {
	word, has := m.bookmarks[lesson]
	if !has {
		return 0
	}
	number, isCurrent := strings.CutSuffix(strings.TrimPrefix(word, lesson+":"), m.bookmarkSuffix(lesson))
	step, err := strconv.Atoi(number)
	isMidway := err == nil && step >= 1 && step < m.progress[lesson].Steps
	if !isCurrent || !isMidway || m.hasAttempt(lesson) && m.questionsWithoutVerdict(lesson) == 0 {
		return 0
	}
	return step
}

// ResumeStep returns the step at which to open a lesson that now has the given number of steps. That is the step to which
// the reader last moved, if they have left off in the middle of the lesson. Otherwise:
//
//   - A quiz with an attempt opens at its score if the attempt has ended, and otherwise at the furthest step.
//   - A new or finished lesson opens at its first step.
//   - A lesson that is read opens at its first unanswered question.
//   - Any other lesson opens at the furthest step. If the number of steps has changed since then, the saved
//     position is unreliable, so the lesson opens at the last question that they answered.
func (m *Model) ResumeStep(lesson string, steps int) int {
	r, opened := m.ProgressIn(lesson)
	switch bookmarked := m.bookmarkedStep(lesson); {
	case bookmarked > 0 && r.Steps == steps:
		return bookmarked
	case m.hasEndedAttempt(lesson):
		return steps
	case m.hasAttempt(lesson) && r.Steps == steps:
		return r.Step
	case !opened || r.Done:
		return 1
	}
	if r.Step == r.Steps || m.hasAchieved(lesson+readSuffix) {
		if left := m.QuestionsLeft(lesson); len(left) > 0 {
			return left[0]
		}
	}
	if r.Steps == steps {
		return r.Step
	}
	step := 1
	for _, q := range m.questions(lesson) {
		if m.hasAchieved(lesson + answeredInfix + q.stepName) {
			step = q.stepNumber
		}
	}
	return step
}

// ResumeLink returns the fragment of a link that opens a lesson at its ResumeStep. It names no step if that is the first one.
func (m *Model) ResumeLink(lesson string) string {
	// The course page calls this for every listed lesson, so parse only those that may resume after step 1.
	r, opened := m.ProgressIn(lesson)
	isUnfinished := opened && !r.Done
	if isUnfinished || m.hasAttempt(lesson) || m.bookmarkedStep(lesson) > 0 {
		names := m.StepNames(lesson)
		if step := m.ResumeStep(lesson, len(names)); step > 1 {
			return Link(lesson, names[step-1])
		}
	}
	return linkPrefix + "." + lesson
}
