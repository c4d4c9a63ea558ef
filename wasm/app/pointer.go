package app

import (
	"errors"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/stage"
)

// Actions with the pointer on the stage. Places are relative to the visible part of it.
type (
	// MoveNode moves a node to another place.
	MoveNode struct {
		Node core.NodeID
		To   stage.Place
	}
	// DrawLine draws a line across the stage. When it is done, it separates the nodes on
	// its two sides from each other.
	DrawLine struct {
		From, To stage.Place
		Done     bool
	}
	// ZoomAt zooms by a factor and keeps a place where it is.
	ZoomAt struct {
		At     stage.Place
		Factor float64
	}
	// PanStage moves the visible part of the stage.
	PanStage struct{ By stage.Place }
	// PanLogs scrolls the logs by some columns.
	PanLogs struct{ By int }
)

// pointer handles the messages about the pointer.
func (m *Model) pointer(msg Msg) error {
	switch msg := msg.(type) {
	case MoveNode:
		m.Stage.Move(msg.Node, msg.To)
	case DrawLine:
		m.Stage.Line = nil
		if !msg.Done {
			m.Stage.Line = &[2]stage.Place{m.Stage.Zoom.Whole(msg.From), m.Stage.Zoom.Whole(msg.To)}
			return nil
		}
		return m.cutAlong(msg.From, msg.To)
	case ZoomAt:
		m.Stage.Zoom = m.Stage.Zoom.By(msg.At, msg.Factor)
	case PanStage:
		m.Stage.Zoom = m.Stage.Zoom.Moved(msg.By)
	case PanLogs:
		m.panLogs(msg.By)
	}
	return nil
}

// cutAlong cuts the links between the nodes on the two sides of a line.
func (m *Model) cutAlong(from, to stage.Place) error {
	if !m.Stage.IsLine(from, to) {
		return nil
	}
	sides := m.Stage.Sides(from, to)
	if len(sides[0]) == 0 {
		return note(errors.New("this line cuts nothing: draw a straight one with nodes on both sides"))
	}
	commands, err := events(m.divide(sides)...)
	if err != nil {
		return err
	}
	return m.run(commands...)
}

// scrubAt goes to a point of the timeline, given as a part of its width. Between two
// events it shows the messages on their way.
func (m *Model) scrubAt(part float64) error {
	m.Timeline.Still = true
	at := m.Timeline.At(part)
	index := m.Timeline.IndexAt(at)
	if index == 0 && m.Total() > 0 {
		index = 1
	}
	if index != m.Frame.Event {
		if err := m.seekIndex(index); err != nil {
			return err
		}
	}
	m.play(false)
	if !m.Timeline.ByEvent && !m.Incident.Open && index < m.Total() {
		m.Clock = max(m.Frame.Now, min(core.Time(at), m.history.Time(m.line()[index])))
	}
	return nil
}

// panLogs scrolls the logs by some columns.
func (m *Model) panLogs(by int) {
	table := NewLogTable(m.Frame)
	at := table.Count
	if m.Pan.Last > 0 {
		at = table.Number(m.Pan.Last)
	}
	m.panTo(table, core.Index(max(int(at)+by, int(m.LogColumns().Count)))) // the first columns are visible then
}

// panTo scrolls the logs so that a column is the last visible one. At the end, they
// follow the newest entry.
func (m *Model) panTo(table LogTable, number core.Index) {
	m.Pan.Last = 0
	if number < table.Count {
		m.Pan.Last = table.Column(number).Last
	}
}

// LastIndex returns the highest index in any log.
func LastIndex(f *view.Frame) (last core.Index) {
	for i := range f.Nodes {
		last = max(last, f.Nodes[i].Log.Last().Index)
	}
	return last
}
