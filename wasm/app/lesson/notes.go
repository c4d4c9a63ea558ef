package lesson

import (
	"fmt"
	"strings"
)

// Notes holds the content of the speaker's notes window.
type Notes struct {
	Where string // the current position, such as "step 3 of 12" or "event 214 of 861"
	Now   string // the current text of the lesson, or the explanation of the event
	Notes string // the script's comments on the commands up to Next, the right answers to the questions in Now and Next, and why the others in Now are wrong
	Next  string // the next text of the lesson; "" if there is none
}

// Notes returns the current notes. Comments in a lesson are notes for its presenter:
// readers do not see them.
func (m *Model) Notes() Notes {
	if !m.Player().HasLesson() {
		return Notes{Where: fmt.Sprintf("event %d of %d", m.session.Frame.Event, m.session.Total()), Now: m.session.Explanation.Sentence}
	}
	l := m.Player().Slide()
	n := Notes{Where: fmt.Sprintf("%s: step %d of %d", l.Title, l.Step, l.Steps)}
	n.Now = l.Question
	if len(l.Paragraphs) > 0 {
		n.Now = strings.Join(l.Paragraphs, "\n")
	}
	ahead := m.Player().Preview()
	n.Next = ahead.Text
	var notes []string
	if ahead.Comments != "" {
		notes = append(notes, ahead.Comments)
	}
	for _, c := range l.Choices {
		if c.Right {
			notes = append(notes, "Right answer: "+c.Text)
		} else if c.Why != "" {
			notes = append(notes, "✗ "+c.Text, c.Why)
		}
	}
	if ahead.Right != "" {
		notes = append(notes, "Right answer to the next question: "+ahead.Right)
	}
	n.Notes = strings.Join(notes, "\n")
	return n
}
