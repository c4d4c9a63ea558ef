package card

import (
	"cmp"
	"slices"

	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/core/view"
)

// Show is what a lesson asks the picture to show.
type Show = script.Show

// PastBands returns the past majorities that a lesson's "show" command asks for, at a history's current event. They are
// sorted by term, so that two bands don't swap their styles when one of them grows.
func PastBands(h *history.History, show Show) []view.Band {
	list := slices.DeleteFunc(h.Bands(show.Votes), func(b view.Band) bool {
		return b.Kind == view.BandVoted && !show.Votes || b.Kind == view.BandStored && !show.Copies
	})
	slices.SortFunc(list, func(a, b view.Band) int {
		return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Candidate, b.Candidate))
	})
	return list
}
