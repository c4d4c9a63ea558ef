package stage

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/core/view"
)

const entryLabelLengthMax = 12

// IndexesIn returns a label for the indexes of a message's entries, such as "index 4–6".
func IndexesIn(v *view.Message, first view.Entry) say.Text {
	if v.Entries <= 1 {
		return say.Fill("index {index}", first.ID.Index)
	}
	return say.Fill("index {index}", fmt.Sprintf("%d–%d", first.ID.Index, int(first.ID.Index)+v.Entries-1))
}

// EntryLabels returns alternative labels for a message's entries, such as "x=5 and 2 more" and "3 entries". entry is
// the message's first entry.
func EntryLabels(v *view.Message, entry view.Entry) []say.Text {
	first := Clip(say.Shown(entry.Words()), entryLabelLengthMax)
	if v.Entries <= 1 {
		return []say.Text{first}
	}
	// Translators: on an append request; {entry} is the first of its entries, such as "x=5".
	return []say.Text{say.Fill("{entry} and {count} more", first, v.Entries-1), say.Count(v.Entries, "{n} entry", "{n} entries")}
}

// Labels returns alternative labels for a message's pill, longest first. Unlike Message.Brief, they put the word
// "index" before an index, so that nobody mistakes it for a term. Without showsLogs, an acknowledgement omits its
// index.
func Labels(v *view.Message, showsLogs bool) []say.Text {
	first, hasEntry := v.FirstEntry()
	switch {
	case hasEntry && first.Kind == view.KindNoOp:
		return []say.Text{IndexesIn(v, first)}
	case hasEntry:
		return EntryLabels(v, first)
	// The follower can't commit beyond v.Index, so this empty MsgApp is really a probe of its log.
	case v.Type == "MsgApp" && v.Index < v.Commit:
		// Translators: A message in flight: an append request without entries, which asks whether the follower has an entry.
		return []say.Text{say.Fill("have index {index}?", v.Index), say.Fill("index {index}?", v.Index)}
	case v.Type == "MsgApp":
		return []say.Text{say.Fill("commit index {index}", v.Commit), say.Text("commit")}
	case v.Type == "MsgPreVoteResp" && v.Reject:
		return []say.Text{"would not"} // Translators: the answer to a request for a pre-vote.
	case v.Type == "MsgPreVoteResp": // v.Brief would be the same as for a real vote.
		return []say.Text{"would vote"} // Translators: the answer to a request for a pre-vote.
	case v.Type == "MsgReadIndexResp":
		return []say.Text{say.Fill("read index {index}", v.Index), say.Text("read index")}
	case v.ShortBrief() == v.Brief && (v.Type != "MsgAppResp" || v.Reject || v.Index == 0):
		return []say.Text{v.Brief}
	case showsLogs:
		return []say.Text{say.Fill("have index {index}", v.Index), say.Text("got it")}
	}
	return []say.Text{"got it"} // Translators: A message in flight, in at most 12 letters.
}
