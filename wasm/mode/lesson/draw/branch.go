package draw

import (
	"glassraft/wasm/app"
	"glassraft/wasm/mode/lesson/player"
	panelsdraw "glassraft/wasm/picture/panels/draw"
	"glassraft/wasm/ui"
)

// branchItemsMax is the number of story items that fit in the column.
const branchItemsMax = 3

// drawOwnBranch fills the column after the reader has branched off from the lesson, whose text then no longer applies.
// It shows the exercise if there is one, the explanation of the current event, and the story since the reader left. If
// there is a task, its goals replace the story.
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
	// The consequences of a teacher's improvised change are explained by stops and cards instead.
	if taskNote(l.Task) == "" && !m.Lessons.ShowsConsequence() {
		panelsdraw.Explanation(b, m, body)
	}

	happened, _ := panelsdraw.StoryPosition(m)
	if own := happened - m.Session.Story().CountUpTo(m.Lessons.Player().EventsBeforeLeaving()); own > 0 && !hasGoals {
		panelsdraw.StoryTail(b, m, body, min(own, branchItemsMax))
	}
}
