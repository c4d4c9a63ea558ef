package recording

import "glassraft/core"

// Chart is the overview diagram above a report, with a row for each member and time on the horizontal axis. Each row
// has at most a few hundred shapes, however long the logs are. The zero value means that the logs show too little to
// draw.
type Chart struct {
	From, To core.Time // the period shown, measured like Moment.At
	Rows     []string  // the label of each row
	Shapes   []Shape   // from back to front; if labels compete for room, the earlier shape wins
}

// Shape is a period or an instant in a chart.
type Shape struct {
	Kind     ShapeKind
	Row      int // the index in Rows; len(Rows) for a shape that belongs to the time axis
	From, To core.Time
	Term     core.Term // for Kind Leadership, the term; 0 if it is unknown, or if the shape covers several terms
	Title    string    // the shape's time and description
	Labels   []string  // alternative labels; the first that fits is drawn next to the shape
}

// ShapeKind says what a shape stands for.
type ShapeKind uint8

// The kinds of shapes.
const (
	NoLeader   ShapeKind = iota // the cluster has no working leader
	Leadership                  // a member leads
	Absence                     // a member is down, or cannot be reached
	SlowWrite                   // a member waits for its disk
	Sign                        // a log line indicates a known problem
	Failure                     // a client's request fails
	Tick                        // a round time on the axis
)

// isValid reports whether the chart can be drawn.
func (c *Chart) isValid() bool {
	for i := range c.Shapes {
		if s := &c.Shapes[i]; s.Kind > Tick || s.Row < 0 || s.Row > len(c.Rows) || c.To <= c.From {
			return false
		}
	}
	return true
}
