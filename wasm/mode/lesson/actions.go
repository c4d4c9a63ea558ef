package lesson

import (
	"slices"

	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/panels"
)

// Actions returns the actions that open and play lessons and scripts.
func (m *Model) Actions() []action.Action { return slices.Concat(m.lessonActions(), m.scriptActions()) }

func (m *Model) lessonActions() []action.Action {
	return []action.Action{
		{
			ID: action.OpenFirstLesson, Label: "Start lesson 1", Help: "Open the first lesson",
			Do: func(string) error { return m.Open("") },
		},
		{
			ID: action.ListScripts, Label: "Scripts", Help: "etcd/raft's own scripts, your own file, or a new one",
			Do: action.Simple(m.listScripts),
		},
		{
			ID: action.OpenLesson, Help: "Open this lesson",
			Do: m.Open,
		},
		{
			ID: action.OpenLessonLogs, Label: "Start from this lesson’s logs", Help: "Change the logs, see who can win, and play on from there",
			Enabled: func() bool { return m.logsLink() != "" },
			Do:      func(string) error { return m.OpenLink(m.logsLink()) },
		},
		{
			ID: action.OpenScript, Help: "Open this script",
			Do: m.fetchScript,
		},
		{
			ID: action.LessonContinue, Label: "Continue", Key: "l", Help: "Go to the next step, and play the events on the way; Space, Right and Page Down do the same",
			Enabled: m.hasMore,
			Do:      action.NoArg(m.pressContinue),
		},
		{ // for the JavaScript API: makes the reader's moves instead of waiting for them
			ID: action.LessonNext, Help: "Go to the next step, and make the moves on the way",
			Enabled: m.hasMore,
			Do:      action.NoArg(m.Next),
		},
		{ // for the JavaScript API, when the lesson is embedded in a slide deck
			ID: action.LessonAdvance, Help: "Go to the next step, or to the next option of a try",
			Enabled: m.hasMore,
			Do:      action.NoArg(m.pressAdvance),
		},
		{
			ID: action.SkipTry, Help: "Go on without the other options; the “.” key or a clicker's black-screen button does the same",
			Enabled: m.MaySkipTry,
			Do:      action.NoArg(m.skipTry),
		},
		{
			ID: action.LessonReplay, Label: "Replay the step", Help: "Watch the events of this step again",
			Enabled: func() bool { return m.HasLesson() && (m.Player().Step() > 1 || m.Player().IsBetweenSteps()) },
			Do:      action.NoArg(m.replay),
		},
		{
			ID: action.LessonChoose, Help: "Choose this answer, and see what happens",
			Enabled: m.HasLesson,
			Do:      action.IntArg(m.choose),
		},
		{
			ID: action.ToggleTools, Label: "Tools", Help: "Show or hide the playback controls and the panels",
			// The tools can't be hidden after the reader has left the script, because their own branch needs them.
			Enabled: func() bool { return m.HasLesson() && !m.Player().LeftScript() },
			On:      m.ShowsTools,
			Do:      action.Simple(m.toggleTools),
		},
		{
			ID: action.LessonBack, Label: "Back one step", Key: "Shift+L", Help: "Go back one step in the lesson; Left and Page Up do the same",
			Enabled: m.hasPrevious,
			Do:      action.NoArg(m.pressBack),
		},
		{ // for the JavaScript API: goes back a whole step, even in a presentation
			ID: action.LessonPrevious, Help: "Go back to the previous step",
			Enabled: m.hasPrevious,
			Do:      action.NoArg(m.back),
		},
		{
			ID: action.PlayConsequence, Help: "Let the cluster run on from your change; Page Down does the same",
			Enabled: m.awaitsConsequence,
			Do:      action.NoArg(m.playConsequence),
		},
		{
			ID: action.LessonGoTo, Help: "Go to this part of the lesson",
			Enabled: m.HasLesson,
			Do:      action.IntArg(m.goToStep),
		},
		{ // for the JavaScript API: records the answer without continuing
			ID: action.LessonAnswer, Help: "Choose this answer",
			Enabled: m.HasLesson,
			Do:      action.IntArg(m.Answer),
		},
		{
			ID: action.LessonExplore, Label: "Try it yourself", Help: "Try anything you like. The lesson will wait for you here",
			Enabled: func() bool { return m.HasLesson() && !m.window.Embedded }, // An embedded page has no tools.
			Do: action.Simple(func() {
				if m.window.Narrow { // A panel would cover the task.
					m.appearance.Tools = true
					return
				}
				m.panels.Open(panels.TabNext)
			}),
		},
		{
			ID: action.LessonHint, Label: "Hint for the task", Help: "Show a hint for the task at the end of the lesson, or hide it",
			Enabled: func() bool { return m.Player().HasHints() },
			Do:      action.Simple(func() { m.Player().NextHint() }),
		},
		{
			ID: action.RetakeQuiz, Label: "Take the quiz again", Help: "Start a new attempt. Its score replaces this one",
			Enabled: m.IsQuiz,
			Do:      action.NoArg(m.retakeQuiz),
		},
		{
			ID: action.CloseAnswer, Help: "Close the answer",
			Enabled: func() bool { return m.Mode().Asked != "" },
			Do:      action.Simple(func() { m.Mode().Asked, m.Mode().focusAt = "", m.Player().Cursor() }),
		},
		{
			ID: action.LeaveLesson, Label: "Leave the lesson", Help: "Close the lesson and keep the run. The course remembers your step",
			Enabled: m.HasLesson,
			Do:      action.Simple(m.Close),
		},
		{
			ID: action.OpenNextLesson, Label: "Next lesson", Help: "Open the next lesson",
			Enabled: func() bool { return m.Player().NextTitle != "" },
			Do:      action.NoArg(m.openNext),
		},
	}
}

