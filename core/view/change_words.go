package view

import (
	"cmp"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/internal/membership"
	"glassraft/core/say"
)

// Words returns the entry in a few words for people: "x=5" or "add S6". It returns "" for an empty entry.
func (e Entry) Words() string {
	switch {
	case e.Kind == KindNoOp:
		return ""
	case e.Kind == KindConfiguration && e.Label == leaveLabel:
		return say.Text("leave joint") // Translators: Short for "leave the joint configuration".
	case e.Kind == KindConfiguration:
		return ChangeWords(e.Label)
	}
	return e.Label
}

// ChangeSign abbreviates a membership change to two or three characters, and returns how many operations (such as
// adding one node) it has. The sign is like "+S6" or "−S2", or "±" for several operations. It is "" for
// ConfChangeUpdateNode, for leaving a joint configuration, and for other kinds of entries.
func (e Entry) ChangeSign() (sign string, operations int) {
	if e.Kind != KindConfiguration {
		return "", 0
	}
	list := operationsOf(e.Label)
	switch {
	case len(list) == 0:
		return "", 0
	case len(list) > 1:
		return "±", len(list)
	case list[0].Kind == membership.Remove:
		return "−" + list[0].Node.String(), 1
	case list[0].Kind == membership.Update:
		return "", 1
	}
	return "+" + list[0].Node.String(), 1
}

// ChangeSigns returns the sign of each node that a membership change adds or removes: "+S6 −S2". It returns "" for other entries.
func (e Entry) ChangeSigns() string {
	if e.Kind != KindConfiguration {
		return ""
	}
	var signs []string
	for _, op := range operationsOf(e.Label) {
		switch op.Kind {
		case membership.Remove:
			signs = append(signs, "−"+op.Node.String())
		case membership.AddVoter, membership.AddLearner:
			signs = append(signs, "+"+op.Node.String())
		}
	}
	return strings.Join(signs, " ")
}

// AddsLearner reports whether the entry is a membership change that makes some node a learner.
func (e Entry) AddsLearner() bool {
	isForLearner := func(op membership.Operation) bool { return op.Kind == membership.AddLearner }
	return e.Kind == KindConfiguration && slices.ContainsFunc(operationsOf(e.Label), isForLearner)
}

// Description returns Label, except that it spells out a membership change, as in: append “add S6”.
func (m Message) Description() string { return cmp.Or(m.description, m.Label) }

// Description returns Label, except that it spells out a membership change, as in: write “add S6”.
func (op Operation) Description() string { return cmp.Or(op.description, op.Label) }

// templateValue prepares text, which describes the entry, as an argument for say.Fill. The text of a client's request
// comes from the user, so it is marked as not to be translated.
func (e Entry) templateValue(text string) any {
	if e.Kind == KindConfiguration || e.Kind == KindNoOp {
		return text
	}
	return say.Verbatim(text)
}

// isSingleConfChange reports whether entries consists of exactly one membership change.
func isSingleConfChange(entries []*raftpb.Entry) bool {
	return len(entries) == 1 && entries[0].GetType() != raftpb.EntryNormal
}

// leaveLabel is the label of the entry that leaves a joint configuration.
const leaveLabel say.Text = "leave" // Translators: The label of the entry that leaves a joint configuration.

var changeTemplates = [...]say.Text{
	membership.AddVoter:   "add {node}",
	membership.Remove:     "remove {node}",
	membership.Update:     "update {node}",
	membership.AddLearner: "learner {node}", // Translators: A change that adds the node as a learner.
}

// ChangeWords spells out the text of a membership change (core.ConfChange.String): "v6 r2" becomes "add S6, remove S2".
// It leaves out the options that follow the operations, and returns any other text unchanged. Call it only for an entry
// or a request of KindConfiguration, because a key such as "v2" looks like a change too.
func ChangeWords(text string) string {
	var phrases []string
	for _, op := range operationsOf(text) {
		phrases = append(phrases, say.Fill(changeTemplates[op.Kind], op.Node))
	}
	if len(phrases) == 0 {
		return text
	}
	return say.Commas(phrases)
}

// operationsOf returns the operations in the text of a membership change, or nil if the text is something else.
func operationsOf(text string) []membership.Operation {
	var all []membership.Operation
	for _, word := range strings.Fields(text) {
		if strings.HasPrefix(word, "v1=") || strings.HasPrefix(word, "transition=") {
			continue
		}
		operations, err := membership.Parse(word)
		if err != nil {
			return nil
		}
		all = append(all, operations[0])
	}
	return all
}
