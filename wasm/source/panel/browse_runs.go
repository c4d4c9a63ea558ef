package panel

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/reach"
	"glassraft/wasm/vdom"
)

// batchEvents is the number of events after which indexing pauses to handle user input. A batch takes a browser about
// 0.1 s.
const batchEvents = 500

// runsState holds the index of the known runs. It is made when it is first needed.
type runsState struct{ index *reach.Index }

// complete returns the index, or nil while some runs have not been played.
func (r *runsState) complete() *reach.Index {
	if r.index == nil || !r.index.Complete() {
		return nil
	}
	return r.index
}

func (r *runsState) playBatch() {
	if r.index == nil {
		r.index = reach.NewIndex(reach.Runs())
	}
	for events := 0; events < batchEvents && !r.index.Complete(); {
		events += r.index.PlayNext()
	}
}

// withIndexing adds a request for the next batch of indexing to r, if the panel shows something that needs the index.
func (m *Model) withIndexing(r Request) Request {
	showsLineWithoutCall := m.at.site != nil && m.at.call == nil
	needsIndex := m.browsing || showsLineWithoutCall
	if needsIndex && r.Again == "" && m.browse.runs.complete() == nil {
		r.Again = commandIndex
	}
	return r
}

// openRun asks the page to open a known run that reaches a site, and goes to the site once that run is open.
func (m *Model) openRun(argument string) Request {
	id, result, _ := strings.Cut(argument, " ")
	site, index, holds := siteByID(id), m.browse.runs.complete(), result != "false"
	if site == nil || index == nil || site.Kind > probe.Condition {
		return Request{}
	}
	hit, found := index.FindResult(site, holds)
	if !found {
		return Request{}
	}
	h := hit.History()
	// Don't use await, which may run the callback at once: the page opens the run anew even if this event is already
	// shown.
	m.awaited = awaited{h.Fingerprint(hit.Event), func() {
		m.goToVisit(site, holds)
		m.listing.focus()
	}}
	return Request{Open: script.Save(h)}
}

// goToVisit goes to where the event reaches a site: a call of a function, an execution of a line, or an evaluation of a
// condition with the given result.
func (m *Model) goToVisit(site *probe.Site, holds bool) {
	hasResult := func(c calls.Condition) bool { return c.Site == site && c.Holds == holds }
	for c := range calls.All(m.event.Calls...) {
		if c.Function == site {
			m.goToStart(c)
			return
		}
		for _, line := range c.Lines {
			if slices.ContainsFunc(line.Conditions, hasResult) {
				m.goToLine(line)
				return
			}
		}
	}
	m.goToRunOf(site)
}

// browseMark returns the CSS class of a statement's rows while browsing. A statement that a known run reaches is styled
// like a line that ran.
func (m *Model) browseMark(line *probe.Site) string {
	index := m.browse.runs.complete()
	if index == nil {
		return "waiting"
	}
	_, found := index.Find(line)
	return either(found, "ran", "unreached")
}

// drawBrowseLegend draws the legend for browseMark's styles, to the right of the file's name.
func (m *Model) drawBrowseLegend(g *vdom.Group, parent string) {
	if m.browse.runs.complete() == nil {
		m.drawIndexProgress(g, g.Add(parent, parent+".playing", "span", "class", "source-playing"), "Playing the known runs")
		return
	}
	legends := g.Add(parent, parent+".legends", "span", "class", "source-legends")
	// Translators: The legend for the mark at a line of code.
	g.AddText(legends, parent+".reached", "span", "a run reaches it", "class", "source-legend", "data-testid", "source-reached")
	// Translators: The legend for a line of code that no known run reaches.
	g.AddText(legends, parent+".unreached", "span", "none known", "class", "source-legend unreached")
}

func (m *Model) drawIndexProgress(g *vdom.Group, parent string, text say.Text) {
	played, all := 0, 1
	if index := m.browse.runs.index; index != nil {
		played, all = index.Progress()
	}
	g.AddText(parent, parent+".text", "span", text)
	g.Add(parent, parent+".bar", "progress", "max", strconv.Itoa(all), "value", strconv.Itoa(played), "aria-label", "Known runs that have been played")
}

// drawBrowseCard fills the card with an offer to open a run that reaches the site. It is used whenever no call is
// selected: while browsing, and at a line that didn't run in the event.
func (m *Model) drawBrowseCard(g *vdom.Group, card string, site *probe.Site) {
	index := m.browse.runs.complete()
	if index == nil {
		m.drawIndexProgress(g, g.Add(card, card+".playing", "p", "class", "source-playing"), "Looking for a run that gets here")
		drawResults(g, card, nil, site) // Reserve the space now, so that the finished card stays in view.
		return
	}
	hit, found := index.Find(site)
	if !found {
		drawWhyNot(g, card, index, site)
		return
	}
	argument := strconv.Itoa(site.ID)
	if part, holds := illustrativeResult(site); part != nil {
		if illustrative, found := index.FindResult(part, holds); found && !illustrative.Run.IsFaulty() {
			hit, argument = illustrative, fmt.Sprint(part.ID, " ", holds)
		}
	}
	offer := g.Add(card, card+".offer", "div", "class", "offer")
	text := g.Add(offer, offer+".text", "p", "data-testid", "source-run")
	g.AddText(text, offer+".run", "span", describeHit(hit))
	if hit.Run.About != "" {
		g.AddText(text, offer+".about", "span", hit.Run.About, "class", "detail")
	}
	if hit.Run.IsFaulty() {
		g.AddText(text, offer+".faulty", "span", "That run switches off a rule of Raft, or its driver has a deliberate bug.", "class", "detail")
	}
	addButton(g, offer, offer+".open", "Open the run", commandOpenRun, argument, "class", "primary", "data-testid", "source-open-run",
		"title", "Open that run in free play, at this line. Your own run is saved.")
	drawResults(g, card, index, site)
}

