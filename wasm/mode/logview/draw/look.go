package draw

import (
	"cmp"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/ui"
)

// logsTabs are the tabs while logs are open.
var logsTabs = []ui.Tab{
	{ID: panels.TabReport, Label: "Report"},
	{ID: panels.TabInspector, Label: "Inspector"},
	{ID: panels.TabWhy, Label: "What changed"},
}

// Look returns the look of the mode for reading logs. The Report tab fills the page, and the other tabs show the
// details of one moment.
func Look(m *app.Model) ui.Look {
	look := ui.UsualLook(m)
	look.Parts &^= ui.PartStory | ui.PartReference | ui.PartRequests | ui.PartCard | ui.PartDiagram
	look.Stage.Bands = ui.NoBands
	look.Marks = ui.MarksOfEvent(m)
	look.Page = map[string]string{"data-logs": "yes"}
	look.Header.CurrentLink, look.Header.Title = action.OpenLogs, "Report"
	look.Panels = ui.PanelsLook{
		Tabs:         logsTabs,
		Moment:       func() say.Text { return cmp.Or(m.LogView.Clock(m.Session.ExplainedEvent), "Before the logs") },
		Untranslated: true,
		RawTitle:     "The line in the log",
		NodeDetails:  drawMemberDetails,
	}
	look.Timeline = ui.TimelineLook{
		Clock: func() string { return m.LogView.TimeOfDay(m.Session.Frame.Event) },
	}
	if m.Panels.Tab == panels.TabReport && !m.Appearance.Presenting {
		look.Screen = drawReport
		look.Page["data-report"] = ui.Either(m.LogView.HasPicture(), "picture", "text")
	}
	return look
}
