package app

import (
	"slices"
	"strconv"

	"glassraft/wasm/app/stage"
)

// themes are the values of Look.Theme in the order in which the action switches them.
var themes = []string{"", "light", "dark"}

// The look of the page.
var viewActions = []Action{
	{
		ID: "theme", Label: "Light or dark", Menu: "View", Help: "Follow the system, light or dark",
		do: func(m *Model, _ string) error {
			m.Look.Theme = themes[(slices.Index(themes, m.Look.Theme)+1)%len(themes)]
			return nil
		},
	},
	{
		ID: "contrast", Label: "High contrast", Menu: "View", Help: "Use stronger lines and text",
		On: func(m *Model) bool { return m.Look.High },
		do: func(m *Model, _ string) error { m.Look.High = !m.Look.High; return nil },
	},
	{
		ID: "tall", Label: "Larger panel", Help: "Hide the logs to enlarge the panel, or show them again",
		On: func(m *Model) bool { return m.Look.Tall },
		do: func(m *Model, _ string) error { m.Look.Tall = !m.Look.Tall; return nil },
	},
	{
		ID: "still", Label: "No motion", Menu: "View", Help: "Show each step at once, without animation",
		On: func(m *Model) bool { return m.Look.Still },
		do: func(m *Model, _ string) error { m.Look.Still = !m.Look.Still; return nil },
	},
	{
		ID: "present", Label: "Present", Key: "P", Key2: "Shift+P", Menu: "View", Help: "Show only the cluster and one sentence, in large type, for a projector",
		On: func(m *Model) bool { return m.Look.Present },
		do: func(m *Model, _ string) error { m.Look.Present = !m.Look.Present; return nil },
	},
	{
		ID: "blank", Label: "Black screen", Key: "b", Help: "Make the screen black while presenting; any key brings the page back",
		Enabled: func(m *Model) bool { return m.Look.Present },
		do:      func(m *Model, _ string) error { m.Look.Blank = true; return nil },
	},
	{
		ID: "notes", Label: "Speaker's notes …", Menu: "View", Help: "A second window for the presenter: the current text, your notes and the next step",
		Enabled: hasSite,
		do:      func(m *Model, _ string) error { m.send(OpenNotes{}); return nil },
	},
	{
		ID: "teaching", Label: "For teachers", Menu: "View", Help: "Goals and minutes for each lesson, questions to ask, and how to present and share",
		Enabled: hasSite,
		do:      func(m *Model, _ string) error { m.send(OpenReading{"teaching"}); return nil },
	},
	{
		ID: "licences", Label: "Licences", Menu: "View", Help: "The licences of Glassraft and of the software that it contains",
		do: func(m *Model, _ string) error { m.send(OpenLicences{}); return nil },
	},
	{
		ID: "offline", Label: "Without a network …", Menu: "View", Help: "Choose whether this browser keeps the page, so that it also opens without a network",
		Enabled: hasSite,
		do:      func(m *Model, _ string) error { m.send(OpenOffline{}); return nil },
	},
	{
		ID: "zoom-in", Label: "Zoom in", Key: "]", Menu: "View", Help: "Zoom in on the nodes",
		Enabled: func(m *Model) bool { return m.Stage.Zoom.Factor < stage.ZoomMax },
		do: func(m *Model, _ string) error {
			m.Stage.Zoom = m.Stage.Zoom.By(stage.Place{X: 0.5, Y: 0.5}, 1.4)
			return nil
		},
	},
	{
		ID: "zoom-out", Label: "Zoom out", Key: "[", Menu: "View", Help: "Zoom out",
		Enabled: func(m *Model) bool { return m.Stage.Zoom.Factor > 1 },
		do: func(m *Model, _ string) error {
			m.Stage.Zoom = m.Stage.Zoom.By(stage.Place{X: 0.5, Y: 0.5}, 1/1.4)
			return nil
		},
	},
	{
		ID: "fit", Label: "Fit the stage", Key: "0", Menu: "View", Help: "Show all nodes, each in its original place",
		do: func(m *Model, _ string) error { m.Stage.Fit(); return nil },
	},
	{
		ID: "palette", Label: "Find an action", Key: "Ctrl+k", Menu: "View", Help: "Find any action by name, or type a command of the script language",
		do: func(m *Model, _ string) error { m.open(DialogPalette); return nil },
	},
	{
		ID: "menu", Help: "Open a menu",
		do: func(m *Model, name string) error {
			if m.Menu == name {
				name = ""
			}
			m.Menu = name
			return nil
		},
	},
	{
		ID: "tab", Help: "Show this panel",
		do: func(m *Model, name string) error {
			if m.Tab == name && m.Player.HasLesson() {
				name = TabLesson // clicking the open tab again goes back to the lesson
			}
			m.Tab = name
			return nil
		},
	},
	{
		ID: "pick", Help: "Run this command",
		do: func(m *Model, text string) error {
			i, err := strconv.Atoi(text)
			if err != nil || m.Dialog == nil || m.Dialog.Kind != DialogPalette || i < 0 || i >= len(m.Offers()) {
				return errGone
			}
			d := *m.Dialog
			d.Cursor = i
			m.Dialog = &d
			return m.submit()
		},
	},
	{
		ID: "close", Help: "Close the dialog",
		do: func(m *Model, _ string) error { m.Dialog = nil; return nil },
	},
	{
		ID: "safety", Label: "What is checked", Help: "See Raft's promises, and whether they hold",
		do: func(m *Model, _ string) error { m.open(DialogSafety); return nil },
	},
	{
		ID: "help", Label: "?", Key: "?", Where: WhereBar, Help: "All keys, and what the picture means",
		do: func(m *Model, _ string) error { m.open(DialogHelp); return nil },
	},
}

// hasSite reports whether the page is part of a site. A single file has no other pages.
func hasSite(m *Model) bool { return !m.IsFile() }
