package scene

import (
	"glassraft/wasm/app"
	"glassraft/wasm/lesson/player"
)

// branchItemsMax is the number of the story's items that fit in the place of a lesson's text.
const branchItemsMax = 3

// drawOwnBranch takes the place of the lesson's text once the reader has left its path, because that text is about another
// run. It shows the exercise if there is one, the explanation of the current event, and the story since the reader left.
// The goals of a task take the place of the story.
func drawOwnBranch(b *builder, m *app.Model, l player.Slide) {
	letters := explanationLength(m) + shownLength(l.Exercise)
	hasGoals := l.Task.Goals != nil
	body := b.add("lesson.text", "lesson.own", "div", "class", "said own"+when(letters > headlineLengthLong || hasGoals, " long"))
	if l.Exercise != "" {
		b.text(body, "lesson.task", "p", l.Exercise, "class", "task", "data-testid", "lesson-say")
	}
	drawTask(b, body, l.Task)
	if taskNote(l.Task) == "" {
		drawExplanation(b, m, body)
	}

	happened, _ := storyPosition(m)
	if own := happened - m.Session.Story().CountUpTo(m.Lessons.Player().EventsBeforeLeaving()); own > 0 && !hasGoals {
		drawStoryTail(b, m, body, min(own, branchItemsMax))
	}
}
