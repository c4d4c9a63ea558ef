package session

import (
	"strconv"

	"glassraft/wasm/app/action"
)

// StepActions returns the actions that move through the run.
func (m *Model) StepActions() []action.Action {
	return []action.Action{
		{
			ID: action.First, Label: "First event", Key: "Home", Where: action.WhereToolbar, Help: "Go to the first event, or to the first text of a lesson",
			Enabled: func() bool { return m.Frame.Event > m.firstIndex() },
			Do:      func(string) error { return m.SeekIndex(m.firstIndex()) },
		},
		{
			ID: action.Back, Label: "Back", Key: "ArrowLeft", Where: action.WhereToolbar, Help: "Go back one step",
			Enabled: func() bool { return m.Frame.Event > 0 }, Repeatable: true,
			Do: func(string) error { m.Pause(); return m.Backward(StepSizes[m.Step], 1) },
		},
		{
			ID: action.Play, Label: "Play", Key: " ", Where: action.WhereToolbar, Help: "Play or pause",
			Do: action.Simple(func() { m.SetPlaying(!m.Playing) }),
		},
		{
			ID: action.Next, Label: "Next", Key: "ArrowRight", Where: action.WhereToolbar, Help: "Go forward one step",
			Enabled: m.hasNext, Repeatable: true,
			Do: func(string) error { m.Pause(); return m.Forward(StepSizes[m.Step], 1) },
		},
		{
			ID: action.Last, Label: "Last event", Key: "End", Where: action.WhereToolbar, Help: "Go to the last event of this branch",
			Enabled: func() bool { return m.Frame.Event < m.Total() },
			Do:      func(string) error { return m.SeekIndex(m.Total()) },
		},
		{
			ID: action.PreviousMilestone, Label: "Previous milestone", Key: "Shift+ArrowLeft",
			Help:    "Go back to the previous change of a role, term, commit index, snapshot or configuration",
			Enabled: func() bool { return m.Frame.Event > 0 }, Repeatable: true,
			Do: func(string) error { m.Pause(); return m.Backward(StepMilestone, 1) },
		},
		{
			ID: action.NextMilestone, Label: "Next milestone", Key: "Shift+ArrowRight",
			Help:    "Go to the next change of a role, term, commit index, snapshot or configuration",
			Enabled: m.hasNext, Repeatable: true,
			Do: func(string) error { m.Pause(); return m.Forward(StepMilestone, 1) },
		},
		{
			ID: action.PreviousStop, Help: "Go back to the previous stop of the story",
			Enabled: func() bool { return m.appearance.Presenting && m.Frame.Event > 0 },
			Do:      action.NoArg(m.previousStop),
		},
		{
			ID: action.NextStop, Help: "Play on to the next stop of the story",
			Enabled: func() bool { return m.appearance.Presenting && m.hasNext() },
			Do:      action.NoArg(m.nextStop),
		},
	}
}

// PaceActions returns the actions that set the pace, or let the run continue by itself.
func (m *Model) PaceActions() []action.Action {
	return []action.Action{
		{
			ID: action.Slower, Label: "Slower", Key: "-", Help: "Slower",
			Enabled: func() bool { return m.Speed > 0 },
			Do:      action.Simple(func() { m.Speed-- }),
		},
		{
			ID: action.Faster, Label: "Faster", Key: "+", Help: "Faster",
			Enabled: func() bool { return m.Speed < len(Speeds)-1 },
			Do:      action.Simple(func() { m.Speed++ }),
		},
		{
			ID: action.SetSpeed, Label: "Speed …", Help: "Set how fast the run plays",
			Fields: []action.Field{{
				Name: "speed", Label: "Speed", Kind: action.SelectField,
				Options: SpeedOptions, Default: func() string { return strconv.Itoa(m.Speed) },
			}},
			Do: action.IntArg(func(i int) error {
				if i < 0 || i >= len(Speeds) {
					return action.ErrGone
				}
				m.Speed = i
				return nil
			}),
		},
		{
			ID: action.SetStepSize, Label: "Step …", Help: "Choose the step size for Next and Back",
			Fields: []action.Field{{
				Name: "step", Label: "Step", Kind: action.SelectField,
				Options: StepOptions, Default: func() string { return StepSizes[m.Step].ID },
			}},
			Do: m.SetStepSize,
		},
		{
			ID: action.CycleStepSize, Label: "Change the step size", Key: "w", Help: "Step size for Next and Back",
			Do: action.Simple(func() { m.Step = (m.Step + 1) % len(StepSizes) }),
		},
		{
			ID: action.RunUntil, Label: "Run until …", Key: "u", Help: "Run until a condition holds",
			Alternative: action.Find,
			Fields: []action.Field{
				action.ConditionField("leader != none"),
				{Name: "within", Label: "Give up after", Required: true, Default: action.Fixed("10s"), Hint: "Virtual time, such as 500ms or 10s"},
			},
			Commands: action.Command("run"),
		},
		{
			ID: action.RunFor, Label: "Run for …", Help: "Let the run play for some virtual time",
			Fields: []action.Field{{
				Name:     "time",
				TestID:   "span",
				Label:    "Virtual time",
				Required: true,
				Default:  action.Fixed("100ms"),
				Hint:     "Such as 20ms or 1.5s",
			}},
			Commands: action.Command("run"),
		},
	}
}

// ChoiceActions returns the actions on the list of events that could happen next.
func (m *Model) ChoiceActions() []action.Action {
	return []action.Action{
		{
			ID: action.ChoiceUp, Label: "Up the list", Key: "ArrowUp", Help: "Move up the list of what can happen next",
			Do: action.Simple(func() { m.moveCursor(-1) }),
		},
		{
			ID: action.ChoiceDown, Label: "Down the list", Key: "ArrowDown", Help: "Move down the list of what can happen next",
			Do: action.Simple(func() { m.moveCursor(1) }),
		},
		{
			ID: action.ChooseEvent, Label: "Do this event", Key: "Enter", Help: "Do the chosen event now",
			Enabled: func() bool { return len(m.Choices()) > 0 },
			Do:      m.choose,
		},
	}
}
