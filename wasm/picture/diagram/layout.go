package diagram

import (
	"slices"

	"glassraft/core"
)

// These lengths are in pixels.
const (
	hopMin, hopMax, hopPerNode = 54, 130, 13 // the least distance between a message's two ends
	clientHop                  = 16
	markGap                    = 4
	foldWidth                  = 16
	beforeRecord               = -60 // the place of what is older than the record, out of sight
)

// idleMin is the shortest time that is folded if nothing is drawn in it.
const idleMin = 40 * core.Millisecond

// layout places a record along the time axis. Whatever is further right happened later.
type layout struct {
	from, event int
	xs          []float64 // by point.index
	now         float64
	nodes       core.NodeID
	points      []*point // those that are shown
	arrows      []*arrow // likewise
	folds       []fold
	walls       []wall
}

// fold stands for a time in which nothing is drawn.
type fold struct {
	x    float64
	time core.Time
}

// wall stands below a row while every link across it is cut.
type wall struct {
	row         core.NodeID
	left, right float64
}

func (l *layout) x(p *point) float64 { return l.xs[p.index] }

func (l *layout) hasEnded(a *arrow) bool { return a.end != nil && a.end.event <= l.event }

func (l *layout) endX(a *arrow) float64 {
	if l.hasEnded(a) {
		return l.x(a.end)
	}
	return l.now
}

// place lays out a record as it was after an event. If all is set, it hides no message.
func place(r *record, event int, all bool) *layout {
	l := &layout{from: r.from, event: event, xs: make([]float64, len(r.points))}
	for _, p := range r.points {
		if p.event <= event && (all || p.shownAt <= event) {
			l.points = append(l.points, p)
			l.nodes = max(l.nodes, p.row)
		}
	}
	for _, a := range r.arrows {
		if a.event <= event && (all || a.shownAt <= event) {
			l.arrows = append(l.arrows, a)
			l.nodes = max(l.nodes, a.to)
		}
	}
	l.placePoints()
	l.placeWalls()
	return l
}

// placePoints puts each point as far left as its order, its line and its arrow allow.
func (l *layout) placePoints() {
	hop := min(max(hopPerNode*float64(l.nodes), hopMin), hopMax)
	var free [core.NodesMax + 1]float64 // where each line's last mark ends
	var x, right float64
	for i, p := range l.points {
		if p.event == l.from {
			l.xs[p.index] = beforeRecord
			continue
		}
		before, half := l.points[max(i-1, 0)], p.width/2
		if idle := p.time - before.time; idle >= idleMin && p.arrives == nil && before.kind != origin {
			l.folds = append(l.folds, fold{right + markGap + foldWidth/2, idle})
			x = right + foldWidth + 2*markGap + half
		}
		if p.kind == network || p.kind == down { // A fault stands clear of what came before it.
			x = max(x, right+markGap+half)
		}
		if p.event != before.event {
			x++
		}
		switch a := p.arrives; {
		case a != nil && a.message == nil:
			x = max(x, l.x(a.start)+clientHop)
		case a != nil:
			x = max(x, l.x(a.start)+hop)
		case p.width > 0:
			x = max(x, free[p.row]+markGap+half)
			free[p.row] = x + half
		}
		l.xs[p.index], right = x, max(right, x+half)
	}
	l.now = right + 10
	for _, a := range l.arrows {
		if !l.hasEnded(a) {
			l.now = max(l.now, l.x(a.start)+hop)
		}
	}
}

func (l *layout) placeWalls() {
	standing := 0 // the first of the walls that still stand
	for _, p := range l.points {
		if p.kind != network {
			continue
		}
		for ; standing < len(l.walls); standing++ {
			l.walls[standing].right = l.x(p)
		}
		for _, row := range p.walls {
			l.walls = append(l.walls, wall{row, l.x(p), l.now})
		}
	}
	// A slow message can outlast a cut. Then only the axis names that cut.
	l.walls = slices.DeleteFunc(l.walls, func(w wall) bool {
		return slices.ContainsFunc(l.arrows, func(a *arrow) bool { return l.hasEnded(a) && !a.wasLost && l.meets(a, w) })
	})
}

// meets reports whether a message is on its way to the other side while a wall stands. No cut concerns the client.
func (l *layout) meets(a *arrow, w wall) bool {
	changesSide := a.message != nil && (a.start.row <= w.row) != (a.to <= w.row)
	return changesSide && l.x(a.start) < w.right && l.endX(a) > w.left
}
