package draw

import (
	"cmp"
	"fmt"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// This file draws what a leader knows about each follower: a line up to Match, and a caret at Next.

// chooseProgress chooses the leader whose Match and Next are shown: the selected leader, or else the one that the stop
// or the lesson's step is about. Unless a lesson asks for them, a phone shows them only while the leader is probing the
// follower in question or sending it a snapshot.
func (c *canvas) chooseProgress() {
	m := c.model
	if !c.Progress {
		return
	}
	wouldFlicker := m.Session.IsPlayingFast() || c.hidesLoad && !m.Session.IsAtStop()
	if description := m.Cards.Description(); description != nil && !wouldFlicker && m.Session.IsDescriptionCurrent() {
		c.progress = description.Progress
	} else if m.Table.ShowsProgress() && c.leader != nil {
		c.progress = m.Cards.StepProgress()
		c.progress.Leader, c.labelsAllMarks = cmp.Or(c.progress.Leader, c.leader.ID), true
	}
	if n, has := m.Panels.SelectedNode(); has && len(n.Progress) > 0 && n.ID != c.progress.Leader {
		c.progress = narration.Progress{Leader: n.ID}
	}
	if n, has := m.Session.Frame.Node(c.progress.Leader); has && len(n.Progress) > 1 {
		state := narration.ProgressOf(n, c.progress.Follower).State
		isRepairing := state == "StateProbe" || state == "StateSnapshot"
		if isRepairing || c.labelsAllMarks || !c.Narrow {
			c.progressLeader = n
		}
	}
}

// progressMark holds what a leader knows about one follower. nextWas is Next before the leader decreased it, or 0.
type progressMark struct {
	match, next, nextWas core.Index
	inFlight             bool // the entries between Match and Next are sent, but not acknowledged
	awaitsSnapshot       bool // the leader has sent a snapshot, and sends no entries until it learns the outcome
	numbered, faded      bool
}

// progressMark returns the row's mark, or false if it has none.
func (r *row) progressMark(c *canvas) (progressMark, bool) {
	if c.progressLeader == nil {
		return progressMark{}, false
	}
	known, isSubject := narration.ProgressOf(c.progressLeader, r.node.ID), c.progress.Follower == r.node.ID
	p := progressMark{
		match:          known.Match,
		next:           known.Next,
		inFlight:       known.Next > known.Match+1 && known.State == "StateReplicate",
		awaitsSnapshot: known.State == "StateSnapshot",
		numbered:       (isSubject && !r.hasLostBlockBelow() || c.labelsAllMarks) && r.hasRoomForNumbers(c),
		faded:          c.progress.Follower != 0 && !isSubject && !c.labelsAllMarks,
	}
	if isSubject {
		p.nextWas = c.progress.NextWas
	} else if before, has := c.model.Session.Before.Node(c.progressLeader.ID); has && c.model.Cards.Description() == nil {
		p.nextWas = narration.ProgressOf(before, r.node.ID).Next
	}
	if p.nextWas <= p.next {
		p.nextWas = 0
	}
	return p, known.Node != 0
}

// hasRoomForNumbers reports whether there is room for a line of text below the row, clear of any wall or lid.
func (r *row) hasRoomForNumbers(c *canvas) bool {
	room := c.Pitch - c.RowHeight() - c.SkippedTagRoom()
	if r.position+1 < len(c.plan.Order) && c.LidRoom {
		if log := &c.model.Session.Frame.Nodes[c.plan.Order[r.position+1]-1].Log; log.Snapshot.ID.Index > log.Compacted.Index {
			room -= table.LidHeight - c.Rim
		}
	}
	return min(room, c.Below) >= table.BelowMin && !r.wallBelow
}

func matchText(index core.Index) say.Text { return say.Fill("match {index}", index) }
func nextText(index core.Index) say.Text  { return say.Fill("next {index}", index) }

// Translators: where a follower's Next stood before the leader stepped back.
func nextWasText(index core.Index) say.Text { return say.Fill("was {index}", index) }

// drawProgress draws the row's mark. The mark is cached as a separate group, because it changes more often than the
// entries.
func (r *row) drawProgress(c *canvas) {
	p, has := r.progressMark(c)
	if !has {
		return
	}
	key, s := "log.progress."+r.node.ID.String(), c.beginStamp()
	s.AddNumbers(uint64(p.match), uint64(p.next), uint64(p.nextWas), uint64(c.progressLeader.ID), uint64(c.progressLeader.Term), uint64(r.position))
	s.AddNumbers(uint64(c.rightEdge()))
	s.AddBools(p.inFlight, p.awaitsSnapshot, p.numbered, p.faded)
	r.stampLostBlocks(s)
	c.AddGroupWithTextStamp(key, func() {
		facts := ui.Commas(matchText(p.match), nextText(p.next), ui.When(p.nextWas > 0, nextWasText(p.nextWas)))
		about := say.Fill("{leader} knows about {follower}: {facts}", c.progressLeader.ID, r.node.ID, facts)
		c.cell(ui.RootLogMarks, key, "img", about, "class", "known "+ui.TermClass(c.progressLeader.Term)+ui.When(p.faded, " faded"),
			"transform", ui.MoveTo(stage.Pixel{Y: c.Top + float64(r.position)*c.Pitch + c.RowHeight() + c.SkippedTagRoom()}), "data-testid", key)
		y := min(5, (c.Pitch-c.RowHeight())/2)
		if r.hasLostBlockBelow() {
			y = -2
		}
		match, next := stage.Pixel{X: c.grid.Right(p.match), Y: y}, stage.Pixel{X: c.grid.Middle(p.next), Y: y}
		if p.inFlight {
			c.Add(key, key+".sent", "svg:path", "d", ui.PathThrough(match, next), "class", "sent")
		}
		if p.match > 0 {
			c.drawMatch(key, c.grid[0].Left, match)
		}
		if p.nextWas > 0 {
			c.drawStepBack(key, stage.Pixel{X: c.grid.Middle(p.nextWas), Y: y}, next)
		}
		c.drawCaret(key, key+".next", next, "")
		if p.numbered {
			r.drawNumbers(c, key, p)
		}
	})
}

func (c *canvas) drawMatch(parent string, left float64, end stage.Pixel) {
	c.RoundedBox(parent, parent+".line", "", stage.Box{Left: left, Top: end.Y - 1, Right: end.X, Bottom: end.Y + 1}, 1)
	c.RoundedBox(parent, parent+".match", "", stage.BoxAround(end.Plus(stage.Pixel{X: -2}, 1), 6, 6), 3)
}

func (c *canvas) drawCaret(parent, key string, at stage.Pixel, class string) {
	c.Add(parent, key, "svg:path", "d", "M0 -3l4 7h-8z", "transform", ui.MoveTo(at), "class", "caret "+class)
}

// drawStepBack draws a hollow caret at the previous Next, and an arrow to the current Next.
func (c *canvas) drawStepBack(parent string, from, to stage.Pixel) {
	const clearance = 7
	c.drawCaret(parent, parent+".was", from, "former")
	if length := from.X - to.X - 2*clearance; length > clearance {
		path := fmt.Sprintf("M%s %sq%s %s %s 0m4 5l-4 -5l6 -1.5", ui.Coord(from.X-clearance), ui.Coord(from.Y+3),
			ui.Coord(-length/2), ui.Coord(min(c.Below*0.7, length/3)), ui.Coord(-length))
		c.Add(parent, parent+".hop", "svg:path", "d", path, "class", "hop")
	}
}

// drawNumbers labels Match and Next. Each label takes the nearest free position, or is omitted if none is close enough.
func (r *row) drawNumbers(c *canvas, parent string, p progressMark) {
	const gap, step, distanceMax = 6, 4, 140
	match, next, was := c.grid.Right(p.match), c.grid.Middle(p.next), c.grid.Middle(max(p.nextWas, p.next))
	line := textLine{{next - gap, was + gap}}
	for i, t := range r.lostBlocks {
		if i == 0 {
			t.box.Left -= smallWidth(deletedWord) + gap
		}
		line = append(line, [2]float64{t.box.Left, t.box.Right})
	}
	label := func(name string, words say.Text, x, side float64, class string) {
		half := (smallWidth(words) + gap) / 2
		for distance := 0.0; distance < distanceMax; distance += step {
			for _, at := range [...]float64{x + side*(half+distance), x + side*(half-distance)} {
				if at >= half && at+half <= c.rightEdge()+gap && line.take(at-half, at+half) {
					c.Label(parent, parent+name, words, baseline(at, min(c.Below-3, 14), smallSize), smallSize, class)
					return
				}
			}
		}
	}
	switch {
	case p.nextWas == 0:
		label(".next.words", nextText(p.next), next+gap, 1, "coloured")
	case was+gap+smallWidth(nextWasText(p.nextWas)) > c.rightEdge(): // The log fills the table.
		label(".next.words", ui.Commas(nextText(p.next), nextWasText(p.nextWas)), next-gap, -1, "coloured")
	default:
		label(".next.words", nextText(p.next), next-gap, -1, "coloured")
		label(".was.words", nextWasText(p.nextWas), was+gap, 1, "soft")
	}
	label(".match.words", matchText(p.match), max(match, c.grid[0].Left+smallWidth(matchText(p.match))), -1, "coloured")
	if p.awaitsSnapshot {
		label(".paused.words", "entries paused", next-gap, -1, "soft") // Translators: the leader sends none while a snapshot is on its way.
	}
}
