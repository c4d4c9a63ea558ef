package card

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/story"
)

// addStory adds the story's items after some events, and sorts the stops. An event has one stop, so its items and its decision share it.
func addStory(stops []Stop, h *history.History, to history.EventID, skipped int) []Stop {
	told := h.Story(to)
	items := map[int]story.Item{} // by their last event, before which their text may be false
	for i := range told.Len() {
		if item := told.Item(i); item.LastEvent > skipped && !items[item.LastEvent].Broken {
			items[item.LastEvent] = item
		}
	}
	for id, next := to, to; h.Depth(id) > skipped; id, next = h.Parent(id), id {
		item, has := items[h.Depth(id)]
		if !has || isReboot(h.Mark(id), h.Mark(next)) && !item.Broken {
			continue
		}
		stop := storyStop(h, item, id)
		if mark := h.Mark(id); mark.Kind == core.KindCrash && item.Deed != "" && item.Event <= skipped { // It also tells of earlier steps.
			stop.Label, stop.Cause = say.Fill("{nodes} crashed", mark.Node), ""
		}
		switch i := slices.IndexFunc(stops, func(s Stop) bool { return s.Event == id }); {
		case i < 0:
			stops = append(stops, stop)
		case item.Broken:
			stops[i].Label, stops[i].Cause, stops[i].nodes, stops[i].rank = stop.Label, stop.Cause, nil, max(stops[i].rank, stop.rank)
		default:
			stops[i].rank = max(stops[i].rank, stop.rank)
		}
	}
	slices.SortFunc(stops, func(a, b Stop) int { return cmp.Compare(h.Depth(a.Event), h.Depth(b.Event)) })
	return stops
}

// isReboot reports whether an event is a crash, and the next one restarts that node. The restart's stop stands for both.
func isReboot(event, next history.Mark) bool {
	return event.Kind == core.KindCrash && next.Kind == core.KindRestart && event.Node == next.Node
}

// smallInterventions are the events with which scripts mostly prepare what they are about.
var smallInterventions = []core.EventKind{core.KindCampaign, core.KindDrop, core.KindSetTimeout, core.KindSetLink}

func storyStop(h *history.History, item story.Item, event history.EventID) Stop {
	mark := h.Mark(event)
	stop := Stop{Label: item.Text, Cause: item.Cause, Term: TermOf(item, mark), Event: event, rank: rankTold}
	if mark.Milestones.Has(history.Panicked) {
		// The panic's own cause is the library's text, which means little without the source.
		stop.Label, stop.Cause = say.Fill("{node} panicked", mark.Node), ""
		if item.Text != stop.Label { // The same event has broken something else first.
			stop.Cause = item.Text
		}
	}
	if e, restarts := h.Event(event).(core.Restart); restarts && e.Options != (core.OptionChanges{}) && item.Deed != "" {
		options := strings.TrimSpace(e.Options.String())
		stop.Cause = say.Fill("with {options}", say.Verbatim(options))
		if strings.HasPrefix(options, "without=") { // The note about the broken rule says which one it is.
			stop.Cause = "with other rules than before"
		}
	}
	switch {
	case item.Broken:
		stop.rank = rankBroken
	case mark.Milestones.Has(history.BecameLeader), mark.Milestones.Has(history.VotesSplit):
		stop.rank = rankElection
	case item.Deed == "": // It tells what came of the event.
	case mark.Kind == core.KindCampaign && item.Event == item.LastEvent: // Lessons and buttons call it that.
		stop.Label, stop.rank = say.Fill("{node} times out", mark.Node), rankNotable
	case slices.Contains(smallInterventions, mark.Kind):
		stop.rank = rankNotable
	}
	return stop
}

// TermOf returns the term whose colour a story item has, given the mark of its event. It is 0 for what is done to the cluster.
func TermOf(item story.Item, mark history.Mark) core.Term {
	if item.Deed != "" {
		return 0
	}
	return cmp.Or(item.Term, mark.Term)
}
