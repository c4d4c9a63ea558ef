package diagram

import (
	"math"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

// Shape is an SVG element.
type Shape struct {
	Key, Tag string
	Parent   string   // the key of an earlier shape, or "" at the top
	Attrs    []string // names and values
	Text     string   // in the reader's language

	// These are set on the invisible shapes that take clicks.
	Node    core.NodeID
	Message core.MsgID
	Sent    int // the event that sent Message, counted from 1
	Label   string
}

// The colours are those of the page's style sheet.
const (
	ink    = "var(--ink)"
	soft   = "var(--soft)"
	panel  = "var(--panel)"
	shade  = "var(--marked)"
	hair   = "var(--hair-strong)"
	edge   = "var(--edge)"
	bad    = "var(--bad)"
	accent = "var(--accent)"
)

func termColour(term core.Term) string {
	if term == 0 {
		return soft
	}
	return "var(--t" + strconv.Itoa(int((term-1)%8+1)) + ")"
}

const typeSize = 12

func textWidth(text string) float64 { return stage.TextWidth(text, typeSize) }

// canvas collects shapes.
type canvas struct {
	Picture
	parent string
}

// layer starts a group for the shapes that follow.
func (c *canvas) layer(key string, x, y float64) {
	c.parent = ""
	c.add(key, "g", "transform", "translate("+coords(xy(x, y))+")", "font-size", number(typeSize), "text-anchor", "middle", "fill", "none")
	c.parent = key
}

func (c *canvas) add(key, tag string, attrs ...string) *Shape {
	c.Shapes = append(c.Shapes, Shape{Key: key, Tag: tag, Parent: c.parent, Attrs: attrs})
	return &c.Shapes[len(c.Shapes)-1]
}

func (c *canvas) rect(key string, b stage.Box, corner float64, fill string, more ...string) *Shape {
	attrs := []string{
		"x", number(b.Left), "y", number(b.Top),
		"width", number(b.Right - b.Left), "height", number(b.Bottom - b.Top),
		"rx", number(corner), "fill", fill,
	}
	return c.add(key, "rect", slices.Concat(attrs, more)...)
}

func (c *canvas) path(key, d, stroke, width string, more ...string) *Shape {
	return c.add(key, "path", slices.Concat([]string{"d", d, "stroke", stroke, "stroke-width", width}, more)...)
}

func (c *canvas) text(key string, at stage.Pixel, text, fill string, more ...string) {
	if text != "" {
		c.add(key, "text", slices.Concat([]string{"x", number(at.X), "y", number(at.Y + typeSize/3), "fill", fill}, more)...).Text = text
	}
}

func (c *canvas) boldText(key string, at stage.Pixel, text, fill string) {
	c.text(key, at, text, fill, "font-weight", "700")
}

func (c *canvas) leftText(key string, at stage.Pixel, text, fill, size, weight string) {
	c.text(key, at, text, fill, "text-anchor", "start", "font-size", size, "font-weight", weight)
}

func xy(x, y float64) stage.Pixel { return stage.Pixel{X: x, Y: y} }

// number formats a coordinate with at most one decimal. It avoids float formatting, because a picture needs thousands.
func number(f float64) string {
	var room [24]byte
	out, tenths := room[:0], int64(math.Round(f*10))
	if tenths < 0 {
		out, tenths = append(out, '-'), -tenths
	}
	out = strconv.AppendInt(out, tenths/10, 10)
	if tenths%10 != 0 {
		out = append(out, '.', byte('0'+tenths%10))
	}
	return string(out)
}

func coords(p stage.Pixel) string { return number(p.X) + " " + number(p.Y) }

func line(from, to stage.Pixel) string { return "M" + coords(from) + "L" + coords(to) }

func cross(at stage.Pixel, r float64) string {
	return line(xy(at.X-r, at.Y-r), xy(at.X+r, at.Y+r)) + line(xy(at.X-r, at.Y+r), xy(at.X+r, at.Y-r))
}

func lineWithHead(from, to stage.Pixel) string {
	way := from.Direction(to)
	base := to.Plus(way, -7)
	return line(from, to) + line(base.Plus(way.Right(), 3.5), to) + "L" + coords(base.Plus(way.Right(), -3.5))
}
