package panels_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/stage"
)

// logs returns a frame with one node for each range of indexes that a log holds.
func logs(held ...panels.Column) *view.Frame {
	f := &view.Frame{Nodes: make([]view.Node, len(held))}
	for i, c := range held {
		log := &f.Nodes[i].Log
		log.Compacted.Index = c.First - 1
		for index := c.First; index <= c.Last; index++ {
			log.Entries = append(log.Entries, view.Entry{ID: core.LogID{Index: index}})
		}
	}
	return f
}

func span(first, last core.Index) panels.Column { return panels.Column{First: first, Last: last} }

type lessonMode struct{ session.FreePlay }

func (lessonMode) HasLesson() bool { return true }

func TestIndexesThatNoLogHoldsShareAColumn(t *testing.T) {
	t.Parallel()
	table := panels.NewLogTable(logs(span(9, 9), span(4, 5), span(11, 11), span(15, 14)))
	want := []panels.Column{span(1, 3), span(4, 4), span(5, 5), span(6, 8), span(9, 9), span(10, 10), span(11, 11), span(12, 14)}
	require.EqualValues(t, len(want), table.Count)
	for i, c := range append(want, span(15, 15)) {
		require.Equal(t, c, table.Column(core.Index(i+1)))
		for index := c.First; index <= c.Last; index++ {
			require.EqualValues(t, i+1, table.Number(index), "index %d", index)
		}
	}
}

func TestTheWidestLayoutThatFitsIsChosen(t *testing.T) {
	t.Parallel()
	narrow := func(count core.Index, hide bool) panels.Columns {
		return panels.Columns{Count: count, Tight: true, Narrow: true, HideStateMachine: hide}
	}
	for name, row := range map[string]struct {
		held   panels.Column
		width  float64
		lesson bool
		want   panels.Columns
	}{
		"wide columns just fit":          {span(1, 5), 459, false, panels.Columns{Count: 5}},
		"one pixel less":                 {span(1, 5), 458, false, panels.Columns{Count: 6, Tight: true}},
		"a fold needs more room":         {span(7, 10), 465, false, panels.Columns{Count: 6, Tight: true}},
		"a lesson keeps the values":      {span(1, 9), 378, true, narrow(9, false)},
		"a lesson without room for them": {span(1, 9), 377, true, narrow(12, true)},
		"free play hides them":           {span(1, 9), 378, false, narrow(11, true)},
		"the widest phone":               {span(1, 30), 399, true, narrow(14, true)},
		"just not a phone":               {span(1, 30), 400, true, narrow(12, true)},
		"a phone has a wider margin":     {span(1, 30), 392, false, narrow(11, true)},
		"no room at all":                 {span(1, 1), 10, false, narrow(4, true)},
	} {
		page := apptest.New(t)
		page.Session.Frame = logs(row.held)
		if row.lesson {
			page.Session.SetMode(lessonMode{})
			page.Panels.Tab = panels.TabLesson
		}
		page.Panels.Resize("logs", stage.Size{Width: row.width})
		page.Panels.Resize("timeline", stage.Size{Width: 1})
		require.Equal(t, row.want, page.Panels.LogColumns(), name)
	}
}

func TestScrollingCountsColumnsAndStopsAtBothEnds(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Session.Frame = logs(span(6, 20)) // 16 columns, of which 10 are visible
	for _, row := range []struct {
		by   int
		last core.Index
	}{{-2, 18}, {-1, 17}, {-9, 14}, {5, 19}, {1, 0}} {
		page.Panels.ScrollLogTable(row.by)
		require.Equal(t, row.last, page.Panels.LastIndex, "by %d", row.by)
	}
}
