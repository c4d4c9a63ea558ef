package mention

import (
	"glassraft/core"
	"glassraft/core/view"
)

// Kind is the kind of a text, which affects how it is interpreted.
type Kind uint8

const (
	// Statement is a lesson's narration. In it, "the entry" refers to the only entry that isn't a no-op, if there is
	// just one.
	Statement Kind = iota
	// Question is a lesson's question. It marks no messages, because those in flight often decide the answer.
	Question
	// Explanation is the description of one event. It marks only messages that were just sent or that the network is
	// holding back. Any other message that it mentions has already arrived.
	Explanation
)

// Found lists the things that a text mentions and that exist in the frame.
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

// Find returns the things in a frame that a text mentions.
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

// Names returns the frame's nodes that a text mentions, and the terms that it mentions in the form "term 2".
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
			if n, exists := f.Node(id); exists && n.Name == w[i] { // Nodes from real etcd logs have other names.
				ids = appendUnique(ids, id)
			}
		}
	}
	return ids
}
