package draw

import (
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/english"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
)

// cutsY is the y coordinate of the line above the lanes that shows network faults.
const cutsY = 5

// drawCuts marks where links are cut and where they heal: with a thin line across the lanes
// at each change, and one above the lanes while any link is cut.
func drawCuts(b *ui.Builder, key string, a axis, p timeline.Piece) {
	var lines strings.Builder
	for _, apart := range p.Outages {
		ui.WriteLine(&lines, a.x(apart.From), cutsY, a.x(apart.To), cutsY)
	}
	for i := range p.Cuts {
		x := a.x(p.Cuts[i].At)
		ui.WriteLine(&lines, x, cutsY, x, a.size.Height-laneMarginBottom)
	}
	if lines.Len() > 0 {
		b.Add(key, key+".apart", "svg:path", "d", lines.String(), "class", "apart")
	}
	for i := range p.Cuts {
		if p.Thinning > 1 && i == thinnedMarkersMax {
			break // The lines show the rest.
		}
		c := &p.Cuts[i]
		class, shape := "cut", "M-7-4H7V4H-7ZM-3-3L3 3M-3 3L3-3"
		if _, heals := c.Event.(core.Heal); heals || c.Healed {
			class, shape = "heal", "M-7-4H7V4H-7Z"
		}
		at := stage.Pixel{X: a.x(c.At), Y: cutsY}
		drawEventMarker(b, key, key+".cut."+strconv.Itoa(c.Index), at, class, "", cutText(c), c.Index, shape)
	}
}

// cutText returns the tooltip of a marker where links are cut or heal.
func cutText(c *timeline.Cut) say.Text {
	switch e := c.Event.(type) {
	case core.Cut:
		return say.Fill("the link from {sender} to {receiver} is cut", e.From, e.To)
	case core.Heal:
		if !c.Healed {
			return say.Fill("the link from {sender} to {receiver} works again", e.From, e.To)
		}
	case core.Partition:
		if !c.Healed {
			parts := make([]string, len(c.Groups))
			for i, part := range c.Groups {
				parts[i] = strings.Join(english.Names(nodesIn(part)), ", ")
			}
			return say.Fill("the network is cut: {groups}", strings.Join(parts, " | "))
		}
	}
	return "the network has healed"
}

func nodesIn(set history.NodeSet) (ids []core.NodeID) {
	for id := core.NodeID(1); id <= core.NodesMax; id++ {
		if set.Has(id) {
			ids = append(ids, id)
		}
	}
	return ids
}
