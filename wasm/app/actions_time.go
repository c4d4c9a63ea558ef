package app

import "strconv"

// Moving through a run.
var timeActions = []Action{
	{
		ID: "start", Label: "First event", Key: "Home", Where: WhereToolbar, Help: "Go to the first event, or to the first text of a lesson",
		Enabled: func(m *Model) bool { start, _ := m.startIndex(); return m.Frame.Event > start },
		do:      (*Model).toStart,
	},
	{
		ID: "back", Label: "Back", Key: "ArrowLeft", Where: WhereToolbar, Help: "Go back one step",
		Enabled: func(m *Model) bool { return m.Frame.Event > 0 }, Repeats: true,
		do: func(m *Model, _ string) error { m.play(false); return m.backward(StepSizes[m.Step]) },
	},
	{
		ID: "play", Label: "Play", Key: " ", Where: WhereToolbar, Help: "Play or pause",
		do: (*Model).playOrPause,
	},
	{
		ID: "next", Label: "Next", Key: "ArrowRight", Where: WhereToolbar, Help: "Go forward one step",
		Enabled: (*Model).hasNext, Repeats: true,
		do: func(m *Model, _ string) error { m.play(false); return m.forward(StepSizes[m.Step]) },
	},
	{
		ID: "end", Label: "Last event", Key: "End", Where: WhereToolbar, Help: "Go to the last event of this branch",
		Enabled: func(m *Model) bool { return m.Frame.Event < m.Total() },
		do:      func(m *Model, _ string) error { return m.seekIndex(m.Total()) },
	},
	{
		ID: "last-happening", Label: "Previous milestone", Key: "Shift+ArrowLeft",
		Help:    "Go back to the previous change of a role, term, commit index, snapshot or configuration",
		Enabled: func(m *Model) bool { return m.Frame.Event > 0 }, Repeats: true,
		do: func(m *Model, _ string) error { m.play(false); return m.backward(stepHappening) },
	},
	{
		ID: "next-happening", Label: "Next milestone", Key: "Shift+ArrowRight",
		Help:    "Go to the next change of a role, term, commit index, snapshot or configuration",
		Enabled: (*Model).hasNext, Repeats: true,
		do: func(m *Model, _ string) error { m.play(false); return m.forward(stepHappening) },
	},
	{
		ID: "again", Label: "Repeat", Key: ".", Help: "Repeat your last step or action",
		Enabled: func(m *Model) bool { return m.again.ID != "" },
		do:      func(m *Model, _ string) error { return m.act(m.again) },
	},
	{
		ID: "slower", Label: "Slower", Key: "-", Help: "Slower",
		Enabled: func(m *Model) bool { return m.Speed > 0 },
		do:      func(m *Model, _ string) error { m.Speed--; return nil },
	},
	{
		ID: "faster", Label: "Faster", Key: "+", Help: "Faster",
		Enabled: func(m *Model) bool { return m.Speed < len(Speeds)-1 },
		do:      func(m *Model, _ string) error { m.Speed++; return nil },
	},
	{
		ID: "speed", Label: "Speed …", Menu: "Run", Help: "Set how fast the run plays",
		Fields: []Field{{
			Name: "speed", Label: "Speed", Kind: FieldSelect,
			Options: func(*Model) []Option { return SpeedOptions() }, Default: func(m *Model) string { return strconv.Itoa(m.Speed) },
		}},
		do: numbered(func(m *Model, i int) error {
			if i < 0 || i >= len(Speeds) {
				return errGone
			}
			m.Speed = i
			return nil
		}),
	},
	{
		ID: "step-size", Label: "Step …", Menu: "Run", Help: "Choose the step size for Next and Back",
		Fields: []Field{{
			Name: "step", Label: "Step", Kind: FieldSelect,
			Options: func(*Model) []Option { return StepOptions() }, Default: func(m *Model) string { return StepSizes[m.Step].ID },
		}},
		do: (*Model).setStep,
	},
	{
		ID: "step-cycle", Label: "Change the step size", Key: "w", Help: "Step size for Next and Back",
		do: func(m *Model, _ string) error { m.Step = (m.Step + 1) % len(StepSizes); return nil },
	},
	{
		ID: "run-until", Label: "Run until …", Key: "u", Menu: "Run", Help: "Run until a condition holds",
		Instead: "find",
		Fields: []Field{
			conditionField("leader != none"),
			{Name: "within", Label: "Give up after", Needed: true, Default: fixed("10s"), Hint: "Virtual time, such as 500ms or 10s"},
		},
		Commands: commandOf("run"),
	},
	{
		ID: "run-for", Label: "Run for …", Menu: "Run", Help: "Let the run play for some virtual time",
		Fields:   []Field{{Name: "time", Page: "span", Label: "Virtual time", Needed: true, Default: fixed("100ms"), Hint: "Such as 20ms or 1.5s"}},
		Commands: commandOf("run"),
	},
}

// The list of events that could happen next.
var choiceActions = []Action{
	{
		ID: "choice-up", Label: "Up the list", Key: "ArrowUp", Help: "Move up the list of what can happen next",
		do: func(m *Model, _ string) error { m.moveCursor(-1); return nil },
	},
	{
		ID: "choice-down", Label: "Down the list", Key: "ArrowDown", Help: "Move down the list of what can happen next",
		do: func(m *Model, _ string) error { m.moveCursor(1); return nil },
	},
	{
		ID: "choose", Label: "Do this event", Key: "Enter", Help: "Do the chosen event now",
		Enabled: func(m *Model) bool { return len(m.Choices()) > 0 },
		do:      (*Model).choose,
	},
}
