package record

import "cmp"

const (
	// strideMin is how far a clock must move before its direction counts. A log store sorts by its own clock, which can
	// be as coarse as a second, and lines with the same time on that clock come in any order.
	strideMin = 2 * Second
	// setBackMin is the smallest drop that may just be a clock that was put back, as at the end of daylight saving time.
	setBackMin = 10 * Minute
)

// clock identifies timestamps that can be compared. One writer's lines can mix the journal's times with etcd's.
type clock struct {
	writer                       string
	isCoarse, lacksYear, hasZone bool
}

// trend follows the clocks of a file in strides of more than strideMin, to find out which way the file runs.
type trend struct {
	forward, back int  // the numbers of strides
	endsEarlier   bool // the latest line is older than the start of its stride

	drops    int  // how many lines were older than all earlier lines
	lastDrop Time // by how much

	strideStart, oldest map[clock]Time
}

func (t *trend) add(c clock, at Time) {
	if t.oldest == nil {
		t.strideStart, t.oldest = map[clock]Time{}, map[clock]Time{}
	}
	start, isKnown := t.strideStart[c]
	if !isKnown {
		t.strideStart[c], t.oldest[c] = at, at
		return
	}
	if c.lacksYear && (at-start).Abs() > 300*Day { // The log spans New Year.
		at += Time(cmp.Compare(start, at)) * 366 * Day
	}
	if at < t.oldest[c] {
		t.drops, t.lastDrop, t.oldest[c] = t.drops+1, t.oldest[c]-at, at
	}
	switch t.endsEarlier = at < start; {
	case at > start+strideMin:
		t.forward, t.strideStart[c] = t.forward+1, at
	case at < start-strideMin:
		t.back, t.strideStart[c] = t.back+1, at
	}
}

// runsBack reports whether over two thirds of the strides go back. Concatenated logs go back only once for each log. In
// a file that is shorter than a stride, the first and the last line decide.
func (t *trend) runsBack() bool { return t.back > 2*t.forward || t.forward == 0 && t.endsEarlier }

// isNewestFirst is like runsBack, but doesn't trust a single long drop.
func (t *trend) isNewestFirst() bool {
	return t.runsBack() && (t.drops > 1 || t.lastDrop < setBackMin)
}

// isUnclear reports whether a file goes back too often for concatenated logs, without being newest first.
func (t *trend) isUnclear() bool {
	return !t.isNewestFirst() && (t.runsBack() || t.back > 1 && 2*t.back > t.forward)
}
