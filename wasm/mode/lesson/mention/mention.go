package mention

import (
	"glassraft/core"
	"glassraft/core/view"
)

// Kind is the kind of a text, which decides how much is read into it.
type Kind uint8

const (
	// Statement is a lesson's text. In it, "the entry" is the only write in the logs.
	Statement Kind = iota
	// Question is a lesson's question. It marks no messages, because those in flight often decide the answer.
	Question
	// Explanation describes one event. It marks only messages that were sent just now, or are held: any other message that
	// it speaks of has arrived.
	Explanation
)

// Found lists what a text names and the frame has.
type Found struct {
	Nodes    []core.NodeID
	Entries  []Entry
	Messages []core.MsgID
	Asked    []core.MsgID // the messages that a Question names, which get no mark
}

// Entry is an index in the log of one node, or in all logs if Node is 0.
type Entry struct {
	Node  core.NodeID
	Index core.Index
}

// Find returns what a text names in a frame.
func Find(text string, kind Kind, f *view.Frame) Found {
	w := split(text)
	found := Found{Nodes: w.nodes(f), Entries: w.entries(kind, f)}
	if kind == Question {
		found.Asked = w.messages(kind, f)
	} else {
		found.Messages = w.messages(kind, f)
	}
	return found
}

// Names returns the frame's nodes that a text names, and the terms that it names as in "term 2".
func Names(text string, f *view.Frame) (nodes []core.NodeID, terms []core.Term) {
	w := split(text)
	for i := range w {
		if n, is := w.number(i + 1); is && w.is(i, "term") {
			terms = appendUnique(terms, core.Term(n))
		}
	}
	return w.nodes(f), terms
}

// IsListOfNodes reports whether a text names several nodes and nothing else, as in "S2 and S5".
func IsListOfNodes(text string) bool {
	w, count := split(text), 0
	for i := range w {
		if _, isNode := w.node(i); isNode {
			count++
		} else if !w.is(i, "and", ",") {
			return false
		}
	}
	return count > 1
}

func (w words) nodes(f *view.Frame) []core.NodeID {
	var ids []core.NodeID
	for i := range w {
		if id, is := w.node(i); is {
			if n, exists := f.Node(id); exists && n.Name == w[i] { // The nodes of a real cluster have other names.
				ids = appendUnique(ids, id)
			}
		}
	}
	return ids
}
