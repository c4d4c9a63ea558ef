package scene

import (
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
)

// drawSavedRunsDialog lists the saved runs.
func drawSavedRunsDialog(b *builder, m *app.Model) {
	list := m.Autosave.Runs()
	b.addGroup("card", nil, func() {
		about := say.Text("Saved only in this browser, which keeps your eight latest runs and your own lessons.")
		if len(list) == 0 {
			about = "None yet. Runs are saved here automatically once something has happened in them."
		}
		if m.Window.Safari {
			about = say.Sentences(about, say.Text("Safari deletes them after a week without a visit, so save the ones you need as files."))
		}
		b.drawDialogHeader("Saved runs", about)
		if len(list) > 0 {
			b.add("card", "kept", "ul", "class", "kept")
		}
		for _, r := range list {
			drawSavedRun(b, m, r)
		}
		if m.Notices.Error != "" {
			b.text("card", "card.error", "p", m.Notices.Error, "class", "error", "role", "alert", "data-testid", "dialog-error")
		}
		b.drawDialogFooter("")
	})
}

func drawSavedRun(b *builder, m *app.Model, r autosave.Summary) {
	key := "kept." + r.ID
	title := r.Title
	if title == "" {
		title = say.Text("run")
	}
	about := commas(say.Fill("event {event} of {total}", r.Event, r.Total), m.Autosave.FormatAge(r.Written))
	switch {
	case r.Current:
		about = commas(about, "this run")
	case r.Open:
		about = commas(about, "open in another tab")
	}
	name := commas(title, about)
	b.add("kept", key, "li", "data-testid", "kept-run", "data-run", r.ID)
	b.text(key, key+".title", "strong", title)
	b.text(key, key+".about", "span", about, "class", "about")
	if r.Current {
		return
	}
	open := say.Text(either(r.Open, "Open a copy", "Open"))
	b.text(key, key+".open", "button", open, "type", "button", "data-act", string(action.OpenSavedRun), "data-arg", r.ID,
		"aria-label", labelled(open, name), "data-testid", "open-kept")
	if !r.Open {
		b.text(key, key+".forget", "button", "Delete", "type", "button", "data-act", string(action.DeleteSavedRun), "data-arg", r.ID,
			"aria-label", labelled("Delete", name), "data-testid", "forget-kept")
	}
}
