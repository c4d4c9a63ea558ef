package timeline_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/picture/timeline"
)

// tree is a run whose events are given directly. An event's ID is its index, and events[0] stands for the start.
type tree struct {
	events []event
	line   []history.EventID
}

type event struct {
	parent history.EventID
	at     core.Time
	do     core.Event
	mark   history.Mark
	silent bool
}

// branch adds events after a place, and makes them the current branch.
func (r *tree) branch(after history.EventID, events ...event) *tree {
	if r.events == nil {
		r.events = []event{{}}
	}
	r.line = r.line[:slices.Index(r.line, after)+1]
	for _, e := range events {
		e.parent, after = after, history.EventID(len(r.events))
		r.events, r.line = append(r.events, e), append(r.line, after)
	}
	return r
}

func (r *tree) Line() []history.EventID                   { return r.line }
func (r *tree) Len() int                                  { return len(r.events) - 1 }
func (r *tree) Event(id history.EventID) core.Event       { return r.events[id].do }
func (r *tree) Mark(id history.EventID) history.Mark      { return r.events[id].mark }
func (r *tree) Time(id history.EventID) core.Time         { return r.events[id].at }
func (r *tree) Silent(id history.EventID) bool            { return r.events[id].silent }
func (r *tree) Parent(id history.EventID) history.EventID { return r.events[id].parent }

func (r *tree) Children(id history.EventID) (children []history.EventID) {
	for i, e := range r.events[1:] {
		if e.parent == id {
			children = append(children, history.EventID(i+1))
		}
	}
	return children
}

func (r *tree) End(id history.EventID) history.EventID {
	if children := r.Children(id); children != nil {
		return r.End(children[0])
	}
	return id
}

// viewOf returns the timeline of a run with one branch and three nodes.
func viewOf(byEvent bool, events ...event) timeline.View {
	return timeline.View{ByEvent: byEvent}.ForRun(new(tree).branch(history.Start, events...), 3)
}

// window is the visible part of the axis.
type window struct {
	start, span float64
	pinned      bool
}

func TestScrollingAndZooming(t *testing.T) {
	t.Parallel()
	follow := func(at float64, playing bool) func(*timeline.View) {
		return func(v *timeline.View) { v.ScrollIntoView(at, playing) }
	}
	zoom := func(factor float64) func(*timeline.View) { return func(v *timeline.View) { v.Zoom(0.25, factor) } }
	free, pinned := window{200, 100, false}, window{200, 100, true}
	for name, row := range map[string]struct {
		from window
		do   func(*timeline.View)
		want window
	}{
		"the cursor at the left edge":  {pinned, follow(202, true), pinned},
		"beyond it":                    {pinned, follow(201, true), window{151, 100, false}},
		"near the start":               {pinned, follow(10, true), window{0, 100, false}},
		"the cursor at the right edge": {pinned, follow(297, true), pinned},
		"beyond that":                  {pinned, follow(298, false), window{212, 100, false}},
		"playing on the right":         {free, follow(290, true), window{204, 100, false}},
		"paused on the right":          {free, follow(290, false), free},
		"playing in the middle":        {free, follow(250, true), free},
		"zooming in":                   {free, zoom(5), window{220, 20, true}},
		"zooming in to the limit":      {free, zoom(99), window{223, 8, true}},
		"zooming out to the limit":     {free, zoom(0.01), window{87.5, 550, true}},
		"panning":                      {free, func(v *timeline.View) { v.Pan(-0.5) }, window{150, 100, true}},
		"panning past the start":       {free, func(v *timeline.View) { v.Pan(-3) }, window{0, 100, true}},
		"showing all":                  {free, (*timeline.View).ShowAll, window{0, 525, true}},
		"the other axis":               {pinned, (*timeline.View).ToggleAxis, window{0, 240_000, false}},
		"the limit of the time axis":   {free, func(v *timeline.View) { v.ToggleAxis(); v.Zoom(0, 1e6) }, window{0, 1000, true}},
	} {
		v := viewOf(true, make([]event, 500)...)
		v.Start, v.Span, v.Pinned = row.from.start, row.from.span, row.from.pinned
		row.do(&v)
		require.Equal(t, row.want, window{v.Start, v.VisibleSpan(), v.Pinned}, name)
	}
}

func TestEventsAreSpacedEvenlyIfMostHappenAtOnce(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		atOnce, later int
		want          bool
	}{{1, 0, false}, {2, 0, true}, {20, 1, false}, {21, 1, true}, {21, 20, true}, {21, 21, false}} {
		v := viewOf(false, append(make([]event, row.atOnce), slices.Repeat([]event{{at: 1}}, row.later)...)...)
		v.ChooseAxis()
		require.Equal(t, row.want, v.ByEvent, "%+v", row)
	}
}

func TestAllKeepsTheBeginningInView(t *testing.T) {
	t.Parallel()
	v := viewOf(true, make([]event, 500)...)
	v.ShowAll()
	for _, at := range []float64{500, 0, 480, 520, 5000} {
		v.ScrollIntoView(at, true)
		require.Zero(t, v.Start, at)
		require.Greater(t, v.VisibleSpan(), max(at, 500))
	}
	v.Zoom(0, 100)
	v.ScrollIntoView(500, false)
	require.Positive(t, v.Start, "after a zoom, the view scrolls again")
}
