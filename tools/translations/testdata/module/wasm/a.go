package wasm

import "glassraft/core/say"

// Translators: a note.
var table = []struct{ id, label say.Text }{{"", "field"}}

func either(c bool, yes, no string) string { return yes }
func add(pairs ...string)                  {}

func draw(s string) say.Text {
	_ = []say.Text{"element"}
	add("class", "title", "id", "left out", "aria-label", "label")
	say.Count(2, "{n} node", "{n} nodes")
	say.Fill("{a} {b}", 1)
	say.Fill(s)
	return either(true, "yes", ("no"))
}

type sides struct{ left, right say.Text }

var embedding = struct{ sides }{left: "left", right: "right"}
