package draw

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/ui"
)

// PreviewLook returns what the page shows beside the editor: the lesson without its controls, or a challenge after its
// setup.
func PreviewLook(m *app.Model) ui.Look {
	look := ui.UsualLook(m)
	if task, _ := m.Preview.Challenge(); task != "" {
		look.Parts &^= ui.PartHeadline | ui.PartCard
		look.Page, look.Screen = map[string]string{}, drawChallengePreview
	} else {
		usual := look
		look = Look(m)
		// Keep the usual tabs and header, which the author needs for editing.
		look.Panels, look.Header.CurrentLink, look.Column = usual.Panels, "", false
		look.Page["data-tall"], look.Screen = "", drawLessonPreview // A tall panel would hide the card.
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

// previewHeading chooses between the heading for a valid script and the heading for an invalid one, for which the last
// good preview stays on screen. If the preview hit a limit, it returns a heading that says so instead.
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
