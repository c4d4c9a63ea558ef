package diagram

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

// lineCursor tracks how far a line is filled during placePoints. Consecutive points with the same cause form a group,
// and groups are kept causeGap apart.
type lineCursor struct {
	last, lastSent *point  // the last point, and the last point that sent a message
	groupLeft      float64 // where the current group may begin
	x, right       float64 // the last point's centre, and the rightmost edge so far
	markRight      float64
}

func (p *point) sharesCauseWith(other *point) bool {
	return other != nil && p.cause != 0 && p.cause == other.cause
}

// placePoints puts each point as far left as possible, while keeping the points in order, the marks on a line apart,
// and the arrows at their minimum length.
func (l *layout) placePoints() {
	hop := min(max(hopPerNode*float64(l.nodes), hopMin), hopMax)
	var cursors [core.NodesMax + 1]lineCursor
	var x, right float64
	for i, p := range l.points {
		if p.event == l.from {
			l.xs[p.index] = beforeRecord - p.width/2
			continue
		}
		if source := l.sourceOf(i); source != nil {
			l.xs[p.index], cursors[p.row].lastSent = l.x(source), p
			continue
		}
		before, half, cursor := l.points[max(i-1, 0)], p.width/2, &cursors[p.row]
		if idle := p.time - before.time; idle >= idleMin && p.arrives == nil && before.kind != origin {
			l.folds = append(l.folds, fold{right + markGap + foldWidth/2, idle})
			x = right + foldWidth + 2*markGap + half
		}
		isFromOutside := p.kind == network || p.cause == 0 && p.arrives == nil
		// Put a fault or a repair to the right of everything before it, on all lines.
		if isFromOutside && (before.event != p.event || before.kind == network) {
			x = max(x, right+markGap+half)
		}
		if p.event != before.event {
			x++
		}
		if p.kind != origin && (p.arrives != nil || !p.sharesCauseWith(cursor.last)) {
			cursor.groupLeft = cursor.right + causeGap
		}
		moment := x
		x = max(x, cursor.groupLeft+half, cursor.x)
		switch a := p.arrives; {
		case a != nil && a.message == nil:
			x = max(x, l.x(a.start)+clientHop, cursor.groupLeft+l.widthOfCausedMark(i)/2)
		case a != nil:
			if a.message.Raft.GetType() == raftpb.MsgSnap { // Leave room for its long label.
				x = max(x, l.x(a.start)+hopMax)
			}
			x = l.avoidMarks(a, max(x, l.x(a.start)+hop, cursor.groupLeft+l.widthOfCausedMark(i)/2))
		case p.sends != nil:
			if cursor.lastSent != nil && cursor.lastSent.event != p.event {
				x = max(x, l.x(cursor.lastSent)+sendGap)
			}
			cursor.lastSent = p
		case p.width > 0:
			x = max(x, cursor.markRight+markGap+half)
			cursor.markRight = x + half
			l.lines[p.row] = append(l.lines[p.row], p)
		}
		isFurtherMark := p.width > 0 && p.sharesCauseWith(cursor.last) && cursor.last.width > 0
		cursor.last, cursor.x, cursor.right = p, x, max(cursor.right, x+half)
		l.xs[p.index], right = x, max(right, x+half)
		// Don't let this extra mark push the other lines' points to the right.
		if isFurtherMark && p.event == before.event && !p.showsTime {
			x = moment
		}
	}
	l.now = right + 10
	for _, a := range l.arrows {
		if !l.hasEnded(a) {
			l.now = max(l.now, l.x(a.start)+hop)
		}
	}
}

// sourceOf returns the earlier point that caused the message sent at l.points[i]. The arrow starts at that point, so
// that it doesn't seem to answer something that arrived in between. It returns nil if the arrow should start where it
// was sent, for example because the cause is more than mergeDelayMax ago.
func (l *layout) sourceOf(i int) *point {
	departure := l.points[i]
	if departure.sends == nil {
		return nil
	}
	for _, p := range slices.Backward(l.points[:i]) {
		switch {
		case p.event < departure.cause, departure.time-p.time > mergeDelayMax, p.kind == network:
			return nil
		case p.row != departure.row, p.sends != nil:
		case p.sharesCauseWith(departure) && departure.sends.isUnrelatedTo(p):
		case p.sharesCauseWith(departure):
			return p
		// The message may have waited for p, such as a disk write, so it must not start before p.
		case p.kind == band, p.kind == frozen, p.kind == stored && departure.sends.isReply:
			return nil
		}
	}
	return nil
}

// isUnrelatedTo reports whether a message is independent of a cell that has the same cause. A reply doesn't depend on a
// commit, and any other message depends on stored entries only if it carries them.
func (a *arrow) isUnrelatedTo(cell *point) bool {
	if a.isReply {
		return cell.kind == committed && cell.last != 0
	}
	isInCell := func(e *raftpb.Entry) bool { return idOf(e).Index == cell.last }
	return cell.kind == stored && !slices.ContainsFunc(a.message.Raft.GetEntries(), isInCell)
}

// avoidMarks returns the x for an arrow's end. It adds up to detourMax to x, if that makes the arrow miss the marks on
// the lines that it crosses.
func (l *layout) avoidMarks(a *arrow, x float64) float64 {
	direction := math.Copysign(1, l.y(a.to)-l.y(a.start.row))
	from := xy(l.x(a.start), l.y(a.start.row)+direction*l.heightAt(a.start)/2)
	var marks []*point
	for row := min(a.start.row, a.to) + 1; row < max(a.start.row, a.to); row++ {
		marks = append(marks, l.marksBetween(row, from.X, x+detourMax)...)
	}
	for end := x; end <= x+detourMax; end += 2 * markGap {
		s := stage.Segment{From: from, To: xy(end, l.y(a.to)-direction*markClearance/2)}
		if !slices.ContainsFunc(marks, func(m *point) bool { return s.Touches(l.box(m)) }) {
			return end
		}
	}
	return x
}

// widthOfCausedMark returns the width of the first mark that the arrival at l.points[i] causes on its line, or 0.
func (l *layout) widthOfCausedMark(i int) float64 {
	arrival := l.points[i]
	for _, p := range l.points[i+1:] {
		switch {
		case p.row != arrival.row, p.sends != nil:
		case !p.sharesCauseWith(arrival):
			return 0
		case p.width > 0:
			return p.width
		}
	}
	return 0
}
