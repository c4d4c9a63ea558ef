package panel

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/vdom"
)

// browseState is the state of the column that replaces the call tree while browsing. browse_entries.go builds its
// lists, browse_search.go searches, and browse_runs.go finds a run that reaches the selected line.
type browseState struct {
	view    int     // the index in browseViews
	query   string  // as it was typed
	results []entry // the search results; nil while the query has no words
	hidden  int     // the number of lines that match, but are not among the results
	chosen  string  // the key of the entry that was chosen last

	runs runsState
}

const (
	commandBrowseView = "browse-view" // shows the list with this index
	commandEntry      = "entry"       // goes to the entry with this key
	commandEntryKey   = "entry-key"   // like commandKey, for a key in the list or the search field
	commandAbove      = "above"       // like commandSite, but moves the focus, because its button disappears
	commandIndex      = "index"       // indexes the next batch of known runs
	commandOpenRun    = "open-run"    // opens a run that reaches a site; takes "ID", or "ID result" for a condition
)

var browseCommands = commands{
	commandInput: withoutRequest(func(m *Model, query string) {
		m.browse.query, m.browse.chosen = query, ""
		m.browse.results, m.browse.hidden = search(query)
	}),
	commandBrowseView: withoutRequest(func(m *Model, index string) {
		if view := item(browseViews, index); view != nil {
			m.browse = browseState{view: slices.Index(browseViews, view), runs: m.browse.runs}
		}
	}),
	commandEntry: withoutRequest(func(m *Model, key string) {
		list := m.entries()
		if i := indexOfEntry(list, key); i >= 0 {
			m.choose(list[i])
			m.listing.reveal()
		}
	}),
	commandAbove: withoutRequest(func(m *Model, id string) {
		if site := siteByID(id); site != nil {
			m.goToSite(site)
			m.listing.focus()
		}
	}),
	commandEntryKey: withoutRequest((*Model).handleEntryKey),
	commandIndex:    withoutRequest(func(m *Model, _ string) { m.browse.runs.playBatch() }),
	commandOpenRun:  (*Model).openRun,
}

// entries returns the list that the column shows.
func (m *Model) entries() []entry {
	switch {
	case !m.browsing:
		return nil
	case m.browse.results != nil:
		return m.browse.results
	}
	return browseViews[m.browse.view].entries(m)
}

func indexOfEntry(list []entry, key string) int {
	return slices.IndexFunc(list, func(e entry) bool { return e.key == key })
}

func (m *Model) choose(e entry) {
	m.browse.chosen = e.key
	m.moveTo(e.at)
}

// handleEntryKey moves the selection in the list. The listing shows the selected entry at once, and Enter moves the
// focus to the listing.
func (m *Model) handleEntryKey(key string) {
	list := m.entries()
	if len(list) == 0 {
		return
	}
	i := indexOfEntry(list, m.browse.chosen)
	switch key {
	case "ArrowUp":
		i--
	case "ArrowDown":
		i++
	case "Home":
		i = 0
	case "End":
		i = len(list)
	case "Enter", " ":
		m.listing.focus()
	default:
		return
	}
	m.choose(list[max(0, min(i, len(list)-1))])
}

// drawBrowse draws the column that takes the place of the tree of calls.
func (m *Model) drawBrowse(g *vdom.Group, parent string) {
	b, list := &m.browse, m.entries()
	g.Add(parent, Root+".search", "input", "type", "text", "class", "source-search", "aria-label", "Search the library", "placeholder", "Search the library",
		"maxlength", strconv.Itoa(queryLengthMax), "autocomplete", "off", "autocapitalize", "off", "spellcheck", "false", "enterkeyhint", "search",
		"data-source-input", "true", "data-source-keys", "ArrowUp ArrowDown Enter", "data-source-key-command", commandEntryKey, "data-testid", "source-search")
	field := &g.Elements[len(g.Elements)-1]
	field.Value, field.HasValue = b.query, true

	views := g.Add(parent, Root+".views", "div", "class", "source-views", "role", "group", "aria-label", "Ways into the library")
	for i, view := range browseViews {
		addButton(g, views, fmt.Sprint(views, ".", i), view.label, commandBrowseView, strconv.Itoa(i),
			"aria-pressed", strconv.FormatBool(i == b.view && b.results == nil), "data-testid", "source-view-"+view.id)
	}
	if len(list) > 0 {
		m.drawEntries(g, parent, list)
	}
	status := m.entriesStatus(list)
	g.AddText(parent, Root+".entries-status", "p", status, "class", either(len(list) == 0 || b.hidden > 0, "source-entries-status", "aside"), "role", "status")
}

// entriesStatus says what the search has found, or why the list is empty.
func (m *Model) entriesStatus(list []entry) say.Text {
	switch b := &m.browse; {
	case b.results == nil && len(list) > 0:
		return ""
	case b.results == nil && m.at.file == nil:
		return "Choose a file to see its functions."
	case b.results == nil:
		return "This file has no functions."
	case len(list) == 0:
		return "Nothing matches. Try fewer words, or a part of a name."
	case b.hidden > 0:
		return say.Fill("Only the first {listed} of {all} matching lines are listed.", matchingLinesMax, matchingLinesMax+b.hidden)
	}
	return say.Fill("Results: {count}", len(list))
}

// drawEntries draws the list, which is a single stop for the Tab key.
func (m *Model) drawEntries(g *vdom.Group, parent string, list []entry) {
	const idPrefix = "source-entry-"
	chosen, name := indexOfEntry(list, m.browse.chosen), browseViews[m.browse.view].label
	if m.browse.results != nil {
		name = say.Text("Results of the search")
	}
	box := g.Add(parent, Root+".entries", "div", "class", "scroll source-entries", "role", "listbox", "aria-label", name, "tabindex", "0",
		"aria-activedescendant", when(chosen >= 0, idPrefix+strconv.Itoa(chosen)), "data-testid", "source-entries",
		"data-source-keys", "ArrowUp ArrowDown Home End Enter Space", "data-source-key-command", commandEntryKey)
	group := ""
	for i, e := range list {
		if i == 0 || e.group != list[i-1].group {
			group = g.Add(box, box+".group."+e.group, "div", "role", "group", "aria-label", e.group)
			// When the list changes, scroll to its top.
			g.AddText(group, group+".title", "p", e.group, "aria-hidden", "true", "data-in-view", when(i == 0 && chosen < 0, name+m.browse.query))
		}
		isChosen := i == chosen
		option := g.Add(group, group+"."+e.key, "div", "id", idPrefix+strconv.Itoa(i),
			"role", "option", "aria-selected", strconv.FormatBool(isChosen),
			"data-source", commandEntry, "data-arg", e.key, "data-in-view", when(isChosen, e.key), "data-testid", "source-entry")
		g.AddText(option, option+".title", either(e.isCode, "code", "span"), e.title, "class", "title")
		if e.place != "" {
			g.AddText(option, option+".place", "span", e.place, "class", "place", "translate", when(e.at.site != nil || e.at.lineNumber > 0, "no"))
		}
		if e.about != "" {
			g.AddText(option, option+".about", "span", e.about, "class", "detail")
		}
	}
}
