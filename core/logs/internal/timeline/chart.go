package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
)

const (
	chartSlots        = 200                // the time axis has this many slots; similar items less than a slot apart are merged
	chartMarginMin    = 10 * record.Second // the minimum time shown before and after the problems, if the logs cover it
	chartTicksMax     = 8
	labelledWritesMax = 8 // a member's slow writes share one label if there are more than this
)

// chartItem is something that a chart shows. Several items can become one shape.
type chartItem struct {
	kind     recording.ShapeKind
	row      int
	from, to record.Time
	term     uint64
	name     string // what it is: "slow disk write"
	brief    string // a shorter name; may be empty
	length   string // how long it took, if that is known
}

// chartWriter collects the rows and items of a chart.
type chartWriter struct {
	*wording.Voice

	rows  []string
	rowOf map[fact.ID]int
	items []chartItem
}

// drawChart returns the chart for a cluster. Its times are relative to origin.
func drawChart(v *wording.Voice, origin record.Time) recording.Chart {
	w := &chartWriter{Voice: v, rowOf: map[fact.ID]int{}}
	for _, m := range v.Cluster.Members[:min(len(v.Cluster.Members), core.NodesMax)] {
		w.rowOf[m.ID], w.rows = len(w.rows), append(w.rows, m.Name)
	}
	w.rows = withoutDomain(w.rows)
	w.addLeaderships()
	w.addAbsences()
	w.addSlowWritesAndCauses()
	w.addFailures()
	w.addGaps()
	from, to := w.span()
	if to-from < record.Second || len(w.items) < 2 && len(v.Cluster.Leaderships) == 0 {
		return recording.Chart{}
	}
	c := recording.Chart{From: core.Time(from - origin), To: core.Time(to - origin), Rows: w.rows, Shapes: append(w.shapes(from, to), w.ticks(from, to)...)}
	for i := range c.Shapes {
		c.Shapes[i].From -= core.Time(origin)
		c.Shapes[i].To -= core.Time(origin)
	}
	return c
}

// add adds an item, unless its time is unknown.
func (w *chartWriter) add(item chartItem) {
	if item.from > 0 {
		item.to = max(item.from, item.to)
		w.items = append(w.items, item)
	}
}

// addToMember adds an item to the row of a member. It does nothing if the member has no row.
func (w *chartWriter) addToMember(id fact.ID, item chartItem) {
	if row, exists := w.rowOf[id]; exists {
		item.row = row
		w.add(item)
	}
}

// addLeaderships adds each leadership, up to the time when the leader stopped working.
func (w *chartWriter) addLeaderships() {
	lost := map[*analysis.Leadership]record.Time{}
	for _, g := range w.Cluster.Gaps {
		lost[g.Before] = g.From
	}
	for i, l := range w.Cluster.Leaderships {
		item := chartItem{kind: recording.Leadership, from: max(l.From, w.Cluster.Start), to: cmp.Or(lost[l], w.Cluster.End), term: l.Term, name: "leads"}
		if l.Ended != nil {
			item.to = min(item.to, l.Ended.At)
		}
		if i+1 < len(w.Cluster.Leaderships) {
			item.to = min(item.to, w.Cluster.Leaderships[i+1].From)
		}
		if l.Term > 0 {
			item.brief = fmt.Sprintf("term %d", l.Term)
			item.name = "leads " + item.brief
		}
		w.addToMember(l.Leader.ID, item)
	}
}

func (w *chartWriter) addAbsences() {
	for _, a := range w.Cluster.Absences {
		item := chartItem{kind: recording.Absence, from: a.From, to: a.To, name: "down"}
		switch {
		case a.TimedOut():
			item.name = "unreachable"
		case a.HasUnknownStart():
			item.name = "no lines"
		}
		w.addToMember(a.Member.ID, item)
	}
}

