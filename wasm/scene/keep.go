package scene

import (
	"fmt"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/notice"
)

// banner shows a message about the page itself, with buttons to respond to it.
func (b *builder) banner(m *app.Model) {
	if m.Notices.Banner.Text == "" {
		return
	}
	b.in("banner", fmt.Sprint(m.Notices.Banner), func() {
		b.add(RootNotice, "banner", "p", "class", "banner", "data-testid", "banner")
		b.text("banner", "banner.text", "span", m.Notices.Banner.Text, "data-testid", "banner-text")
		buttons := append(slices.Clip(m.Notices.Banner.Buttons), notice.Button{Label: "Close", Act: action.Act{ID: action.DismissBanner}})
		for i, button := range buttons {
			b.text("banner", fmt.Sprintf("banner.%d", i), "button", button.Label, "type", "button",
				"data-act", string(button.Act.ID), "data-arg", button.Act.Arg, "data-testid", "banner-"+string(button.Act.ID))
		}
	})
}

// keptRuns lists the saved runs.
func (b *builder) keptRuns(m *app.Model) {
	list := m.Autosave.Runs()
	b.in("card", nil, func() {
		about := "Saved only in this browser, which keeps your eight latest runs and your own lessons."
		if len(list) == 0 {
			about = "None yet. Runs are saved here automatically once something has happened in them."
		}
		if m.Window.Safari {
			about += " Safari deletes them after a week without a visit, so save the ones you need as files."
		}
		b.card("Saved runs", about)
		if len(list) > 0 {
			b.add("card", "kept", "ul", "class", "kept")
		}
		for _, r := range list {
			b.keptRun(m, r)
		}
		if m.Notices.Error != "" {
			b.text("card", "card.error", "p", m.Notices.Error, "class", "error", "role", "alert", "data-testid", "dialog-error")
		}
		b.ends("")
	})
}

func (b *builder) keptRun(m *app.Model, r autosave.Summary) {
	key := "kept." + r.ID
	title := r.Title
	if title == "" {
		title = "run"
	}
	about := fmt.Sprintf("event %d of %d, %s", r.Event, r.Total, m.Autosave.Ago(r.Written))
	switch {
	case r.Current:
		about += ", this run"
	case r.Open:
		about += ", open in another tab"
	}
	name := title + ", " + about
	b.add("kept", key, "li", "data-testid", "kept-run", "data-run", r.ID)
	b.text(key, key+".title", "strong", title)
	b.text(key, key+".about", "span", about, "class", "about")
	if r.Current {
		return
	}
	open := map[bool]string{true: "Open a copy", false: "Open"}[r.Open]
	b.text(key, key+".open", "button", open, "type", "button", "data-act", string(action.OpenSavedRun), "data-arg", r.ID,
		"aria-label", open+": "+name, "data-testid", "open-kept")
	if !r.Open {
		b.text(key, key+".forget", "button", "Delete", "type", "button", "data-act", string(action.DeleteSavedRun), "data-arg", r.ID,
			"aria-label", "Delete: "+name, "data-testid", "forget-kept")
	}
}
