package diagram

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"glassraft/core/history"
	"glassraft/core/say"
)

const figureWidthMin, figureWidthMax = legendWidthMin, 4000

// lightColours has the colours of the page's light theme, because a figure has no style sheet.
var lightColours = map[string]string{
	ink: "#1f2429", soft: "#5c656d", panel: "#fffefb", shade: "#ece8de", hair: "#cbc6b9", edge: "#8d8a80", bad: "#b8232a",
	"var(--t1)": "#0a66a6", "var(--t2)": "#a15a00", "var(--t3)": "#087355", "var(--t4)": "#a03c7d",
	"var(--t5)": "#4450c4", "var(--t6)": "#04505c", "var(--t7)": "#6d6000", "var(--t8)": "#7345a6",
}

// Figure returns the run up to the history's position as an SVG file. If the run is too long, the figure has the part around the
// view, and says so. The title may be empty.
func (d *Diagram) Figure(h *history.History, v View, title string) (svg []byte, isPart bool) {
	v = View{Back: max(v.Back-(figureWidthMax-v.Width)/2, 0), All: v.All}
	l := d.layOut(h, v.All, v.Back+figureWidthMax)
	length := l.now + gutter + rightMargin
	isPart = l.from > 0 || length > figureWidthMax
	title = say.Shown(title)
	top, pitch := 22.0, 78.0
	if title != "" {
		top += 36
	}
	if isPart {
		top += legendPitch
	}
	if l.nodes <= 3 {
		pitch = 100
	}
	v.Width = math.Ceil(min(max(length, figureWidthMin, 1.5*textWidth(title)), figureWidthMax))
	v.Height = top + pitch*float64(max(l.nodes, 1)) + belowLines + axisHeight + legendHeight(v)
	p := newPainter(l, v, top)
	p.isFigure = true
	p.paint()
	p.layer("head", margin, 0)
	p.leftText("title", xy(0, 26), title, ink, "17", "700")
	if isPart {
		p.leftText("part", xy(0, top-26), say.Shown(say.Text("This is a part of a longer run.")), soft, "12", "400")
	}
	return encode(p.Shapes, v), isPart
}

func encode(shapes []Shape, v View) []byte {
	svg := fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" width="%[1]v" height="%[2]v" viewBox="0 0 %[1]v %[2]v" `+
		`font-family="Liberation Sans,Arial,sans-serif"><g><rect width="%[1]v" height="%[2]v" fill="%[3]s"/>`, v.Width, v.Height, lightColours[panel])
	for _, s := range shapes {
		if s.Label != "" {
			continue // It only takes clicks.
		}
		tag := "\n<" + s.Tag
		for i := 0; i < len(s.Attrs); i += 2 {
			tag += fmt.Sprintf(" %s=%q", s.Attrs[i], cmp.Or(lightColours[s.Attrs[i+1]], s.Attrs[i+1]))
		}
		switch s.Tag {
		case "g": // Layers don't nest.
			svg = fmt.Appendf(svg, "</g>%s>", tag)
		case "text":
			svg = fmt.Appendf(svg, "%s>%s</text>", tag, escape(s.Text))
		default:
			svg = fmt.Appendf(svg, "%s/>", tag)
		}
	}
	return append(svg, "</g></svg>\n"...)
}

// escape makes any text valid in XML.
func escape(text string) string {
	text = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0xfffe || r == 0xffff {
			return '\ufffd'
		}
		return r
	}, text)
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(text)
}
