package scene

import (
	"fmt"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/ui"
)

// drawBanner draws a message about the page, with buttons to respond to it.
func drawBanner(b *ui.Builder, m *app.Model) {
	if m.Notices.Banner.Text == "" {
		return
	}
	b.AddGroup("banner", fmt.Sprint(m.Notices.Banner), func() {
		b.Add(ui.RootNotice, "banner", "p", "class", "banner", "data-testid", "banner")
		b.Text("banner", "banner.text", "span", m.Notices.Banner.Text, "data-testid", "banner-text")
		buttons := append(slices.Clip(m.Notices.Banner.Buttons), notice.Button{
			Label: say.Text("Close"),
			Act:   action.Invocation{ID: action.DismissBanner},
		})
		for i, button := range buttons {
			b.Text("banner", fmt.Sprintf("banner.%d", i), "button", button.Label, "type", "button",
				"data-act", string(button.Act.ID), "data-arg", button.Act.Arg, "data-testid", "banner-"+string(button.Act.ID))
		}
	})
}

// drawNotice draws a status message about the page rather than the run.
func drawNotice(b *ui.Builder, m *app.Model) {
	if m.Notices.Output == "" {
		return
	}
	b.AddGroup("notice.text", m.Notices.Output, func() {
		b.Text(ui.RootNotice, "notice.text", "p", m.Notices.Output, "data-testid", "notice")
	})
}

// drawErrorToast shows why the last action failed. It overlays the page, so that the layout does not shift.
func drawErrorToast(b *ui.Builder, m *app.Model) {
	if m.Notices.Error != "" && m.Notices.Error != m.Commands.RequestError { // The request field shows its own errors.
		b.AddGroup("error.text", m.Notices.Error, func() {
			b.Text(ui.RootError, "error.text", "p", m.Notices.Error, "class", "error", "role", "alert", "data-testid", "error")
		})
	}
}
