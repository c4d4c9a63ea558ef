package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/lesson"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
)

func optionLetter(index int) string { return string(rune('A' + index)) }

// drawTry draws a try's question and its options. An option's outcome appears once the option has played.
func drawTry(b *ui.Builder, m *app.Model, parent string, step int, try *player.Try) {
	key, isPlaying := fmt.Sprintf("lesson.try.%d", step), m.Lessons.Playback().Active()
	b.Text(parent, key+".question", "p", try.Question, "id", "lesson-try", "class", "question", "tabindex", "-1",
		"data-focus", ui.When(m.Lessons.WaitsForOption(), m.Lessons.Focus()), "data-names", ui.NamesIn(m, try.Question), "data-testid", "lesson-try")
	list := b.Add(parent, key, "div", "class", "answers options", "role", "group", "aria-labelledby", "lesson-try")
	for i, o := range try.Options {
		button := b.Add(list, key+"."+strconv.Itoa(i), "button",
			"type", "button",
			"class", ui.When(o.IsTried, "tried"),
			"data-act", string(action.LessonChoose),
			"data-arg", strconv.Itoa(i),
			"data-testid", "lesson-option",
			"aria-keyshortcuts", strconv.Itoa(i+1),
			"aria-pressed", strconv.FormatBool(i == try.Shown))
		b.Text(button, button+".text", "span", ui.Spaced(o.Text))
		hidesResult := i == try.Shown && isPlaying || i > try.Shown && m.Appearance.Presenting
		if o.Result != "" && !hidesResult {
			b.Text(button, button+".result", "small", o.Result, "data-testid", "lesson-result")
		}
	}
	if try.Shown < 0 || isPlaying {
		return
	}
	if why := fmt.Sprintf("%s.why.%d", key, try.Shown); try.Why != "" {
		b.Text(parent, why, "p", try.Why, "class", "upshot", "data-names", ui.NamesIn(m, try.Why), "data-testid", "lesson-why")
	}
	if try.Error != "" {
		b.Text(parent, key+".error", "p", try.Error, "class", "error", "role", "alert", "data-testid", "lesson-error")
	}
}

// specialLabel returns the label of a navigation button if the lesson's state calls for a different one than in
// lessonButtons. Otherwise it returns "".
func specialLabel(m *app.Model, id action.ID) say.Text {
	try := m.Lessons.Try()
	next, hasNext := m.Lessons.NextOption()
	switch {
	case id == action.ReturnToScript && m.Lessons.Player().Exercise() != "":
		return "Start the task over"
	case id != action.LessonContinue && id != action.PlayConsequence:
		return ""
	case m.Lessons.IsAtStop():
		return "Next stop"
	case hasNext:
		return say.Fill("Next: {option}", try.Options[next].Text)
	case try != nil && try.GoesOnWith >= 0 && !m.Lessons.Playback().Active():
		if try.Shown >= 0 && try.Shown != try.GoesOnWith {
			return say.Fill("Undo and go on with {letter}", optionLetter(try.GoesOnWith))
		}
		if try.Shown >= 0 && try.GoesBack {
			return say.Fill("Go back, and go on with {letter}", optionLetter(try.GoesOnWith))
		}
		return say.Fill("Go on with {letter}", optionLetter(try.GoesOnWith))
	case m.Lessons.Player().ShowsOption() && !m.Lessons.Playback().Active():
		return "Undo and continue"
	}
	return ""
}

// messagesOf returns the messages among the targets.
func messagesOf(targets []lesson.Target) (ids []core.MsgID) {
	for _, t := range targets {
		if t.Message != (core.MsgID{}) {
			ids = append(ids, t.Message)
		}
	}
	return ids
}

// drawTargets outlines the targets of a try's options. Clicks pass through the outlines to the messages and nodes
// below.
func drawTargets(page *ui.Builder, m *app.Model, targets []lesson.Target) {
	const key, letterSize = "lesson.targets", 14
	b, mode := stagedraw.CanvasOf(page, m), m.Lessons.Mode()
	b.AddGroup(key, nil, func() {
		b.Add(outlineRoot, key, "svg:g", "class", "your-move targets", "aria-hidden", "true", "data-testid", "lesson-targets")
		var drawn []core.NodeID
		for i, t := range targets {
			for _, box := range b.MessageBoxes(m, []core.MsgID{t.Message}) {
				name := key + "." + optionLetter(i)
				drawOutline(b, key, name, outlineOf(box), mode.Nudges, "")
				b.Tag(key, name+".letter", optionLetter(i), stage.Pixel{X: box.Left - 8, Y: box.Top - 4}, letterSize, "")
			}
			for _, id := range t.Nodes {
				if !slices.Contains(drawn, id) && b.Layout.HasNode(id) {
					drawn = append(drawn, id)
					drawOutline(b, key, key+"."+id.String(), nodeOutline(&b.Layout, id), mode.Nudges, ui.When(slices.Contains(mode.Picked, id), " picked"))
				}
			}
		}
	})
}
