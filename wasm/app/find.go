package app

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/search"
	"glassraft/wasm/english"
)

// found is a place to which a search has led, and the condition that holds there.
type found struct {
	at        history.EventID
	condition string // "" if there was no search, or it was for the shortest way
}

// find starts a search for a run that continues from the current event.
func (m *Model) find(condition string) error {
	c, err := script.ParseCondition(condition)
	if err != nil {
		return core.ArgumentError{Argument: "condition", Err: err}
	}
	m.startSearch()
	work := m.Search.Find(c.String(), m.history.At(), m.Saved(), m.cores-1)
	m.work(&work)
	return nil
}

// findWay starts looking for the shortest way to the current event.
func (m *Model) findWay(string) error {
	m.startSearch()
	work := m.Search.FindWay(m.Saved())
	m.work(&work)
	return nil
}

func (m *Model) startSearch() {
	m.play(false)
	m.Dialog, m.Banner = nil, Banner{}
}

func (m *Model) endSearch() {
	if searching(m) {
		m.Search = search.Model{}
		m.work(&search.Work{})
	}
}

// work gives the workers of a search something else to do, unless it is nil.
func (m *Model) work(w *search.Work) {
	if w != nil {
		m.send(*w)
	}
}

// searched takes a worker's answer. After an error, the search stays over.
func (m *Model) searched(msg search.Answered) error {
	was := m.Search
	work, events, err := m.Search.Answered(msg)
	m.work(work)
	if events != nil {
		err = m.history.Try(func() error { return m.showFound(was, *events) })
	}
	return note(err)
}

// showFound opens the events that a search has found, one a line, as a branch.
func (m *Model) showFound(s search.Model, events string) error {
	at, known := m.history.At(), m.history.Len()
	if err := m.history.Seek(s.From); err != nil {
		return err
	}
	for line := range strings.Lines(events) {
		e, err := script.ParseLine(strings.TrimSuffix(line, "\n"))
		if err != nil {
			return err
		}
		if _, err := m.history.Do(e); err != nil {
			return err
		}
	}
	if err := m.seek(m.history.At()); err != nil {
		return err
	}
	m.found, m.Banner = found{m.history.At(), s.Condition}, m.foundBanner(s, at, known)
	if m.history.At() != s.From && m.Frame.Now-m.history.Time(s.From) < core.Millisecond && !m.Timeline.ByEvent {
		m.Timeline.Turn() // By time, the whole branch would hide below the cursor.
		m.Timeline.KeepInSight(m.CursorAxis(), false)
	}
	return nil
}

// foundBanner says what a search has found. at was the current place before, and known the number of
// events in all branches.
func (m *Model) foundBanner(s search.Model, at history.EventID, known int) Banner {
	here := m.history.At()
	count := m.history.Depth(here) - m.history.Depth(s.From)
	switch {
	case s.Step == search.FindingWay && m.history.Len() == known && here == at:
		return Banner{Text: "No shorter way leads here."}
	case s.Step == search.FindingWay:
		return Banner{
			Text:    fmt.Sprintf("The same happens here after only %d events. The run that you came from is another branch.", count),
			Buttons: []Button{{"Back to it", Act{"branch", fmt.Sprint(int(at))}}},
		}
	case count == 0:
		return Banner{Text: fmt.Sprintf("This holds here already: %s.", s.Condition)}
	}
	return Banner{
		Text:    fmt.Sprintf("Found: %s. It takes %s on a new branch.", s.Condition, english.Count(count, "event")),
		Buttons: []Button{{"Go to its beginning", Act{"go-to", fmt.Sprint(m.history.Depth(s.From) + 1)}}},
	}
}
