package panel

import (
	"strconv"

	"glassraft/wasm/source/probe"
)

// The page sends these commands for keys and for typing.
const (
	commandKey   = "key"   // the argument is a KeyboardEvent.key; the stepping buttons also send this
	commandInput = "input" // the argument is the text of the field with data-source-input
)

const (
	commandSite    = "site"     // goes to the site with this ID, without selecting a call
	commandRunOf   = "run-of"   // goes to the line with this ID, as goToRunOf does
	commandLine    = "line"     // goes to the nearest execution, in the current call, of the line with this ID
	commandEnter   = "enter"    // goes to the start of the call with this ID; see treeState.callID
	commandCall    = "call"     // selects the call with this ID
	commandToggle  = "toggle"   // expands or collapses the call with this ID
	commandTreeKey = "tree-key" // like commandKey, for a key in the tree
	commandSmall   = "small"    // shows or hides the small calls
	commandWhole   = "whole"    // shows the whole file, or only the function
	commandUnfold  = "unfold"   // expands the fold that starts at this line number
	commandBrowse  = "browse"   // starts or stops browsing
	commandLicence = "licence"  // opens or closes the licence
)

// commands maps command names to handlers. A handler must ignore an argument that is invalid or outdated.
type commands map[string]func(m *Model, argument string) Request

var ownCommands = commands{
	commandSite: withoutRequest(func(m *Model, id string) {
		if site := siteByID(id); site != nil {
			m.goToSite(site)
		}
	}),
	commandRunOf: withoutRequest(func(m *Model, id string) {
		if site := siteByID(id); site != nil {
			m.goToRunOf(site)
		}
	}),
	commandLine: withoutRequest(func(m *Model, id string) {
		if line := m.nearestRuns()[siteByID(id)].line; line != nil {
			m.goToLine(line)
			m.listing.focus()
		}
	}),
	commandEnter: withoutRequest(func(m *Model, name string) {
		if c := m.tree.call(name); c != nil {
			m.goToStart(c)
			m.listing.focus()
		}
	}),
	commandKey:     withoutRequest((*Model).step),
	commandCall:    withoutRequest((*Model).selectCall),
	commandToggle:  withoutRequest((*Model).toggleCall),
	commandTreeKey: withoutRequest((*Model).handleTreeKey),
	commandSmall:   withoutRequest(func(m *Model, _ string) { m.toggleSmall() }),
	commandWhole: withoutRequest(func(m *Model, _ string) {
		m.listing.whole = !m.listing.whole
		m.moves++
	}),
	commandUnfold: withoutRequest(func(m *Model, line string) {
		if n, err := strconv.Atoi(line); err == nil {
			m.listing.unfolded = append(m.listing.unfolded, n)
			m.listing.focus()
		}
	}),
	commandLicence: withoutRequest(func(m *Model, _ string) { m.showsLicence = !m.showsLicence }),
	commandBrowse: withoutRequest(func(m *Model, _ string) {
		m.browsing = !m.browsing
		if m.browsing {
			m.moveTo(position{file: m.at.file, site: m.at.site})
		} else {
			m.goToDecision()
		}
	}),
}

// Do carries out a command. It ignores those that are unknown or outdated.
func (m *Model) Do(command, argument string) Request {
	for _, table := range []commands{ownCommands, linkCommands, messageCommands, readyCommands, browseCommands} {
		if do := table[command]; do != nil {
			return m.withIndexing(do(m, argument))
		}
	}
	return Request{}
}

// withoutRequest adapts a handler that asks nothing of the page.
func withoutRequest(do func(m *Model, argument string)) func(*Model, string) Request {
	return func(m *Model, argument string) Request {
		do(m, argument)
		return Request{}
	}
}

// siteByID returns the site whose ID is a command's argument, or nil if there is none.
func siteByID(argument string) *probe.Site { return item(probe.Library().Sites, argument) }

// item returns the item whose index is a command's argument, or nil if there is none.
func item[T any](list []*T, argument string) *T {
	if i, err := strconv.Atoi(argument); err == nil && i >= 0 && i < len(list) {
		return list[i]
	}
	return nil
}
