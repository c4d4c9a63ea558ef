package draw

import (
	"fmt"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/table"
	"glassraft/wasm/ui"
)

// drawClient draws the client's row. It stands for the user and for all simulated clients.
func (c *canvas) drawClient() {
	const key = "log.client"
	replies, latest := c.model.Table.Replies(&c.window)
	name := say.Text(ui.Either(len(c.model.Session.Frame.Clients) > 1, "Clients", "Client"))
	isButton, selected := !c.Look.Stage.PlainClient, c.model.Panels.Selection.Requests
	s := c.beginStamp()
	s.AddText(name)
	s.AddBools(isButton, selected)
	s.AddNumbers(uint64(c.plan.Table.X))
	for _, r := range append(replies, latest) {
		s.AddText(r.Request, " ", r.Word, r.Reason)
		s.AddNumbers(uint64(r.Node), uint64(r.Outcome))
		s.AddBools(r.Named, r.IsRead)
	}
	c.AddGroupWithTextStamp(key, func() {
		c.Add(ui.RootLogs, key, "svg:g", "role", "row", "class", "replies", "data-testid", key)
		middle := c.HeadTop() - c.ClientHeight/2 - 1
		nameBox := stage.Box{Left: -4, Top: middle - 13, Right: 56, Bottom: middle + 13}
		if c.plan.HasRows() {
			nameBox.Left, nameBox.Right = -64, -4
		}
		head := c.Add(key, key+".head", "svg:g", "role", "rowheader")
		pairs := []string{"class", "client", "data-testid", "client"}
		if isButton {
			pairs = append(pairs, "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(selected), "data-act", string(action.SelectClient))
		}
		c.Add(head, "client", "svg:g", pairs...)
		c.RoundedBox("client", "client.hit", "hit", nameBox, 6)
		c.Label("client", "client.name", name, baseline(nameBox.Left+4, middle, 15), 15, "start strong")
		c.Add(head, key+".line", "svg:path", "d", ui.PathThrough(stage.Pixel{X: nameBox.Left + 4, Y: c.HeadTop()}, stage.Pixel{X: c.Width, Y: c.HeadTop()}), "class", "rule")

		note := head
		if c.DiskWidth > 0 {
			note = c.cell(key, key+".ballot", "cell", "")
		}
		if c.StateWidth > 0 {
			note = c.cell(key, key+".state", "cell", "")
		}
		if latest != (table.Reply{}) {
			c.drawLatest(note, latest, middle)
		}
		for i, r := range replies {
			c.drawReply(key, c.window.Columns[i], r, middle)
		}
	})
}

// describe returns a request and its reply in full.
func describe(r table.Reply) say.Text {
	return ui.Commas(requestAndReply(r), r.Reason)
}

func requestAndReply(r table.Reply) say.Text {
	request := say.Verbatim(ui.RequestText(r.Request, r.IsRead))
	// Translators: {reply} is an answer, or a word like "waits" or "error".
	return say.Fill("{request} at {node}: {reply}", request, r.Node, say.Verbatim(r.Word))
}

// drawReply draws the reply above a column.
func (c *canvas) drawReply(row string, column table.Placed, r table.Reply, middle float64) {
	key := fmt.Sprintf("%s.%d", row, column.Last)
	if r == (table.Reply{}) {
		c.cell(row, key, "cell", "")
		return
	}
	c.cell(row, key, "cell", describe(r), "data-testid", key)
	at, room := stage.Pixel{X: (column.Left + column.Right) / 2, Y: middle}, column.Right-column.Left+table.ColumnGap-2
	if r.Named {
		c.Label(key, key+".request", table.Fit(r.Request, room, smallSize), baseline(at.X, middle-10, smallSize), smallSize, "")
		at.Y += 7
	}
	c.drawOutcome(key, r, table.Fit(r.Word, room, smallSize), at, "")
}

// drawOutcome draws the words of a reply, on a tag if it is bad news. With the class "start", they begin at the place.
func (c *canvas) drawOutcome(parent string, r table.Reply, words string, at stage.Pixel, class string) {
	if !r.Trouble {
		class += ui.Either(r.Outcome == core.Answered, " strong", " soft")
		c.Label(parent, parent+".word", "", baseline(at.X, at.Y, smallSize), smallSize, class)
		c.LastElement().Text = words // An answer is the user's own text, which must not be translated.
		return
	}
	if class == "start" {
		at.X += ui.TagBox(words, stage.Pixel{}, smallSize).Right
	}
	c.Tag(parent, parent+".tag", words, at, smallSize, "")
}

// drawLatest draws the latest request that has no column: above the state machines, or wherever else there is room.
func (c *canvas) drawLatest(parent string, r table.Reply, middle float64) {
	const key, readable = "log.client.latest", 56
	request := say.Shown(say.Fill("{request} at {node}", say.Verbatim(ui.RequestText(r.Request, r.IsRead)), r.Node))
	left, room := c.NameWidth+table.StateInset/2, c.DiskWidth+c.StateWidth
	first, second := stage.Pixel{X: left, Y: middle - 9}, stage.Pixel{X: left, Y: middle + 8}
	switch {
	case c.NoteLine:
		room = c.Width - 2*smallSize
	case room == 0 && c.plan.HasRows():
		first.X, second.X, room = -c.plan.Table.X, -c.plan.Table.X, c.plan.Table.X-66
	}
	if room < readable {
		return
	}
	c.Add(parent, key, "svg:g", "role", "img", "aria-label", describe(r), "data-testid", key)
	c.Text(key, key+".title", "svg:title", describe(r))
	if c.NoteLine { // A reply on its own would seem to belong to the column below it.
		c.drawOutcome(key, r, table.Fit(say.Shown(requestAndReply(r)), room, smallSize), stage.Pixel{Y: table.NoteHeight / 2}, "start")
		return
	}
	c.Label(key, key+".request", table.Fit(request, room, smallSize), baseline(first.X, first.Y, smallSize), smallSize, "start")
	c.drawOutcome(key, r, table.Fit(r.Word, room, smallSize), second, "start")
}
