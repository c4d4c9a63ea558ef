package ui

import (
	"strconv"
	"strings"
)

// PathSet merges all shapes with the same class into one SVG path, because each element slows down every redraw.
type PathSet []*classPath

type classPath struct {
	class string
	d     strings.Builder
}

// ForClass returns the builder for the data of the path with the given class, and creates that path if necessary.
func (all *PathSet) ForClass(class string) *strings.Builder {
	for _, p := range *all {
		if p.class == class {
			return &p.d
		}
	}
	p := &classPath{class: class}
	*all = append(*all, p)
	return &p.d
}

// Paths draws the paths. Their keys begin with prefix.
func (b *Builder) Paths(parent, prefix string, all PathSet) {
	for i, p := range all {
		b.Add(parent, prefix+strconv.Itoa(i), "svg:path", "d", p.d.String(), "class", p.class)
	}
}

func WriteLine(d *strings.Builder, x1, y1, x2, y2 float64) {
	var buf [64]byte
	out := appendCoord(append(buf[:0], 'M'), x1)
	out = appendCoord(append(out, ' '), y1)
	out = appendCoord(append(out, 'L'), x2)
	d.Write(appendCoord(append(out, ' '), y2))
}

func WriteDot(d *strings.Builder, x, y float64) {
	d.WriteString("M" + Coord(x) + " " + Coord(y) + "h0")
}

func WriteBox(d *strings.Builder, left, top, right, bottom float64) {
	x := Coord(left)
	d.WriteString("M" + x + " " + Coord(top) + "H" + Coord(right) + "V" + Coord(bottom) + "H" + x + "Z")
}
