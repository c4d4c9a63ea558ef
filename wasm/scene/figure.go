package scene

import (
	"strconv"
	"strings"
)

// drawFigure draws a lesson's figure from its prerendered description: see web.Figure.
func drawFigure(b *builder, parent, key, description string) {
	if description == "" {
		return
	}
	b.add(parent, key, "div", "class", "figure", "data-testid", "figure")
	keys := [3]string{key} // the keys of the enclosing elements, by depth
	for i, line := range strings.Split(strings.TrimSuffix(description, "\n"), "\n") {
		depth := 0
		for line[depth] == ' ' {
			depth++
		}
		words := strings.Split(line[depth:], "|")
		keys[depth+1] = key + "." + strconv.Itoa(i)
		b.text(keys[depth], keys[depth+1], words[0], words[1], words[2:]...)
	}
}
