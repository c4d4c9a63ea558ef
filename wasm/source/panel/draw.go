package panel

import (
	"errors"
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
	"glassraft/wasm/vdom"
)

// Draw draws the panel. The first group holds everything except the listing's contents, in which each row has its own
// group.
func (m *Model) Draw() vdom.Scene {
	g := &vdom.Group{}
	all := g.Add(Root, Root+".all", "div", "class", "source-panel", "data-testid", "source", "data-source-keys", m.stepKeys(),
		"data-rows", ":scope > p, .source-header, .source-message :is(p, li, .source-choice)")
	m.drawHeader(g, all)
	hasEvent := m.event != nil && !m.browsing
	if hasEvent {
		m.drawMessage(g, all)
	}
	rows := m.listedRows()
	if !m.browsing {
		m.drawNotices(g, all, rows)
	}
	if hasEvent && m.view.Heading != "" {
		g.AddText(all, Root+".heading", "p", m.view.Heading, "class", "source-heading", "data-testid", "source-heading")
	}
	hasTree := hasEvent && len(m.event.Calls) > 0
	columns := g.Add(all, Root+".columns", "div", "class", "source-columns"+when(hasTree || m.browsing, " two")+when(m.at.file == nil, " empty"))
	switch {
	case m.browsing:
		m.drawBrowse(g, g.Add(columns, Root+".side", "div", "class", "source-side"))
	case hasTree:
		side := g.Add(columns, Root+".side", "div", "class", "source-side")
		m.drawTree(g, side)
		m.drawRoutineInterventions(g, side)
		if m.at.call != nil {
			m.drawSteps(g, side)
		}
	}
	lines := m.drawFile(g, columns, rows)
	if hasEvent {
		m.drawReady(g, all)
	}
	g.AddText(all, Root+".announcement", "p", m.announcement(), "class", "aside", "role", "status", "translate", "no")
	return append(vdom.Scene{g}, lines...)
}

func (m *Model) drawHeader(g *vdom.Group, parent string) {
	library := probe.Library()
	header := g.Add(parent, Root+".header", "div", "class", "source-header")
	g.AddText(header, header+".title", "h2", "The library’s source", "class", "aside")
	about := g.Add(header, header+".about", "p")
	g.AddText(about, header+".name", "b", "etcd/raft "+library.Version, "translate", "no")
	g.AddText(about, header+".copy", "span", "This copy is modified to record which lines run.")
	addButton(g, about, header+".licence", "Licence", commandLicence, "", "class", "source-link", "data-testid", "source-licence", "aria-expanded", fmt.Sprint(m.showsLicence))
	addButton(g, header, Root+".mode", either(m.browsing, "Back to the event", "Browse the library"), commandBrowse, "", "class", "source-link", "data-testid", "source-browse")
	if m.showsLicence {
		box := g.Add(parent, Root+".licence", "div", "class", "source-licence", "role", "region", "aria-label", "The licence of etcd/raft", "tabindex", "0")
		g.AddText(box, box+".about", "p", "You see the library’s files as they were published, with their comments wrapped to fit. The copy that runs for this tab also reports each line, and walks maps in the order of their keys. The cluster itself and all searches run the unmodified library.")
		g.AddText(box, box+".text", "pre", library.Licence, "lang", "en")
	}
}

