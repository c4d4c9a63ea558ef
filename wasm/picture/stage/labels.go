package stage

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/core/view"
)

const entryLabelLengthMax = 12

// IndexesIn names the indexes of a message's entries.
func IndexesIn(v *view.Message, first view.Entry) say.Text {
	if v.Entries <= 1 {
		return say.Fill("index {index}", first.ID.Index)
	}
	return say.Fill("index {index}", fmt.Sprintf("%d–%d", first.ID.Index, int(first.ID.Index)+v.Entries-1))
}

// EntryLabels names a message's first entry, and says how many others follow.
func EntryLabels(v *view.Message, entry view.Entry) []say.Text {
	first := Clip(say.Shown(entry.Words()), entryLabelLengthMax)
	if v.Entries <= 1 {
		return []say.Text{first}
	}
	// Translators: on an append request; {entry} is the first of its entries, such as "x=5".
	return []say.Text{say.Fill("{entry} and {count} more", first, v.Entries-1), say.Count(v.Entries, "{n} entry", "{n} entries")}
}

// Labels returns the words for a message's pill, the longest first. Unlike in Message.Brief, every index is called one, so that nobody
// takes it for a term. A picture without logs has no indexes.
func Labels(v *view.Message, showsLogs bool) []say.Text {
	first, hasEntry := v.FirstEntry()
	switch {
	case hasEntry && first.Kind == view.KindNoOp:
		return []say.Text{IndexesIn(v, first)}
	case hasEntry:
		return EntryLabels(v, first)
	case v.Type == "MsgApp" && v.Index < v.Commit: // It can't commit that far, and only asks whether the logs match.
		// Translators: A message in flight: an append request without entries, which asks whether the follower has an entry.
		return []say.Text{say.Fill("have index {index}?", v.Index), say.Fill("index {index}?", v.Index)}
	case v.Type == "MsgApp":
		return []say.Text{say.Fill("commit index {index}", v.Commit), say.Text("commit")}
	case v.Type == "MsgPreVoteResp" && v.Reject:
		return []say.Text{"would not"} // Translators: the answer to a request for a pre-vote.
	case v.Type == "MsgPreVoteResp": // Its Brief is that of a vote.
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
