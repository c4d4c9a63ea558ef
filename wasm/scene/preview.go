package scene

import (
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/lesson/editor"
)

// previewLook returns what the page shows of the step that is being written.
func previewLook(m *app.Model) Look {
	look := UsualLook(m)
	look.Parts &^= PartHeadline | PartLanes
	look.Page = map[string]string{"data-writing": "lesson"}
	look.Screen = drawPreview
	return look
}

// drawPreview shows what the reader of a lesson will see at the caret's position, in place of the headline. While the text has
// an error, it shows the last valid preview.
func drawPreview(b *builder, m *app.Model) {
	e := &m.Editor
	b.addGroup("script.preview", editorStamp(e), func() { drawPreviewText(b, e.Preview, e.Error != "") })
}

func drawPreviewText(b *builder, v editor.Preview, invalid bool) {
	b.add(RootHeadline, "script.preview", "div", "class", "preview", "role", "group", "aria-label", "What the reader sees", "data-testid", "script-preview")
	head := say.Text(either(v.IsChallenge, "What the player sees at the start", "What the reader sees"))
	if invalid {
		head = either(v.IsChallenge, "What the player saw before", "What the reader saw before")
	}
	b.text("script.preview", "script.preview.head", "h3", head)
	for i, text := range v.Paragraphs {
		b.text("script.preview", fmt.Sprintf("script.preview.%d", i), "p", text)
	}
	drawPreviewGoals(b, v)
	if v.IsChallenge {
		return
	}
	if strings.Contains(v.Question+strings.Join(v.Paragraphs, ""), "{") {
		b.text("script.preview", "script.preview.values", "p", "The reader sees the run's own values in place of the braces.", "class", "hint")
	}
	drawFigure(b, "script.preview", "script.preview.figure", v.Figure)
	if v.Question == "" {
		return
	}
	b.text("script.preview", "script.preview.question", "p", v.Question, "class", "question")
	list := b.add("script.preview", "script.preview.choices", "ul")
	for i, c := range v.Choices {
		key := fmt.Sprintf("%s.%d", list, i)
		b.text(list, key, "li", say.Shown(c.Text)+when(c.Right, " ✓"))
		if c.Why != "" {
			b.text(list, key+".why", "li", c.Why, "class", "because")
		}
	}
}

// drawPreviewGoals draws the goals of a challenge or a task, and whether a challenge's solution works.
func drawPreviewGoals(b *builder, v editor.Preview) {
	if len(v.Goals) == 0 {
		return
	}
	list := b.add("script.preview", "script.preview.goals", "ul", "class", "preview-goals", "aria-label", "Goals")
	for i, text := range v.Goals {
		b.text(list, fmt.Sprintf("%s.%d", list, i), "li", text)
	}
	if v.IsChallenge {
		b.text("script.preview", "script.preview.check", "p", v.Check, "class", "hint"+when(v.CheckFailed, " failed"), "role", "status", "data-testid", "challenge-check")
	}
}
