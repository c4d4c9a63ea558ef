package course

import (
	"slices"

	"glassraft/core/script"
	"glassraft/wasm/app/session"
	"glassraft/web"
)

// EndsPath reports whether a lesson is the last one of the one-hour path.
func (m *Model) EndsPath(name string) bool {
	from := m.lessonsFrom(name)
	return from != nil && from[0].IsShort && !slices.ContainsFunc(from[1:], func(l web.Lesson) bool { return l.IsShort })
}

// Ending is what the page shows at the end of the one-hour path.
type Ending struct {
	Lessons int          // the number of lessons on the path
	Recaps  []web.Lesson // the lessons that are summarised with a picture
	// Challenge is the challenge to suggest: the first unsolved one, preferring those that end a lesson of the path. It
	// is zero if all are solved.
	Challenge web.Challenge

	Answered int        // how many of the path's questions have a recorded right or wrong answer
	Right    int        // how many of these were never answered incorrectly
	Missed   []Question // the answered questions that were never answered correctly
}

// Question describes a question in a lesson: a link to its step, the title of the lesson, and the text of the question.
type Question struct{ Link, Lesson, Text string }

// Ending returns the contents of the ending, based on the lessons and challenges that are loaded so far.
func (m *Model) Ending() (e Ending) {
	var challenges []web.Challenge
	for _, l := range m.Lessons {
		if !l.IsShort {
			continue
		}
		e.Lessons++
		if l.Recap.Step != "" {
			e.Recaps = append(e.Recaps, l)
		}
		challenges = append(challenges, m.Challenge(l.Challenge))
		for _, q := range m.questions(l.Name) {
			wasRight, wasWrong := m.hasAchieved(l.Name+rightInfix+q.stepName), m.hasAchieved(l.Name+wrongInfix+q.stepName)
			switch {
			case !wasRight && !wasWrong:
				continue
			case !wasWrong:
				e.Right++
			case !wasRight:
				e.Missed = append(e.Missed, Question{Link(l.Name, q.stepName), l.Title, textOfStep(l, q.stepNumber)})
			}
			e.Answered++
		}
	}
	for _, c := range append(challenges, m.Challenges...) {
		if _, solved := m.SolvedIn(c.Name); c.Name != "" && !solved {
			e.Challenge = c
			break
		}
	}
	return e
}

// textOfStep returns the narration or the question of a step, counting from 1. It has to run the lesson up to that
// step, because the text can include values from the run.
func textOfStep(l web.Lesson, step int) string {
	f, err := script.Parse(l.Text)
	if err != nil {
		return ""
	}
	runner, err := session.NewRunner(f)
	if err != nil {
		return ""
	}
	for o, ran := runner.Step(); ran; o, ran = runner.Step() {
		if script.Speaks(o.Command.Action) {
			step--
		}
		if step == 0 {
			return o.Said
		}
	}
	return ""
}
