package vdom

import (
	"slices"

	"glassraft/core/say"
)

// Scene lists the groups on the page. Groups with the same parent appear in the DOM in this order.
type Scene []*Group

// Group is an element together with all its descendants. It is the unit of caching: successive scenes can share an
// unchanged group, which Patch then skips.
type Group struct {
	// Elements begins with the outermost element. Parents come before their children,
	// and siblings are in order.
	Elements []Element
	// Animated holds further attributes of the first element, which can change without redrawing the group. Their names
	// must differ from those in that element's Attrs.
	Animated []Attr
	// IsRoot is set if the first element is a root. The group then has no other elements, and only sets the root's
	// attributes and text.
	IsRoot bool

	// Stamp is the cache key that ui.Builder compares before it reuses the group. Patch ignores it.
	Stamp any
}

func (g *Group) Key() string { return g.Elements[0].Key }

// Element is one element of the page. Its key is unique and never changes.
type Element struct {
	Key    string
	Parent string // the key of the parent element, which may be a root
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

// WithAnimated returns g with the given animated attributes. If they differ from g's, it returns a shallow copy.
func (g *Group) WithAnimated(animated []Attr) *Group {
	if slices.Equal(g.Animated, animated) {
		return g
	}
	return &Group{Elements: g.Elements, Animated: animated, Stamp: g.Stamp}
}

// Add adds an element to the group and returns its key; pairs are attribute names and values. It skips empty values, so
// callers can write conditions inline. It translates the values of user-facing attributes, such as title.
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

// AddText adds an element that contains only text. The text is translated, unless the tag is code, pre or kbd, or the
// element has translate="no".
func (g *Group) AddText(parent, key, tag string, text say.Text, pairs ...string) string {
	g.Add(parent, key, tag, pairs...)
	e := &g.Elements[len(g.Elements)-1]
	e.Text = text
	if tag != "code" && tag != "pre" && tag != "kbd" && !slices.Contains(e.Attrs, Attr{"translate", "no"}) {
		e.Text = say.Shown(text)
	}
	return key
}
