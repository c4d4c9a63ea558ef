package draw

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/story"
	"glassraft/wasm/app"
	"glassraft/wasm/app/session"
	"glassraft/wasm/ui"
)

const (
	actionFontSize  = 12
	actionOffsetMax = 10 // see labelRow.offsetMax
	notchItemsMax   = 12 // how many of a notch's items are searched for actions
)

// repairKinds are the actions whose labels give way to those of faults.
var repairKinds = []core.EventKind{core.KindRestart, core.KindResume, core.KindHeal, core.KindSetClients, core.KindCampaign}

// labelActions names the actions below their notches, and draws a line from each up through the lane. Without that, the
// lane wouldn't show which faults the clients didn't notice.
func labelActions(b *ui.Builder, m *app.Model, a stripAxis, s session.Story, hooks []hook) {
	const key = "strip.actions"
	type stamp struct {
		axis     stripAxis
		story    session.Story
		hooks    int
		lastHook interval
	}
	now := stamp{axis: a, story: s, hooks: len(hooks)}
	if len(hooks) > 0 {
		now.lastHook = hooks[len(hooks)-1].extent()
	}
	b.AddGroup(key, now, func() {
		b.Add(ui.RootStrip, key, "svg:g", "aria-hidden", "true") // The Story panel lists the same.
		row := labelRow{room: interval{0, a.size.Width}, fontSize: actionFontSize, offsetMax: actionOffsetMax}
		for _, h := range hooks {
			row.pin(h.extent())
		}
		var guides strings.Builder
		y := a.lineY()
		for i, l := range row.place(actionLabels(m, a, s)) {
			ui.WriteLine(&guides, l.x, laneTop, l.x, a.laneBottom)
			ui.WriteLine(&guides, l.x, y, l.nearest(), y+9)
			b.Text(key, key+"."+strconv.Itoa(i), "svg:text", l.text, "class", "action", "x", ui.Coord(l.centre()), "y", ui.Coord(y+19))
		}
		b.Add(key, key+".guides", "svg:path", "class", "guides", "d", guides.String())
	})
}

// actionLabels returns a label for each action since the clients started: the faults and then the repairs, the latest
// first.
func actionLabels(m *app.Model, a stripAxis, s session.Story) []label {
	var faults, repairs []label
	h := m.Session.History()
	for _, n := range slices.Backward(notchesOf(m, a, s)) {
		for _, i := range slices.Backward(m.Timeline.LastShown(s, n.items, notchItemsMax)) {
			item := s.Story.Item(i)
			at, mark := m.Timeline.Position(item.Event), h.Mark(h.Line()[item.Event-1])
			l := label{x: a.x(at), text: item.Text, brief: briefAction(&item, &mark, h.Event(h.Line()[item.Event-1]))}
			switch {
			case item.Deed == "" || at <= a.Start:
			case slices.Contains(repairKinds, mark.Kind):
				repairs = append(repairs, l)
			default:
				faults = append(faults, l)
			}
		}
	}
	return append(faults, repairs...)
}

// briefAction returns a shorter label for the actions that tend to come in numbers, and "" for the others.
func briefAction(item *story.Item, mark *history.Mark, e core.Event) say.Text {
	isAboutOneNode := item.LastEvent == item.Event
	crash, _ := e.(core.Crash)
	switch {
	case crash.How == core.CrashClean && isAboutOneNode: // A crash keeps its label, so that the two can be told apart.
		return say.Fill("{node} down", mark.Node) // Translators: a short label on the timeline.
	case mark.Kind == core.KindRestart && isAboutOneNode:
		return say.Fill("{node} up", mark.Node) // Translators: a short label on the timeline.
	case mark.Kind == core.KindPartition || mark.Kind == core.KindCut:
		return say.Text("links cut")
	case mark.Kind == core.KindHeal:
		return say.Text("healed")
	}
	return ""
}
