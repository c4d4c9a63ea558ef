package draw

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// captionLinesMax allows for a title, two counts and "not committed".
const captionLinesMax = 4

// bandWords is what a band says.
type bandWords struct {
	lines    [captionLinesMax]say.Text // of its caption; the first is the title, and the unused ones are empty
	sentence say.Text                  // for screen readers
}

// entryWordsMax is the length of the longest write that a caption names. It calls other entries by their index.
const entryWordsMax = 14

func wordsOfBand(b *view.Band) (w bandWords) {
	names := make([]string, len(b.Members))
	for i, id := range b.Members {
		names[i] = id.String()
	}
	members, write := say.List(names), b.Entry.Words()
	var title, deed say.Text
	switch {
	case b.Kind == view.BandHandOver:
		leader := b.Members[1-slices.Index(b.Members, b.Candidate)]
		title = say.Fill("{leader} hands over to {node}", leader, b.Candidate)
		deed = title
	case b.Kind == view.BandVoted:
		title = say.Fill("voted for {candidate}", b.Candidate)
		deed = say.Fill("{nodes} voted for {candidate} in term {term}", members, b.Candidate, b.Term)
	case b.Entry.Kind == view.KindRequest && ui.LetterCount(write) <= entryWordsMax:
		// Translators: the caption of a band around the nodes that have written an entry, such as x=5, to disk.
		title = say.Fill("stored {write}", say.Verbatim(write))
		deed = say.Fill("{nodes} stored {write} at index {index}", members, say.Verbatim(write), b.Entry.ID.Index)
	default:
		title = say.Fill("stored index {index}", b.Entry.ID.Index)
		deed = say.Fill("{nodes} stored the entry from term {term} at index {index}", members, b.Term, b.Entry.ID.Index)
	}
	var details []say.Text
	for _, t := range slices.Backward(b.Tallies) {
		details = append(details, countText(b, t))
	}
	switch {
	case b.Kind == view.BandStored && b.IsMajority() && !b.Committed:
		details = append(details, "not committed")
	case b.Committed && !b.IsMajority():
		details = append(details, "committed anyway")
	}
	w.lines[0] = title
	copy(w.lines[1:], details)
	w.sentence = ui.WithFullStop(ui.WithDetail(deed, ui.Semicolons(details...)))
	return w
}

// countText says how many of a list of voters are in a band.
func countText(b *view.Band, t view.Tally) say.Text {
	has, of := len(t.Counted), len(t.Voters)
	isMajority := has >= t.Needed
	hasOthers := slices.ContainsFunc(b.Members, func(id core.NodeID) bool { return !slices.Contains(t.Voters, id) })
	switch {
	case t.Outgoing:
		return say.Fill(say.Text(ui.Either(isMajority, "majority: {count} of {all} old voters", "only {count} of {all} old voters")), has, of)
	case t.Joint:
		return say.Fill(say.Text(ui.Either(isMajority, "majority: {count} of {all} new voters", "only {count} of {all} new voters")), has, of)
	case hasOthers:
		return say.Fill(say.Text(ui.Either(isMajority, "majority: {count} of {all} voters", "only {count} of {all} voters")), has, of)
	case b.Kind == view.BandVoted:
		// Translators: these count votes.
		return say.Fill(say.Text(ui.Either(isMajority, "majority: {votes} of {all}", "only {votes} of {all}")), has, of)
	}
	// Translators: these count the nodes that have an entry.
	return say.Fill(say.Text(ui.Either(isMajority, "majority: {copies} of {all}", "only {copies} of {all}")), has, of)
}
