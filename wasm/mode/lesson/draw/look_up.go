package draw

import (
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawLookUpNote tells a reader who only looks something up that it records no progress, and offers the lesson.
func drawLookUpNote(b *ui.Builder, m *app.Model, parent string) {
	if !m.Lessons.IsLookUp() || m.Appearance.Presenting || m.Window.Embedded {
		return
	}
	row := b.Add(parent, "lesson.look-up", "div", "class", "look-up", "data-testid", "lesson-look-up")
	b.Text(row, row+".note", "p", "Looking something up doesn’t count towards your progress.", "class", "hint")
	b.Text(row, row+".take", "button", "Take this lesson", "type", "button", "class", "link",
		"data-act", string(action.OpenLesson), "data-arg", m.Lessons.Player().Lesson, "data-testid", "lesson-take")
}
