package draw

import (
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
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

// Client draws the client with its latest requests. It stands for the user and for all simulated clients.
func Client(b *Canvas, m *app.Model) {
	l := &b.Layout
	if !l.showsClient {
		return
	}
	s := clientState{
		plan:     l.Plan,
		name:     say.Text(ui.Either(len(m.Session.Frame.Clients) > 1, "Clients", "Client")),
		isButton: !b.Look.Stage.PlainClient,
		selected: m.Panels.Selection.Requests,
	}
	for _, o := range slices.Backward(m.Session.Checks().LatestRequests(min(l.Client.Rows, len(s.requests)))) {
		label := ui.RequestText(o.Request, o.Read)
		if !o.Read {
			label = view.RequestLabel(o.Request)
		}
		s.requests[s.count] = clientRequest{
			label:   ui.Clip(label, requestLengthMax),
			outcome: o.Outcome,
			answer:  o.Answer.String(),
			node:    o.Node,
			reason:  o.Reason,
		}
		s.count++
	}
	if s.count == 0 && b.Look.Stage.PlainClient {
		return
	}
	if !l.HasRows() {
		drawWaitingLines(b, s)
	}
	b.AddGroup("client", s, func() {
		place := l.Client
		pairs := []string{
			"class",
			"client" + ui.When(place.Compact, " compact") + ui.When(s.selected, " selected"),
			"transform",
			ui.MoveTo(stage.Pixel{X: place.Left, Y: place.Top}),
			"data-testid",
			"client",
		}
		if s.isButton {
			pairs = append(pairs, "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected), "data-act", string(action.SelectClient))
		}
		b.Add(ui.RootOverlay, "client", "svg:g", pairs...)
		size := place.HeadHeight / 26
		b.RoundedBox("client", "client.hit", "hit", stage.Box{Left: -5, Top: -2, Right: 90 * size, Bottom: max(place.HeadHeight+2, 22)}, 6)
		b.Add("client", "client.figure", "svg:path", "d", "M11 0a6 6 0 1 0 .1 0zM0 25a11 11 0 0 1 22 0z", "transform", ui.MoveTo(stage.Pixel{Y: 1})+ui.ScaleBy(size*0.92), "class", "person")
		b.Text("client", "client.name", "svg:text", ui.Spaced(s.name), "x", ui.Coord(30*size), "y", ui.Coord(19*size+1), "class", "name")
		letters := 3
		for _, r := range s.requests {
			letters = max(letters, ui.LetterCount(r.label))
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
func drawClientRequest(b *Canvas, place stage.ClientPlace, row int, r clientRequest, letters int) {
	size := 13.0
	if place.Compact {
		size = 12
	}
	key, box := "client.row."+strconv.Itoa(row), requestBox(place, row)
	middle, signX := (box.Top+box.Bottom)/2, size*(1.2+0.61*float64(letters))
	class, long, short := r.words()
	room := int((box.Right - signX - 24) / (size * 0.52)) // in letters
	words := say.Shown(long)
	if ui.ShownLength(long) > room { // An answer may be the user's own text.
		words = ui.Clip(ui.Either(r.outcome == core.Answered, short, say.Shown(short)), max(room, 2))
	}
	b.Add("client", key, "svg:g", "class", "asked "+class, "data-testid", key)
	b.Text(key, key+".title", "svg:title", ui.Spaced(say.Fill("{name}: {value}", say.Verbatim(r.label), ui.Commas(long, r.reason))))
	b.RoundedBox(key, key+".box", "box", box, 7)
	baseline := ui.Coord(middle + size*0.35)
	b.Text(key, key+".request", "svg:text", r.label+" ", "x", ui.Coord(size*0.7), "y", baseline, "font-size", ui.Coord(size), "class", "what")
	b.Add(key, key+".sign", "svg:path",
		"d", outcomeSigns[r.outcome],
		"transform", ui.MoveTo(stage.Pixel{X: signX, Y: middle - size/2})+ui.ScaleBy(size/14),
		"class", "sign")
	b.Text(key, key+".outcome", "svg:text", words+" ", "x", ui.Coord(signX+size+6), "y", baseline, "font-size", ui.Coord(size))
}

// drawWaitingLines draws a dotted line to each node that the client waits for, from its newest request to that node.
func drawWaitingLines(b *Canvas, s clientState) {
	l := &b.Layout
	var d string
	var nodes []core.NodeID
	for row := s.count - 1; row >= 0; row-- {
		r := &s.requests[row]
		if r.outcome != core.Pending || !l.HasNode(r.node) || slices.Contains(nodes, r.node) {
			continue
		}
		nodes = append(nodes, r.node)
		box, to := requestBox(l.Client, row), l.NodePosition(r.node)
		from := stage.Pixel{X: l.Client.Right + 7, Y: l.Client.Top + (box.Top+box.Bottom)/2}
		d += ui.PathThrough(from, to.Plus(to.Direction(from), l.Radius+8))
	}
	if d != "" {
		b.AddGroup("client.lines", d, func() { b.Add(ui.RootLinks, "client.lines", "svg:path", "d", d, "class", "wire dotted t0") })
	}
}
