package scene

import (
	"strconv"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
)

// phoneLogRowsMax is the number of log rows that a phone shows next to a lesson; the user scrolls to the rest.
const phoneLogRowsMax = 7

// setPageAttributes sets the attributes of the body that tell the style sheet the theme and which panels are shown.
func setPageAttributes(b *builder, m *app.Model) {
	b.setRoot(RootPage, "data-theme", m.Appearance.Theme, "data-contrast", when(m.Appearance.HighContrast, "high"),
		"data-motion", when(m.Appearance.ReducedMotion, "none"), "data-present", when(m.Appearance.Presenting, "yes"), "data-tab", m.Panels.Tab,
		"data-act", when(m.Appearance.BlackScreen, string(action.BlackScreen)), // A click anywhere brings the page back.
		"data-lesson", when(m.Lessons.HasLesson(), "yes"), "data-minute", introState(m), "data-writing", writingState(m),
		"data-tall", when(isPanelTall(m), "yes"), "data-wide", when(!partsToShow(m).logs && !m.Intro.IsOpen(), "yes"),
		"data-code", when(m.Source.IsOpen(), "yes"), "data-course", when(m.Navigation.ShowsCourse(), "yes"),
		"data-challenge", when(m.Challenges.IsOpen(), either(m.Challenges.IsQuiz(), "quiz", "yes")),
		"data-new", when(m.Navigation.OffersIntro(), "yes"), "data-logs", when(m.LogView.IsOpen(), "yes"), "data-report", reportState(m), "data-lanes", when(hasLanesBelow(m), "yes"),
		"data-rows", strconv.Itoa(min(len(m.Session.Frame.Nodes), phoneLogRowsMax)))
}

// isPanelTall reports whether the panel below the logs also takes their space: on the user's request, or to show a
// script's unexpected output.
func isPanelTall(m *app.Model) bool {
	return m.Appearance.TallPanel && !m.Source.IsOpen() && !m.Lessons.HasLesson() && !m.Appearance.Presenting ||
		m.Panels.Tab == panels.TabScript && !m.Editor.Open && m.Lessons.IsOpen() && m.Lessons.Player().ScrolledToDifference()
}

// setMainInert makes the page behind an open menu ignore input.
func setMainInert(b *builder, m *app.Model) {
	b.setRoot(RootMain, "inert", when(m.Dialogs.Menu != "", "inert"))
}

// writingState returns the value of data-writing: "lesson" during the preview of a lesson, "yes" while any other text is in
// the editor, and otherwise "".
func writingState(m *app.Model) string {
	if m.Preview.IsOpen() {
		return "lesson"
	}
	return when(m.Editor.Open && m.Panels.Tab == panels.TabScript, "yes")
}
