package timeline

import (
	"strconv"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/narration/stop"
)

// Model is the timeline of the session.
type Model struct {
	View
	LanesOpen bool  // the user has opened the lanes below the strip
	Pointed   Items // the stops under the pointer, in the story or on the strip

	setupEnd history.EventID // see OmitSettings

	session *session.Model
	dialogs *dialog.Model
}

// New returns a Model that works with the given parts of the page.
func New(session *session.Model, dialogs *dialog.Model) Model {
	return Model{session: session, dialogs: dialogs}
}

// panStep is how far a button moves the timeline, as a fraction of its width.
const panStep = 0.5

// Reset shows the session's run from its beginning.
func (m *Model) Reset() { m.View, m.setupEnd = m.ForRun(m.session.History(), 0), history.Start }

// ShowRecording shows the events of a real cluster's logs, evenly spaced. A short recording fills the width.
func (m *Model) ShowRecording(track Run, nodes, events int) {
	m.View = View{ByEvent: true, AxisChosen: true}.ForRun(track, nodes)
	m.Span = min(float64(events+1), m.VisibleSpan())
}

// Restore returns to an earlier view.
func (m *Model) Restore(v View) { m.View = v }

// Cursor returns the cursor's position on the axis.
func (m *Model) Cursor() float64 {
	if m.ByEvent {
		return float64(m.session.Frame.Event)
	}
	return float64(m.session.Clock)
}

// FollowCursor scrolls the timeline so that the cursor is visible.
func (m *Model) FollowCursor() { m.ScrollIntoView(m.Cursor(), m.session.Playing) }

// Scrub goes to a point of the lanes, given as a fraction of their width.
func (m *Model) Scrub(fraction float64) error {
	m.Pinned = true
	return m.goTo(m.At(fraction))
}

// goTo goes to a point of the axis. Between two events it shows the messages on their way.
func (m *Model) goTo(at float64) error {
	index := max(m.IndexAt(at), min(m.session.Total(), 1))
	if index != m.session.Frame.Event {
		if err := m.session.SeekIndex(index); err != nil {
			return err
		}
	}
	m.session.Pause()
	if !m.ByEvent {
		m.session.SetClock(core.Time(at))
	}
	return nil
}

// goToStoryItem goes to the stop that tells the item of an event, because the event alone may be only half of it.
func (m *Model) goToStoryItem(event int) error {
	if m.session.ByStops() {
		event = stop.OfStoryItem(m.session.History(), event)
	}
	return m.session.SeekIndex(event)
}

func (m *Model) toggleAxis() {
	m.ToggleAxis()
	if m.session.Traits().LongTimes && !m.ByEvent {
		m.ShowAll()
	}
	m.FollowCursor()
}

// goToBranch goes to the end of the branch that has the event with an ID.
func (m *Model) goToBranch(text string) error {
	id, err := strconv.Atoi(text)
	if err != nil || id <= 0 || id > m.session.History().Len() {
		return say.Error("branch {branch}: {failure}", action.Quote(text), action.ErrGone)
	}
	m.session.Pause()
	if err := m.session.Seek(history.EventID(id)); err != nil {
		return err
	}
	return m.session.SeekIndex(m.session.Total())
}

// Actions returns the timeline's actions.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.TimelineLanes, Label: "Messages", Help: "Show or hide the lanes, with a line for each message",
			On: func() bool { return m.LanesOpen },
			Do: action.Simple(func() { m.LanesOpen = !m.LanesOpen }),
		},
		{ID: action.StoryPrevious, Label: "Previous item of the story", Help: "Go to the previous item of the story", Do: action.NoArg(m.previousItem)},
		{ID: action.StoryNext, Label: "Next item of the story", Help: "Go to the next item of the story", Do: action.NoArg(m.nextItem)},
		{
			ID: action.TimelineAxis, Label: "Space events evenly", Where: action.WhereTimeline, Help: "Space events evenly instead of by time, for runs in which no time passes",
			On: func() bool { return m.ByEvent },
			Do: action.Simple(m.toggleAxis),
		},
		{
			ID: action.TimelineMilestones, Label: "Only what matters", Where: action.WhereTimeline, Help: "Show only elections, commits, crashes, snapshots and configuration changes",
			On: func() bool { return m.MilestonesOnly },
			Do: action.Simple(func() { m.MilestonesOnly = !m.MilestonesOnly }),
		},
		{
			ID: action.TimelineNode, Help: "Show only one node",
			Do: func(text string) error {
				id, err := action.ParseNode(text)
				if m.Node == id {
					id = 0
				}
				m.Node = id
				return err
			},
		},
		{
			ID: action.TimelineZoomOut, Label: "−", Where: action.WhereTimeline, Help: "Zoom out of the timeline",
			Do: action.Simple(func() { m.Zoom(0.5, 0.5) }),
		},
		{
			ID: action.TimelineZoomIn, Label: "+", Where: action.WhereTimeline, Help: "Zoom in on the timeline",
			Do: action.Simple(func() { m.Zoom(0.5, 2) }),
		},
		{
			ID: action.TimelineShowAll, Label: "All", Where: action.WhereTimeline, Help: "Show the whole branch",
			Do: action.Simple(m.ShowAll),
		},
		{
			ID: action.TimelineEarlier, Label: "←", Where: action.WhereTimeline, Help: "Show earlier events",
			Do: action.Simple(func() { m.Pan(-panStep) }),
		},
		{
			ID: action.TimelineLater, Label: "→", Where: action.WhereTimeline, Help: "Show later events",
			Do: action.Simple(func() { m.Pan(panStep) }),
		},
		{
			ID: action.GoToEvent, Help: "Go to this event",
			Do: action.IntArg(func(index int) error { m.dialogs.Close(); return m.session.SeekIndex(index) }),
		},
		{ID: action.GoToStoryItem, Help: "Show this moment", Do: action.IntArg(m.goToStoryItem)},
		{ID: action.GoToBranch, Help: "Go to the end of this branch", Do: m.goToBranch},
	}
}
