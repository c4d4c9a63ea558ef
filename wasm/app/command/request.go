package command

import (
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
)

// parseRequest converts what the user has typed into a request for fsm.KV. It accepts the long form ("set x 5") and the
// short form ("x=5"). Either may begin with a client session, such as "@anna/1".
func parseRequest(text string) (string, error) {
	session, rest := cutSession(text)
	if view.CheckRequest(text) == nil {
		if long, _ := fsm.ParseCommand(rest); strings.Contains(long.Key, "=") && !strings.Contains(rest, `"`) { // as in set x=1, y=2
			return "", say.Error("Write one key at a time, either as x=5 or as set x 5.")
		}
		return text, nil
	}
	command, ok := parseShortForm(rest)
	if ok && command.Verb == fsm.Append && command.Value[0] == '+' {
		return "", say.Error("Values are text, so you can’t calculate with them. Write x=5 to set x, or x+a to append to it.")
	}
	request := session + command.String()
	isValid := ok && view.CheckRequest(request) == nil
	unquoted := command
	unquoted.Value = strings.Trim(command.Value, `"`) // The suggestion adds the quotes that it needs.
	suggestion := say.Verbatim(session + unquoted.String())
	verb, _, _ := strings.Cut(rest, " ")
	switch usage := fsm.Verb(verb).Usage(); {
	case !ok && usage != "":
		return "", longFormError(rest, usage)
	case strings.HasPrefix(rest, "@"), session != "" && view.CheckRequest(session+"get x") != nil:
		return "", say.Error("A session needs a short name in plain English letters and a number from 1, as in @anna/1 x=5.")
	case !isValid:
		return "", shortFormError(command)
	case namesSeveralKeys(command):
		return "", say.Error("Write one key at a time, or type: {request}", suggestion)
	case command.Verb == fsm.Set && strings.TrimRight(command.Key, operators) != command.Key:
		return "", say.Error("Values are text. Write x=5, or type: {request}", suggestion)
	}
	return request, nil
}

// longFormError says why a command with a known verb doesn't have the form of usage.
func longFormError(command, usage string) error {
	words, hasBadQuote := countWords(command)
	switch needed := len(strings.Fields(usage)); {
	case hasBadQuote:
		return say.Error("A quote is misplaced or not closed. Put double quotes around the whole key or value: {request}", say.Verbatim(`set x "it's on"`))
	case words < needed:
		return say.Error("A word is missing. Write it like this: {request}", say.Verbatim(usage))
	case words > needed:
		return say.Error("There are too many words. Write {request}, with double quotes around any text that has spaces.", say.Verbatim(usage))
	}
	return say.Error("The request is too long, or has a character that isn’t allowed, such as a tab.")
}

// countWords counts the words of a command. A text in double quotes is one word.
func countWords(command string) (words int, hasBadQuote bool) {
	for command = strings.TrimSpace(command); command != ""; words++ {
		quoted, err := strconv.QuotedPrefix(command)
		if err == nil && command[0] == '"' && (quoted == command || command[len(quoted)] == ' ') {
			command = strings.TrimSpace(command[len(quoted):])
			continue
		}
		word, rest, _ := strings.Cut(command, " ")
		hasBadQuote = hasBadQuote || strings.ContainsAny(word, "\"'`")
		command = strings.TrimSpace(rest)
	}
	return words, hasBadQuote
}

// shortFormError says what is wrong with the result of parseShortForm.
func shortFormError(c fsm.Command) error {
	isWrite := c.Verb == fsm.Set || c.Verb == fsm.Append
	switch {
	case isWrite && c.Key == "":
		return say.Error("The key is missing. Write it like this: x=5")
	case isWrite && !isWord(c.Key):
		return say.Error("The key must be one word. Write it like this: x=5")
	case isWrite && c.Value == "":
		return say.Error("The value is missing. Write it like this: x=5")
	}
	return say.Error("That isn’t a request. Write it like this: x=5, get x or delete x.")
}

const (
	commas     = ",;，；、"
	separators = commas + " \t\u3000"
	operators  = "-*/%!<>&|^~?.－＊＋／"
)

// namesSeveralKeys reports whether a short form could mean more than one write, as x=1, y=2 and x,y=1,2 do.
func namesSeveralKeys(c fsm.Command) bool {
	follows := func(these, those string) bool {
		at := strings.IndexAny(c.Value, those)
		return at >= 0 && strings.ContainsAny(c.Value[at:], these)
	}
	hasSecondWrite := follows("=＝", separators) || follows("+→", commas) || follows(" ", ";；")
	return strings.ContainsAny(c.Key, separators) || hasSecondWrite
}

// cutSession splits "@anna/1 x=1" into the client session "@anna/1 " and the rest. session is "" if there is none.
func cutSession(text string) (session, rest string) {
	text = strings.TrimSpace(text)
	if first, rest, found := strings.Cut(text, " "); found && first[0] == '@' && strings.Contains(first, "/") {
		return first + " ", strings.TrimSpace(rest)
	}
	return "", text
}

// parseKey returns the key in what the user has typed, which can be a request, a request without its value, or just a
// key.
func parseKey(text string) (string, error) {
	_, text = cutSession(text)
	if command, err := fsm.ParseCommand(text); err == nil {
		return command.Key, nil
	}
	if command, _ := parseShortForm(text); isWord(command.Key) {
		return command.Key, nil
	}
	return "", say.Error("Type the key to read, such as x.")
}

// parseShortForm parses x=5 (set), x+abc (append), x:5→6 (compare and swap) and del x. For these verbs, it is the
// inverse of view.RequestLabel, unless the key has spaces or operators. Any other verb must be typed in its long form.
func parseShortForm(text string) (fsm.Command, bool) {
	if before, _, _ := strings.Cut(text, "="); strings.Contains(before, "＝") {
		text = strings.Replace(text, "＝", "=", 1) // as a Chinese or Japanese keyboard types it
	}
	at := strings.IndexAny(text, "=+:")
	if at < 0 {
		key, deletes := strings.CutPrefix(text, "del ")
		key = strings.TrimSpace(key)
		return fsm.Command{Verb: fsm.Delete, Key: key}, deletes && isWord(key)
	}
	c := fsm.Command{Verb: fsm.Set, Key: strings.TrimSpace(text[:at]), Value: strings.TrimSpace(text[at+1:])}
	switch text[at] {
	case '+':
		c.Verb = fsm.Append
	case ':':
		old, value, _ := strings.Cut(c.Value, "→")
		c.Verb, c.Old, c.Value = fsm.CAS, strings.TrimSpace(old), strings.TrimSpace(value)
	}
	return c, isWord(c.Key) && c.Value != "" && c.Value[0] != '='
}

func isWord(text string) bool { return len(strings.Fields(text)) == 1 }

// nextRequest turns x=5 into x=6, so that successive writes can be told apart. It returns the text unchanged unless it
// sets a key to a number.
func nextRequest(text string) string {
	c, ok := parseShortForm(strings.TrimSpace(text))
	if _, err := strconv.Atoi(c.Value); !ok || err != nil || c.Verb != fsm.Set {
		return text
	}
	return c.Key + "=" + burstValue(c.Value, 1)
}
