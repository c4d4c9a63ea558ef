package mention

import "slices"

// Topics says what a lesson talks about.
type Topics struct {
	Logs          bool
	StateMachines bool // implies Logs
	Clients       bool
	Progress      bool // a leader's Match and Next
	Foreign       bool // it does not seem to be in English, so its texts may be about anything
}

// TopicsOf returns the topics of all texts of a lesson, whose placeholders are not filled in. A lesson that does not seem to be
// in English has all topics.
func TopicsOf(text string) Topics {
	w := split(text)
	progress := slices.Contains(w, "Match") || slices.Contains(w, "matchIndex") || slices.Contains(w, "nextIndex") // "Next" is also a button.
	if !w.has("the") {
		return Topics{true, true, true, progress, true}
	}
	t := Topics{Progress: progress}
	t.Clients = w.has("client", "clients", "customer", "ok", "reply", "replies")
	t.StateMachines = w.has("apply", "applies", "applied", "applying", "tray", "trays", "value", "values")
	writes := false
	for i := range w {
		writes = writes || w.is(i, "write") && w.is(i-1, "a", "the", "this")
		isKey := w.is(i, "x", "y", "z")
		namesMachine := w.is(i, "state") && w.is(i+1, "machine", "machines")
		namesValue := isKey && (w.is(i-1, "is") || w.is(i+1, "is", "be"))
		t.StateMachines = t.StateMachines || namesMachine || namesValue
	}
	t.Logs = t.StateMachines || writes ||
		w.has("log", "logs", "append", "entry", "entries", "index", "indexes", "commit", "commits", "committed", "snapshot", "snapshots")
	return t
}
