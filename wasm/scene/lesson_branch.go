package scene

import (
	"strconv"
	"unicode/utf8"

	"glassraft/wasm/app"
	"glassraft/wasm/app/player"
)

// branchItemsMax is the number of the story's items that fit in the place of a lesson's text.
const branchItemsMax = 3

// drawOwnBranch takes the place of the lesson's text once the reader has left its path, because that text is about another
// run. It shows the exercise if there is one, the explanation of the current event, and the story since the reader left.
func drawOwnBranch(b *builder, m *app.Model, l player.Slide) {
	letters := explanationLength(m) + utf8.RuneCountInString(l.Exercise)
	body := b.add("lesson.text", "lesson.own", "div", "class", "said own"+when(letters > headlineLengthLong, " long"))
	if l.Exercise != "" {
		b.text(body, "lesson.task", "p", l.Exercise, "class", "task", "data-testid", "lesson-say")
	}
	drawExplanation(b, m, body)

	story := m.Session.Story()
	end := story.CountUpTo(m.Session.Frame.Event)
	first := max(story.CountUpTo(m.Lessons.Player().EventsBeforeLeaving()), end-branchItemsMax)
	if first >= end {
		return
	}
	list := b.add(body, "lesson.story", "ul", "class", "since", "aria-label", "Story", "data-testid", "lesson-story")
	for i := first; i < end; i++ {
		item := story.Item(i)
		key := b.add(list, "lesson.story."+strconv.Itoa(i), "li")
		b.text(key, key+".number", "span", strconv.Itoa(i+1), "class", "count")
		b.text(key, key+".text", "span", item.Text, "class", "what")
		if item.Cause != "" {
			b.text(key, key+".cause", "span", item.Cause, "class", "cause")
		}
	}
}
