package draw

import (
	"glassraft/wasm/app"
	"glassraft/wasm/mode/lesson/player"
	panelsdraw "glassraft/wasm/picture/panels/draw"
	"glassraft/wasm/ui"
)

// branchItemsMax is the number of the story's items that fit in the place of a lesson's text.
const branchItemsMax = 3

// drawOwnBranch takes the place of the lesson's text once the reader has left its path, because that text is about another
// run. It shows the exercise if there is one, the explanation of the current event, and the story since the reader left.
// The goals of a task take the place of the story.
func drawOwnBranch(b *ui.Builder, m *app.Model, parent string, l player.Slide) {
	hasGoals := l.Task.Goals != nil
	body := b.Add(parent, "lesson.own", "div", "class", "said own")
	if m.Appearance.Presenting {
		b.Text(body, "lesson.left", "p", "What if …?", "class", "question")
	} else {
		b.Text(body, "lesson.left", "p", "You left the lesson here and are on your own branch.", "class", "hint left")
	}
	if l.Exercise != "" {
		b.Text(body, "lesson.task", "p", l.Exercise, "class", "task", "data-testid", "lesson-say")
	}
	drawTask(b, body, l.Task)
	if taskNote(l.Task) == "" && !m.Lessons.ShowsConsequence() { // A consequence has stops and cards instead.
		panelsdraw.Explanation(b, m, body)
	}

	happened, _ := panelsdraw.StoryPosition(m)
	if own := happened - m.Session.Story().CountUpTo(m.Lessons.Player().EventsBeforeLeaving()); own > 0 && !hasGoals {
		panelsdraw.StoryTail(b, m, body, min(own, branchItemsMax))
	}
}
