package check

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"glassraft/core"
)

// History returns the operations that Linearizable judges, and their sequential
// specification, in the form that porcupine's visualizer needs. porcupine repeats the
// search without a limit, so History first judges each key within stepsMax. It returns
// an ErrUndecided for each key that needs more steps, joined.
//
// Answered operations are in the row of their client (ClientId). The rows after those
// are for answered requests by hand, as many as overlap. At the end, each operation
// without an answer has its own row: it may take effect at any later time, while its
// client continues. Row 0 holds the mark after the last answer, which such operations
// need.
//
// The model describes operations in plain text and states in HTML, because that is how
// the visualizer shows them.
func (c *Checker) History(stepsMax int) (porcupine.Model, []porcupine.Operation, error) {
	var operations []porcupine.Operation
	var undecided []error
	keys := c.clients.keys()
	rows, row := rowsByHand(keys, lastClient(&c.clients))
	for _, accesses := range keys {
		r, decided := c.clients.drawable(accesses, stepsMax)
		if !decided {
			undecided = append(undecided, tooManySteps(accesses, stepsMax))
			continue
		}
		for _, o := range r.operations(accesses, c.clients.moment) {
			switch a, isAccess := o.Input.(*access); {
			case isAccess && o.Output == nil:
				row++
				o.ClientId = row
			case isAccess && a.id.node != 0:
				o.ClientId = rows[a.id]
			}
			o.Input = drawn{r, o.Input}
			operations = append(operations, o)
		}
	}
	if err := errors.Join(undecided...); err != nil {
		return porcupine.Model{}, nil, err
	}
	return porcupine.Model{
		Partition:         byRegister,
		Init:              func() any { return value{} },
		Step:              func(state, input, output any) (bool, any) { return input.(drawn).step(state.(value), output) },
		DescribeOperation: func(input, output any) string { return spaced(input.(drawn).describe(output)) },
		DescribeState:     func(state any) string { return asHTML(spaced(state.(value).describe())) },
	}, operations, nil
}

// drawable returns a register that decides about a key within stepsMax: with the text of
// every value if that is possible.
func (h *calls) drawable(accesses []access, stepsMax int) (r *register, decided bool) {
	for _, exact := range []bool{true, false} {
		r = newRegister(accesses, h.moment, stepsMax)
		if r.exact = exact; exact {
			r.stepsLeft = min(stepsMax, StepsAsked/4) // more would only take time
		}
		if _, decided = r.explains(accesses, h.moment); decided {
			r.stepsLeft = stepsMax
			return r, true
		}
	}
	return nil, false
}

// lastClient returns the highest number of a client with an operation.
func lastClient(h *calls) int {
	last := 0
	for i := range h.count {
		last = max(last, int(h.operations.at(uint64(i)).id.client))
	}
	return last
}

// rowsByHand assigns rows after last to the answered requests by hand, so that those in
// a row do not overlap. It also returns the last row that it used.
func rowsByHand(keys [][]access, last int) (map[operationID]int, int) {
	var list []*operation
	for _, accesses := range keys {
		for _, a := range accesses {
			if a.id.node != 0 && a.outcome == core.Answered {
				list = append(list, a.operation)
			}
		}
	}
	sort.Slice(list, func(i, j int) bool { return list[i].call < list[j].call })
	rows := map[operationID]int{}
	var free []int64 // by row: the moment after which it is free
	for _, o := range list {
		at := slices.IndexFunc(free, func(from int64) bool { return from < o.call })
		if at < 0 {
			at = len(free)
			free = append(free, 0)
		}
		free[at] = o.ending
		rows[o.id] = last + 1 + at
	}
	return rows, last + len(free)
}

// drawn is the input of an operation of any key.
type drawn struct {
	register *register
	input    any // from register.operations
}

// step is register.step without a limit on the steps. It must always return the same
// result, because porcupine repeats the steps for the picture.
func (d drawn) step(v value, output any) (bool, any) {
	return d.register.try(v, d.input, output)
}

// describe returns "c1 at S2: append x 3 -> ok", or "by hand at S2: ...".
func (d drawn) describe(output any) string {
	a, isAccess := d.input.(*access)
	if !isAccess {
		return "after the last answer"
	}
	who, answer := a.id.client.String(), "no answer"
	if a.id.node != 0 {
		who, answer = "by hand", "not answered"
	}
	if output != nil {
		answer = output.(core.Response).String()
	}
	return fmt.Sprintf("%s at %v: %v -> %s", who, a.node, a.command, answer)
}

func (v value) describe() string {
	if !v.found {
		return "absent"
	}
	if v.unseen {
		return "a value that no answer shows"
	}
	return fmt.Sprintf("%q", v.text)
}

// spaced keeps a browser from collapsing several spaces into one.
func spaced(text string) string { return strings.ReplaceAll(text, "  ", " \u00a0") }

// asHTML escapes a text for use between tags. Package html would add its table of entities to the page's program.
func asHTML(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "&", "&amp;"), "<", "&lt;")
}

// byRegister splits the operations by key. Those of a key are consecutive.
func byRegister(operations []porcupine.Operation) [][]porcupine.Operation {
	var parts [][]porcupine.Operation
	var last *register
	for _, o := range operations {
		if r := o.Input.(drawn).register; r != last {
			parts = append(parts, nil)
			last = r
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], o)
	}
	return parts
}
