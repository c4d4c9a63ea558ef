package panels_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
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

func (lessonMode) HasLesson() bool        { return true }
func (lessonMode) Traits() session.Traits { return session.Traits{AboutEntries: true} }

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
	type place struct {
		nodes                  int
		width                  float64
		lesson, phone, noTrays bool
	}
	for name, row := range map[string]struct {
		held panels.Column
		place
		want string // the size, the number and width of the columns, and the width of the values
	}{
		"short logs leave room":               {span(1, 1), place{nodes: 5, width: 630}, "large 5×94 104"},
		"one pixel less":                      {span(1, 1), place{nodes: 5, width: 629}, "large 5×82 104"},
		"a fold takes two columns":            {span(3, 5), place{nodes: 5, width: 630}, "large 4×94 104"},
		"the longest log with writes":         {span(1, 10), place{nodes: 5, width: 630}, "large 10×44 104"},
		"a longer one":                        {span(1, 11), place{nodes: 5, width: 630}, "small 12×38 104"},
		"one that scrolls":                    {span(1, 300), place{nodes: 5, width: 630}, "small 14×32 104"},
		"a huge window":                       {span(1, 300), place{nodes: 5, width: 3000}, "small 32×32 104"},
		"six nodes":                           {span(1, 1), place{nodes: 6, width: 630}, "small 9×52 104"},
		"nine nodes":                          {span(1, 1), place{nodes: 9, width: 630}, "small 9×52 104"},
		"ten nodes":                           {span(1, 1), place{nodes: 10, width: 630}, "strips 9×52 104"},
		"a phone":                             {span(1, 30), place{nodes: 3, width: 356, phone: true}, "small 9×26 72"},
		"entries grow without trays":          {span(1, 3), place{nodes: 5, width: 384, lesson: true, noTrays: true}, "large 3×100 0"},
		"a lesson keeps writes and values":    {span(1, 8), place{nodes: 3, width: 384, lesson: true}, "large 8×32 72"},
		"the whole log matters more":          {span(1, 12), place{nodes: 7, width: 384, lesson: true}, "small 12×26 0"},
		"Figure 7 on a phone":                 {span(1, 12), place{nodes: 7, width: 356, lesson: true, phone: true}, "small 12×26 0"},
		"a log that scrolls keeps its values": {span(1, 13), place{nodes: 3, width: 384, lesson: true}, "large 10×26 72"},
		"no room at all":                      {span(1, 1), place{nodes: 1, width: 10}, "small 3×26 72"},
	} {
		page := apptest.New(t)
		page.Session.Frame, page.Window.Narrow = logs(slices.Repeat([]panels.Column{row.held}, row.nodes)...), row.phone
		if row.lesson {
			page.Session.SetMode(&lessonMode{})
		}
		page.Panels.Resize("logs", stage.Size{Width: row.width})
		c := page.Panels.LogColumns(!row.noTrays)
		require.Equal(t, row.want, fmt.Sprintf("%s %d×%d %d", c.Size, c.Count, c.Width, c.StateWidth), name)
	}
}

func TestScrollingCountsColumnsAndStopsAtBothEnds(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Session.Frame = logs(span(6, 20))
	page.Panels.Resize("logs", stage.Size{Width: 544}) // Of the 16 columns, 10 are visible.
	for _, row := range []struct {
		by   int
		last core.Index
	}{{-2, 18}, {-1, 17}, {-9, 14}, {5, 19}, {1, 0}} {
		page.Panels.ScrollLogTable(row.by)
		require.Equal(t, row.last, page.Panels.LastIndex, "by %d", row.by)
	}
}
