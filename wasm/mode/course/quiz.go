package course

import (
	"slices"
	"strconv"
	"strings"
)

// This file records and scores the reader's attempts at a quiz.

// Verdict says how a question counts in the current attempt at a quiz.
type Verdict string

// The verdicts. Only the first three are stored.
const (
	Right   Verdict = "right"
	Wrong   Verdict = "wrong"
	Skipped Verdict = "skipped" // the reader saw the answer before giving one

	Unseen   Verdict = "unseen"   // they have neither answered the question nor seen its answer
	Unscored Verdict = "unscored" // they answered it in a release that didn't record attempts
)

// IsFinal reports whether the verdict can no longer change during this attempt.
func (v Verdict) IsFinal() bool { return v != Unseen && v != Unscored }

// attempt returns the number of the current attempt at a quiz, from 1.
func (m *Model) attempt(quiz string) int {
	latest := 1
	for _, rest := range m.achievedWith(quiz + attemptInfix) {
		if n, err := strconv.Atoi(rest); err == nil {
			latest = max(latest, n)
		}
	}
	return latest
}

func (m *Model) hasAttempt(quiz string) bool { return len(m.achievedWith(quiz+attemptInfix)) > 0 }

// StartAttempt begins a new attempt at a quiz.
func (m *Model) StartAttempt(quiz string) {
	m.achieve(quiz + attemptInfix + strconv.Itoa(m.attempt(quiz)+1))
}

func (m *Model) verdictWord(quiz, step string, v Verdict) string {
	return quiz + attemptInfix + strconv.Itoa(m.attempt(quiz)) + ":" + step + ":" + string(v)
}

// wasSkipped reports whether the question at the step with this name was skipped in any attempt.
func (m *Model) wasSkipped(quiz, step string) bool {
	isSkip := func(word string) bool { return strings.HasSuffix(word, ":"+step+":"+string(Skipped)) }
	return slices.ContainsFunc(m.achievedWith(quiz+attemptInfix), isSkip)
}

// Verdict returns how the question at the step with this name counts in the current attempt.
func (m *Model) Verdict(quiz, step string) Verdict {
	for _, v := range []Verdict{Wrong, Skipped, Right} { // If two tabs have stored different verdicts, the worse one counts.
		if m.hasAchieved(m.verdictWord(quiz, step, v)) {
			return v
		}
	}
	if m.attempt(quiz) == 1 && m.hasAchieved(quiz+answeredInfix+step) {
		return Unscored
	}
	return Unseen
}

// RecordVerdict records how a question counts in the current attempt, unless it already has a final verdict.
func (m *Model) RecordVerdict(quiz, step string, v Verdict) {
	if !m.Verdict(quiz, step).IsFinal() {
		m.achieve(m.verdictWord(quiz, step, v))
		m.finishIfComplete(quiz)
	}
}

// finishQuizzes finishes the quizzes that an earlier release left unfinished because of a skipped question.
func (m *Model) finishQuizzes() {
	for _, l := range m.Lessons {
		if !m.progress[l.Name].Done && m.hasAttempt(l.Name) {
			m.finishIfComplete(l.Name)
		}
	}
}

// QuestionNumber returns the Miss.Number of the question at a step, and the number of questions. It parses the quiz.
func (m *Model) QuestionNumber(quiz string, step int) (number, total int) {
	list := m.questions(quiz)
	return 1 + slices.IndexFunc(list, func(q question) bool { return q.stepNumber == step }), len(list)
}

// Score is the result of the current attempt at a quiz.
type Score struct {
	Right, Questions int
	Missed           []Miss // the questions that don't count as right, in order
}

// Miss is a question that doesn't count as right.
type Miss struct {
	Number, Step int // its position among the questions and among the steps, from 1
	Verdict      Verdict
	Lesson       string // the name of the lesson that teaches its answer
}

// Score returns the result of the current attempt so far. It parses the quiz.
func (m *Model) Score(quiz string) (s Score) {
	for _, q := range m.questions(quiz) {
		s.Questions++
		if v := m.Verdict(quiz, q.stepName); v == Right {
			s.Right++
		} else {
			s.Missed = append(s.Missed, Miss{Number: s.Questions, Step: q.stepNumber, Verdict: v, Lesson: q.lesson})
		}
	}
	return s
}

// hasEndedAttempt reports whether the current attempt has ended: its furthest step is the quiz's last step, or
// every verdict is final.
func (m *Model) hasEndedAttempt(quiz string) bool {
	r, opened := m.ProgressIn(quiz)
	return m.hasAttempt(quiz) && (opened && r.Step == r.Steps || m.questionsWithoutVerdict(quiz) == 0)
}

// questionsWithoutVerdict returns how many questions have no final verdict in the current attempt. It parses the quiz.
func (m *Model) questionsWithoutVerdict(quiz string) int {
	return len(slices.DeleteFunc(m.Score(quiz).Missed, func(q Miss) bool { return q.Verdict.IsFinal() }))
}
