package scene

import (
	"cmp"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
)

// logsTabs are the tabs while logs are open.
var logsTabs = []Tab{
	{ID: panels.TabReport, Label: "Report"},
	{ID: panels.TabInspector, Label: "Inspector"},
	{ID: panels.TabWhy, Label: "What changed"},
	{ID: panels.TabTimeline, Label: "Timeline"}, // Logs show few messages.
}

// logsLook returns what the logs of a real cluster show. The report fills the page, and the other tabs look closer at one moment.
func logsLook(m *app.Model) Look {
	look := UsualLook(m)
	look.Parts &^= PartStory | PartReference | PartRequests | PartTallButton
	look.Topics.Clients = false
	look.Page = map[string]string{"data-logs": "yes"}
	look.Header.Way = action.OpenLogs
	look.Panels = PanelsLook{
		Tabs:         logsTabs,
		Moment:       func() say.Text { return cmp.Or(m.LogView.Clock(m.Session.ExplainedEvent), "Before the logs") },
		Untranslated: true,
		RawTitle:     "The line in the log",
		NodeDetails:  drawMemberDetails,
	}
	look.Timeline = TimelineLook{
		LanesBelow: true,
		Clock:      func() string { return m.LogView.TimeOfDay(m.Session.Frame.Event) },
	}
	if m.Panels.Tab == panels.TabReport && !m.Appearance.Presenting {
		look.Screen = drawReport
		look.Page["data-report"] = either(m.LogView.HasPicture(), "picture", "text")
	}
	return look
}
