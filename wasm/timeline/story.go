package timeline

import (
	"strconv"
	"strings"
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

// Has reports whether the range has an item.
func (r Items) Has(number int) bool { return r.Overlaps(Items{number, number}) }

// Overlaps reports whether two ranges share an item.
func (r Items) Overlaps(other Items) bool {
	return max(r.First, other.First, 1) <= min(r.Last, other.Last)
}

// previousItem goes to the last item of the story that is before the current event.
func (m *Model) previousItem() error {
	story := m.session.Story()
	if n := story.CountUpTo(m.session.Frame.Event - 1); n > 0 {
		return m.session.SeekIndex(story.Item(n - 1).Event)
	}
	return nil
}

// nextItem goes to the first item of the story that is after the current event.
func (m *Model) nextItem() error {
	story := m.session.Story()
	if n := story.CountUpTo(m.session.Frame.Event); n < story.Len() {
		return m.session.SeekIndex(story.Item(n).Event)
	}
	return nil
}
