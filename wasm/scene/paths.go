package scene

import (
	"strconv"
	"strings"
)

// pathSet merges all shapes with the same class into one SVG path, because each element costs time in every picture.
type pathSet []*classPath

type classPath struct {
	class string
	d     strings.Builder
}

// forClass returns the path with a class, and adds it if it is new.
func (all *pathSet) forClass(class string) *strings.Builder {
	for _, p := range *all {
		if p.class == class {
			return &p.d
		}
	}
	p := &classPath{class: class}
	*all = append(*all, p)
	return &p.d
}

// drawPaths draws the paths. Their keys begin with prefix.
func (b *builder) drawPaths(parent, prefix string, all pathSet) {
	for i, p := range all {
		b.add(parent, prefix+strconv.Itoa(i), "svg:path", "d", p.d.String(), "class", p.class)
	}
}

func writeLine(d *strings.Builder, x1, y1, x2, y2 float64) {
	var room [64]byte
	out := appendCoord(append(room[:0], 'M'), x1)
	out = appendCoord(append(out, ' '), y1)
	out = appendCoord(append(out, 'L'), x2)
	d.Write(appendCoord(append(out, ' '), y2))
}

func writeDot(d *strings.Builder, x, y float64) {
	d.WriteString("M" + formatCoord(x) + " " + formatCoord(y) + "h0")
}

func writeCross(d *strings.Builder, x, y float64) {
	writeLine(d, x-3, y-3, x+3, y+3)
	writeLine(d, x-3, y+3, x+3, y-3)
}

func writeBox(d *strings.Builder, left, top, right, bottom float64) {
	x := formatCoord(left)
	d.WriteString("M" + x + " " + formatCoord(top) + "H" + formatCoord(right) + "V" + formatCoord(bottom) + "H" + x + "Z")
}