// addSlowWritesAndCauses adds the slow disk writes and the lines that match a known cause. A writer whose ID is unknown
// also gets a row.
func (w *chartWriter) addSlowWritesAndCauses() {
	rowOfStream := map[int]int{}
	add := func(f *fact.Fact, item chartItem) {
		if w.Cluster.ByID[f.Member] != nil {
			w.addToMember(f.Member, item)
			return
		}
		if _, known := rowOfStream[f.Stream]; !known {
			rowOfStream[f.Stream] = w.rowNamed(cmp.Or(w.WriterName(f), "This member"))
		}
		if item.row = rowOfStream[f.Stream]; item.row >= 0 {
			w.add(item)
		}
	}
	addSlowWrite := func(f *fact.Fact) {
		if at := w.Cluster.TimeOf(f); at > 0 {
			add(f, chartItem{kind: recording.SlowWrite, from: at - f.Took, to: at, name: "slow disk write"})
		}
	}
	isAdded := map[*fact.Fact]bool{}
	for _, f := range w.Cluster.Facts {
		if f.Kind == fact.SlowDisk {
			isAdded[f] = true
			addSlowWrite(f)
		}
	}
	for _, f := range w.Cluster.Signs {
		switch {
		case f.Kind != fact.SlowDisk && f.At > 0:
			add(f, chartItem{kind: recording.Sign, from: w.Cluster.TimeOf(f), name: f.Cause().Label})
		case f.Kind == fact.SlowDisk && !isAdded[f]:
			addSlowWrite(f)
		}
	}
}

// rowNamed returns the row with a name, and adds it if it is new. It returns -1 if there is no room for it.
func (w *chartWriter) rowNamed(name string) int {
	if !slices.Contains(w.rows, name) && len(w.rows) < core.NodesMax {
		w.rows = append(w.rows, name)
	}
	return slices.Index(w.rows, name)
}

func (w *chartWriter) addFailures() {
	before := len(w.items)
	for _, o := range w.Cluster.Outages {
		for _, f := range o.Failed {
			w.add(chartItem{kind: recording.Failure, row: len(w.rows), from: f.At, name: "failed request"})
		}
	}
	if len(w.items) > before {
		w.rows = append(w.rows, "Failed requests")
	}
}

// addGaps adds the periods without a leader. Call it after all rows have been added, because it uses len(w.rows) to
// mean the time axis.
func (w *chartWriter) addGaps() {
	for _, g := range w.Cluster.Gaps {
		if g.MissedBy != nil || g.Cause == analysis.CauseTransfer || g.Length() == 0 { // The report doesn't call these periods leaderless either.
			continue
		}
		item := chartItem{kind: recording.NoLeader, row: len(w.rows), from: g.From, to: g.To, name: "no " + wording.MissingNoun(g)}
		if g.After != nil {
			item.length = w.GapLength(g)
		}
		w.add(item)
	}
}

// span returns the period that the chart covers: all items other than leaderships, plus a margin. If there are only
// leaderships, it covers the whole of the logs.
func (w *chartWriter) span() (from, to record.Time) {
	if len(w.items) == 0 {
		return 0, 0
	}
	first, last := cmp.Or(w.Cluster.Start, w.items[0].from), w.Cluster.End
	for _, item := range w.items {
		first, last = min(first, item.from), max(last, item.to)
		if item.kind != recording.Leadership {
			from, to = min(cmp.Or(from, item.from), item.from), max(to, item.to)
		}
	}
	if from == 0 {
		return first, last
	}
	margin := max((to-from)/4, chartMarginMin)
	return max(from-margin, first), min(to+margin, last)
}

// shapes turns the items between two times into shapes.
func (w *chartWriter) shapes(from, to record.Time) (all []recording.Shape) {
	items := slices.DeleteFunc(w.items, func(item chartItem) bool { return item.to < from || item.from > to })
	slices.SortStableFunc(items, func(a, b chartItem) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.row, b.row), cmp.Compare(a.from, b.from))
	})
	for len(items) > 0 {
		n := 1
		for n < len(items) && items[n].kind == items[0].kind && items[n].row == items[0].row {
			n++
		}
		all, items = append(all, w.rowShapes(items[:n], (to-from)/chartSlots)...), items[n:]
	}
	for i := range all {
		all[i].From, all[i].To = max(all[i].From, core.Time(from)), min(all[i].To, core.Time(to))
	}
	return all
}

