package course

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/script"
)

// An achievement is a string such as first-election:answered:4, which the code also calls a word. Achievements are
// never removed, so those of two tabs merge without conflicts. doc.go lists the formats.
const (
	readSuffix     = ":read"
	finishedSuffix = ":finished"
	taskSuffix     = ":task"
	lookedUpSuffix = ":looked-up"
	begunSuffix    = ":begun"
	answeredInfix  = ":answered:" // followed by the name of the question's step
	rightInfix     = ":right:"    // likewise
	wrongInfix     = ":wrong:"    // likewise
	attemptInfix   = ":attempt:"  // followed by the number of an attempt at a quiz; see quiz.go
	solvedInfix    = ":solved:"   // follows the challenge's link, and is followed by the number of moves
)

// achievementsHeader is the first line of the stored achievements.
const achievementsHeader = "glassraft progress 1\n"

func (m *Model) hasAchieved(word string) bool {
	_, found := slices.BinarySearch(m.achievements, word)
	return found
}

// achievedWith returns the achievements that begin with a prefix, without that prefix.
func (m *Model) achievedWith(prefix string) (rests []string) {
	i, _ := slices.BinarySearch(m.achievements, prefix)
	for ; i < len(m.achievements) && strings.HasPrefix(m.achievements[i], prefix); i++ {
		rests = append(rests, m.achievements[i][len(prefix):])
	}
	return rests
}

// achieve adds achievements, and reports whether one of them is new.
func (m *Model) achieve(words ...string) bool {
	if !slices.ContainsFunc(words, func(word string) bool { return !m.hasAchieved(word) }) {
		return false
	}
	all := slices.Concat(m.achievements, words) // Copy on write: a rollback may restore a model that shares the old slice.
	slices.Sort(all)
	m.achievements = slices.Compact(all)
	m.encodedAchievements = achievementsHeader + strings.Join(m.achievements, "\n")
	return true
}

// EncodeAchievements returns what the reader has read, answered and solved, as text for the browser's storage. It returns "" if
// there is nothing.
func (m *Model) EncodeAchievements() string { return m.encodedAchievements }

// MergeAchievements adds the achievements from the output of EncodeAchievements, including any that it doesn't
// recognise. It ignores text without the expected header.
func (m *Model) MergeAchievements(text string) {
	if words, is := strings.CutPrefix(text, achievementsHeader); is {
		m.achieve(strings.Fields(words)...)
		m.finishQuizzes()
	}
}

// RecordRead records that the reader has reached the end of a lesson.
func (m *Model) RecordRead(lesson string) {
	if m.achieve(lesson + readSuffix) {
		m.finishIfComplete(lesson)
	}
}

// RecordVisit records that the reader is taking a lesson.
func (m *Model) RecordVisit(lesson string) {
	m.Latest = lesson
	if m.WasOnlyLookedUp(lesson) {
		m.achieve(lesson + begunSuffix)
	}
}

// WasOnlyLookedUp reports whether the progress in a lesson comes from a look-up, which release 1.6 stored. It then says
// nothing about how far the reader has come in the course.
func (m *Model) WasOnlyLookedUp(lesson string) bool {
	return m.hasAchieved(lesson+lookedUpSuffix) && !m.hasAchieved(lesson+begunSuffix)
}

// hasRead reports whether the reader has ever reached the end of a lesson.
func (m *Model) hasRead(lesson string) bool {
	r, _ := m.ProgressIn(lesson)
	return r.Done || m.hasAchieved(lesson+readSuffix)
}

// RecordAnswer records that the reader has answered the question at a step of a lesson. step is the step's name.
// It ignores the lesson "".
func (m *Model) RecordAnswer(lesson, step string, isRight bool) {
	result := wrongInfix
	if isRight {
		result = rightInfix
	}
	if lesson != "" && m.achieve(lesson+answeredInfix+step, lesson+result+step) {
		m.finishIfComplete(lesson)
	}
}

// RecordTask records that the reader has reached the goals of a lesson's task. It ignores the lesson "".
func (m *Model) RecordTask(lesson string) {
	if lesson != "" {
		m.achieve(lesson + taskSuffix)
	}
}

func (m *Model) finishIfComplete(lesson string) {
	if r, opened := m.progress[lesson]; opened && m.hasAchieved(lesson+readSuffix) && len(m.QuestionsLeft(lesson)) == 0 {
		r.Done = true
		m.RecordProgress(lesson, r)
	}
}

// question is a step of a lesson that asks a question.
type question struct {
	stepNumber int // from 1
	stepName   string
	lesson     string // in a quiz, the lesson that teaches the answer
}

// questions parses a lesson, and returns its questions.
func (m *Model) questions(lesson string) (list []question) {
	f, err := script.Parse(m.Lesson(lesson).Text)
	if err != nil {
		return nil
	}
	names, step := f.StepNames(), 0
	for _, c := range f.Commands {
		switch a := c.Action.(type) {
		case script.Say:
			step++
		case script.Ask:
			step++
			list = append(list, question{step, names[step-1], a.Lesson})
		}
	}
	return list
}

// QuestionsLeft returns the numbers of the steps, from 1, whose questions the reader has never answered. In a quiz, a
// skip is final, so a question that was skipped in any attempt isn't open. It parses the lesson.
func (m *Model) QuestionsLeft(lesson string) (steps []int) {
	for _, q := range m.questions(lesson) {
		if !m.hasAchieved(lesson+answeredInfix+q.stepName) && !m.wasSkipped(lesson, q.stepName) {
			steps = append(steps, q.stepNumber)
		}
	}
	return steps
}

// StepNames parses a lesson, and returns the names of its steps.
func (m *Model) StepNames(lesson string) []string {
	f, err := script.Parse(m.Lesson(lesson).Text)
	if err != nil {
		return nil
	}
	return f.StepNames()
}

// RecordSolved records that the reader has solved a challenge of the course. The fewest moves count. It ignores the name "".
func (m *Model) RecordSolved(name string, moves int) {
	if best, solved := m.SolvedIn(name); name != "" && (!solved || moves < best) {
		m.achieve(ChallengeLink(name) + solvedInfix + strconv.Itoa(moves))
	}
}

// SolvedIn returns the fewest moves in which the reader has solved a challenge, or false if they never have.
func (m *Model) SolvedIn(name string) (moves int, solved bool) {
	for _, number := range m.achievedWith(ChallengeLink(name) + solvedInfix) {
		if n, err := strconv.Atoi(number); err == nil && n >= 0 && (!solved || n < moves) {
			moves, solved = n, true
		}
	}
	return moves, solved
}
