package timeline

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/app/session"
)

// Items is a range of the story's items, counted from 1. The zero value has none.
type Items struct{ First, Last int }

// ParseItems is the reverse of Items.String. It returns the zero value for any other text.
func ParseItems(text string) Items {
	first, last, _ := strings.Cut(text, "-")
	from, fromErr := strconv.Atoi(first)
	to, toErr := strconv.Atoi(last)
	if fromErr != nil || toErr != nil {
		return Items{}
	}
	return Items{from, to}
}

func (r Items) String() string { return strconv.Itoa(r.First) + "-" + strconv.Itoa(r.Last) }

// Has reports whether the range includes the item with the given number.
func (r Items) Has(number int) bool { return r.Overlaps(Items{number, number}) }

// Overlaps reports whether two ranges share an item.
func (r Items) Overlaps(other Items) bool {
	return max(r.First, other.First, 1) <= min(r.Last, other.Last)
}

// OmitSettings hides the story's items for all link and timeout settings made so far, until another run is shown.
func (m *Model) OmitSettings() { m.setupEnd = m.session.History().At() }

// Omits reports whether the story's item i, counted from 0, is hidden. Besides the settings (see OmitSettings), it
// hides the writes that only served to build user-entered logs.
func (m *Model) Omits(s session.Story, i int) bool {
	item := s.Story.Item(i)
	if m.session.IsGivenWrite(item.Last.Request) {
		return true
	}
	if m.setupEnd == history.Start {
		return false
	}
	h := m.session.History()
	id := h.Line()[item.Event-1]
	kind := h.Mark(id).Kind
	return id <= m.setupEnd && (kind == core.KindSetLink || kind == core.KindSetTimeout)
}

// LastItem returns the number, counted from 1, of the last visible item at or before an event, or 0 if there is none.
func (m *Model) LastItem(s session.Story, event int) int {
	n := s.CountUpTo(event)
	for n > 0 && m.Omits(s, n-1) {
		n--
	}
	return n
}

// LastShown returns the indexes, counted from 0, of the last visible items in r. It returns at most limit, in order.
func (m *Model) LastShown(s session.Story, r Items, limit int) (indexes []int) {
	for i := r.Last - 1; i >= r.First-1 && len(indexes) < limit; i-- {
		if !m.Omits(s, i) {
			indexes = append(indexes, i)
		}
	}
	slices.Reverse(indexes)
	return indexes
}

// previousItem goes to the last item of the story that is before the current event.
func (m *Model) previousItem() error {
	story := m.session.Story()
	if n := m.LastItem(story, m.session.Frame.Event-1); n > 0 {
		return m.session.SeekIndex(story.Item(n - 1).Event)
	}
	return nil
}

// nextItem goes to the first item of the story that is after the current event.
func (m *Model) nextItem() error {
	story := m.session.Story()
	for i := story.CountUpTo(m.session.Frame.Event); i < story.Len(); i++ {
		if !m.Omits(story, i) {
			return m.session.SeekIndex(story.Item(i).Event)
		}
	}
	return nil
}
