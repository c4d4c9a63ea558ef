package draw

import (
	"fmt"
	"math"
	"strconv"

	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// interval is a horizontal range on the timeline, in CSS pixels.
type interval struct{ from, to float64 }

func (r interval) overlapsAny(others []interval) bool {
	for _, o := range others {
		if r.from < o.to && o.from < r.to {
			return true
		}
	}
	return false
}

// The sizes of fork markers, in CSS pixels.
const (
	forkMarkerWidth = 22 // from the start of the marker to its name
	forkNameGap     = 8
	forkLetterWidth = 6.3
)

// forkMarker is the hook-shaped marker where another branch begins. A click on it goes to the end of that branch.
type forkMarker struct {
	timeline.Fork
	x          float64 // position in CSS pixels, relative to the first marker
	name       string  // the branch's label; empty if there is no room for it
	nameOnLeft bool
}

// drawForks draws the markers of all branches that begin in the visible range, below the lanes. While the timeline
// scrolls, they move without a redraw.
func drawForks(b *ui.Builder, a axis, pieces []timeline.Piece, occupied []interval) {
	var list []timeline.Fork
	for _, p := range pieces {
		list = append(list, p.Forks...)
	}
	if len(list) == 0 {
		return
	}
	origin := a.x(list[0].At)
	markers := layOutForkMarkers(a, list, occupied)
	b.Stamp.Reset()
	for _, marker := range markers {
		b.Stamp.AddNumbers(uint64(marker.To), uint64(marker.Events), math.Float64bits(marker.x))
		b.Stamp.AddBools(marker.nameOnLeft)
		b.Stamp.AddText(marker.name)
	}
	transform := ui.MoveTo(stage.Pixel{X: origin, Y: a.size.Height - laneMarginBottom + 6})
	b.AddAnimatedGroup("forks", string(b.Stamp), []vdom.Attr{{Name: "transform", Value: transform}}, func() {
		b.Add(ui.RootTracks, "forks", "svg:g")
		for i := range markers {
			drawForkMarker(b, &markers[i])
		}
	})
}

// layOutForkMarkers positions the markers and their names. A name goes to the right of its marker if there is room,
// otherwise to the left. The list is in timeline order, and branches from the same event are side by side.
func layOutForkMarkers(a axis, list []timeline.Fork, occupied []interval) []forkMarker {
	// Positions are relative to the first marker, so that they stay the same while the timeline scrolls.
	offset := func(f timeline.Fork) float64 { return (f.At - list[0].At) * a.scale }
	origin := a.x(list[0].At)
	left, right := LaneMarginLeft-origin, a.size.Width-origin
	for i := range occupied {
		occupied[i] = interval{occupied[i].from - origin, occupied[i].to - origin}
	}
	markers := make([]forkMarker, len(list))
	free := left
	for i, f := range list {
		x, edge := offset(f), right
		sameEvent := i > 0 && list[i-1].At == f.At
		if sameEvent {
			x = max(x, free)
		}
		for _, next := range list[i+1:] {
			if next.At > f.At {
				edge = min(edge, offset(next)-forkNameGap)
				break
			}
			edge -= forkMarkerWidth
		}
		name := forkName(&f)
		width := forkLetterWidth*float64(ui.ShownLength(name)) + forkNameGap
		marker := forkMarker{Fork: f, x: x}
		onRight, onLeft := interval{x + forkMarkerWidth, x + forkMarkerWidth + width}, interval{x - width, x}
		switch {
		case onRight.to <= edge && !onRight.overlapsAny(occupied):
			marker.name = name
		case !sameEvent && onLeft.from >= max(free, left) && x < right && !onLeft.overlapsAny(occupied):
			marker.name, marker.nameOnLeft = name, true
		}
		free = x + forkMarkerWidth
		if marker.name != "" && !marker.nameOnLeft {
			free = onRight.to
		}
		markers[i] = marker
	}
	return markers
}

func drawForkMarker(b *ui.Builder, marker *forkMarker) {
	key := fmt.Sprintf("fork.%d", marker.To)
	tooltip := forkTooltip(&marker.Fork)
	transform := ui.MoveTo(stage.Pixel{X: marker.x})
	branch := strconv.Itoa(int(marker.To))
	drawTimelineButton(b, "forks", key, transform, "fork", "fork", tooltip, action.GoToBranch, branch)
	b.Text(key, key+".title", "svg:title", tooltip)
	left, width := -4.0, forkMarkerWidth+forkLetterWidth*float64(ui.ShownLength(marker.name))
	x, anchor := forkMarkerWidth-4.0, ""
	if marker.nameOnLeft {
		left, x, anchor = forkMarkerWidth-width-4, -4, "end"
	}
	b.Add(key, key+".hit", "svg:rect", "x", ui.Coord(left), "y", "-6", "width", ui.Coord(width), "height", "18", "class", "hit")
	b.Add(key, key+".line", "svg:path", "d", "M0 0C6 0 4 7 10 7H14")
	if marker.name != "" {
		b.Text(key, key+".name", "svg:text", marker.name, "x", ui.Coord(x), "y", "10", "text-anchor", anchor)
	}
}
