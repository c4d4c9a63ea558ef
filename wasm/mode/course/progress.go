package course

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/script"
	"glassraft/web"
)

// Progress is a reader's progress in a lesson.
type Progress struct {
	Step  int  // the furthest step, from 1; in a quiz, that of the current attempt
	Steps int  // the number of steps
	Done  bool // the reader has finished it: they have reached its end, and no question is open
}

// ProgressIn returns the progress in a lesson, or false if it was never opened.
func (m *Model) ProgressIn(name string) (Progress, bool) {
	r, ok := m.progress[name]
	r.Done = r.Done || m.hasAchieved(name+finishedSuffix)
	return r, ok
}

// RecordProgress records the progress in a lesson. A finished lesson stays finished.
func (m *Model) RecordProgress(name string, r Progress) {
	was := m.progress[name]
	r.Done = r.Done || was.Done
	if r == was {
		return
	}
	m.progress = maps.Clone(m.progress) // Copy on write: a rollback may restore a model that shares the old map.
	if m.progress == nil {
		m.progress = map[string]Progress{}
	}
	m.progress[name] = r
	if r.Done {
		m.achieve(name + finishedSuffix)
	}
	m.encodedProgress = encodeProgress(m.progress)
}

// EncodeProgress returns the progress in all lessons as text for the settings: for each lesson,
// name:step/steps, with a star if it is finished.
func (m *Model) EncodeProgress() string { return m.encodedProgress }

func encodeProgress(progress map[string]Progress) string {
	var words []string
	for _, name := range slices.Sorted(maps.Keys(progress)) {
		r := progress[name]
		word := fmt.Sprintf("%s:%d/%d", name, r.Step, r.Steps)
		if r.Done {
			word += "*"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

// ReplaceProgress is like DecodeProgress, but first forgets the steps in all lessons.
func (m *Model) ReplaceProgress(text string) {
	m.progress = nil
	m.DecodeProgress(text)
}

// DecodeProgress reads the text of EncodeProgress, and ignores what it cannot read. It lowers no step.
func (m *Model) DecodeProgress(text string) {
	for _, word := range strings.Fields(text) {
		name, rest, _ := strings.Cut(word, ":")
		rest, done := strings.CutSuffix(rest, "*")
		first, second, _ := strings.Cut(rest, "/")
		step, err1 := strconv.Atoi(first)
		steps, err2 := strconv.Atoi(second)
		if name != "" && err1 == nil && err2 == nil && step >= 1 && step <= steps {
			if was := m.progress[name]; was.Steps == steps {
				step = max(step, was.Step)
			}
			m.RecordProgress(name, Progress{Step: step, Steps: steps, Done: done})
		}
	}
	m.migrateProgress() // The lessons may have been loaded before the settings.
}

// migrateProgress transfers the progress in renamed or merged lessons to the lessons that replaced them (see
// web.Lesson.Was). It never reduces the progress that a new lesson already has.
func (m *Model) migrateProgress() {
	progress := maps.Clone(m.progress) // Copy on write: a rollback may restore a model that shares the old map.
	for _, l := range m.Lessons {
		for _, word := range strings.Fields(l.Was) {
			old, _, merged := strings.Cut(word, "=")
			if r, ok := progress[old]; ok {
				if own, opened := progress[l.Name]; opened {
					r.Step, r.Steps, r.Done = own.Step, own.Steps, r.Done || own.Done
				} else if merged {
					r.Step, r.Steps = matchingStep(l, old, r.Step)
				}
				progress[l.Name] = r
				delete(progress, old)
			}
			if word := m.bookmarks[old]; word != "" && !merged && m.bookmarks[l.Name] == "" {
				m.DecodeBookmarks(l.Name + strings.TrimPrefix(word, old))
			}
			for _, rest := range m.achievedWith(old + ":") {
				if !merged || ":"+rest == finishedSuffix { // A merged lesson had different questions.
					m.achieve(l.Name + ":" + rest)
				}
			}
		}
	}
	m.progress, m.encodedProgress = progress, encodeProgress(progress)
	m.finishQuizzes() // Lessons, progress and achievements load in any order.
}

// matchingStep maps oldStep of the lesson old, which was merged into l, to a step of l. It also returns the number of
// steps in l.
func matchingStep(l web.Lesson, old string, oldStep int) (step, steps int) {
	f, err := script.Parse(l.Text)
	if err != nil {
		return 1, 1
	}
	name, _ := matchesOldName(l, Place{Name: old, Step: strconv.Itoa(oldStep)})
	names := f.StepNames()
	step, _ = Place{Step: name}.StepNumber(names)
	return step, max(len(names), 1)
}
