package draw

import (
	"cmp"
	"math"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/english"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// nodeDetail says how much of a node fits into its disc.
type nodeDetail uint8

const (
	detailFull   nodeDetail = iota // name, role, a condition and term
	detailTerm                     // name, role and term
	detailRole                     // name and role
	detailName                     // in a low row: the name, and perhaps a sign
	detailNumber                   // only a number, and perhaps a sign
)

// The largest sizes of type, in a node's own units, at which four, three and two lines fit into it.
const (
	sizeForNote = 14.5
	sizeForTerm = 20
	sizeForRole = 26
)

// nodeWordSize returns the size at which a node's role can be read, in its own units.
func (l *Layout) nodeWordSize() float64 {
	const usual, smallestPixels = 14, 11.1
	pixels, unit := smallestPixels, l.Scale*l.NodeScale()
	switch isPresented := l.readable > smallWords; {
	case isPresented:
		pixels = 13.4 * l.readable
	case pixels/unit > sizeForTerm: // A phone is held close, and slightly smaller words are better than none.
		return max(sizeForTerm, 10/unit)
	}
	return max(usual, pixels/unit)
}

func (l *Layout) nodeDetail() nodeDetail {
	switch size := l.nodeWordSize(); {
	case len(l.Nodes) >= stage.ManyNodes && !l.HasRows():
		return detailNumber
	case size <= sizeForNote:
		return detailFull
	case size <= sizeForTerm:
		return detailTerm
	case size <= sizeForRole:
		return detailRole
	}
	return detailName
}

// roleOf returns the word for a node's role, and the most important of its other conditions.
func (l *Layout) roleOf(n *view.Node) (role say.Text, first condition) {
	role = n.Role
	if n.Role == core.PreCandidate.String() && l.nodeDetail() > detailFull {
		role = "pre-vote"
	}
	for _, c := range conditionsOf(n, l.isStill) {
		isRole := c.sign == signLearner && n.Role == core.Follower.String() && l.nodeDetail() < detailName
		isTagged := c.sign == signJoint && len(l.joint.Outgoing) > 0 && l.nodeDetail() < detailName
		switch {
		case isRole:
			role = c.word
		case !isTagged:
			first = cmp.Or(first, c)
		}
	}
	return role, first
}

// noteOutside returns the condition that a node's disc has no room for, and that its tag says instead.
func (l *Layout) noteOutside(id core.NodeID) say.Text {
	if l.nodeDetail() != detailTerm || l.HasRows() {
		return ""
	}
	_, c := l.roleOf(&l.frame.Nodes[id-1])
	return c.word
}

// nodeLine is a line of text in a node.
type nodeLine struct {
	part, text string
	y, size    float64 // the baseline, and the size of the type
}

// lines returns the text in a node, from top to bottom.
func (s *nodeState) lines(id core.NodeID) (lines []nodeLine) {
	size, note := s.wordSize, s.condition.word
	middle := 0.55 * size
	switch {
	case s.detail == detailNumber:
		number := nodeLine{"name", cmp.Or(ui.When(s.name == id.String(), s.name[1:]), english.ClipStart(s.name, 3)), 15, 42}
		if s.hasSign() {
			number.y, number.size = 4, 38
		}
		return []nodeLine{number}
	case s.detail == detailName && s.hasSign():
		lines = []nodeLine{{"name", s.name, 2, 34}}
	case s.detail == detailName:
		lines = []nodeLine{{"name", s.name, 12, 36}}
	case s.hasSign():
		lines = []nodeLine{{"name", s.name, -16, 27}, {"role", s.role, 7, size}}
	case s.detail == detailRole:
		lines = []nodeLine{{"name", s.name, -9, 31}, {"role", s.role, 15, size}}
	case s.detail == detailFull && note != "":
		lines = []nodeLine{{"name", s.name, -18, 22}, {"role", s.role, -1, size}, {"note", note, 15, size}, {"term", s.term, 31, size}}
	default:
		lines = []nodeLine{{"name", s.name, middle - size - 4, 25}, {"role", s.role, middle - 1, size}, {"term", s.term, middle + size + 2, max(size, 15)}}
	}
	for i := range lines {
		line := &lines[i]
		line.size = min(line.size, line.largestSize())
	}
	return lines
}

// hasSign reports whether a sign stands for the node's condition, because there is no room for its word.
func (s *nodeState) hasSign() bool { return s.detail > detailFull && s.condition.sign != "" }

// largestSize returns the largest size of type at which a line stays inside the node.
func (line nodeLine) largestSize() float64 {
	const capitalHeight, innerRadius = 0.6, stage.RadiusMax - 3
	farthest := max(line.y, capitalHeight*line.size-line.y)
	return 2 * math.Sqrt(innerRadius*innerRadius-farthest*farthest) / stage.TextWidth(say.Shown(line.text), stage.RegularWidth)
}
