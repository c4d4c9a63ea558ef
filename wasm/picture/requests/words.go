package requests

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
	"glassraft/fsm"
)

// This file's functions return translated text. They truncate each key, value or command to lettersMax letters.

// Name returns what was asked, such as "x=5", "read x", "remove S1" or "9 writes".
func (c *Chip) Name(lettersMax int) string {
	switch {
	case c.Count > 1 && c.Read:
		return say.Shown(say.Count(c.Count, "{n} read", "{n} reads"))
	case c.Count > 1 && c.Change:
		return say.Shown(say.Count(c.Count, "{n} change", "{n} changes"))
	case c.Count > 1:
		return say.Shown(say.Count(c.Count, "{n} write", "{n} writes"))
	case c.Read:
		return say.Shown(say.Fill("read {key}", say.Verbatim(english.Clip(c.Request, lettersMax))))
	case c.Change:
		return changeName(c.Request, lettersMax)
	}
	return english.Clip(view.RequestLabel(c.Request), lettersMax)
}

func changeName(change string, lettersMax int) string {
	words := view.ChangeWords(change)
	if hasNoOperations := words == change; hasNoOperations {
		return say.Shown(say.Text("leave joint"))
	}
	words = say.Shown(words)
	if english.Clip(words, lettersMax) != words {
		return say.Shown(say.Text("membership")) // Translators: a request for a membership change.
	}
	return words
}

// Place names the node that received the request, as in "at S1".
func (c *Chip) Place() string {
	if c.Count == 1 && c.Retries > 0 && c.Node == c.Handle.Node {
		return say.Shown(say.Fill("again at {node}", c.Node)) // Translators: follows a request that a client has sent once more.
	}
	return say.Shown(say.Fill("at {node}", c.Node))
}

// Reply returns the answer, or else the request's state. isBad is true if the request has failed, is stuck, or will
// never take effect or get a reply.
func (c *Chip) Reply(lettersMax int) (words string, isBad bool) {
	var word say.Text
	switch isAnswered := c.Outcome == core.Answered; {
	case c.Outcome == core.Refused, isAnswered && c.Answer.Status == fsm.StatusError:
		word, isBad = "error", true // Translators: the reply to a client's request.
	case isAnswered && c.Read:
		return c.value(c.Answer.Value, c.Answer.Status == fsm.StatusValue, lettersMax), false
	case isAnswered:
		return english.Clip(c.Answer.String(), lettersMax), false
	case c.Outcome == core.InDoubt, c.Dropped:
		word, isBad = "no reply", true // Translators: the client will never learn what became of its request.
	case c.Lost:
		word, isBad = "no effect", true // Translators: the client still waits, but its write will never be carried out.
	case c.ReplyStuck:
		word, isBad = "reply stuck", true // Translators: the write may take effect, but its reply waits until a fault is repaired.
	case c.Stuck:
		word, isBad = "stuck", true // Translators: a client's request waits until a fault is repaired.
	case c.Count > 1:
		word = "waiting"
	default:
		word = "waits" // Translators: the client waits for the reply to its request.
	}
	return say.Shown(word), isBad
}

// OwnValue returns the value that a read's node had in its own state machine when the read arrived.
func (c *Chip) OwnValue(lettersMax int) string { return c.value(c.Own.Value, c.Own.Found, lettersMax) }

func (c *Chip) value(value string, found bool, lettersMax int) string {
	if !found {
		return say.Shown(say.Text("not found"))
	}
	return english.Clip(c.Request, lettersMax) + "=" + english.Clip(value, lettersMax)
}