// drawNotices draws the warnings above the columns: a failed or incomplete recording, a panic, and interventions.
func (m *Model) drawNotices(g *vdom.Group, parent string, listed []listedRow) {
	if m.event == nil {
		if m.err != nil && m.at.file != nil {
			g.AddText(parent, Root+".error", "p", m.whyNoLine(), "class", "source-notice bad")
		}
		return
	}
	if !m.event.Complete {
		text := say.Fill("The recorder reached its limit of {limit} steps, so the last calls of this event are missing.", probe.StepsMax)
		g.AddText(parent, Root+".limit", "p", text, "class", "source-notice", "data-testid", "source-limit")
	}
	for i, effect := range m.event.Effects {
		if p, is := effect.(core.NodePanicked); is {
			text := say.Fill("{node} goes down with this panic:", p.Node)
			notice := g.Add(parent, fmt.Sprint(Root, ".panic.", i), "p", "class", "source-notice bad", "data-testid", "source-panic")
			g.AddText(notice, notice+".text", "span", text)
			g.AddText(notice, notice+".reason", "code", p.Reason)
		}
	}
	for i, in := range m.interventions {
		// Skip a note that the listing shows at the deciding line, where the user is sure to see it.
		if in.IsRoutine || m.decision != nil && in.Line == m.decision.Site && m.isListed(in.Line, listed) {
			continue
		}
		notice := g.Add(parent, fmt.Sprint(Root, ".intervention.", i), "p", "class", "source-notice", "data-testid", "source-intervention")
		g.AddText(notice, notice+".text", "span", in.Text)
		if in.Line != nil {
			addButton(g, notice, notice+".line", in.Line.Place(), commandRunOf, fmt.Sprint(in.Line.ID), "class", "source-link", "translate", "no")
		}
	}
}

// drawRoutineInterventions draws links to the lines at which Glassraft intervenes in every run. Many events have such a
// line, so the note itself appears only in the listing.
func (m *Model) drawRoutineInterventions(g *vdom.Group, parent string) {
	var lines []*probe.Site
	for _, in := range m.interventions {
		if in.IsRoutine && !slices.Contains(lines, in.Line) {
			lines = append(lines, in.Line)
		}
	}
	if len(lines) == 0 {
		return
	}
	list := g.Add(parent, Root+".routine", "p", "class", "source-routine", "data-testid", "source-routine")
	// Translators: Places in the library's code follow.
	g.AddText(list, list+".label", "span", "Glassraft intervenes:")
	for _, line := range lines {
		id := fmt.Sprint(line.ID)
		addButton(g, list, list+"."+id, line.Place(), commandRunOf, id, "class", "source-link", "translate", "no")
	}
}

// whyNoLine returns the explanation that is displayed in place of an empty listing.
func (m *Model) whyNoLine() say.Text {
	switch {
	case m.browsing:
		return "Choose a question, a rule or a file, or search the library. Then choose any line to get a run that reaches it."
	case m.view.Playing:
		return "Pause the run to see the lines that each event runs."
	case m.view.Behind > 0:
		return say.Count(m.view.Behind, "Catching up with the run: {n} event is left.", "Catching up with the run: {n} events are left.")
	case m.view.Event == history.Start && m.view.Locked:
		return "Make a move to see the lines that it runs, or browse the library."
	case m.view.Event == history.Start:
		return "Nothing has happened yet. Go forward one step to see the lines that run, or browse the library."
	case errors.Is(m.err, replay.ErrDiffers):
		return "No steps are shown, because the recording copy of the library did something different from the unmodified one in this run. That is a bug in Glassraft: please report it, with a link to the run."
	case m.err != nil:
		return say.Fill("This event could not be recorded: {error}.", m.err.Error())
	}
	return "No line of the library ran in this event. The library only decides: writing to disk, sending messages and applying entries are the driver’s job. The driver is the code around the library."
}

// announcement returns the current line for a screen reader.
func (m *Model) announcement() string {
	if !m.shouldAnnounce || m.at.site == nil {
		return ""
	}
	site := m.at.site
	code := m.listing.text(m.at.file).lines[site.Line-1]
	return site.Place() + ", " + site.Declaration().Name + ": " + code
}

// addButton adds a button for a command; pairs are further attributes. The class source-link makes it look like a link.
func addButton(g *vdom.Group, parent, key string, text say.Text, command, argument string, pairs ...string) string {
	return g.AddText(parent, key, "button", text, append([]string{"type", "button", "data-source", command, "data-arg", argument}, pairs...)...)
}

// setCodeTitle gives the last element a title that is never translated, such as a name or a condition from the library.
func setCodeTitle(g *vdom.Group, title string) {
	if e := &g.Elements[len(g.Elements)-1]; title != "" {
		e.Attrs = append(e.Attrs, vdom.Attr{Name: "title", Value: title})
	}
}

// when returns the text if the condition holds, and otherwise "", which leaves an attribute out.
func when(condition bool, text string) string { return either(condition, text, "") }

func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}
