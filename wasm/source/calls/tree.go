package calls

import (
	"iter"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/wasm/source/probe"
)

// Call is one call of a function of the library.
type Call struct {
	Function *probe.Site
	Caller   *Line       // the line that made the call; nil if the driver made it
	Node     core.NodeID // the node on which it ran; 0 if the driver called a function that belongs to no node
	// Arguments and Results hold the values that are short enough to record. Results is empty unless the call returned.
	Arguments, Results []Value
	Lines              []*Line // in execution order; a line in a loop appears once per iteration
	// Returned is false if a panic ended the call, or if the recorder reached its limit during it.
	Returned bool
	Panic    string // the value of the panic that ended the call, or ""
}

// Line is one execution of a statement or a case clause.
type Line struct {
	Site       *probe.Site
	In         *Call       // the call in which the line ran
	Conditions []Condition // the conditions that were evaluated, in order
	Values     []Value     // the values that it assigned, a loop's variables, or a switch's tag
	Calls      []*Call
}

// Condition is an evaluated condition. A compound one is split at && and ||, so a && b can yield two Conditions.
type Condition struct {
	Site  *probe.Site
	Holds bool
	// Left and Right are the operands of a comparison, whose operator is Site.Name. They are "" if they are not recorded.
	Left, Right string
	// Inner is set if the condition is a call, perhaps negated, to a function that ended with a statement such as
	// "return a < b". It is the condition in that return statement.
	Inner *Condition
}

// Value is an argument, a result or a variable. Its name is Site.Name.
type Value struct {
	Site *probe.Site
	Text string
	// Message is set if the value is a message. Use the pointer to identify the message; its fields may have changed
	// since it was recorded.
	Message *raftpb.Message
}

// Parent returns the call that made this one, or nil if the driver made it.
func (c *Call) Parent() *Call {
	if c.Caller == nil {
		return nil
	}
	return c.Caller.In
}

// Children returns the calls that this one made, in order.
func (c *Call) Children() []*Call {
	var list []*Call
	for _, line := range c.Lines {
		list = append(list, line.Calls...)
	}
	return list
}

// All returns these calls and all calls inside them, in the order in which they began.
func All(roots ...*Call) iter.Seq[*Call] {
	return func(yield func(*Call) bool) { walk(roots, yield) }
}

func walk(list []*Call, yield func(*Call) bool) bool {
	for _, c := range list {
		if !yield(c) {
			return false
		}
		for _, line := range c.Lines {
			if !walk(line.Calls, yield) {
				return false
			}
		}
	}
	return true
}
