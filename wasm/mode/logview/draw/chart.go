package draw

import (
	"strconv"

	"glassraft/core"
	"glassraft/core/logs/recording"
	"glassraft/core/say/english"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

// The sizes in the report's chart, in CSS pixels.
const (
	chartWidthDefault  = 1200 // until the browser has measured it
	chartWidthNarrow   = 600  // in a narrower chart, a row's name is drawn above the row
	chartLetterWidth   = 7.4
	chartMargin        = 6
	chartNameWidthMax  = 240
	chartShapeWidthMin = 3
)

// chartLayout places the shapes of the report's chart.
type chartLayout struct {
	*recording.Chart
	left, right, rowHeight float64
	narrow                 bool
	labels                 []stage.Box // the areas of the labels placed so far
}

func newChartLayout(m *app.Model) *chartLayout {
	c := &chartLayout{Chart: m.LogView.Chart(), right: m.Panels.Sizes[ui.RootChart].Width, rowHeight: 46}
	if c.right == 0 {
		c.right = chartWidthDefault
	}
	c.narrow = c.right < chartWidthNarrow
	if !c.narrow {
		c.rowHeight = 40
		for _, name := range c.Rows {
			c.left = max(c.left, min(textWidth(name)*1.25+16, chartNameWidthMax))
		}
	}
	c.left, c.right = max(c.left, chartMargin), c.right-chartMargin
	return c
}

func textWidth(text string) float64 { return chartLetterWidth * float64(ui.ShownLength(text)) }

func (c *chartLayout) x(at core.Time) float64 {
	return c.left + (c.right-c.left)*float64(at-c.From)/float64(c.To-c.From)
}

// y returns the vertical centre of a row. Row len(c.Rows) is the time axis.
func (c *chartLayout) y(row int) float64 {
	if row == len(c.Rows) {
		return c.y(row-1) + 28
	}
	return c.rowHeight*float64(row+1) - 8
}

// gapLabelY returns the vertical centre of the labels for periods without a leader. They are on the time axis, except
// in a narrow chart, where they go below it to leave room for the times.
func (c *chartLayout) gapLabelY() float64 {
	if c.narrow {
		return c.y(len(c.Rows)) + 18
	}
	return c.y(len(c.Rows))
}

// drawChart draws the report's timeline, with a vertical line at the moment that the picture of the cluster shows.
func drawChart(b *ui.Builder, m *app.Model) {
	c := newChartLayout(m)
	if len(c.Rows) == 0 {
		return
	}
	axis := c.y(len(c.Rows))
	width, height := ui.Coord(c.right+chartMargin), ui.Coord(c.gapLabelY()+12)
	// The chart isn't drawn again for printing. The viewBox lets it shrink to fit the paper.
	b.SetRoot(ui.RootChart, "height", height, "viewBox", "0 0 "+width+" "+height)
	b.AddGroup("chart.shapes", [3]int{m.Session.Generation, m.LogView.Cluster(), int(c.right)}, func() {
		b.Add(ui.RootChart, "chart.shapes", "svg:g", "translate", "no")
		gaps, rows := b.Add("chart.shapes", "chart.gaps", "svg:g"), b.Add("chart.shapes", "chart.rows", "svg:g")
		shapes, labels := b.Add("chart.shapes", "chart.marks", "svg:g"), b.Add("chart.shapes", "chart.labels", "svg:g")
		for i, name := range c.Rows {
			key, y := "chart.row."+strconv.Itoa(i), c.y(i)
			b.Add(rows, key, "svg:path",
				"d", ui.PathThrough(stage.Pixel{X: c.left, Y: y}, stage.Pixel{X: c.right, Y: y}),
				"class", "rule")
			if c.narrow {
				y -= 21
				c.labels = append(c.labels, stage.Box{Top: y - 6, Right: textWidth(name) * 1.1, Bottom: y + 6})
			}
			b.Text(labels, key+".name", "svg:text", english.ClipStart(name, 24), "y", ui.Coord(y+5), "class", "name")
		}
		for i := range c.Shapes {
			s, key := &c.Shapes[i], "chart."+strconv.Itoa(i)
			box := stage.Box{
				Left:   c.x(s.From),
				Top:    c.y(s.Row) - 10,
				Right:  max(c.x(s.To), c.x(s.From)+chartShapeWidthMin),
				Bottom: c.y(s.Row) + 10,
			}
			c.drawLabel(b, labels, key+".label", s, box)
			if s.Kind == recording.NoLeader {
				box.Top, box.Bottom = c.y(0)-12, axis-12
			}
			if s.Kind != recording.Tick {
				b.Add(ui.Either(s.Kind == recording.NoLeader, gaps, shapes), key, "svg:path",
					"d", shapePath(s.Kind, box),
					"class", shapeClasses[s.Kind]+" "+ui.TermClass(s.Term),
					"fill", ui.When(s.Kind == recording.SlowWrite, "url(#hatch)"),
					"data-act", string(action.GoToEvent),
					"data-arg", strconv.Itoa(m.LogView.EventAt(s.From)))
				b.Text(key, key+".title", "svg:title", s.Title)
			}
		}
	})
	if now := m.Session.Frame.Now; m.Session.Frame.Event < m.Session.Total() && now >= c.From && now <= c.To {
		d := ui.PathThrough(stage.Pixel{X: c.x(now), Y: c.y(0) - 14}, stage.Pixel{X: c.x(now), Y: axis - 10})
		b.AddGroup("chart.now", d, func() { b.Add(ui.RootChart, "chart.now", "svg:path", "d", d, "class", "hand") })
	}
}

// shapeClasses holds the CSS class of each kind of shape.
var shapeClasses = [...]string{
	recording.NoLeader: "gap", recording.Leadership: "leads", recording.Absence: "away", recording.SlowWrite: "slow",
	recording.Sign: "sign", recording.Failure: "failure", recording.Tick: "round",
}

// shapePath returns the SVG path of a shape: a cross for a failed request, a diamond for a log line that shows a known
// cause, and otherwise a rectangle.
func shapePath(kind recording.ShapeKind, box stage.Box) string {
	top, corner := ui.PathThrough(stage.Pixel{X: box.Left, Y: box.Top}), 0.0
	switch kind {
	case recording.Failure:
		return top + "m-4 6l8 8m0-8l-8 8"
	case recording.Sign:
		return top + "m0 3l7 7l-7 7l-7-7z"
	case recording.NoLeader:
	default:
		corner = min(3, (box.Right-box.Left)/2)
	}
	r, width, height := ui.Coord(corner), ui.Coord(box.Right-box.Left-2*corner), ui.Coord(box.Bottom-box.Top-2*corner)
	return top + "m0 " + r + "q0-" + r + " " + r + "-" + r + "h" + width + "q" + r + " 0 " + r + " " + r + "v" + height +
		"q0 " + r + "-" + r + " " + r + "h-" + width + "q-" + r + " 0-" + r + "-" + r + "z"
}

// drawLabel draws the first of a shape's alternative labels that fits. A Leadership or an Absence has its label inside
// its bar, and a NoLeader period has it at gapLabelY. The other shapes in a row have their labels above them.
func (c *chartLayout) drawLabel(b *ui.Builder, parent, key string, s *recording.Shape, shape stage.Box) {
next:
	for _, label := range s.Labels {
		width, y := textWidth(label), shape.Top+10
		x := max(min((shape.Left+shape.Right-width)/2, c.right+6-width), 0)
		switch {
		case s.Kind == recording.Leadership || s.Kind == recording.Absence:
			x = shape.Left + 8
			if x+width+2 > shape.Right {
				continue
			}
		case s.Kind == recording.NoLeader:
			y = c.gapLabelY()
		case s.Row < len(c.Rows):
			y -= 20
		}
		room := stage.Box{Left: x - 6, Top: y - 6, Right: x + width + 6, Bottom: y + 6}
		for _, taken := range c.labels {
			if taken.Overlaps(room) {
				continue next
			}
		}
		c.labels = append(c.labels, room)
		if s.Kind > recording.Absence || s.Kind == recording.NoLeader {
			x += width / 2
		}
		b.Text(parent, key, "svg:text", label,
			"x", ui.Coord(x),
			"y", ui.Coord(y+4.5),
			"class", shapeClasses[s.Kind]+" "+ui.TermClass(s.Term))
		return
	}
}
