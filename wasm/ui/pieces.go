package ui

import (
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
)

// This file draws the SVG shapes that appear in several places in the picture. Their styles are in pieces.css.

// Label draws a line of text. at is the middle of its baseline, unless the class is "start" or "end".
func (b *Builder) Label(parent, key string, text say.Text, at stage.Pixel, size float64, class string) string {
	return b.Text(parent, key, "svg:text", text, "x", Coord(at.X), "y", Coord(at.Y), "font-size", Coord(size), "class", class)
}

// Tag draws a short text on a rounded rectangle, centred on the given point. The class "light" gives the rectangle the
// page's background colour.
func (b *Builder) Tag(parent, key string, text say.Text, at stage.Pixel, size float64, class string) {
	b.Add(parent, key, "svg:g", "class", "tag "+class)
	b.RoundedBox(key, key+".plate", "", TagBox(text, at, size), size*0.4)
	b.Label(key, key+".words", Spaced(text), at.Plus(stage.Pixel{Y: 0.35}, size), size, "")
}

// TagBox returns the bounding box of a tag.
func TagBox(text say.Text, at stage.Pixel, size float64) stage.Box {
	return stage.BoxAround(at, stage.TextWidth(say.Shown(text), size)+size*1.2, size*1.64)
}

// Entry holds what EntryBox shows of a log entry, whether in a log or in a message.
type Entry struct {
	Term  core.Term
	Lines [2]say.Text // shown below the term: the entry's write and its client session; either may be empty
	Class string      // such as "committed" or "unsaved"
}

// EntrySize is the font size of Entry.Lines.
const EntrySize = 14

// EntryBox draws an entry. If there is room, it writes "term 4" instead of "4", which could be mistaken for an index.
func (b *Builder) EntryBox(parent, key string, box stage.Box, e Entry) {
	const pitch, wordSize = 17, 12.0
	b.Add(parent, key, "svg:g", "class", "entry-box "+TermClass(e.Term)+" "+e.Class)
	b.RoundedBox(key, key+".box", "", box, min(7, (box.Bottom-box.Top)/4))

	lines := e.Lines[:]
	for len(lines) > 0 && lines[len(lines)-1] == "" {
		lines = lines[:len(lines)-1]
	}
	size := 17.0
	if len(lines) == 0 {
		size = min(24, (box.Bottom-box.Top)*0.6)
	}
	word, number := Spaced("term"), strconv.FormatUint(uint64(e.Term), 10)
	wordWidth := stage.TextWidth(word, wordSize)
	room := box.Right - box.Left - 2
	hasWord := wordWidth+stage.TextWidth(number, wordSize) <= room+4
	if hasWord {
		room -= wordWidth + 2
	}
	size = max(min(size, room/stage.TextWidth(number, 1)), wordSize)
	at := stage.Pixel{X: (box.Left + box.Right) / 2, Y: (box.Top+box.Bottom-pitch*float64(len(lines)))/2 + size*0.35}

	head := b.Label(key, key+".head", "", at, size, "term")
	if hasWord {
		b.Text(head, key+".word", "svg:tspan", word, "font-size", Coord(wordSize), "class", "word")
	}
	b.Text(head, key+".term", "svg:tspan", number)
	for i, line := range lines {
		at.Y += pitch
		b.Label(key, key+".line."+strconv.Itoa(i), line, at, EntrySize, Either(i == 0, "write", "session"))
	}
}

// Slab draws a snapshot in place of the compacted entries. contents summarises its values and its sessions; either may
// be empty.
// The term of the snapshot's last entry appears at the right end, in a box of width lastWidth.
func (b *Builder) Slab(parent, key string, box stage.Box, contents [2]say.Text, last core.Term, lastWidth float64) {
	const inset, pitch = 5, 18
	b.Add(parent, key, "svg:g", "class", "slab")
	b.RoundedBox(key, key+".box", "", box, 7)
	at := stage.Pixel{X: box.Left + 11, Y: (box.Top+box.Bottom)/2 + 4.5}
	if title := say.Text("snapshot"); at.X+stage.TextWidth(say.Shown(title), 13) <= box.Right-lastWidth-inset {
		lines := slices.DeleteFunc(contents[:], func(line say.Text) bool { return line == "" })
		at.Y -= float64(len(lines)) * pitch / 2
		for i, line := range lines {
			b.Label(key, key+Either(i == 0, ".holds", ".sessions"), Spaced(line), at.Plus(stage.Pixel{Y: pitch}, float64(i+1)), EntrySize, Either(i == 0, "start holds", "start"))
		}
		b.Label(key, key+".title", Spaced(title), at, 13, "start")
	}
	end := stage.Box{Left: box.Right - inset - lastWidth, Top: box.Top + inset, Right: box.Right - inset, Bottom: box.Bottom - inset}
	b.EntryBox(key, key+".last", end, Entry{Term: last, Class: "committed"})
}
