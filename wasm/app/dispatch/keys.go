package dispatch

import (
	"strings"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
)

// Handles reports whether a key does something now. Keys are named as in app.Key.
func (m *Model) Handles(key string) bool {
	if m.dialogs.IsOpen() { // The browser handles a dialog's other keys.
		return m.dialogs.Shows(dialog.Palette) && (key == "ArrowUp" || key == "ArrowDown")
	}
	return m.ActionFor(key).ID != ""
}

// Press runs the action that a key is currently bound to, if there is one.
func (m *Model) Press(key string) error {
	switch {
	case !m.Handles(key):
		return nil
	case m.dialogs.IsOpen():
		m.moveCursor(key == "ArrowDown")
		return nil
	}
	return m.Run(m.ActionFor(key))
}

// ActionFor returns the action of a key, or the zero value. In a dialog, keys have no actions.
func (m *Model) ActionFor(key string) action.Invocation {
	key = withoutShift(key)
	presenting := m.appearance.Presenting
	switch {
	case m.dialogs.IsOpen():
		return action.Invocation{}
	case m.appearance.BlackScreen:
		return action.Invocation{ID: action.BlackScreen}
	case m.appearance.NoCharacterKeys && isCharacter(key):
		return action.Invocation{}
	}
	act, handled := m.session.Mode().Key(key)
	isPageKey := key == "PageDown" || key == "PageUp"
	isDigit := len(key) == 1 && key[0] >= '1' && key[0] <= '9'
	switch {
	case presenting && action.IsBlankKey(key) && act.ID == "":
		return action.Invocation{ID: action.BlackScreen}
	case isDigit && act.ID == "":
		return action.Invocation{ID: action.SelectNode, Arg: key}
	case isPageKey && !presenting && m.session.Mode().Recording() != nil:
		// While etcd logs are open, these keys scroll the report about them.
		return action.Invocation{}
	case handled:
		return act
	}
	for _, a := range m.actions {
		if key != "" && (a.Key == key || a.AltKey == key) {
			return action.Invocation{ID: a.ID}
		}
	}
	return action.Invocation{}
}

// isCharacter reports whether a key types a letter, a digit or a symbol.
func isCharacter(key string) bool {
	key = strings.TrimPrefix(key, "Shift+")
	return len([]rune(key)) == 1 && key != " "
}

// withoutShift removes "Shift+" from a key if Shift was only needed to type the character, as for digits on a French
// keyboard. It keeps the prefix for letters, Space and named keys, where Shift selects another shortcut.
func withoutShift(key string) string {
	char, shifted := strings.CutPrefix(key, "Shift+")
	if shifted && len(char) == 1 && char != " " && strings.ToLower(char) == strings.ToUpper(char) {
		return char
	}
	return key
}