// rowShapes converts items to shapes. The items must have the same kind and row, and be sorted by time. An item is
// merged into an earlier one if it lies inside it, or if both of its ends are less than a slot later. Repeated labels
// are shortened or dropped.
func (w *chartWriter) rowShapes(items []chartItem, slot record.Time) (shapes []recording.Shape) {
	kind := items[0].kind
	labelled := map[string]bool{}
	isCrowded := kind == recording.SlowWrite && len(items) > labelledWritesMax
	summary := w.shape(items).Labels
	for len(items) > 0 {
		first, n := items[0], 1
		for n < len(items) && items[n].to < first.to+slot && (items[n].from < first.from+slot || items[n].to <= first.to) {
			n++
		}
		s := w.shape(items[:n])
		switch {
		case isCrowded, kind == recording.Failure, kind == recording.Sign && labelled[first.name]:
			s.Labels = nil
		case kind == recording.SlowWrite && labelled[first.name]:
			s.Labels = s.Labels[1:]
		}
		labelled[first.name] = true
		shapes, items = append(shapes, s), items[n:]
	}
	switch {
	case isCrowded:
		shapes[len(shapes)/2].Labels = summary
	case kind == recording.NoLeader: // Label only the longest gap, to save room on the axis.
		slices.SortStableFunc(shapes, func(a, b recording.Shape) int { return cmp.Compare(b.To-b.From, a.To-a.From) })
		for i := 1; i < len(shapes); i++ {
			shapes[i].Labels = nil
		}
	}
	return shapes
}

// shape merges items into one shape.
func (w *chartWriter) shape(items []chartItem) recording.Shape {
	first := items[0]
	s := recording.Shape{Kind: first.kind, Row: first.row, From: core.Time(first.from), Term: core.Term(first.term)}
	longest := record.Time(0)
	for _, item := range items {
		s.To, longest = max(s.To, core.Time(item.to)), max(longest, item.to-item.from)
	}
	label, brief := first.name, cmp.Or(first.brief, first.name)
	switch several := len(items) > 1; {
	case first.kind == recording.SlowWrite && several:
		brief = "up to " + wording.FormatDuration(longest)
		label = fmt.Sprintf("%d slow disk writes, %s", len(items), brief)
	case first.kind == recording.SlowWrite:
		brief = wording.FormatDuration(longest)
		label += ", " + brief
	case first.kind == recording.Leadership && several:
		s.Term, label, brief = 0, fmt.Sprintf("leads %d terms", len(items)), "leads"
	case several && first.kind != recording.Sign:
		label += ", " + wording.FormatOccurrences(len(items))
	case first.length != "":
		label += ", " + first.length
	}
	s.Title, s.Labels = w.FormatTime(first.from, true)+" "+label, []string{label, brief}
	return s
}

// tickSteps are the possible intervals between two ticks.
var tickSteps = [...]record.Time{
	record.Second, 2 * record.Second, 5 * record.Second, 10 * record.Second, 30 * record.Second,
	record.Minute, 2 * record.Minute, 5 * record.Minute, 10 * record.Minute, 30 * record.Minute,
	record.Hour, 3 * record.Hour, 6 * record.Hour, 12 * record.Hour, record.Day,
}

// ticks returns the ticks of the time axis.
func (w *chartWriter) ticks(from, to record.Time) (all []recording.Shape) {
	step := ((to-from)/chartTicksMax/record.Day + 1) * record.Day
	if i, _ := slices.BinarySearch(tickSteps[:], (to-from)/chartTicksMax); i < len(tickSteps) {
		step = tickSteps[i]
	}
	layout := "15:04"
	switch {
	case step >= record.Day:
		layout = "2 Jan"
	case step < record.Minute:
		layout = "15:04:05"
	case (from+w.Cluster.Zone)/record.Day != (to+w.Cluster.Zone)/record.Day:
		layout = "2 Jan 15:04"
	}
	for at := (from+w.Cluster.Zone+step-1)/step*step - w.Cluster.Zone; at <= to; at += step {
		label := (at + w.Cluster.Zone).Format(layout)
		all = append(all, recording.Shape{Kind: recording.Tick, Row: len(w.rows), From: core.Time(at), To: core.Time(at), Labels: []string{label}})
	}
	return all
}

// withoutDomain removes the domain from host names if they all have the same domain, because diagrams have little room
// for names.
func withoutDomain(names []string) []string {
	short, shared := make([]string, len(names)), ""
	for i, name := range names {
		host, domain, _ := strings.Cut(name, ".")
		if host == "" || !strings.ContainsFunc(domain, unicode.IsLetter) || i > 0 && domain != shared {
			return names
		}
		short[i], shared = host, domain
	}
	return short
}
