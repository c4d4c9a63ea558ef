package app

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/history"
)

// timelinePage is how far a button moves the timeline, as a part of its width.
const timelinePage = 0.5

// The visible part of the timeline.
var timelineActions = []Action{
	{
		ID: "timeline-axis", Label: "Space events evenly", Where: WhereTimeline, Help: "Space events evenly instead of by time, for runs in which no time passes",
		On: func(m *Model) bool { return m.Timeline.ByEvent },
		do: func(m *Model, _ string) error {
			m.Timeline.Turn()
			if m.Incident.Open && !m.Timeline.ByEvent {
				m.Timeline.ShowAll() // real logs are much longer than the usual part of a run
			}
			m.Timeline.KeepInSight(m.CursorAxis(), m.Playing)
			return nil
		},
	},
	{
		ID: "timeline-few", Label: "Only what matters", Where: WhereTimeline, Help: "Show only elections, commits, crashes, snapshots and configuration changes",
		On: func(m *Model) bool { return m.Timeline.Few },
		do: func(m *Model, _ string) error { m.Timeline.Few = !m.Timeline.Few; return nil },
	},
	{
		ID: "timeline-node", Help: "Show only one node",
		do: func(m *Model, text string) error {
			id, err := parseNode(text)
			if m.Timeline.Node == id {
				id = 0
			}
			m.Timeline.Node = id
			return err
		},
	},
	{
		ID: "timeline-out", Label: "−", Where: WhereTimeline, Help: "Zoom out of the timeline",
		do: func(m *Model, _ string) error { m.Timeline.Zoom(0.5, 0.5); return nil },
	},
	{
		ID: "timeline-in", Label: "+", Where: WhereTimeline, Help: "Zoom in on the timeline",
		do: func(m *Model, _ string) error { m.Timeline.Zoom(0.5, 2); return nil },
	},
	{
		ID: "timeline-all", Label: "All", Where: WhereTimeline, Help: "Show the whole branch",
		do: func(m *Model, _ string) error { m.Timeline.ShowAll(); return nil },
	},
	{
		ID: "timeline-earlier", Label: "←", Where: WhereTimeline, Help: "Show earlier events",
		do: func(m *Model, _ string) error { m.Timeline.Pan(-timelinePage); return nil },
	},
	{
		ID: "timeline-later", Label: "→", Where: WhereTimeline, Help: "Show later events",
		do: func(m *Model, _ string) error { m.Timeline.Pan(timelinePage); return nil },
	},
	{
		ID: "go-to", Help: "Go to this event",
		do: numbered(func(m *Model, index int) error { m.Dialog = nil; return m.seekIndex(index) }),
	},
	{
		ID: "branch", Help: "Go to the end of this branch",
		do: func(m *Model, text string) error {
			id, err := strconv.Atoi(text)
			if err != nil || id <= 0 || id > m.history.Len() {
				return fmt.Errorf("branch %q: %w", text, errGone)
			}
			m.play(false)
			if slices.ContainsFunc(m.Banner.Buttons, func(b Button) bool { return b.Act.ID == "branch" }) {
				m.Banner = Banner{} // It is about the branch that the user leaves.
			}
			if err := m.seek(history.EventID(id)); err != nil {
				return err
			}
			return m.seekIndex(m.Total())
		},
	},
}
