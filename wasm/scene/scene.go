package scene

import (
	"math"
	"slices"
	"strconv"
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
	// Moves are further attributes of the first element that may change while the
	// rest stays the same. Their names differ from those in its Attrs.
	Moves []Attr
	// Fixed is set if the first element is a root of index.html. It is then the only
	// element, and only its attributes and text are set.
	Fixed bool

	stamp any // what the group was drawn from; nil never equals another stamp
}

func (g *Group) Key() string { return g.Elements[0].Key }

// Element is one element of the page. Its key is unique and never changes.
type Element struct {
	Key    string
	Parent string // a key, or a root of index.html
	Tag    string // "svg:circle" for an SVG element
	Attrs  []Attr // in the order in which they were added; names are unique
	Text   string // only for an element without children
	Value  string // of a control that the user can change; see HasValue
	// HasValue reports whether Value applies: it may be empty.
	HasValue bool
}

type Attr struct{ Name, Value string }

// All returns every element with all its attributes, parents first.
func (s Scene) All() []Element {
	var all []Element
	for _, g := range s {
		first := g.Elements[0]
		first.Attrs = slices.Concat(first.Attrs, g.Moves)
		all = append(append(all, first), g.Elements[1:]...)
	}
	return all
}

// The roots are the elements of index.html that scenes fill in.
const (
	RootPage     = "page" // the body; only its attributes are set
	RootMain     = "main" // everything below the header; only its attributes are set
	RootPlaces   = "places"
	RootSafety   = "safety"
	RootToolbar  = "toolbar"
	RootClock    = "clock"
	RootLooks    = "tools" // the panels that can be opened in a lesson
	RootMenus    = "menus"
	RootNotice   = "notice"
	RootError    = "error"
	RootHeadline = "headline"
	RootCluster  = "cluster"
	RootStage    = "stage" // the SVG; only its attributes are set
	RootLinks    = "stage.links"
	RootNodes    = "stage.nodes"
	RootMessages = "stage.messages"
	RootOver     = "stage.over"
	RootContext  = "context"
	RootLogs     = "logs" // the table; only its attributes are set
	RootLogHead  = "logs.head"
	RootLogBody  = "logs.body"
	RootLogPan   = "logs.pan"
	RootFigure   = "figure"
	RootParts    = "parts"
	RootWhy      = "why"
	RootTabs     = "tabs"
	RootAsked    = "asked"
	RootNext     = "next"
	RootInspect  = "inspector"
	RootScript   = "script"
	RootLesson   = "lesson"
	RootReport   = "report"
	RootTimeline = "timeline" // the SVG; only its attributes are set
	RootLanes    = "timeline.lanes"
	RootTracks   = "timeline.tracks"
	RootCursor   = "timeline.cursor"
	RootScrub    = "timeline.scrub"
	RootTools    = "timeline.tools"
	RootDialog   = "dialog" // a dialog element; only its attributes are set
	RootForm     = "dialog.form"
)

// root sets attributes of a root. An empty value removes the attribute.
func (b *builder) root(key string, pairs ...string) {
	b.group = &Group{Fixed: true}
	b.add("", key, "", pairs...)
	b.scene = append(b.scene, b.group)
	b.group = nil
}

// add adds an element to the current group; pairs are attribute names and values.
// It skips empty values, so callers can write conditions inline.
func (b *builder) add(parent, key, tag string, pairs ...string) string {
	e := Element{Key: key, Parent: parent, Tag: tag, Attrs: make([]Attr, 0, len(pairs)/2)}
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			e.Attrs = append(e.Attrs, Attr{pairs[i], pairs[i+1]})
		}
	}
	b.group.Elements = append(b.group.Elements, e)
	return key
}

// text adds an element that contains only text.
func (b *builder) text(parent, key, tag, text string, pairs ...string) string {
	b.add(parent, key, tag, pairs...)
	b.newest().Text = text
	return key
}

// control adds a form control with a value.
func (b *builder) control(parent, key, tag, value string, pairs ...string) string {
	b.add(parent, key, tag, pairs...)
	b.newest().Value, b.newest().HasValue = value, true
	return key
}

func (b *builder) newest() *Element { return &b.group.Elements[len(b.group.Elements)-1] }

// num formats a coordinate with one decimal, which is finer than any screen.
func num(f float64) string {
	var room [24]byte
	return string(appendNum(room[:0], f))
}

// appendNum avoids strconv's float formatting, because a picture needs hundreds of numbers.
func appendNum(out []byte, f float64) []byte {
	tenths := int64(math.Round(f * 10))
	if tenths < 0 {
		out = append(out, '-')
		tenths = -tenths
	}
	out = strconv.AppendInt(out, tenths/10, 10)
	return append(out, '.', byte('0'+tenths%10))
}

func translate(p point) string {
	var room [48]byte
	out := appendNum(append(room[:0], "translate("...), p.x)
	out = appendNum(append(out, ','), p.y)
	return string(append(out, ')'))
}

// when returns the value if the condition holds, and "" otherwise.
func when(condition bool, value string) string {
	if condition {
		return value
	}
	return ""
}

// termClass returns the class for a term's colour. The term's number is always
// shown next to it.
func termClass[T ~uint64](term T) string {
	if term == 0 {
		return "t0"
	}
	return termClasses[(uint64(term)-1)%uint64(len(termClasses))]
}

var termClasses = [...]string{"t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8"}
