package draw

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// In low rows, a disc is too small for three lines. The words that it has no room for stand to its left.

// besideForm says which words stand beside the discs.
type besideForm uint8

const (
	besideNothing  besideForm = iota
	besideRole                // the disc has the name and the term
	besideTwoLines            // the role above the term
	besideOneLine             // the role and the term
	besideAll                 // also the name, in one line
)

// beside is the room for the words beside each disc. It is the same for all, so that nothing moves when a role changes.
type beside struct {
	form besideForm
	stage.Size
}

const (
	besideGap       = 8    // from the disc, for a band or a cut link
	besideLinePitch = 1.12 // as a multiple of the size of the type
)

// planBeside chooses the words beside the discs. Other modes than free play need that room for their captions and messages, so there
// the role stays in the disc for as long as it can.
func (l *Layout) planBeside(look *ui.Look) beside {
	const messagesWidth = 80
	size := l.wantedWordSize()
	if !l.HasRows() || len(l.Nodes) >= stage.ManyNodes || size <= sizeForTerm {
		return beside{}
	}
	line := size * l.NodeScale()
	widthOf := func(words string) float64 { return stage.TextWidth(say.Shown(words), line*stage.RegularWidth) }
	role := max(widthOf(core.Candidate.String()), widthOf(core.Follower.String()))
	roleAndTerm := role + widthOf(ui.TermText("10")) + line/2
	spare := l.Nodes[0].X - l.Radius - besideGap - rowMargin
	isFreePlay := look.Parts.Has(ui.PartHeadline) && look.Stage.Messages == nil
	wouldCrowd := !isFreePlay && spare < role+messagesWidth
	switch {
	case spare < role*squeezeMin, wouldCrowd && size <= sizeForRole:
		return beside{}
	case size <= sizeForNameAndTerm:
		return beside{besideRole, stage.Size{Width: min(role, spare), Height: line}}
	case size > sizeForName && spare >= roleAndTerm+widthOf("S9 "):
		return beside{besideAll, stage.Size{Width: roleAndTerm + widthOf("S9 "), Height: line}}
	case l.Pitch >= (1+besideLinePitch)*line+2:
		return beside{besideTwoLines, stage.Size{Width: min(role, spare), Height: (1 + besideLinePitch) * line}}
	}
	return beside{besideOneLine, stage.Size{Width: min(roleAndTerm, spare), Height: line}}
}

// besideBox returns the place of the words beside a disc. A wall at the disc's side stands between them.
func (l *Layout) besideBox(id core.NodeID) stage.Box {
	node := l.NodePosition(id)
	right := node.X - l.Radius - besideGap
	if l.IsWalledIn(id) {
		right -= stage.SideWallGap / 2
	}
	return stage.BoxAround(stage.Pixel{X: right - l.beside.Width/2, Y: node.Y}, l.beside.Width, l.beside.Height)
}

// besideBoxes returns the places of the words beside all discs.
func (l *Layout) besideBoxes() (boxes []stage.Box) {
	if l.beside.form == besideNothing {
		return nil
	}
	for _, id := range l.Order {
		boxes = append(boxes, l.besideBox(id))
	}
	return boxes
}

// leftEdge returns where a node in a row begins, with the words beside it.
func (l *Layout) leftEdge(id core.NodeID) float64 {
	if l.beside.form == besideNothing {
		return l.NodePosition(id).X - l.Radius
	}
	return l.besideBox(id).Left + 1
}

// linesBeside returns the text in and beside a small disc, in reading order.
func (s *nodeState) linesBeside() []nodeLine {
	size := s.wordSize
	outside := func(part, text string, y float64) nodeLine {
		line := nodeLine{isBeside: true, part: part, text: text, y: y + 0.36*size, size: size}
		return line.fitted(s.besideWidth)
	}
	name := s.nameAlone()
	switch s.beside {
	case besideRole:
		if s.hasSign() {
			return []nodeLine{name, outside("role", s.role, 0)}
		}
		name.y, name.size = -4, sizeForNameAndTerm
		term := nodeLine{part: "term", text: s.term, y: 0.6*size + 5, size: size}
		return []nodeLine{name.inDisc(), outside("role", s.role, 0), term.inDisc()}
	case besideTwoLines:
		half := size * besideLinePitch / 2
		return []nodeLine{name, outside("role", s.role, -half), outside("term", s.term, half)}
	case besideAll:
		return []nodeLine{outside("role", s.name+" "+say.Shown(s.role)+" "+say.Shown(s.term), 0)}
	}
	return []nodeLine{name, outside("role", say.Shown(s.role)+" "+say.Shown(s.term), 0)}
}
