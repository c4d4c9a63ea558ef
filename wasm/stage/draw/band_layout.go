package draw

import (
	"slices"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// bands are the bands on the stage. The slices have the same order.
type bands struct {
	values []view.Band
	words  []bandWords
	shapes []stage.Band
}

// shownBands returns the bands that a look asks for. The oldest term comes first, so that two bands don't swap their looks
// whenever the other one grows.
func shownBands(look *ui.Look, m *app.Model) []view.Band {
	choice := look.Stage.Bands
	if choice == ui.NoBands {
		return nil
	}
	ofElection := choice == ui.BandsOfElection || choice == ui.OnlyVotes
	list := m.Session.History().Bands(ofElection)
	isStored := func(b view.Band) bool { return b.Kind == view.BandStored }
	switch {
	case choice == ui.OnlyHandOver, choice == ui.BandsOfEntries && !slices.ContainsFunc(list, isStored):
		return slices.DeleteFunc(list, func(b view.Band) bool { return b.Kind != view.BandHandOver })
	case choice == ui.OnlyVotes:
		list = slices.DeleteFunc(list, isStored)
	}
	if ofElection { // The text is about a candidate that got no votes, and not about the election before.
		list = slices.DeleteFunc(list, func(b view.Band) bool { return b.Kind == view.BandVoted && isOvertaken(m.Session.Frame, &b) })
	}
	if len(list) == 2 && (list[0].Term > list[1].Term || list[0].Term == list[1].Term && list[0].Candidate > list[1].Candidate) {
		slices.Reverse(list)
	}
	return list
}

// isOvertaken reports whether some node campaigns in a later term than a band's, or its candidate has itself entered one.
func isOvertaken(f *view.Frame, b *view.Band) bool {
	return slices.ContainsFunc(f.Nodes, func(n view.Node) bool { return n.Term > b.Term && (n.Campaign != nil || n.ID == b.Candidate) })
}

// captionSizes returns the size of the type in a caption's title and in its other lines, and the distance between the lines.
func (l *Layout) captionSizes() (title, detail, pitch float64) {
	k := l.wordScale()
	if l.HasRows() {
		return 13.5 * k, 12.5 * k, 16 * k
	}
	return 15 * k, 13 * k, 17 * k
}

// placeBandsAndTags lays out both. Rows have little room for them, so there captions get shorter, and then tags give way.
func (l *Layout) placeBandsAndTags(look *ui.Look, m *app.Model) {
	f, busy := m.Session.Frame, l.busyPlaces(look, m)
	if !l.HasRows() {
		l.placeTags(allTags)
		l.placeBands(f, fullCaption, append(busy, l.cutLinkBoxes(f)...))
		return
	}
	l.placeBands(f, narrowCaption, nil) // The tags need the shapes.
	choices := []tagChoice{allTags, onlyInBoth, noTags}
	if look.Stage.Messages != nil { // The mode's messages are its controls, and need the room more.
		choices = choices[2:]
	}
	for _, tags := range choices {
		for _, form := range []captionForm{narrowCaption, wrappedCaption} {
			l.placeTags(tags)
			if l.placeBands(f, form, busy) {
				return
			}
		}
	}
	l.placeTags(choices[0])
	l.placeBands(f, wrappedCaption, busy)
}

// placeBands shapes the bands, and reports whether all their captions have room. These keep clear of the tags and, if they can, of
// the busy places.
func (l *Layout) placeBands(f *view.Frame, form captionForm, busy []stage.Box) (haveRoom bool) {
	l.bands.words, l.bands.shapes = nil, nil
	for i := range l.bands.values {
		b := &l.bands.values[i]
		words := wordsOfBand(b, f, form)
		l.bands.words = append(l.bands.words, words)
		l.bands.shapes = append(l.bands.shapes, stage.Band{Members: b.Members, IsMajority: b.IsMajority(), Words: l.captionSize(words)})
	}
	l.PlaceBands(l.bands.shapes, stage.Obstacles{Fixed: l.taken, Busy: busy})
	haveRoom = true
	for _, s := range l.bands.shapes {
		haveRoom = haveRoom && s.HasCaption
		if s.HasCaption {
			l.taken = append(l.taken, s.Caption)
		}
	}
	return haveRoom
}

func (l *Layout) captionSize(words bandWords) stage.Size {
	title, detail, pitch := l.captionSizes()
	room := stage.Size{Height: 4}
	for i, line := range words.lines {
		if line == "" {
			break
		}
		size := title
		if i >= words.titleLines {
			size = detail * stage.RegularWidth
		}
		room = stage.Size{Width: max(room.Width, stage.TextWidth(say.Shown(line), size)+4), Height: room.Height + pitch}
	}
	return room
}

// cutLinkBoxes returns the places of the walls across single links.
func (l *Layout) cutLinkBoxes(f *view.Frame) (boxes []stage.Box) {
	for _, link := range f.Links {
		isOnStage := l.HasNode(link.From) && l.HasNode(link.To) && len(l.Nodes) < stage.ManyNodes
		if link.Cut && isOnStage && !l.Divides(link.From, link.To) {
			middle, size := l.NodePosition(link.From).Towards(l.NodePosition(link.To), 0.5), cutLength*l.WallScale
			boxes = append(boxes, stage.BoxAround(middle, size, size))
		}
	}
	return boxes
}

// busyPlaces returns the places where messages show their words. While the run plays fast there are none, because captions
// that gave way would only jump about.
func (l *Layout) busyPlaces(look *ui.Look, m *app.Model) (boxes []stage.Box) {
	if len(l.bands.values) == 0 || m.Session.IsPlayingFast() || len(l.Nodes) >= stage.ManyNodes {
		return nil
	}
	messages := m.Session.Frame.Messages
	for i := range messages[:min(len(messages), 2*pillsMax)] {
		v := &messages[i]
		isDot := isHeartbeat(v) || l.IsOnStage(v) && l.IsCut(v.From, v.To)
		if !l.IsOnStage(v) {
			continue
		}
		if isDot && !l.HasRows() {
			if look.Stage.FollowsText && !m.Session.Playing { // The dot stands still for as long as the text does.
				way := l.wayOfDot(v.From, v.To, v.ID.Copy)
				boxes = append(boxes, stage.BoxAround(way.From.Towards(way.To, FlightProgress(v, m.Session.Frame.Now)), 12, 12))
			}
			continue
		}
		from, to := l.NodePosition(v.From), l.NodePosition(v.To)
		if l.HasRows() {
			boxes = append(boxes, stage.Box{Top: to.Y - 8, Right: to.X, Bottom: to.Y + 8})
			continue
		}
		for _, fraction := range []float64{0.38, 0.46, 0.54, 0.62} {
			boxes = append(boxes, stage.BoxAround(from.Towards(to, fraction), 90, 50))
		}
	}
	return boxes
}
