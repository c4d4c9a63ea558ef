package intro

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/lesson"
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
	"glassraft/web"
)

// Model starts and ends the introduction. Its state is in the session's Mode.
type Model struct {
	lessons    *lesson.Model
	session    *session.Model
	panels     *panels.Model
	stage      *stage.Model
	dialogs    *dialog.Model
	settings   *settings.Model
	appearance *appearance.Model
	window     *browser.Window
}

// New returns a Model that works with the given parts of the page.
func New(
	lessons *lesson.Model, session *session.Model, panels *panels.Model, stage *stage.Model, dialogs *dialog.Model,
	settings *settings.Model, appearance *appearance.Model, window *browser.Window,
) Model {
	return Model{
		lessons: lessons, session: session, panels: panels, stage: stage, dialogs: dialogs, settings: settings,
		appearance: appearance, window: window,
	}
}

// Turn says what the introduction is waiting for.
type Turn int

const (
	TurnAuto    Turn = iota // the lesson continues automatically
	TurnCrash               // the visitor must crash the leader
	TurnPredict             // the visitor must answer the question
	TurnLeave               // the introduction has ended, and the visitor chooses where to go
)

// The sizes of the stage, for wide and for narrow windows. They are fixed so that the first picture is the same in every
// window: index.html already contains it (see tools/site), and nothing moves when the program starts.
var wideStage, narrowStage = stage.Size{Width: 960, Height: 480}, stage.Size{Width: 420, Height: 440}

// IsOpen reports whether the page shows the introduction.
func (m *Model) IsOpen() bool { return m.session.InMode(session.ModeIntro) }

// Start starts the introduction.
func (m *Model) Start() error {
	p, err := player.New("", web.Intro)
	if err != nil {
		return err
	}
	tab := m.panels.Tab
	if m.lessons.HasLesson() {
		tab = panels.TabStory // the tabs of a lesson close with it
	}
	m.dialogs.Close()
	if err := m.lessons.Start(p); err != nil {
		return err
	}
	mode := m.lessons.Mode()
	mode.AfterStep = m.afterStep
	m.session.SetMode(&Mode{Mode: mode, intro: m, tabOnExit: tab})
	m.stage.SetFixedSize(wideStage)
	if m.window.Narrow {
		m.stage.SetFixedSize(narrowStage)
	}
	m.session.Autoplay() // The first playback is computed later, in Animate, so that it doesn't delay the first picture.
	return nil
}

// Leave ends the introduction and reveals the rest of the page. The run continues.
func (m *Model) Leave() {
	tab := m.TabOnExit()
	m.stage.SetFixedSize(stage.Size{})
	m.settings.MarkDirty() // Stored settings mark the visitor as returning, so the introduction won't start again.
	m.lessons.Close()
	m.panels.Open(tab)
	m.session.Autoplay()
}

// TabOnExit returns the tab to show after the introduction, which must be open.
func (m *Model) TabOnExit() string { return m.session.Mode().(*Mode).tabOnExit }

// Turn returns what the introduction is waiting for. Outside the introduction, it returns TurnAuto.
func (m *Model) Turn() Turn {
	if !m.IsOpen() || m.lessons.Playback().Active() {
		return TurnAuto
	}
	switch l := m.lessons.Player().Slide(); {
	case l.Finished:
		return TurnLeave
	case l.Question != "" && !l.Answered:
		return TurnPredict
	case m.nodeToCrash() != 0:
		return TurnCrash
	}
	return TurnAuto
}

// AdvancesAutomatically reports whether the introduction, while playing, advances without input from the visitor.
func (m *Model) AdvancesAutomatically() bool {
	return m.IsOpen() && (m.lessons.Playback().Active() || !m.appearance.ReducedMotion && m.Turn() == TurnAuto)
}

// NarratesPlayback reports whether the current text describes the events being played back. In other lessons, a text describes
// the state before the playback. The exception is the text that asks the visitor to crash the leader.
func (m *Model) NarratesPlayback() bool { return m.IsOpen() && m.nodeToCrash() == 0 }

// nodeToCrash returns the node that the next command crashes, or 0 if that command is not a crash.
func (m *Model) nodeToCrash() core.NodeID {
	do, _ := m.lessons.Player().Upcoming().(script.Do)
	crash, _ := do.Event.(core.Crash)
	return crash.Node
}

// afterStep continues with the next sentence unless it is the visitor's turn. The cluster keeps running until the visitor
// crashes the leader. With reduced motion, the visitor advances manually.
func (m *Model) afterStep() error {
	if m.appearance.ReducedMotion {
		return nil
	}
	switch p := m.lessons.Player(); m.Turn() {
	case TurnAuto:
		return m.next()
	case TurnCrash:
		m.session.SetPlaying(p.Cursor() == p.CommandsRun()) // after going back, the crash has already happened
	}
	return nil
}

// next gives the visitor time to read the current sentence, and then plays what it describes.
func (m *Model) next() error {
	const msPerWord, readingMaxMs = 200, 2200
	words := 0
	for _, text := range m.lessons.Player().Slide().Paragraphs {
		words += len(strings.Fields(text))
	}
	if err := m.lessons.Next(); err != nil {
		return err
	}
	m.lessons.Playback().AllowReading(min(float64(words)*msPerWord, readingMaxMs))
	return nil
}

// clickNode handles a click on a node: it crashes the leader, or predicts the next one.
func (m *Model) clickNode(node string) error {
	switch turn, name := m.Turn(), "S"+node; {
	case turn == TurnCrash && name == m.nodeToCrash().String():
		return m.lessons.Next()
	case turn == TurnPredict:
		choices := m.lessons.Player().Slide().Choices
		if i := slices.IndexFunc(choices, func(c player.Choice) bool { return c.Text == name }); i >= 0 {
			return m.lessons.Answer(i)
		}
	}
	return nil
}

// Actions returns the actions that start and leave the introduction.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.StartIntro, Label: "Take the tour", MenuTestID: "View", Help: "Play the first minute again: a leader, a value and a crash",
			Do: action.NoArg(m.Start),
		},
		{
			ID: action.LeaveIntro, Label: "Play with these nodes", Help: "Go on in free play, with this run",
			Enabled: m.IsOpen,
			Do:      action.Simple(m.Leave),
		},
	}
}
