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

// Commas joins clauses. Some languages separate those with another sign than the items of a list, which say.Commas joins.
func Commas(items ...say.Text) string { return say.Join("{clauses}, {clause}", items...) }

func Semicolons(items ...string) string { return say.Join("{items}; {item}", items...) }

func Dotted(first, second say.Text) string { return say.Join("{first} · {second}", first, second) }

func Labelled(name, value say.Text) string { return say.Join("{name}: {value}", name, value) }

func WithDetail(what, detail say.Text) string { return say.Join("{what} ({detail})", what, detail) }

func WithFullStop(text string) string { return say.Fill("{text}.", text) }

func TermText(term any) string { return say.Fill("term {term}", term) }

// VoteText says whom a follower has voted for, until it knows a leader. It returns "" for any other node.
func VoteText(n *view.Node) say.Text {
	switch {
	case n.Role != core.Follower.String() || n.Vote == 0 || n.Leader != 0 || n.Unknown != nil:
		return ""
	case n.Vote == n.ID:
		return "voted for itself"
	}
	return say.Fill("voted for {candidate}", n.Vote)
}

// UnreachableText names the nodes that a node can't send to, although no wall divides the network between them. It returns "" if
// there are none.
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

// Spaced returns a text as it is shown, with the space that separates it from the next element. A full-width colon or
// full stop has that space built in.
func Spaced(text say.Text) string {
	text = say.Shown(text)
	return text + When(!strings.HasSuffix(text, "：") && !strings.HasSuffix(text, "。"), " ")
}

// RequestText describes a client's request. A read names only its key.
func RequestText(request string, isRead bool) string {
	if isRead {
		// Translators: a client's request to read a key.
		return say.Shown(say.Fill("read {key}", say.Verbatim(request)))
	}
	return request
}

// FirstSentence splits a text as it is shown after its first sentence, if that is short enough to be set in bold.
func FirstSentence(text string) (first, rest string) {
	text = say.Shown(text)
	for _, end := range []string{"。", ". "} {
		if first, rest, found := strings.Cut(text, end); found && LetterCount(first) <= 70 {
			return first + strings.TrimSpace(end), rest
		}
	}
	return "", text
}

// LetterCount is stage.LetterCount.
func LetterCount(text string) int { return stage.LetterCount(text) }

// ShownLength returns the width of a text in the reader's language, in Latin letters.
func ShownLength(text say.Text) int { return LetterCount(say.Shown(text)) }

// Clip is stage.Clip.
func Clip(text string, limit int) string { return stage.Clip(text, limit) }

// LogIDText returns an entry's place, as in "index 6, term 2".
func LogIDText(id core.LogID) say.Text {
	return say.Fill("index {index}, term {term}", id.Index, id.Term)
}
