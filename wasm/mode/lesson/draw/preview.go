package draw

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/ui"
)

// PreviewLook returns what the page shows beside the editor: the lesson's own look without its controls, or a challenge's start.
func PreviewLook(m *app.Model) ui.Look {
	look := ui.UsualLook(m)
	if task, _ := m.Preview.Challenge(); task != "" {
		look.Parts &^= ui.PartHeadline | ui.PartCard
		look.Page, look.Screen = map[string]string{}, drawChallengePreview
	} else {
		usual := look
		look = Look(m)
		look.Panels, look.Header.Way, look.Column = usual.Panels, "", false // The tabs and the header are the author's.
		look.Page["data-tall"], look.Screen = "", drawLessonPreview         // A tall panel would hide the card.
	}
	look.Parts &^= ui.PartDiagram | ui.PartFooter
	look.Page["data-writing"] = "lesson"
	return look
}

func drawLessonPreview(b *ui.Builder, m *app.Model) {
	head := previewHeading(m, "What the reader sees", "What the reader saw before")
	b.AddGroup("script.preview", head, func() {
		b.Text(ui.RootLessonHead, "script.preview", "h2", head, "class", "preview", "data-testid", "script-preview")
	})
	drawLesson(b, m)
}

// previewHeading returns valid, unless the text has an error and the last valid preview stays, or the preview has given up.
func previewHeading(m *app.Model, valid, invalid say.Text) say.Text {
	switch {
	case m.Editor.Error != "":
		return invalid
	case m.Preview.IsCutShort():
		return "The rest takes too long for a preview."
	}
	return valid
}

// drawChallengePreview draws a challenge's task and goals in place of the headline.
func drawChallengePreview(b *ui.Builder, m *app.Model) {
	head := previewHeading(m, "What the player sees at the start", "What the player saw before")
	b.AddGroup("script.challenge", [2]any{head, m.Lessons.Player().ID()}, func() {
		task, goals := m.Preview.Challenge()
		key := b.Add(ui.RootHeadline, "script.challenge", "div", "class", "challenge-preview", "data-testid", "script-preview")
		b.Text(key, key+".head", "h2", head, "class", "preview")
		b.Text(key, key+".task", "p", task)
		list := b.Add(key, key+".goals", "ul", "aria-label", "Goals")
		for i, goal := range goals {
			if goal.Keep {
				goal.Text = say.Fill("{goal} (all the time)", goal.Text)
			}
			b.Text(list, fmt.Sprintf("%s.%d", list, i), "li", goal.Text)
		}
	})
}
