package figure16

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// The size of the pictures, in units of about a pixel in the panel of a lesson.
const (
	pictureWidth = 360
	plotLeft     = 58 // x coordinate of the plot's left edge, to the right of the row labels
	plotRight    = 350
	rowHeight    = 35 // height of a row
	curveHeight  = 26 // height of a curve, from 0 to 100 %
	axisHeight   = 20 // space for the axis
)

// The texts in the pictures.
const (
	pictureTitle   = "Milliseconds without a leader after a crash"
	pictureCaption = "Each row is a range of election timeouts. It shows the crashes from the quickest, at the bottom, to the slowest, and their median."
	pictureCredit  = "Raft paper, Figure 16, measured with etcd/raft v3.7.0 in virtual time: five nodes, %d crashes per row%s. " +
		"Unlike in the paper, a node that refuses a vote restarts its election timer: hence the steps."
)

// Pictures draws the curves in the format of web.Figure: one picture shows how much randomness is
// needed, the other how short the timeouts may be. Each curve has a row of its own. In a single
// frame, as in the paper, those of the upper graph would overlap.
func Pictures(curves []Curve) map[string]string {
	without := TimeoutRanges()[0]
	top, bottom := curves[:6], append(slices.Clone(curves[5:6]), curves[6:]...)
	slices.Reverse(bottom[1:]) // from longer to shorter timeouts
	return map[string]string{
		"16-top":    drawPicture(top, 1, fmt.Sprintf(", %d for %v", without.TrialsMax, without)),
		"16-bottom": drawPicture(bottom, 6, ""),
	}
}

// drawPicture draws one graph. The curves use the page's term colours, starting with that of term firstColour. creditSuffix is
// appended to the number of trials in the credit line.
func drawPicture(curves []Curve, firstColour int, creditSuffix string) string {
	x := newAxis(curves)
	foot := rowHeight * len(curves)
	medians := ""
	for _, c := range curves {
		medians += fmt.Sprintf(" %s: %d.", c.Range, c.Median())
	}
	var b strings.Builder
	line := func(format string, a ...any) { fmt.Fprintf(&b, format+"\n", a...) }
	line("p|%s|class|title", pictureTitle)
	line("svg:svg||viewBox|0 0 %d %d|role|img|aria-label|Medians by range of election timeouts, in ms:%s", pictureWidth, foot+axisHeight, medians)
	grid := ""
	for _, t := range x.ticks {
		grid += fmt.Sprintf("M%d 0V%d", x.position(t), foot)
	}
	line(" svg:path||d|%s", grid)
	for _, t := range x.ticks {
		line(" svg:text|%d|x|%d|y|%d|class|tick", t, x.position(t), foot+14)
	}
	for i, c := range curves {
		base := rowHeight*i + curveHeight + 2
		middle := base - curveHeight/2
		colour := (firstColour+i-1)%8 + 1
		medianX := x.position(c.Median())
		// The area between the left edge and the curve is filled.
		leftEdge := fmt.Sprintf("M%d %dv%d", plotLeft, base-curveHeight, curveHeight)
		medianMark := fmt.Sprintf("M%d %dv8", medianX, middle-4)
		line(" svg:path||class|curve t%d|d|%s", colour, leftEdge+curvePath(c, x)+medianMark)
		line(" svg:text|%s|y|%d|class|name", c.Range, middle+4)
		line(" svg:text|%d|x|%d|y|%d", c.Median(), medianX+4, base-1)
	}
	line("p|%s|class|source", pictureCaption)
	line("p|"+pictureCredit+"|class|source", PictureTrials, creditSuffix)
	return b.String()
}

// curvePath returns the path of a curve: from the left end of the axis along the bottom to the quickest
// crash, then up to the slowest. Integer coordinates keep the path short and are as precise as a screen.
func curvePath(c Curve, x axis) string {
	from := x.position(c.Downtimes[0])
	d := fmt.Sprintf("h%d", from-plotLeft)
	rise := float64(curveHeight) / float64(len(c.Downtimes)-1)
	for _, t := range c.Downtimes[1:] {
		d += fmt.Sprintf("l%d-%g", x.position(t)-from, rise)
		from = x.position(t)
	}
	return d
}

// axis converts a time in ms to a position on a logarithmic scale.
type axis struct {
	ticks    []int // 1, 2 or 5 times a power of ten; the first is at the left end
	from, to float64
}

// newAxis returns an axis with room for the given curves.
func newAxis(curves []Curve) axis {
	least, most := math.MaxInt, 0
	for _, c := range curves {
		least, most = min(least, c.Downtimes[0]), max(most, c.Downtimes[len(c.Downtimes)-1])
	}
	var a axis
	for power := 1; power <= most; power *= 10 {
		for _, digit := range []int{1, 2, 5} {
			switch t := digit * power; {
			case t <= least:
				a.ticks = []int{t}
			case t <= most:
				a.ticks = append(a.ticks, t)
			}
		}
	}
	a.from, a.to = math.Log(float64(a.ticks[0])), math.Log(float64(most))
	return a
}

func (a axis) position(ms int) int {
	return int(math.Round(plotLeft + (plotRight-plotLeft)*(math.Log(float64(ms))-a.from)/(a.to-a.from)))
}
