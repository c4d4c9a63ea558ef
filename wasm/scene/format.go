package scene

import (
	"fmt"
	"math"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/app"
)

// when returns the value if the condition holds, and "" otherwise.
func when(condition bool, value string) string {
	if condition {
		return value
	}
	return ""
}

// either returns yes if the condition holds, and otherwise no.
func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

// formatCoord formats a coordinate with one decimal, which is finer than any screen.
func formatCoord(f float64) string {
	var room [24]byte
	return string(appendCoord(room[:0], f))
}

// appendCoord avoids strconv's float formatting, because a picture needs hundreds of numbers.
func appendCoord(out []byte, f float64) []byte {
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
	out := appendCoord(append(room[:0], "translate("...), p.x)
	out = appendCoord(append(out, ','), p.y)
	return string(append(out, ')'))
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

func timeText(t core.Time) string {
	return fmt.Sprintf("%.1f ms", float64(t)/float64(core.Millisecond))
}

// nodeName returns the name of a node: S1 in a simulated cluster, and its own in a real one.
func nodeName(m *app.Model, id core.NodeID) string {
	if n, ok := m.Session.Frame.Node(id); ok {
		return n.Name
	}
	return id.String()
}
