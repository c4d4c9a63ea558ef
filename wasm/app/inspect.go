package app

import (
	"sort"

	"glassraft/core"
	"glassraft/core/check"
)

// Details for the inspector that are not in the frame. They come from the run up to the current event.

// operationsMax is the number of listed operations.
const operationsMax = 20

// CommittedAt returns the event in which a node first committed an index, counted from 1
// on the branch, and its time. It returns false if no node has committed it.
func (m *Model) CommittedAt(index core.Index) (event int, at core.Time, ok bool) {
	if m.Incident.Open {
		return 0, 0, false
	}
	line := m.line()
	i := sort.Search(m.Frame.Event, func(i int) bool { return m.history.Mark(line[i]).Commit >= index })
	if i == m.Frame.Event {
		return 0, 0, false
	}
	return i + 1, m.history.Time(line[i]), true
}

// Answer returns the result of the request in a log entry, or false if the entry holds no request.
func (m *Model) Answer(index core.Index) (check.Answer, bool) { return m.checker().Answer(index) }

// Operations returns the latest operations of a simulated client, newest first.
func (m *Model) Operations(client core.ClientID) []check.Operation {
	return m.checker().Operations(client, operationsMax)
}
