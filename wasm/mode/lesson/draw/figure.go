package draw

import (
	"strconv"
	"strings"

	"glassraft/wasm/ui"
)

// drawFigure draws a lesson's figure from its prerendered description: see web.Figure.
func drawFigure(b *ui.Builder, parent, key, description string) {
	if description == "" {
		return
	}
	b.Add(parent, key, "div", "class", "figure", "data-testid", "figure")
	keys := [3]string{key} // the keys of the enclosing elements, by depth
	for i, line := range strings.Split(strings.TrimSuffix(description, "\n"), "\n") {
		depth := 0
		for line[depth] == ' ' {
			depth++
		}
		words := strings.Split(line[depth:], "|")
		keys[depth+1] = key + "." + strconv.Itoa(i)
		b.Text(keys[depth], keys[depth+1], words[0], words[1], words[2:]...)
	}
}
