package ui

import (
	"fmt"

	"glassraft/core"
	"glassraft/wasm/app"
)

// When returns the value if the condition holds, and "" otherwise.
func When(condition bool, value string) string {
	if condition {
		return value
	}
	return ""
}

// Either returns yes if the condition holds, and otherwise no.
func Either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

// TermClass returns the class for a term's colour. The term's number is always
// shown next to it.
func TermClass[T ~uint64](term T) string {
	if term == 0 {
		return "t0"
	}
	return termClasses[(uint64(term)-1)%uint64(len(termClasses))]
}

var termClasses = [...]string{"t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8"}

func TimeText(t core.Time) string {
	return fmt.Sprintf("%.1f ms", float64(t)/float64(core.Millisecond))
}

// NodeName returns the name of a node: S1 in a simulated cluster, and its own in a real one.
func NodeName(m *app.Model, id core.NodeID) string {
	if n, ok := m.Session.Frame.Node(id); ok {
		return n.Name
	}
	return id.String()
}
