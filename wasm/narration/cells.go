package narration

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Cell identifies a log entry that the log view highlights, such as one that a decision compared or counted.
type Cell struct {
	Node    core.NodeID
	Index   core.Index
	Caption say.Text // "" if it needs none, or if the log has changed so that it would be false
	IsEnd   bool     // the caption says where the log ends
}

// Cells returns the entries that a decision's deciding check looked at, if the frame's logs still have them. d may be
// nil.
func Cells(d *view.Decision, f *view.Frame) (cells []Cell) {
	if d == nil {
		return nil
	}
	add := func(id core.NodeID, entry core.LogID, caption say.Text) {
		if n, exists := f.Node(id); exists {
			if e, has := n.Log.At(entry.Index); has && e.ID == entry {
				cells = append(cells, Cell{Node: id, Index: entry.Index, Caption: caption})
			}
		}
	}
	addLast := func(id core.NodeID, entry core.LogID, byTerm bool) {
		switch n, exists := f.Node(id); {
		case !exists || n.Log.Last() != entry:
			add(id, entry, "")
			return
		case byTerm:
			add(id, entry, say.Fill("{node}’s log ends in term {term}", id, entry.Term))
		default:
			add(id, entry, say.Fill("{node}’s log ends at index {index}", id, entry.Index))
		}
		if i := len(cells) - 1; i >= 0 && cells[i].Node == id { // An empty log has no cell.
			cells[i].IsEnd = true
		}
	}

	switch c := d.Decider(); c.Kind {
	case view.CheckLastTerm, view.CheckLength:
		addLast(d.Peer, c.Left, c.Kind == view.CheckLastTerm)
		addLast(d.Node, c.Right, c.Kind == view.CheckLastTerm)
	case view.CheckPrevious, view.CheckConflict:
		add(d.Peer, c.Left, "")
		if last := f.Nodes[d.Node-1].Log.Last(); c.Right.Term == 0 && last.Index == c.Right.Index {
			addLast(d.Node, last, false)
		} else {
			add(d.Node, c.Right, "")
		}
	case view.CheckTermCommit, view.CheckNewRequest:
		add(d.Node, c.Left, "")
	case view.CheckCopies, view.CheckOwnTerm:
		holders := Counted(d)
		for _, id := range holders {
			add(id, c.Left, "")
		}
		if len(cells) == len(holders) && len(cells) > 0 {
			cells[len(cells)-1].Caption = copiesCaption(c, len(holders))
		}
	}
	return cells
}

// Counted returns the nodes that are counted in any of a decision's tallies, sorted by ID.
func Counted(d *view.Decision) (nodes []core.NodeID) {
	for _, c := range d.Checks {
		if c.Tally != nil {
			nodes = append(nodes, c.Tally.Counted...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

func copiesCaption(c view.Check, copies int) say.Text {
	if c.Kind == view.CheckOwnTerm && c.Verdict != view.Passed {
		return say.Count(copies, "{n} copy, but from term {term}", "{n} copies, but from term {term}", c.Left.Term)
	}
	return say.Count(copies, "{n} copy counted", "{n} copies counted")
}
