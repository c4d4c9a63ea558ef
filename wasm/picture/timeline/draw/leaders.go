package draw

import (
	"cmp"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/story"
	"glassraft/wasm/ui"
)

const leadersKey = "strip.bars"

// The sizes of the leaders' bars, in CSS pixels.
const (
	barTop         = 3
	barPitchMax    = 19
	barPadding     = 7
	barLetterWidth = 7.1
	barLabelledMin = 12 // the least height of a bar with a label
	hollowWidthMin = 4  // a narrower hollow would look like a flaw
	barOwnWidthMin = 12 // narrower bars share one path, so that a long run needs few elements
)

// drawStripLeaders draws a bar for each period in which a node led. Leaders at the same time are in different rows.
// A bar is hollow where its leader has no majority.
func drawStripLeaders(b *ui.Builder, a stripAxis, s story.Story, end float64) {
	leaders, hollows := s.Leaders(), hollowsByLeader(a, s, end)
	rowOf := make([]int, len(leaders))
	var ends []int // for each row, the event at which its last bar ends
	for i := range leaders {
		l := &leaders[i]
		row := slices.IndexFunc(ends, func(end int) bool { return end != 0 && end <= l.FromEvent })
		if row < 0 {
			row, ends = len(ends), append(ends, 0)
		}
		rowOf[i], ends[row] = row, l.ToEvent
	}
	from, to := float64(barTop), a.lineY()-haloRadius-1
	if a.hasLane() {
		from, to = a.laneBottom+timeScaleHeight, a.lineY()-notchRadius-1
	}
	pitch := min(barPitchMax, (to-from)/float64(max(len(ends), 1)))
	height, top := pitch*0.88, (from+to-pitch*float64(len(ends)))/2
	var narrow ui.PathSet
	for i := range leaders {
		l := &leaders[i]
		r, y := a.extent(l, end), top+pitch*float64(rowOf[i])
		own := hollows[leaderID{l.Node, l.Term}]
		if r.width() >= barOwnWidthMin {
			bar{key: "strip.leader." + strconv.Itoa(l.FromEvent), top: y, height: height}.draw(b, l, r, own)
			continue
		}
		ui.WriteBox(narrow.ForClass("bar "+ui.TermClass(l.Term)), r.from, y, r.to, y+height)
		for _, hollow := range own {
			ui.WriteBox(narrow.ForClass("hollow "+ui.TermClass(l.Term)), hollow.from, y, hollow.to, y+height)
		}
	}
	b.Paths(leadersKey, "strip.leaders.", narrow)
}

// leaderID identifies a leader. The term alone doesn't if a rule is switched off.
type leaderID struct {
	node core.NodeID
	term core.Term
}

// hollow is a range in which a leader couldn't commit any write.
type hollow struct {
	interval
	text, brief say.Text
}

// hollowsByLeader returns the hollows of each leader, from left to right.
func hollowsByLeader(a stripAxis, s story.Story, end float64) map[leaderID][]hollow {
	hollows := map[leaderID][]hollow{}
	add := func(span story.Span, text, brief say.Text) {
		if id, r := (leaderID{span.Node, span.Term}), a.extent(&span, end); r.width() >= hollowWidthMin {
			hollows[id] = append(hollows[id], hollow{r, text, brief})
		}
	}
	for _, span := range s.WithoutMajority() {
		add(span, say.Fill("{node} has no majority", span.Node), say.Text("no majority"))
	}
	for _, span := range s.WhileRemoved() {
		add(span, say.Fill("{node} was removed, and refuses writes", span.Node), say.Fill("{node} was removed", span.Node))
	}
	for _, own := range hollows {
		slices.SortFunc(own, func(h, k hollow) int { return cmp.Compare(h.from, k.from) })
	}
	return hollows
}

// bar is the place of a leader's bar that is wide enough for elements of its own.
type bar struct {
	key         string
	top, height float64
}

// draw draws the bar over the range r. Its label is in the widest part that isn't hollow.
func (p bar) draw(b *ui.Builder, leader *story.Span, r interval, hollows []hollow) {
	node, title := leader.Node.String(), say.Fill("{node} leads term {term}", leader.Node, leader.Term)
	b.Add(leadersKey, p.key, "svg:g", "class", ui.TermClass(leader.Term), "data-testid", "strip.leader")
	b.Text(p.key, p.key+".title", "svg:title", title)
	p.addBox(b, p.key+".bar", r, "bar")
	solid := []interval{r}
	for i, hollow := range hollows {
		key := p.key + ".hollow." + strconv.Itoa(i)
		p.addBox(b, key, hollow.interval, "hollow")
		b.Text(key, key+".title", "svg:title", hollow.text)
		p.addLabel(b, key+".label", hollow.interval, hollow.text, hollow.brief)
		solid[i].to = hollow.from
		solid = append(solid, interval{hollow.to, r.to})
	}
	widest := slices.MaxFunc(solid, func(r, s interval) int { return cmp.Compare(r.width(), s.width()) })
	p.addLabel(b, p.key+".label", widest, title, ui.Dotted(node, ui.TermText(leader.Term)), node)
}

func (p bar) addBox(b *ui.Builder, key string, r interval, class string) {
	b.Add(p.key, key, "svg:rect",
		"class", class,
		"x", ui.Coord(r.from),
		"y", ui.Coord(p.top),
		"width", ui.Coord(r.width()),
		"height", ui.Coord(p.height),
		"rx", "4")
}

// addLabel adds the first of the labels that fits into the range r, if any does.
func (p bar) addLabel(b *ui.Builder, key string, r interval, labels ...say.Text) {
	fits := func(label say.Text) bool {
		return barLetterWidth*float64(ui.ShownLength(label))+2*barPadding <= r.width()
	}
	if n := slices.IndexFunc(labels, fits); n >= 0 && p.height >= barLabelledMin {
		b.Text(p.key, key, "svg:text", labels[n], "class", "leads", "x", ui.Coord(r.from+barPadding), "y", ui.Coord(p.top+p.height/2+4))
	}
}
