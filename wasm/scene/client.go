package scene

import (
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
)

// clientRequest is a request as the client on the stage shows it.
type clientRequest struct {
	label   string // the request in a few characters
	outcome core.Outcome
	answer  string
	node    core.NodeID
	reason  string // why it waits, was refused or is in doubt
}

// clientState holds everything that the stage shows of the client. It is the stamp of the client's groups.
type clientState struct {
	plan               *stage.Plan
	requests           [3]clientRequest // the oldest first
	count              int
	name               string
	isButton, selected bool
}

// requestLengthMax is how many letters of a request the client shows.
const requestLengthMax = 7

// drawClient draws the client with its latest requests. It stands for the user and for all simulated clients.
func drawClient(b *canvas, m *app.Model) {
	l := &b.layout
	if !l.showsClient {
		return
	}
	s := clientState{plan: l.Plan, name: say.Text(either(len(m.Session.Frame.Clients) > 1, "Clients", "Client")), isButton: !b.Look.Stage.PlainClient, selected: m.Panels.Selection.Requests}
	for _, o := range slices.Backward(m.Session.Checks().LatestRequests(min(l.Client.Rows, len(s.requests)))) {
		label := requestText(o.Request, o.Read)
		if !o.Read {
			label = view.RequestLabel(o.Request)
		}
		s.requests[s.count] = clientRequest{clip(label, requestLengthMax), o.Outcome, o.Answer.String(), o.Node, o.Reason}
		s.count++
	}
	if s.count == 0 && b.Look.Stage.PlainClient {
		return
	}
	drawWaitingLines(b, s)
	b.addGroup("client", s, func() {
		place := l.Client
		pairs := []string{"class", "client" + when(place.Compact, " compact") + when(s.selected, " selected"), "transform", moveTo(stage.Pixel{X: place.Left, Y: place.Top}), "data-testid", "client"}
		if s.isButton {
			pairs = append(pairs, "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected), "data-act", string(action.SelectClient))
		}
		b.add(RootOverlay, "client", "svg:g", pairs...)
		size := place.HeadHeight / 26
		b.drawRoundedBox("client", "client.hit", "hit", stage.Box{Left: -5, Top: -2, Right: 90 * size, Bottom: max(place.HeadHeight+2, 22)}, 6)
		b.add("client", "client.figure", "svg:path", "d", "M11 0a6 6 0 1 0 .1 0zM0 25a11 11 0 0 1 22 0z", "transform", moveTo(stage.Pixel{Y: 1})+scaleBy(size*0.92), "class", "person")
		b.text("client", "client.name", "svg:text", spaced(s.name), "x", formatCoord(30*size), "y", formatCoord(19*size+1), "class", "name")
		letters := 3
		for _, r := range s.requests {
			letters = max(letters, letterCount(r.label))
		}
		for i, r := range s.requests[:s.count] {
			drawClientRequest(b, place, i, r, letters)
		}
	})
}

// requestBox returns the box of a request, relative to the client's upper left corner.
func requestBox(place stage.ClientPlace, row int) stage.Box {
	bottom := place.HeadHeight + float64(row+1)*place.RowHeight
	return stage.Box{Top: bottom - place.RowHeight*6/7, Right: place.Right - place.Left, Bottom: bottom}
}

// The signs of outcomes, in a square of 14.
var outcomeSigns = map[core.Outcome]string{
	core.Pending:  "M7 1a6 6 0 1 0 .1 0M7 4v3.5l2 1",
	core.Answered: "M2 7.5l3.5 3.5L12 3.5",
	core.Refused:  "M3 3l8 8M11 3l-8 8",
	core.InDoubt:  "M3.5 4.5a3.5 3.5 0 1 1 5 3C7 8.2 7 9 7 9.5M7 13v.01",
}

// words returns the class of a request's outcome, and the outcome in words: with the node, and without.
func (r clientRequest) words() (class string, long, short say.Text) {
	switch r.outcome {
	case core.Answered:
		return "done", say.Fill("{answer} from {node}", say.Verbatim(r.answer), r.node), r.answer
	case core.Refused:
		return "refused", say.Fill("failed at {node}", r.node), "failed"
	case core.InDoubt:
		return "doubt", "in doubt", "in doubt"
	}
	return "waiting", say.Fill("waiting for {node}", r.node), "waiting"
}

// drawClientRequest draws a request, the sign of its outcome and the outcome in words. The longest request has this many letters.
func drawClientRequest(b *canvas, place stage.ClientPlace, row int, r clientRequest, letters int) {
	size := 13.0
	if place.Compact {
		size = 12
	}
	key, box := "client.row."+strconv.Itoa(row), requestBox(place, row)
	middle, signX := (box.Top+box.Bottom)/2, size*(1.2+0.61*float64(letters))
	class, long, short := r.words()
	room := int((box.Right - signX - 24) / (size * 0.52)) // in letters
	words := say.Shown(long)
	if shownLength(long) > room { // An answer may be the user's own text.
		words = clip(either(r.outcome == core.Answered, short, say.Shown(short)), max(room, 2))
	}
	b.add("client", key, "svg:g", "class", "asked "+class, "data-testid", key)
	b.text(key, key+".title", "svg:title", spaced(say.Fill("{name}: {value}", say.Verbatim(r.label), commas(long, r.reason))))
	b.drawRoundedBox(key, key+".box", "box", box, 7)
	baseline := formatCoord(middle + size*0.35)
	b.text(key, key+".request", "svg:text", r.label+" ", "x", formatCoord(size*0.7), "y", baseline, "font-size", formatCoord(size), "class", "what")
	b.add(key, key+".sign", "svg:path", "d", outcomeSigns[r.outcome], "transform", moveTo(stage.Pixel{X: signX, Y: middle - size/2})+scaleBy(size/14), "class", "sign")
	b.text(key, key+".outcome", "svg:text", words+" ", "x", formatCoord(signX+size+6), "y", baseline, "font-size", formatCoord(size))
}

// drawWaitingLines draws a dotted line to each node that the client waits for, from its newest request to that node.
func drawWaitingLines(b *canvas, s clientState) {
	l := &b.layout
	var d string
	var nodes []core.NodeID
	for row := s.count - 1; row >= 0; row-- {
		r := &s.requests[row]
		if r.outcome != core.Pending || !l.hasNode(r.node) || slices.Contains(nodes, r.node) {
			continue
		}
		nodes = append(nodes, r.node)
		box, to := requestBox(l.Client, row), l.nodePosition(r.node)
		from := stage.Pixel{X: l.Client.Right + 7, Y: l.Client.Top + (box.Top+box.Bottom)/2}
		d += pathThrough(from, to.Plus(to.Direction(from), l.Radius+8))
	}
	if d != "" {
		b.addGroup("client.lines", d, func() { b.add(RootLinks, "client.lines", "svg:path", "d", d, "class", "wire dotted t0") })
	}
}
