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

// TermClass returns the CSS class for a term's colour. Colours repeat, but the term's number is always shown too.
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

// NodeName returns a node's name, such as S1. For a real etcd cluster, it returns the member's name from the logs.
func NodeName(m *app.Model, id core.NodeID) string {
	if n, ok := m.Session.Frame.Node(id); ok {
		return n.Name
	}
	return id.String()
}
