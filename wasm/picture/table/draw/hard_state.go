package draw

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// drawHardStates draws the start of the memory and disk lines in the Storage view: each line's name and HardState.
func (r *row) drawHardStates(c *canvas, key string) {
	n := r.node
	c.drawStorageName(key, key+".memory", false, "memory", ui.When(!n.Up, "lost"))
	c.drawStorageName(key, key+".name", true, "disk", r.diskCondition())
	if was := r.lost.Memory; n.Up {
		c.drawHardState(c.Add(key, key+".now", "svg:g"), false, view.HardState{Term: n.Term, Vote: n.Vote, Commit: n.Commit}, was)
	} else if was.Vote != 0 && was.Vote != n.Saved.Vote {
		box := c.hardStateBox(false)
		c.Label(key, key+".was", voteText(was.Vote), baseline(box.Centre().X, box.Centre().Y, smallSize), smallSize, "struck soft")
	}
	c.drawHardState(c.Add(key, key+".saved", "svg:g"), true, n.Saved, r.lost.Disk)
}

// diskCondition returns "hangs" or the disk's speed, or "" if it works as usual.
func (r *row) diskCondition() say.Text {
	return ui.When(r.node.DiskHangs || r.node.DiskSpeed != 0, r.node.DiskText())
}

// drawStorageName draws a line's name and its condition, such as "lost" or "hangs". If only one fits, it draws the
// condition.
func (c *canvas) drawStorageName(parent, key string, onDisk bool, name, condition say.Text) {
	const iconWidth = 19
	box := c.entryBox(table.Placed{Right: c.LineNameWidth}, onDisk)
	c.Add(parent, key, "svg:g", "class", "line-name")
	if !c.Narrow {
		at := stage.Pixel{X: 6, Y: box.Centre().Y - 7}
		c.Add(key, key+".icon", "svg:path", "d", ui.Either(onDisk, diskIcon, memoryIcon), "transform", ui.MoveTo(at), "class", "icon")
		box.Left += iconWidth
	}
	if c.EntryHeight < smallLinesHeight && condition != "" {
		name = condition
	}
	c.drawLines(key, box, "strong", name, condition)
}

func (c *canvas) hardStateBox(onDisk bool) stage.Box {
	return c.entryBox(table.Placed{Left: c.LineNameWidth, Right: c.StateLeft() - 3}, onDisk)
}

// hardStateOffsets returns the positions of the term, the vote and the commit index, relative to the middle of their
// box's left edge. It returns nil if there is room only for their values, without labels.
func (c *canvas) hardStateOffsets() []stage.Pixel {
	const lineHeight = 13
	half := min(8.5, c.EntryHeight/4)
	hasShortIndexes := c.grid[len(c.grid)-1].Last < 100
	switch {
	case c.Narrow && c.LineHeight() >= 3*lineHeight && hasShortIndexes:
		return []stage.Pixel{{Y: -lineHeight}, {}, {Y: lineHeight}}
	case !c.Narrow && c.EntryHeight >= smallLinesHeight:
		return []stage.Pixel{{Y: -half}, {X: (c.DiskWidth - c.LineNameWidth) * 0.44, Y: -half}, {Y: half}}
	}
	return nil
}

// drawHardState draws a term, a vote and a commit index. A vote that the node has forgotten is struck through.
func (c *canvas) drawHardState(key string, onDisk bool, is view.HardState, was table.Ballot) {
	vote, voteClass := is.Vote, ui.When(is.Vote == 0, "soft")
	if is.Vote == 0 && was.Vote != 0 && was.Term >= is.Term {
		vote, voteClass = was.Vote, "struck soft"
	}
	box, places := c.hardStateBox(onDisk), c.hardStateOffsets()
	texts := []say.Text{ui.TermText(is.Term), voteText(vote), say.Fill("commit {index}", is.Commit)}
	if places == nil {
		width := box.Right - box.Left
		places = []stage.Pixel{{}, {X: width * 0.26}, {X: width * 0.58}}
		texts = []say.Text{fmt.Sprint(is.Term), ui.Either(vote == 0, "–", vote.String()), indexText(is.Commit)}
	}
	classes := []string{"coloured " + ui.TermClass(is.Term), voteClass, ""}
	for i, name := range []string{".term", ".vote", ".commit"} {
		c.Label(key, key+name, texts[i], baseline(box.Left+3+places[i].X, box.Centre().Y+places[i].Y, smallSize), smallSize, "start "+classes[i])
	}
}
