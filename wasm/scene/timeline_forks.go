package scene

import (
	"fmt"
	"math"
	"strconv"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/timeline"
	"glassraft/wasm/english"
)

// interval is a range of the timeline's width, in CSS pixels.
type interval struct{ from, to float64 }

func (r interval) overlapsAny(others []interval) bool {
	for _, o := range others {
		if r.from < o.to && o.from < r.to {
			return true
		}
	}
	return false
}

// These place the hooks of other branches, in CSS pixels.
const (
	forkMarkerWidth = 22 // from the hook to its name
	forkNameGap     = 8
	forkLetterWidth = 6.3
)

// forkMarker marks where another branch begins. A click on it goes to the end of that branch.
type forkMarker struct {
	timeline.Fork
	x          float64 // relative to the first hook
	name       string  // empty if there is no room for it
	nameOnLeft bool    // the name is to the left of the hook
}

// drawForks draws the hooks of all branches that begin in the visible part, below the lanes. While the timeline moves, they are moved
// but not redrawn.
func drawForks(b *builder, a axis, pieces []timeline.Piece, taken []interval) {
	var list []timeline.Fork
	for _, p := range pieces {
		list = append(list, p.Forks...)
	}
	if len(list) == 0 {
		return
	}
	origin := a.x(list[0].At)
	hooks := layOutForkMarkers(a, list, taken)
	b.stamp.reset()
	for _, h := range hooks {
		b.stamp.addNumbers(uint64(h.To), uint64(h.Events), math.Float64bits(h.x))
		b.stamp.addBools(h.nameOnLeft)
		b.stamp.addText(h.name)
	}
	addAnimatedGroup(b, "forks", [2]string{string(b.stamp)}, []Attr{{"transform", translate(point{origin, a.size.Height - laneMarginBottom + 6})}}, func() {
		b.add(RootTracks, "forks", "svg:g")
		for i := range hooks {
			drawForkMarker(b, &hooks[i])
		}
	})
}

// layOutForkMarkers places the names of branches: to the right of the hook if there is room, otherwise to the left. The list is in
// timeline order, and branches from the same event are side by side. A name begins with "other run", because what it describes
// did not happen in this one.
func layOutForkMarkers(a axis, list []timeline.Fork, taken []interval) []forkMarker {
	// Positions are relative to the first hook, so that they stay the same while the timeline moves.
	from := func(f timeline.Fork) float64 { return (f.At - list[0].At) * a.scale }
	origin := a.x(list[0].At)
	left, right := LaneMarginLeft-origin, a.size.Width-origin
	for i := range taken {
		taken[i] = interval{taken[i].from - origin, taken[i].to - origin}
	}
	hooks := make([]forkMarker, len(list))
	free := left
	for i, f := range list {
		x, edge := from(f), right
		again := i > 0 && list[i-1].At == f.At
		if again {
			x = max(x, free)
		}
		for _, next := range list[i+1:] {
			if next.At > f.At {
				edge = min(edge, from(next)-forkNameGap)
				break
			}
			edge -= forkMarkerWidth
		}
		name := "other run: " + branchName(f.Branch)
		wide := forkLetterWidth*float64(utf8.RuneCountInString(name)) + forkNameGap
		h := forkMarker{Fork: f, x: x}
		behind, before := interval{x + forkMarkerWidth, x + forkMarkerWidth + wide}, interval{x - wide, x}
		switch {
		case behind.to <= edge && !behind.overlapsAny(taken):
			h.name = name
		case !again && before.from >= max(free, left) && x < right && !before.overlapsAny(taken):
			h.name, h.nameOnLeft = name, true
		}
		free = x + forkMarkerWidth
		if h.name != "" && !h.nameOnLeft {
			free = behind.to
		}
		hooks[i] = h
	}
	return hooks
}

func drawForkMarker(b *builder, h *forkMarker) {
	key := fmt.Sprintf("fork.%d", h.To)
	about := fmt.Sprintf("other run: %s, from event %d, %d event%s long", branchName(h.Branch), h.Index, h.Events, when(h.Events != 1, "s"))
	drawTimelineButton(b, "forks", key, translate(point{h.x, 0}), "fork", "fork", about, action.GoToBranch, strconv.Itoa(int(h.To)))
	b.text(key, key+".title", "svg:title", about)
	left, wide := -4.0, forkMarkerWidth+forkLetterWidth*float64(utf8.RuneCountInString(h.name))
	x, anchor := forkMarkerWidth-4.0, ""
	if h.nameOnLeft {
		left, x, anchor = forkMarkerWidth-wide-4, -4, "end"
	}
	b.add(key, key+".hit", "svg:rect", "x", num(left), "y", "-6", "width", num(wide), "height", "18", "class", "hit")
	b.add(key, key+".line", "svg:path", "d", "M0 0C6 0 4 7 10 7H14")
	if h.name != "" {
		b.text(key, key+".name", "svg:text", h.name, "x", num(x), "y", "10", "text-anchor", anchor)
	}
}

// branchName describes in a few words what happens first on a branch.
func branchName(branch timeline.Branch) string {
	e, mark := branch.Event, &branch.Mark
	if e == nil {
		return "time passes"
	}
	if mark.Milestones.Has(history.RoleChanged) && mark.Role == core.Leader {
		return milestoneText("%v wins term %d", mark.Node.String(), mark.Term)
	}
	if request, is := e.(core.Propose); is {
		return english.Clip("propose "+view.RequestLabel(request.Request), branchNameLengthMax)
	}
	switch kind := e.Kind(); {
	case kind == core.KindAddNodes:
		return "add nodes"
	case mark.Lost:
		return mark.From().String() + " → " + mark.To.String() + " lost"
	case kind == core.KindDeliver:
		return mark.To.String() + " hears " + mark.From().String()
	case mark.Milestones.Has(history.TransferAborted):
		return mark.Node.String() + " stays the leader"
	case kind == core.KindTick && mark.Role == core.Leader:
		return mark.Node.String() + " sends heartbeats"
	case eventVerbs[kind] != "":
		return core.NodeOf(e).String() + eventVerbs[kind]
	}
	return english.Clip(e.String(), branchNameLengthMax)
}

// eventVerbs has the words for what a node does in an event, by the event's kind.
var eventVerbs = [...]string{
	core.KindTick: " campaigns", core.KindCampaign: " campaigns", core.KindReady: " writes and sends",
	core.KindAppendThread: " writes", core.KindApplyThread: " applies",
	core.KindCrash: " crashes", core.KindRestart: " restarts", core.KindForceNewCluster: "",
}

// branchNameLengthMax limits a request or a command in the label of a branch.
const branchNameLengthMax = 24
