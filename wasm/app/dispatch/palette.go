package dispatch

import (
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
)

// Match is an entry of the palette.
type Match struct {
	Action  action.Action
	Arg     string        // the item to which the action applies; may be ""
	Command script.Action // the command that the user typed; nil for an action
}

// matchesMax is the largest number of matches: in a longer list, typing another letter is faster than reading.
const matchesMax = 12

// Matches returns the matches for what the user typed: a command of the script language, and then the actions and places
// whose name or help contains all of the words. Those that have them in the name come first.
func (m *Model) Matches() []Match {
	typed := strings.TrimSpace(m.dialogs.Current.Values[dialog.QueryField])
	var list []Match
	if command, err := script.ParseCommand(typed); err == nil && typed != "" {
		list = append(list, Match{Command: command})
	}
	words := strings.Fields(strings.ToLower(typed))
	var offers []Match
	for _, a := range m.table {
		if a.Label != "" && a.Enabled() {
			offers = append(offers, Match{Action: a})
		}
	}
	if typed != "" && m.Places != nil {
		offers = append(offers, m.Places()...)
	}
	for _, inName := range []bool{true, false} {
		for _, offer := range offers {
			name := searchable(offer.Action.Label)
			if len(list) >= matchesMax || containsAll(name, words) != inName {
				continue
			}
			if inName || containsAll(name+" "+searchable(offer.Action.Help), words) {
				list = append(list, offer)
			}
		}
	}
	return list
}

// searchable returns a text in English and as it is shown, in lower case.
func searchable(text string) string { return strings.ToLower(text + " " + say.Shown(text)) }

func containsAll(text string, words []string) bool {
	for _, w := range words {
		if !strings.Contains(text, w) {
			return false
		}
	}
	return true
}

// moveCursor moves the palette's cursor by one match.
func (m *Model) moveCursor(down bool) {
	at := m.dialogs.Current.Cursor - 1
	if down {
		at += 2
	}
	m.dialogs.SetCursor(max(min(at, len(m.Matches())-1), 0))
}

// pickMatch handles a click on a match.
func (m *Model) pickMatch(index int) error {
	if !m.dialogs.Shows(dialog.Palette) || index < 0 || index >= len(m.Matches()) {
		return action.ErrGone
	}
	m.dialogs.SetCursor(index)
	return m.Submit()
}

// runMatch runs a match. If there is none, it returns the error from parsing the query as a command.
func (m *Model) runMatch(index int) error {
	matches := m.Matches()
	if index >= len(matches) {
		_, err := script.ParseCommand(m.dialogs.Current.Values[dialog.QueryField])
		return err
	}
	if command := matches[index].Command; command != nil {
		return m.session.Execute(command)
	}
	m.dialogs.Close()
	return m.Run(action.Invocation{ID: matches[index].Action.ID, Arg: matches[index].Arg})
}
