package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/ui"
)

// drawTask draws the goals of a lesson's task, and below them a hint or what to do next. For accessibility, a goal's
// state is not shown by colour alone.
func drawTask(b *ui.Builder, parent string, t player.Task) {
	if len(t.Goals) == 0 {
		return
	}
	key := parent + ".goals"
	row := b.Add(parent, key, "div", "class", "aims", "data-testid", "lesson-goals")
	list := b.Add(row, key+".list", "ul", "aria-label", "Goals")
	for i, g := range t.Goals {
		class, mark, state := "open", "", say.Text("Not yet:")
		switch {
		case g.Keep && g.Decided:
			class, mark, state = "failed", "✗", "Failed:"
		case g.Decided, t.Done():
			class, mark, state = "met", "✓", "Reached:"
		case g.Keep:
			class, state = "kept", "All the time:"
		}
		item := b.Add(list, list+"."+strconv.Itoa(i), "li", "class", class, "data-testid", "lesson-goal")
		b.Text(item, item+".mark", "span", mark, "class", "tick", "role", "img", "aria-label", state)
		b.Text(item, item+".text", "span", g.Text)
	}
	b.Text(row, key+".done", "strong", ui.When(t.Done(), "Done!"), "data-testid", "lesson-done")
	if !t.Done() && (t.HintsLeft > 0 || t.Hint != "") {
		label := say.Text(ui.Either(t.Hint == "", "Hint", ui.Either(t.HintsLeft > 0, "Next hint", "Hide the hint")))
		b.Text(row, key+".hint", "button", label, "type", "button", "data-act", string(action.LessonHint), "data-testid", "lesson-hint")
	}
	if note := taskNote(t); note != "" {
		b.Text(parent, key+".note", "p", note, "class", "task-note", "data-testid", "lesson-task-note")
	}
}

// taskNote returns the text below the goals, or "".
func taskNote(t player.Task) say.Text {
	switch {
	case t.TooEarly:
		return "The task begins where the lesson ends. What you do before that doesn't count."
	case t.Goals.Broken():
		return "Step back in time, or press “Start the task over”, and try another way."
	case t.Done():
		return ""
	}
	return t.Hint
}
