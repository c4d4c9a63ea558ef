package calls

import (
	"cmp"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/wasm/source/probe"
)

// Build turns a recording into a call tree. It returns the roots, which are the driver's calls into the library, in
// order.
func Build(steps []probe.Step) []*Call {
	b := builder{operands: map[int]string{}}
	for _, step := range steps {
		b.add(step)
	}
	for c := b.current; c != nil; c = c.Parent() { // The recorder has reached its limit during these calls.
		c.Results = nil
	}
	return b.roots
}

type builder struct {
	roots    []*Call
	current  *Call          // the innermost call that has not ended
	operands map[int]string // the latest value of each operand, by site
}

func (b *builder) add(step probe.Step) {
	switch step.Site {
	case probe.Returned:
		b.current.Returned = true
		b.current = b.current.Parent()
		return
	case probe.Panicked:
		b.current.Panic = cmp.Or(step.Value, "panic")
		b.current = b.current.Parent()
		return
	case probe.OnNode:
		id, _ := strconv.ParseUint(step.Value, 10, 64)
		b.current.Node = core.NodeID(id)
		return
	}
	sites := probe.Library().Sites
	site, c := sites[step.Site], b.current
	value := Value{site, step.Value, step.Message}
	switch site.Kind {
	case probe.Function:
		b.enter(site)
	case probe.Argument:
		c.Arguments = append(c.Arguments, value)
	case probe.Result:
		c.Results = append(c.Results, value)
	case probe.Operand:
		b.operands[site.ID] = step.Value
	case probe.Condition:
		condition := Condition{Site: site, Holds: step.Value == "true"}
		if site.Name != "" {
			condition.Left = cmp.Or(sites[site.ID+1].Name, b.operands[site.ID+1])
			condition.Right = cmp.Or(sites[site.ID+2].Name, b.operands[site.ID+2])
		} else {
			condition.Inner = innerCondition(site, c.lastLine())
		}
		c.lastLine().Conditions = append(c.lastLine().Conditions, condition)
	case probe.Variable:
		c.lastLine().Values = append(c.lastLine().Values, value)
	default:
		// A loop is recorded when it starts, and again for its first iteration or the first test of its condition.
		// Merge these two steps into one Line.
		if last := c.lastLine(); site.Kind != probe.Loop || last == nil || last.Site != site || len(last.Conditions) > 0 {
			c.addLine(site)
		}
	}
}

func (b *builder) enter(function *probe.Site) {
	c := &Call{Function: function}
	if b.current == nil {
		b.roots = append(b.roots, c)
	} else {
		c.Caller, c.Node = b.current.lastLine(), b.current.Node
		c.Caller.Calls = append(c.Caller.Calls, c)
	}
	b.current = c
}

func (c *Call) addLine(site *probe.Site) { c.Lines = append(c.Lines, &Line{Site: site, In: c}) }

// lastLine returns the line that ran last, or nil if there is none yet.
func (c *Call) lastLine() *Line {
	if len(c.Lines) == 0 {
		return nil
	}
	return c.Lines[len(c.Lines)-1]
}

// innerCondition returns the value for Condition.Inner. If part is just a call, such as !f(x), and f ended with a
// statement such as "return a < b", the result is the condition a < b. Otherwise it is nil.
func innerCondition(part *probe.Site, line *Line) *Condition {
	if len(line.Calls) == 0 {
		return nil
	}
	call := line.Calls[len(line.Calls)-1]
	callee, _, isCall := strings.Cut(strings.TrimPrefix(part.Text(), "!"), "(")
	if !isCall || !strings.HasSuffix(part.Text(), ")") || !strings.HasSuffix("."+callee, "."+call.Function.ShortName()) {
		return nil
	}
	end := call.lastLine()
	if end == nil || len(end.Conditions) != 1 || end.Site.Text() != "return "+end.Conditions[0].Site.Text() {
		return nil
	}
	return &end.Conditions[0]
}
