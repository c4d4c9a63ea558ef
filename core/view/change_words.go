package view

import (
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// Words returns the entry in a few words for people: "x=5" or "add S6". It returns "" for an empty entry.
func (e Entry) Words() string {
	switch {
	case e.Kind == KindNoOp:
		return ""
	case e.Kind == KindConfiguration && e.Label == leaveLabel:
		return "leave joint"
	case e.Kind == KindConfiguration:
		return ChangeWords(e.Label)
	}
	return e.Label
}

// leaveLabel is the label of the entry that leaves a joint configuration.
const leaveLabel = "leave"

var changeVerbs = [...]string{
	raftpb.ConfChangeAddNode: "add", raftpb.ConfChangeRemoveNode: "remove",
	raftpb.ConfChangeUpdateNode: "update", raftpb.ConfChangeAddLearnerNode: "learner",
}

// ChangeWords puts the text of a membership change (core.ConfChange.String) into words: "v6 r2" becomes "add S6, remove S2".
// It leaves out the options that follow the operations. It returns any other text unchanged, so it accepts the text of
// every request.
func ChangeWords(text string) string {
	var phrases []string
	for word := range strings.FieldsSeq(text) {
		if strings.HasPrefix(word, "v1=") || strings.HasPrefix(word, "transition=") {
			continue
		}
		changes, err := raftpb.ConfChangesFromString(word)
		if err != nil {
			return text
		}
		phrases = append(phrases, changeVerbs[changes[0].GetType()]+" "+core.NodeID(changes[0].GetNodeId()).String())
	}
	if len(phrases) == 0 {
		return text
	}
	return strings.Join(phrases, ", ")
}
