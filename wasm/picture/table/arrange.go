package table

import "glassraft/wasm/picture/stage"

// This file chooses between the ring and rows. A lesson's picture keeps its size, so that size can choose. In free play,
// the clients' lane shortens the picture, so only its width and the window choose, and its height just squeezes it.

// windowShape is what free play's arrangement needs to know about the window.
type windowShape struct {
	isLow     bool // too low for a ring together with the clients' lane
	isUpright bool // a phone or a small tablet in portrait mode
}

// windowShape returns the shape of the window. Until the page has reported its size, the picture stands in for it.
func (m *Model) windowShape() windowShape {
	const uprightWidthMax, pictureHeightMin = 800, 370 // in CSS pixels, as are the heights below
	window, picture := m.panels.Sizes["main"], m.stage.Size()
	if window.Height == 0 {
		return windowShape{picture.Height < pictureHeightMin, picture.Width < phoneWidthMax*rowsScale}
	}
	heightMin := 580.0
	switch hasWordsBeside := picture.Width < 0.9*window.Width; {
	case hasWordsBeside:
		heightMin = 460
	case m.panels.IsBroad():
		heightMin = 1100
	case m.panels.Raised && window.Width < phoneWidthMax:
		heightMin = 760
	}
	return windowShape{window.Height < heightMin, window.Width < min(window.Height, uprightWidthMax)}
}

// arrange sets the layouts, and adds their sizes to contents.
func (m *Model) arrange(need Need, contents *stage.Contents) {
	in := &m.inputs
	m.ring = newLayout(need, in.topics)
	m.rows, contents.Rows = m.ring.unrolled(in.size, *contents)
	// On a projector, large text matters more than the ring, except under load.
	contents.Table, contents.NeverBelow = m.ring.Size, need.openEnded && (!in.projected || in.hasLane)
	switch {
	case in.window.isLow, in.window.isUpright && (need.nodes > 3 || need.disks):
		contents.ForceRows = true
	case in.window.isUpright:
		m.ring, contents.Stacked = m.ring.belowTriangle(in.size, *contents), true
	case !contents.NeedsRows(in.size, need.nodes):
	case contents.NeverBelow, in.projected && in.hasLane:
		m.ring, contents.SqueezedScale = m.ring.squeezed(in.size, *contents)
	default: // Give up the table's padding if the ring then fits.
		tight, tighter := m.ring.tight(), *contents
		tighter.Table = tight.Size
		if tighter.FitsBeside(in.size, need.nodes) {
			m.ring = tight
		}
	}
	contents.Table = m.ring.Size
	if need.openEnded {
		m.ring, m.rows = m.ring.withState(in.state), m.rows.withState(in.state)
	}
}

// squeezed returns a copy of the layout that fits beside the smallest ring, and the picture's scale. The older entries
// move into the ribbon, and the rows get simpler. The scale is 0 if the picture, whose size is in CSS pixels, is too narrow.
func (l Layout) squeezed(whole stage.Size, contents stage.Contents) (*Layout, float64) {
	const columnsWidthMin = 4 * (slimWidthMin + ColumnGap)
	size, scale := contents.BelowStrip(whole), contents.LeastScale(whole)
	room := size.Width/scale - stage.SqueezedRingWidth
	if room < l.ColumnsLeft()+columnsWidthMin+l.tail() {
		return &l, 0
	}
	if l.Height+2*rowsMargin > size.Height/scale {
		l.Legend = l.need.openEnded && l.need.nodes <= fewNodes
		l.stack(l.leastGap())
	}
	scale = l.fitHeight(size.Height, scale, contents.ReadableScale(whole))
	l.Width = min(l.Width, room)
	l.Stamp = l.stamp()
	return &l, scale
}

// tight returns a copy of the layout with less padding, and usually without the legend.
func (l Layout) tight() *Layout {
	// An open-ended table with few nodes is shorter than the ring even with a legend.
	l.Legend = l.need.openEnded && l.need.nodes <= fewNodes
	l.tighten()
	if l.need.openEnded && l.need.nodes > fewNodes { // Seven rows then fit beside the ring on a small projector.
		l.EntryHeight, l.Rim = min(l.EntryHeight, 36), min(l.Rim, 2)
	}
	l.stack(l.leastGap())
	l.Stamp = l.stamp()
	return &l
}

// belowTriangle returns the layout for free play with up to three nodes in an upright window: the table fills the width,
// below a triangle of nodes.
func (l Layout) belowTriangle(whole stage.Size, contents stage.Contents) *Layout {
	const (
		ampleRoom = 300 // with less room than this above the table, the rows are made shorter
		leastRoom = 190 // with less than this, the entries are cut to one line
		margin    = 12
		shortName = 30
	)
	size, scale := contents.BelowStrip(whole), contents.Rows.Scale
	width, height := size.Width/scale, size.Height/scale
	l.Width, l.NameWidth = width-2*margin, shortName
	l.Narrow, l.need.slim = true, true
	l.Legend = false
	l.tighten()
	l.stack(l.leastGap())
	if height-l.Height < ampleRoom {
		l.EntryHeight, l.Rim = 36, 2
		l.Below, l.Foot = 0, 6
		l.LidRoom = false
		l.stack(6) // Leave room for a wall between two rows.
	}
	if height-l.Height < leastRoom {
		l.thin()
		l.stack(4)
	}
	l.Stamp = l.stamp()
	return &l
}

// Rooms returns the room that the ring needs with this table, and with its tight form.
func (l *Layout) Rooms() []stage.Room {
	return []stage.Room{stage.RoomFor(l.Size, l.need.nodes), stage.RoomFor(l.tight().Size, l.need.nodes)}
}
