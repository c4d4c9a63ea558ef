package session

import (
	"slices"
	"sort"

	"glassraft/core/history"
	"glassraft/core/story"
)

// Story is the story of the whole current branch, including the events after the current one. It is immutable and
// comparable: within a Generation, equal stories have the same items and spans.
type Story struct {
	story.Story
	own *ownEvents
}

// ownEvents lists the events that the user has caused in this run, sorted. A saved run doesn't record them.
type ownEvents struct {
	history *history.History
	ids     []history.EventID
}

// Story returns the story of the branch, in constant time. It is empty while a Recording is shown.
func (m *Model) Story() Story {
	line := m.history.Line()
	if m.mode.Recording() != nil || len(line) == 0 {
		return Story{}
	}
	return Story{m.history.Story(line[len(line)-1]), m.own}
}

// Item returns the item with an index from 0 to Len()-1. If the user caused it, its Text starts with "You ". SeekIndex
// goes to its Event.
func (s Story) Item(i int) story.Item {
	item := s.Story.Item(i)
	if item.Deed != "" && s.own.has(item.Event) {
		item.Text = "You " + item.Deed
	}
	return item
}

// CountUpTo returns the number of items that have happened up to and including an event of the branch, counted from 1.
func (s Story) CountUpTo(event int) int {
	return sort.Search(s.Len(), func(i int) bool { return s.Story.Item(i).Event > event })
}

// has reports whether the user caused an event of the current branch, counted from 1.
func (o *ownEvents) has(event int) bool {
	if o == nil || event > len(o.history.Line()) {
		return false
	}
	_, found := slices.BinarySearch(o.ids, o.history.Line()[event-1])
	return found
}

// claimEvent records that the user caused an event.
func (m *Model) claimEvent(id history.EventID) {
	var ids []history.EventID
	if m.own != nil {
		ids = m.own.ids
	}
	if i, found := slices.BinarySearch(ids, id); !found {
		m.own = &ownEvents{m.history, slices.Insert(slices.Clip(ids), i, id)}
	}
}
