package draw

import (
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/lesson/editor"
	"glassraft/wasm/ui"
)

// PreviewLook returns what the page shows of the step that is being written.
func PreviewLook(m *app.Model) ui.Look {
	look := ui.UsualLook(m)
	look.Parts &^= ui.PartHeadline | ui.PartLanes | ui.PartCard
	look.Page = map[string]string{"data-writing": "lesson"}
	look.Screen = drawPreview
	return look
}

// drawPreview shows what the reader of a lesson will see at the caret's position, in place of the headline. While the text has
// an error, it shows the last valid preview.
func drawPreview(b *ui.Builder, m *app.Model) {
	e := &m.Editor
	b.AddGroup("script.preview", editorStamp(e), func() { drawPreviewText(b, e.Preview, e.Error != "") })
}

func drawPreviewText(b *ui.Builder, v editor.Preview, invalid bool) {
	b.Add(ui.RootHeadline, "script.preview", "div", "class", "preview", "role", "group", "aria-label", "What the reader sees", "data-testid", "script-preview")
	head := say.Text(ui.Either(v.IsChallenge, "What the player sees at the start", "What the reader sees"))
	if invalid {
		head = ui.Either(v.IsChallenge, "What the player saw before", "What the reader saw before")
	}
	b.Text("script.preview", "script.preview.head", "h3", head)
	for i, text := range v.Paragraphs {
		b.Text("script.preview", fmt.Sprintf("script.preview.%d", i), "p", text)
	}
	drawPreviewGoals(b, v)
	if v.IsChallenge {
		return
	}
	if strings.Contains(v.Question+strings.Join(v.Paragraphs, ""), "{") {
		b.Text("script.preview", "script.preview.values", "p", "The reader sees the run's own values in place of the braces.", "class", "hint")
	}
	drawFigure(b, "script.preview", "script.preview.figure", v.Figure)
	drawPreviewChoices(b, "script.preview", v)
	drawPreviewChoices(b, "script.preview.try", editor.Preview{Question: v.Try, Choices: v.Options})
}

// drawPreviewChoices draws a question with its answers, or a try with its options.
func drawPreviewChoices(b *ui.Builder, name string, v editor.Preview) {
	if v.Question == "" {
		return
	}
	b.Text("script.preview", name+".question", "p", v.Question, "class", "question")
	list := b.Add("script.preview", name+".choices", "ul")
	for i, c := range v.Choices {
		key := fmt.Sprintf("%s.%d", list, i)
		b.Text(list, key, "li", say.Shown(c.Text)+ui.When(c.Right, " ✓"))
		if c.Why != "" {
			b.Text(list, key+".why", "li", c.Why, "class", "because")
		}
	}
}

// drawPreviewGoals draws the goals of a challenge or a task, and whether a challenge's solution works.
func drawPreviewGoals(b *ui.Builder, v editor.Preview) {
	if len(v.Goals) == 0 {
		return
	}
	list := b.Add("script.preview", "script.preview.goals", "ul", "class", "preview-goals", "aria-label", "Goals")
	for i, text := range v.Goals {
		b.Text(list, fmt.Sprintf("%s.%d", list, i), "li", text)
	}
	if v.IsChallenge {
		b.Text("script.preview", "script.preview.check", "p", v.Check, "class", "hint"+ui.When(v.CheckFailed, " failed"), "role", "status", "data-testid", "challenge-check")
	}
}
