package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/ui"
)

// drawQuestion draws a question and its answers. The chosen answer and, once the outcome has been
// seen, the correct one are marked with a sign as well as a colour.
func drawQuestion(b *ui.Builder, m *app.Model, parent string, l player.Slide) {
	// The question gets the focus, and not an answer, so that Enter and Space can't answer by accident.
	b.Text(parent, fmt.Sprintf("lesson.question.%d", l.Step), "p", l.Question, "id", "lesson-question", "class", "question",
		"tabindex", "-1", "data-focus", ui.When(!l.Answered, m.Lessons.Focus()),
		"data-names", ui.NamesIn(m, l.Question), "data-testid", "lesson-question")
	isUnderWay := m.Lessons.IsUnderWay()
	if isUnderWay && !l.Answered {
		return
	}
	revealed := l.Answered && l.Revealed && !isUnderWay
	list := b.Add(parent, fmt.Sprintf("lesson.choices.%d", l.Step), "div", "class", "answers", "role", "group", "aria-labelledby", "lesson-question")
	why := ""
	for i, c := range l.Choices {
		if l.Answered && !revealed && !c.Chosen {
			continue // Only the reader's own answer stays, until the outcome is seen.
		}
		mark, class := "", ""
		switch {
		case revealed && c.Right:
			mark, class = "✓ ", "right"
		case revealed && c.Chosen:
			mark, class = "✗ ", "wrong"
		}
		if revealed && c.Chosen {
			why = c.Why
		}
		b.Text(list, fmt.Sprintf("%s.%d", list, i), "button", mark+say.Shown(c.Text),
			"type", "button",
			"class", class,
			"data-act", string(action.LessonChoose),
			"data-arg", strconv.Itoa(i),
			"data-testid", "lesson-choice",
			"aria-keyshortcuts", ui.When(i < 9, strconv.Itoa(i+1)),
			"aria-pressed", ui.When(l.Answered, strconv.FormatBool(c.Chosen)),
			"aria-disabled", ui.When(l.Answered, "true"))
	}
	drawWhy(b, parent, fmt.Sprintf("lesson.why.%d", l.Step), why)
}

// drawAnswerBeforeTry settles the step's question for an audience, before the try asks the next one. Readers find the answer by
// trying, so they are only reminded of their own.
func drawAnswerBeforeTry(b *ui.Builder, m *app.Model, parent string, l player.Slide, try *player.Try) {
	hasAudience := m.Appearance.Presenting || m.Window.Embedded && !l.Answered
	if hasAudience && try.Answer != nil && try.Shown < 0 {
		answer := *try.Answer
		answer.Why = "" // It comes with the next text, which has room for it.
		drawFeedback(b, m, parent, l.Step+1, answer)
		return
	}
	for _, c := range l.Choices {
		if c.Chosen {
			b.Text(parent, "lesson.answered", "p", say.Fill("You said “{answer}”", c.Text), "class", "hint answered")
		}
	}
}

// drawFeedback shows the reader's answer to the previous question with its explanation, and the correct one.
func drawFeedback(b *ui.Builder, m *app.Model, parent string, step int, f player.Prediction) {
	key := b.Add(parent, fmt.Sprintf("lesson.foretold.%d", step), "div",
		"class", "foretold"+ui.When(f.Correct, " right")+ui.When(f.Chosen != "" && !f.Correct, " wrong"),
		"data-testid", "lesson-foretold")
	line := func(isRight bool, label, answer say.Text) {
		p := b.Add(key, key+ui.Either(isRight, ".right", ".chosen"), "p")
		b.Mark(p, ui.Either(isRight, "yes", "no"), ui.Either(isRight, ui.IconCheck, ui.IconCross), ui.Either(isRight, "right", "wrong"))
		b.Text(p, p+".label", "strong", ui.Spaced(label))
		b.Text(p, p+".text", "span", say.Fill("“{answer}”", answer))
	}
	switch lesson := m.Lessons.Player().Lesson; {
	case f.Correct:
		line(true, "You’re right:", f.Right)
		drawWhy(b, key, key+".why", f.Why)
	case f.Chosen != "":
		line(false, "You said", f.Chosen)
		drawWhy(b, key, key+".why", f.Why)
		line(true, "Correct:", f.Right)
	case m.Appearance.Presenting, lesson != "" && !slices.Contains(m.Course.Unanswered(lesson), step-1):
		line(true, "The answer:", f.Right)
	default:
		line(true, "Skipped. The answer:", f.Right)
	}
}

func drawWhy(b *ui.Builder, parent, key, why string) {
	if why != "" {
		b.Text(parent, key, "p", why, "class", "because", "data-testid", "lesson-why")
	}
}
