package web

import "embed"

// figureFiles holds charts of measured runs, and histories to judge. They are drawn in advance, because they never
// change: "glassraft bench -pictures" writes the charts, and a test in tools/internal/lessons the histories.
//
//go:embed lessons/figures/*.txt
var figureFiles embed.FS

// Figure returns a chart that a lesson shows (script.Figures). Each line is an element:
// its tag, its text, and the names and values of its attributes, separated by |. A child
// follows its parent, indented by one more space.
func Figure(name string) string {
	text, err := figureFiles.ReadFile("lessons/figures/" + name + ".txt")
	if err != nil {
		panic("invariant: the figures are embedded: " + name)
	}
	return string(text)
}

// Downtimes holds the measurements behind the charts of Figure 16. Its first lines describe the format.
//
//go:embed lessons/figures/16.measured
var Downtimes string
