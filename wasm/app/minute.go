package app

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/player"
	"glassraft/wasm/app/stage"
	"glassraft/web"
)

// The first minute is a lesson that continues by itself: the reader gets time for each sentence, and
// then the page plays what it describes. Only the nodes are visible. At the end, the rest of the page
// appears around the same run.

// Turn is who acts next in the first minute.
type Turn int

const (
	TurnOurs  Turn = iota // the page: the lesson continues by itself
	TurnCrash             // the visitor, by crashing the leader
	TurnBet               // the visitor, by answering the question
	TurnLeave             // the visitor, by choosing where to go at the end
)

// Minute reports whether the page shows the first minute.
func (m *Model) Minute() bool { return m.minute }

// Turn returns who acts next.
func (m *Model) Turn() Turn {
	l := m.Player.Read()
	_, crashes := m.doomed()
	switch {
	case m.Film.On():
		return TurnOurs
	case l.Finished:
		return TurnLeave
	case l.Question != "" && !l.Answered:
		return TurnBet
	case crashes:
		return TurnCrash
	}
	return TurnOurs
}

// TextIsPast reports whether a film shows what happens after the lesson's text. In the first minute, the text describes
// the film, unless it asked the visitor to crash the leader.
func (m *Model) TextIsPast() bool {
	_, crashes := m.doomed()
	return m.Film.On() && (!m.minute || crashes)
}

// doomed returns the node that the next command crashes, or false if that command is not a crash.
func (m *Model) doomed() (node core.NodeID, crashes bool) {
	do, _ := m.Player.Upcoming().(script.Do)
	crash, crashes := do.Event.(core.Crash)
	return crash.Node, crashes
}

// The sizes of the stage in the first minute, for wide and for narrow windows. They are fixed so that
// the first picture is the same in every window: index.html already contains it (see tools/site), and
// nothing moves when the program starts.
var minuteWide, minuteNarrow = stage.Size{Width: 960, Height: 480}, stage.Size{Width: 420, Height: 440}

// openMinute starts the first minute.
func (m *Model) openMinute(string) error {
	p, err := player.New("", web.Intro)
	if err != nil {
		return err
	}
	tab := m.Tab
	if m.Player.HasLesson() {
		tab = TabNext // the tabs of a lesson close with it
	}
	m.Dialog = nil
	if err := m.adoptPlayer(p); err != nil {
		return err
	}
	m.minute, m.tabAfter = true, tab
	m.Stage.Fix(minuteWide)
	if m.narrow {
		m.Stage.Fix(minuteNarrow)
	}
	m.play(!m.Look.Still) // animate makes the first film, so that the first picture need not wait for it.
	return nil
}

// MinuteGoesOn reports whether the first minute continues by itself from here, unless it is paused.
func (m *Model) MinuteGoesOn() bool {
	return m.minute && (m.Film.On() || !m.Look.Still && m.Turn() == TurnOurs)
}

// minuteOn continues with the next sentence unless it is the visitor's turn. The cluster keeps running
// until the visitor crashes the leader. With less motion, the visitor continues by hand.
func (m *Model) minuteOn() error {
	if !m.minute || m.Look.Still {
		return nil
	}
	switch m.Turn() {
	case TurnOurs:
		return m.minuteNext()
	case TurnCrash:
		m.play(m.Player.At() == m.Player.Done()) // after going back, the crash has already happened
	}
	return nil
}

// minuteNext gives the visitor time to read the current sentence, and then plays what it describes.
func (m *Model) minuteNext() error {
	const wordMs, mostMs = 200, 2200
	words := 0
	for _, text := range m.Player.Read().Paragraphs {
		words += len(strings.Fields(text))
	}
	if err := m.lessonNext(""); err != nil {
		return err
	}
	m.Film.Read(min(float64(words)*wordMs, mostMs))
	return nil
}

// minutePick handles a click on a node: it crashes the leader, or predicts the next one.
func (m *Model) minutePick(node string) error {
	doomed, _ := m.doomed()
	switch turn := m.Turn(); {
	case turn == TurnCrash && "S"+node == doomed.String():
		return m.lessonNext("")
	case turn == TurnBet:
		choices := m.Player.Read().Choices
		if i := slices.IndexFunc(choices, func(c player.Choice) bool { return c.Text == "S"+node }); i >= 0 {
			return m.answer(i)
		}
	}
	return nil
}

// leaveMinute shows the rest of the page around the same run.
func (m *Model) leaveMinute(string) error {
	m.minute = false
	m.Stage.Fix(stage.Size{})
	m.settings = settings{} // saved even without a change, because the next visit is not the first
	if err := m.closeScript(""); err != nil {
		return err
	}
	m.Tab = m.tabAfter
	m.play(!m.Look.Still)
	return nil
}

// EndMinute replaces the first minute with the usual first cluster. Programs that drive the page expect
// to start there.
func (m *Model) EndMinute() error {
	if !m.minute {
		return nil
	}
	if err := m.reset(m.first.config, firstEvents(m.first.nodes)); err != nil {
		return err
	}
	m.Tab, m.atDoors = m.tabAfter, true
	m.play(!m.Look.Still)
	return nil
}
