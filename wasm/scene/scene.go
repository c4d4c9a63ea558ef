package scene

import "slices"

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

	stamp any // the inputs that the group was drawn from; see builder
}

func (g *Group) Key() string { return g.Elements[0].Key }

// Element is one element of the page. Its key is unique and never changes.
type Element struct {
	Key    string
	Parent string // the key of the parent element, or a Root constant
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

// The roots are the elements of index.html that scenes fill in, named by their data-root attribute.
const (
	RootPage           = "page" // the body; only its attributes are set
	RootMain           = "main" // everything below the header; only its attributes are set
	RootNavigation     = "places"
	RootSafety         = "safety"
	RootToolbar        = "toolbar"
	RootClock          = "clock"
	RootLessonTabs     = "tools" // the tabs below the logs in a lesson
	RootMenus          = "menus"
	RootNotice         = "notice"
	RootError          = "error"
	RootCourse         = "course"
	RootHeadline       = "headline"
	RootTask           = "task"
	RootChallengePanel = "challenge-panel"
	RootQuiz           = "quiz"
	RootMoveList       = "move-list"
	RootCluster        = "cluster"
	RootStage          = "stage" // the SVG; only its attributes are set
	RootLinks          = "stage.links"
	RootNodes          = "stage.nodes"
	RootMessages       = "stage.messages"
	RootOverlay        = "stage.over"
	RootContext        = "context"
	RootLogs           = "logs" // the table; only its attributes are set
	RootLogHead        = "logs.head"
	RootLogBody        = "logs.body"
	RootLogPan         = "logs.pan"
	RootFigure         = "figure"
	RootLessonContents = "parts"
	RootWhy            = "why"
	RootTabs           = "tabs"
	RootStory          = "story" // the list of the story's items
	RootStoryEarlier   = "story.earlier"
	RootStoryLater     = "story.later"
	RootNext           = "next"
	RootInspector      = "inspector"
	RootReference      = "reference"
	RootScript         = "script"
	RootLesson         = "lesson"
	RootReport         = "report"    // the verdict and the advice
	RootCloser         = "closer"    // next to the report's picture of the cluster
	RootChart          = "chart"     // the SVG of the report's timeline
	RootIncidents      = "incidents" // the rest of the report
	RootStrip          = "strip"     // the SVG of the timeline in the footer
	RootStripFirst     = "strip.first"
	RootStripLast      = "strip.last"
	RootLanesButton    = "lanes.button"
	RootTimeline       = "timeline" // the SVG; only its attributes are set
	RootLanes          = "timeline.lanes"
	RootTracks         = "timeline.tracks"
	RootCursor         = "timeline.cursor"
	RootScrub          = "timeline.scrub"
	RootTimelineTools  = "timeline.tools"
	RootTimelineNote   = "timeline.note"
	RootDialog         = "dialog" // a dialog element; only its attributes are set
	RootForm           = "dialog.form"
)

// withAnimated returns g if it has these animated attributes, and otherwise a copy that has them and shares g's elements.
func (g *Group) withAnimated(animated []Attr) *Group {
	if slices.Equal(g.Animated, animated) {
		return g
	}
	return &Group{Elements: g.Elements, Animated: animated, stamp: g.stamp}
}
