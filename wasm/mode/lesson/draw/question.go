package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/ui"
)

// drawQuestion draws a question and its answers. It marks the chosen answer and, once the reader has seen the outcome,
// the right one. The marks don't rely on colour alone, and a tick appears only if the reader was right.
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
			mark, class = ui.Either(c.Chosen, "✓ ", ui.Spaced("The answer:")), "right"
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

// drawAsked draws the frequently asked question whose link opened the lesson, with its answer.
func drawAsked(b *ui.Builder, m *app.Model, parent string) {
	q, id := m.Course.Question(m.Lessons.Mode().Asked), string(action.CloseAnswer)
	box := b.Add(parent, "lesson.asked", "div", "class", "asked-box", "data-in-view", q.ID, "data-testid", "lesson-asked")
	b.Text(box, box+".question", "strong", q.Text)
	b.Text(box, box+".answer", "p", q.Answer)
	b.LineIcon(b.Add(box, box+".close", "button", "type", "button", "class", "plain", "aria-label", "Close the answer", "data-act", id, "data-testid", id), ui.IconCross)
}

// drawTryIntroduction draws the line above a try. For an audience, it gives the answer to the step's question before
// the try asks another one. A reader working alone finds the answer by trying the options, and is told that this is an
// experiment.
func drawTryIntroduction(b *ui.Builder, m *app.Model, parent string, l player.Slide, try *player.Try) {
	hasAudience := m.Appearance.Presenting || m.Window.Embedded && !l.Answered
	if hasAudience && try.Answer != nil && try.Shown < 0 {
		answer := *try.Answer
		answer.Why = "" // The next step shows the explanation, and has more space for it.
		drawFeedback(b, m, parent, l.Step+1, answer)
		return
	}
	text := say.Text("An experiment: try any of the options.")
	if l.Question != "" && !hasAudience {
		text = say.Text("Try these first. Then you’ll see the right answer.")
	}
	b.Text(parent, "lesson.experiment", "p", text, "class", "hint", "data-testid", "lesson-experiment")
}

// drawFeedback explains the reader's answer to the previous question, and shows the correct one.
func drawFeedback(b *ui.Builder, m *app.Model, parent string, step int, f player.Prediction) {
	key := b.Add(parent, fmt.Sprintf("lesson.foretold.%d", step), "div",
		"class", "foretold"+ui.When(f.Correct, " right")+ui.When(f.Chosen != "" && !f.Correct, " wrong"),
		"data-testid", "lesson-foretold")
	line := func(label say.Text) {
		p := b.Add(key, key+".right", "p", "class", "solution")
		if f.Correct {
			b.StatusBadge(p, "yes", ui.IconCheck, "right")
		}
		b.Text(p, p+".label", "strong", ui.Spaced(label))
		b.Text(p, p+".text", "span", f.Right)
	}
	switch {
	case f.Correct:
		f.Right = asSentence(say.Shown(f.Right))
		line("You’re right.")
		drawWhy(b, key, key+".why", f.Why)
	case f.Chosen != "":
		mistake := b.Add(key, key+".mistake", "div", "class", "mistake")
		p := b.Add(mistake, key+".chosen", "p")
		b.StatusBadge(p, "no", ui.IconCross, "wrong")
		b.Text(p, p+".label", "strong", ui.Spaced("Not right. You chose"))
		b.Text(p, p+".text", "span", f.Chosen)
		drawWhy(b, mistake, mistake+".why", f.Why)
		line("The answer is")
	case m.Appearance.Presenting, hasAnswered(m, step-1):
		line("The answer:")
	default:
		line("Skipped. The answer:")
	}
}

// hasAnswered reports whether the reader answered the question at a step, counted from 1, on an earlier visit.
func hasAnswered(m *app.Model, step int) bool {
	p := m.Lessons.Player()
	if p.Lesson == "" || slices.Contains(m.Course.QuestionsLeft(p.Lesson), step) {
		return false
	}
	return m.Course.Verdict(p.Lesson, p.StepNames()[step-1]) != course.Skipped
}

// asSentence adds a full stop to an answer. It also capitalises it, unless it begins with a key of the key-value store,
// as in "x = 2" or "x stays 6".
func asSentence(answer string) say.Text {
	first, rest, _ := strings.Cut(answer, " ")
	if isKey := len(first) == 1 && first != "a" || strings.HasPrefix(rest, "="); !isKey {
		answer = say.Capitalise(answer)
	}
	return say.Fill("{text}.", say.Verbatim(strings.TrimRight(answer, ".!。")))
}

func drawWhy(b *ui.Builder, parent, key, why string) {
	if why != "" {
		b.Text(parent, key, "p", why, "class", "because", "data-testid", "lesson-why")
	}
}
