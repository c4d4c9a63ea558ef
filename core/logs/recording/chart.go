package recording

import "glassraft/core"

// Chart is the timeline in a report. It has a few hundred shapes in a row at most, however long the logs are. The zero value
// stands for logs with too little to draw.
type Chart struct {
	From, To core.Time // the time that it covers, on the clock of Moment.At
	Rows     []string  // their names
	Shapes   []Shape   // from back to front; if labels compete for room, the earlier shape wins
}

// Shape is a period or an instant in a chart.
type Shape struct {
	Kind     ShapeKind
	Row      int // the index in Rows; len(Rows) for a shape that belongs to the time axis
	From, To core.Time
	Term     core.Term // of a leadership; 0 if it is unknown, or if the shape stands for several
	Title    string    // what the shape stands for, with its time
	Labels   []string  // what to write next to it: the first that has room
}

// ShapeKind says what a shape stands for.
type ShapeKind uint8

// The kinds of shapes.
const (
	NoLeader   ShapeKind = iota // the cluster has no working leader
	Leadership                  // a member leads
	Absence                     // a member is down, or cannot be reached
	SlowWrite                   // a member waits for its disk
	Sign                        // a line shows a known cause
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