// illustrativeWhenFalse lists the functions whose rule is best illustrated by a run in which the condition is false.
var illustrativeWhenFalse = []string{"raftLog.isUpToDate", "raftLog.maybeCommit", "readOnly.maybeAdvance"}

// illustrativeResult returns the part of a line's condition, and the result, that best illustrate the line's purpose.
// Usually that is the last part being true, so that the whole condition holds. part is nil if the line has no
// condition, or if || allows several ways for it to hold.
func illustrativeResult(line *probe.Site) (part *probe.Site, holds bool) {
	parts := conditionsOf(line)
	switch {
	case len(parts) == 0:
		return nil, false
	case slices.Contains(illustrativeWhenFalse, line.Declaration().Name) && len(guide.RulesAt(line)) > 0:
		return parts[len(parts)-1], false
	case slices.Contains(operatorsOf(parts), "||"):
		return nil, false
	}
	return parts[len(parts)-1], true
}

func describeHit(hit reach.Hit) string {
	if hit.Run.IsLesson {
		return say.Fill("The lesson “{title}” gets here in event {event}.", hit.Run.Title, hit.Depth)
	}
	return say.Fill("The script “{title}” gets here in event {event}.", hit.Run.Title, hit.Depth)
}

// drawResults draws a true and a false button for each part of the line's conditions. Each opens a run with that
// result. index is nil while indexing is in progress.
func drawResults(g *vdom.Group, card string, index *reach.Index, line *probe.Site) {
	list := card + ".results"
	for i, part := range conditionsOf(line) {
		if i == 0 {
			g.AddText(card, list+".label", "p", "Or open a run with the result that you want to see:", "class", "results-label")
			g.Add(card, list, "ul", "class", "results"+when(index == nil, " waiting"))
		}
		row := g.Add(list, fmt.Sprint(list, ".", i), "li")
		id, code := fmt.Sprint("source-part-", i), strings.Join(strings.Fields(part.Text()), " ")
		if meaning := guide.Meaning(part); meaning != "" {
			g.AddText(row, row+".meaning", "span", meaning, "id", id)
			setCodeTitle(g, code)
		} else {
			g.AddText(row, row+".code", "code", code, "id", id)
		}
		for _, holds := range []bool{true, false} {
			result := strconv.FormatBool(holds)
			help, found := say.Text(""), false
			if index != nil {
				var hit reach.Hit
				hit, found = index.FindResult(part, holds)
				if found {
					help = describeHit(hit)
				} else {
					help = "No known run has this result."
				}
			}
			addButton(g, row, row+"."+result, result, commandOpenRun, fmt.Sprint(part.ID, " ", result), "class", "source-link", "translate", "no",
				"title", help, "aria-describedby", id, "aria-disabled", when(!found, "true"), "data-testid", "source-open-"+result)
		}
	}
}

// whyNot has a sentence for each reason why no known run reaches a line.
var whyNot = map[reach.Reason]say.Text{
	reach.NotCalled:     "No event of the known runs calls this function.",
	reach.Panics:        "This line is a panic, for a state that the library doesn't expect.",
	reach.UsesRawNode:   "Glassraft drives a RawNode itself, so the goroutine and the channels of Node never run.",
	reach.NoBootstrap:   "Glassraft puts the first configuration on each node's disk, so it never calls Bootstrap.",
	reach.OwnStorage:    "Glassraft has a storage of its own, so MemoryStorage never runs.",
	reach.OwnLogger:     "Glassraft gives each node a logger of its own.",
	reach.BuildsMessage: "Glassraft builds this message itself, and passes it to RawNode.Step.",
	reach.ValidConfig:   "Glassraft checks a node's options before the library sees them.",
}

func drawWhyNot(g *vdom.Group, card string, index *reach.Index, site *probe.Site) {
	text := g.Add(card, card+".none", "p", "class", "no-run", "data-testid", "source-no-run")
	g.AddText(text, text+".text", "span", "No known run gets here.")
	if why := whyNot[index.Why(site)]; why != "" {
		g.AddText(text, text+".why", "span", why)
	}
	if above := index.Above(site); above != nil {
		addButton(g, text, text+".above", say.Fill("Go to line {line}, the nearest one above that a run reaches", above.Line), commandAbove, strconv.Itoa(above.ID),
			"class", "source-link", "data-testid", "source-above")
	}
}