func (m *Model) hasMore() bool { return m.HasLesson() && m.Player().Cursor() < m.Player().Len() }

func (m *Model) hasPrevious() bool {
	return m.Player().HasPreviousStep() || m.Player().PreviousLesson != "" || m.waitsAtStops() && m.Playback().Active()
}

// ShowsTools reports whether the tools are visible. They are if the reader has asked for them, has opened a panel, or
// has left the script.
func (m *Model) ShowsTools() bool {
	hasPanel := m.panels.Tab != panels.TabLesson && m.panels.Tab != panels.TabParts && !m.isPreview()
	return m.appearance.Tools || hasPanel || m.Player().LeftScript()
}

func (m *Model) toggleTools() {
	m.appearance.Tools = !m.ShowsTools()
	m.panels.Open(panels.TabLesson)
}

func (m *Model) scriptActions() []action.Action {
	return []action.Action{
		{
			ID: action.ScriptNext, Label: "One command", Key: "Shift+ArrowDown", Help: "Run the next command of the script",
			Enabled: func() bool { return m.IsOpen() && m.Player().Cursor() < m.Player().Len() }, Repeatable: true,
			Do: action.NoArg(m.nextCommand),
		},
		{
			ID:         action.ScriptBack,
			Label:      "Previous command",
			Key:        "Shift+ArrowUp",
			Help:       "Undo the last command of the script",
			Enabled:    func() bool { return m.IsOpen() && (m.Player().Cursor() > 0 || m.Player().AwayFromCursor()) },
			Repeatable: true,
			Do:         func(string) error { return m.GoToCommand(m.Player().PreviousCursor()) },
		},
		{
			ID: action.ScriptGoTo, Help: "Run to this line of the script, or go back to it",
			Enabled: m.IsOpen,
			Do:      action.IntArg(func(line int) error { return m.GoToCommand(m.Player().CursorAfterLine(line)) }),
		},
		{
			ID: action.ScriptRunToEnd, Label: "Run the script to its end", Help: "Run all remaining commands",
			Enabled: func() bool { return m.IsOpen() && m.Player().Cursor() < m.Player().Len() },
			Do:      func(string) error { return m.GoToCommand(m.Player().Len()) },
		},
		{
			ID: action.ScriptRestart, Label: "Back to the script's beginning", Help: "Go back to where you opened the script; your changes stay on their own branch",
			Enabled: m.IsOpen,
			Do:      action.NoArg(m.startOver),
		},
		{
			ID: action.ReturnToScript, Label: "Return to the script", Help: "Go back to where you left the script; your own branch stays",
			Enabled: func() bool { return m.Player().LeftScript() },
			Do:      action.NoArg(m.returnToScript),
		},
		{
			ID: action.ScrollScript, Help: "Scroll the script",
			Enabled: m.IsOpen,
			Do:      action.IntArg(func(line int) error { m.Player().ScrollTo(line); return nil }),
		},
		{
			ID: action.EditScript, Label: "Edit the script", Help: "Edit the script; it plays from the start when you load it",
			Enabled: func() bool { return m.IsOpen() && !m.editor.Open },
			Do:      func(string) error { return m.editor.Edit(m.Player().Text()) },
		},
		{
			ID: action.LoadDraft, Label: "Load the edited script", Help: "Play the edited script from the start",
			Enabled: func() bool { return m.editor.Open },
			Do:      action.NoArg(m.openDraft),
		},
		{
			ID: action.CloseScript, Label: "Close the script", Help: "Close the script; the run stays",
			Enabled: m.IsOpen,
			Do:      action.Simple(m.Close),
		},
	}
}
