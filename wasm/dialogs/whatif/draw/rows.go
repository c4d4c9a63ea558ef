package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/compare"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/ui"
)

var sideKeys = [...]string{compare.A: "A", compare.B: "B"}

// drawRows draws the outage, and the figures that differ, with a dot for each repeat. It folds the others away.
func drawRows(b *ui.Builder, panel string, c *compare.Comparison, opened compare.Moment) {
	outage, names := c.Outage(), c.Names()
	if outage.Verdict == compare.Unmeasured {
		return
	}
	shown := b.Add(panel, "what-if.shown", "div")
	b.Text(panel, "what-if.legend", "p", say.Text("Each dot is one repeat: click it to watch that run. The bar is the mean. A hollow dot means “at least”."), "class", "basis")
	var others []compare.Row
	for _, row := range c.Rows {
		if row.Figure == outage.Figure || !row.IsMinor && (row.Differs() || row.IsOpenOutage()) {
			drawShownRow(b, shown, row, names, opened, c.Planned == 0)
		} else {
			others = append(others, row)
		}
	}
	if c.Planned != 0 {
		return
	}
	folded := b.Add(panel, "what-if.folded", "details", "data-testid", "comparison-others")
	b.Text(folded, folded+".title", "summary", "Other figures")
	for _, row := range others {
		key := drawRowName(b, folded, row, true)
		for side := range row.Points {
			if sideKey := key + "." + sideKeys[side]; row.Verdict != compare.Unmeasured {
				drawMean(b, key, sideKey, row, side, names)
				drawLink(b, key, sideKey+".worst", say.Fill("worst {value}", row.Format(row.Worst[side].Value)), row.Worst[side].Moment)
			}
		}
	}
}

func drawShownRow(b *ui.Builder, parent string, row compare.Row, names [2]say.Text, opened compare.Moment, isFinal bool) {
	key := drawRowName(b, parent, row, isFinal)
	for side := range row.Points {
		sideKey := key + "." + sideKeys[side]
		drawMean(b, key, sideKey, row, side, names)
		drawRepeatList(b, key, sideKey+".repeats", row, side, names, opened)
		drawDots(b, key, sideKey+".dots", row, side, opened)
	}
}

var verdicts = map[compare.Verdict]say.Text{compare.Unmeasured: "not measured", compare.Undecided: "may be luck", compare.Same: "about the same"}

// drawRowName starts a row, and returns its key.
func drawRowName(b *ui.Builder, parent string, row compare.Row, withVerdict bool) string {
	key := b.Add(parent, parent+"."+row.Key, "div", "class", "compared", "data-testid", "figure."+row.Key)
	b.Text(key, key+".name", "b", row.Name, "title", row.About)
	b.Text(key, key+".verdict", "span", ui.When(withVerdict, verdicts[row.Verdict]), "class", "verdict")
	return key
}

func drawMean(b *ui.Builder, parent, key string, row compare.Row, side int, names [2]say.Text) {
	b.Text(parent, key, "span", say.Fill("{value} {side}", row.Format(row.Mean[side]), names[side]), "class", "mean "+sideKeys[side])
}

// drawRepeatList draws a drop-down list of a side's repeats, worst first. It reaches the dots by keyboard and on a phone.
func drawRepeatList(b *ui.Builder, parent, key string, row compare.Row, side int, names [2]say.Text, opened compare.Moment) {
	points := slices.SortedStableFunc(slices.Values(row.Points[side]), func(p, q compare.Point) int { return cmp.Compare(q.Amount, p.Amount) })
	ownRun := whatif.Arg(compare.Moment{})
	chosen := ownRun
	if i := slices.IndexFunc(points, func(p compare.Point) bool { return isOpen(p, opened) }); i >= 0 {
		chosen = whatif.Arg(points[i].Moment)
	}
	b.Control(parent, key, "select", chosen, "data-change", string(action.ShowMoment), "data-testid", key,
		"aria-label", say.Fill("{figure} {side}: open a repeat", row.Name, names[side]))
	b.Text(key, key+".none", "option", say.Fill("worst {value}", row.Format(row.Worst[side].Value)), "value", ownRun)
	for _, p := range points {
		b.Text(key, key+"."+strconv.Itoa(p.Moment.Repeat), "option", describePoint(row, p), "value", whatif.Arg(p.Moment))
	}
}

func isOpen(p compare.Point, opened compare.Moment) bool {
	return p.Moment.Repeat == opened.Repeat && p.Moment.Side == opened.Side
}

func describePoint(row compare.Row, p compare.Point) say.Text {
	return say.Fill("{value} in repeat {number}", row.Format(p.Value), p.Moment.Repeat)
}

// drawDots draws one dot for each repeat of a side, and a mark at their mean. Both sides share an axis that starts at 0.
func drawDots(b *ui.Builder, parent, key string, row compare.Row, side int, opened compare.Moment) {
	end := cmp.Or(max(row.Worst[compare.A].Amount, row.Worst[compare.B].Amount), 1)
	position := func(v compare.Value) string { return fmt.Sprintf("%.1f%%", 100*v.Amount/end) }
	b.Add(parent, key, "svg:svg", "class", "dots "+sideKeys[side], "aria-hidden", "true")
	b.Add(key, key+".axis", "svg:line", "x2", "100%", "y1", "50%", "y2", "50%", "class", "axis")
	for _, p := range row.Points[side] {
		height := strconv.Itoa(18+p.Moment.Repeat*37%65) + "%" // Scatters the dots, so that equal values can be told apart.
		dotKey := key + "." + strconv.Itoa(p.Moment.Repeat)
		b.Add(key, dotKey, "svg:circle", "cx", position(p.Value), "cy", height, "r", "4", "data-testid", dotKey,
			"class", ui.When(p.IsCutOff, "cut-off ")+ui.When(isOpen(p, opened), "open"), "data-act", string(action.ShowMoment), "data-arg", whatif.Arg(p.Moment))
		b.Text(dotKey, dotKey+".title", "svg:title", describePoint(row, p))
	}
	mean := position(row.Mean[side])
	b.Add(key, key+".mean", "svg:line", "x1", mean, "x2", mean, "y2", "100%")
}
