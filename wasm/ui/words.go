package ui

import (
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/stage"
)

// The functions that join texts leave out the empty ones, together with their punctuation.

// Commas joins clauses with commas. For the items of a list, use say.Commas: some languages punctuate them differently.
func Commas(items ...say.Text) string { return say.Join("{clauses}, {clause}", items...) }

func Semicolons(items ...string) string { return say.Join("{items}; {item}", items...) }

func Dotted(first, second say.Text) string { return say.Join("{first} · {second}", first, second) }

func Labelled(name, value say.Text) string { return say.Join("{name}: {value}", name, value) }

func WithDetail(what, detail say.Text) string { return say.Join("{what} ({detail})", what, detail) }

func WithFullStop(text string) string { return say.Fill("{text}.", text) }

func TermText(term any) string { return say.Fill("term {term}", term) }

// VoteText says whom a follower has voted for. It returns "" unless n is a follower that has voted and knows no leader.
func VoteText(n *view.Node) say.Text {
	switch {
	case n.Role != core.Follower.String() || n.Vote == 0 || n.Leader != 0 || n.Unknown != nil:
		return ""
	case n.Vote == n.ID:
		return "voted for itself"
	}
	return say.Fill("voted for {candidate}", n.Vote)
}

// UnreachableText lists the nodes to which id's link is cut, except those that a wall already separates from it. It
// returns "" if there are none.
func UnreachableText(m *app.Model, id core.NodeID) say.Text {
	var names []string
	for _, link := range m.Session.Frame.Links {
		if link.Cut && link.From == id && !m.Stage.Plan().Divides(id, link.To) {
			names = append(names, NodeName(m, link.To))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return say.Fill("can’t reach {nodes}", say.Commas(names))
}

func AndMore(count int) string { return say.Count(count, "and {n} more", "and {n} more") }

// Spaced translates a text, and appends a space to separate it from the next element. It adds none after a full-width
// colon or full stop, whose glyph already includes the space.
func Spaced(text say.Text) string {
	text = say.Shown(text)
	return text + When(!strings.HasSuffix(text, "：") && !strings.HasSuffix(text, "。"), " ")
}

// RequestText describes a client's request. For a read, request is just the key.
func RequestText(request string, isRead bool) string {
	if isRead {
		// Translators: a client's request to read a key.
		return say.Shown(say.Fill("read {key}", say.Verbatim(request)))
	}
	return request
}

// FirstSentence translates a text and splits off its first sentence, for display in bold. The sentence must end in ". "
// or "。". If there is no such sentence, or it is too long, FirstSentence returns "" and the whole text.
func FirstSentence(text string) (first, rest string) {
	text = say.Shown(text)
	for _, end := range []string{"。", ". "} {
		if first, rest, found := strings.Cut(text, end); found && LetterCount(first) <= 70 {
			return first + strings.TrimSpace(end), rest
		}
	}
	return "", text
}

// LetterCount returns the width of a text in Latin letters; see stage.LetterCount.
func LetterCount(text string) int { return stage.LetterCount(text) }

// ShownLength returns the width of a text in the reader's language, in Latin letters.
func ShownLength(text say.Text) int { return LetterCount(say.Shown(text)) }

// Clip shortens a text to the width of limit Latin letters; see stage.Clip.
func Clip(text string, limit int) string { return stage.Clip(text, limit) }

// LogIDText formats an entry's ID, as in "index 6, term 2".
func LogIDText(id core.LogID) say.Text {
	return say.Fill("index {index}, term {term}", id.Index, id.Term)
}
