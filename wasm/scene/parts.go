package scene

import (
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
)

// looks has the function that says what each mode shows.
var looks = map[session.ModeName]func(*app.Model) Look{
	session.ModeFreePlay:  freePlayLook,
	session.ModeScript:    UsualLook,
	session.ModeLesson:    lessonLook,
	session.ModeIntro:     introLook,
	session.ModePreview:   previewLook,
	session.ModeChallenge: challengeLook,
	session.ModeCourse:    courseLook,
	session.ModeLogs:      logsLook,
}

// lookOf returns what the current mode shows.
func lookOf(m *app.Model) Look {
	name := m.Session.Mode().Name()
	look, ok := looks[name]
	if !ok {
		panic("invariant: the mode " + string(name) + " has no look")
	}
	return look(m)
}

func freePlayLook(m *app.Model) Look {
	look := UsualLook(m)
	look.Header.Way = action.GoToFreePlay
	return look
}

// parts lists the parts of the page, in the order of a scene.
var parts = [...]struct {
	name     string
	draw     DrawFunc
	needs    Parts // it is drawn only if the mode's look has these
	animated bool  // it is drawn in every picture; other parts only when the model's Revision has changed
}{
	{name: "page", draw: setPageAttributes},
	{name: "navigation", draw: drawNavigation},
	{name: "safety", draw: drawSafetyBadge, needs: PartSafety},
	{name: "toolbar", draw: drawToolbar, needs: PartFooter},
	{name: "clock", draw: drawClock, needs: PartFooter, animated: true},
	{name: "event counter", draw: drawEventCounter, needs: PartFooter},
	{name: "menus", draw: drawMenus, needs: PartMenus},
	{name: "inert", draw: setMainInert},
	{name: "banner", draw: drawBanner},
	{name: "mode's bar", draw: drawModeBar},
	{name: "notice", draw: drawNotice},
	{name: "searching", draw: drawSearchProgress},
	{name: "error", draw: drawErrorToast},
	{name: "headline", draw: drawHeadline, needs: PartHeadline},
	{name: "stage", draw: drawStage, needs: PartStage},
	{name: "nodes", draw: drawNodes, needs: PartStage, animated: true},
	{name: "messages", draw: drawMessages, needs: PartStage, animated: true},
	{name: "overlay", draw: drawStageOverlay, needs: PartStage},
	{name: "context", draw: drawContextBar, needs: PartContextBar},
	{name: "logs", draw: drawLogTable, needs: PartLogs},
	{name: "why", draw: drawWhyPanel, needs: PartPanels},
	{name: "tabs", draw: drawTabs, needs: PartPanels},
	{name: "story", draw: drawStory, needs: PartStory},
	{name: "next", draw: drawNextEvents, needs: PartPanels, animated: true},
	{name: "inspector", draw: drawInspector, needs: PartPanels, animated: true},
	{name: "reference", draw: drawReference, needs: PartReference, animated: true},
	{name: "mode's screen", draw: drawModeScreen},
	{name: "script", draw: drawScriptPanel, needs: PartPanels},
	{name: "strip", draw: drawStrip, needs: PartFooter, animated: true},
	{name: "timeline tools", draw: drawTimelineTools, needs: PartFooter},
	{name: "timeline", draw: drawTimeline, needs: PartLanes, animated: true},
	{name: PartDialog, draw: drawDialog},
}

// PartDialog is the name of the part that draws the open dialog.
const PartDialog = "dialog"

func drawModeBar(b *builder, m *app.Model) {
	if b.Look.Bar != nil {
		b.Look.Bar(b, m)
	}
}

func drawModeScreen(b *builder, m *app.Model) {
	if b.Look.Screen != nil {
		b.Look.Screen(b, m)
	}
}
