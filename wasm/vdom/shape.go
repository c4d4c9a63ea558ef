package vdom

import (
	"slices"

	"glassraft/core/say"
)

// Scene lists what is on the page, as groups. Groups with the same parent appear
// in this order.
type Scene []*Group

// Group is one element of the page with everything inside it. It is redrawn only
// when its content has changed, and two scenes may share it.
type Group struct {
	// Elements begins with the outermost element. Parents come before their children,
	// and siblings are in order.
	Elements []Element
	// Animated holds attributes of the first element that may change while the
	// rest stays the same. Their names differ from those in its Attrs.
	Animated []Attr
	// IsRoot is set if the first element is a root of index.html. It is then the only
	// element, and only its attributes and text are set.
	IsRoot bool

	// Stamp holds the inputs that the group was drawn from, for those who reuse groups. A patch ignores it.
	Stamp any
}

func (g *Group) Key() string { return g.Elements[0].Key }

// Element is one element of the page. Its key is unique and never changes.
type Element struct {
	Key    string
	Parent string // the key of the parent element, or the data-root attribute of an element of index.html
	Tag    string // the tag name, with the prefix "svg:" for SVG elements
	Attrs  []Attr // in the order in which they were added; names are unique
	Text   string // the text content; only for an element without children
	Value  string // the value of a form control; see HasValue
	// HasValue is true if the element is a form control, whose Value is written even if it is empty.
	HasValue bool
}

type Attr struct{ Name, Value string }

// All returns every element with all its attributes, parents first.
func (s Scene) All() []Element {
	var all []Element
	for _, g := range s {
		first := g.Elements[0]
		first.Attrs = slices.Concat(first.Attrs, g.Animated)
		all = append(append(all, first), g.Elements[1:]...)
	}
	return all
}

// WithAnimated returns g if it has these animated attributes, and otherwise a copy that has them and shares g's elements.
func (g *Group) WithAnimated(animated []Attr) *Group {
	if slices.Equal(g.Animated, animated) {
		return g
	}
	return &Group{Elements: g.Elements, Animated: animated, Stamp: g.Stamp}
}

// Add adds an element to the group and returns its key; pairs are attribute names and values.
// It skips empty values, so callers can write conditions inline. The values that people read or hear are translated.
func (g *Group) Add(parent, key, tag string, pairs ...string) string {
	e := Element{Key: key, Parent: parent, Tag: tag, Attrs: make([]Attr, 0, len(pairs)/2)}
	for i := 0; i+1 < len(pairs); i += 2 {
		switch name, value := pairs[i], pairs[i+1]; {
		case value == "":
		case name == "aria-label", name == "aria-valuetext", name == "placeholder", name == "title":
			e.Attrs = append(e.Attrs, Attr{name, say.Shown(value)})
		default:
			e.Attrs = append(e.Attrs, Attr{name, value})
		}
	}
	g.Elements = append(g.Elements, e)
	return key
}

// AddText adds an element that contains only text. The text is translated, unless the element is code or has translate="no".
func (g *Group) AddText(parent, key, tag string, text say.Text, pairs ...string) string {
	g.Add(parent, key, tag, pairs...)
	e := &g.Elements[len(g.Elements)-1]
	e.Text = text
	if tag != "code" && tag != "pre" && tag != "kbd" && !slices.Contains(e.Attrs, Attr{"translate", "no"}) {
		e.Text = say.Shown(text)
	}
	return key
}
