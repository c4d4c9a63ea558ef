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
	Lessons   int
	Recaps    []web.Lesson  // the lessons that it recalls with a picture
	Challenge web.Challenge // the first unsolved one in which a lesson of the path ends, or else any; zero if all are solved

	Answered int        // the path's questions for which the reader's answer is known
	Right    int        // those that they have never answered wrongly
	Missed   []Question // those that they have never answered rightly
}

// Question leads to a question of a lesson.
type Question struct{ Link, Lesson, Text string }

// Ending returns the end of the path, as far as the lessons and challenges are loaded.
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

// textOfStep returns the text or the question of a lesson's step, from 1. It plays the lesson that far, because a text can have
// values from the run.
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
