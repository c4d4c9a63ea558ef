package story

import "glassraft/core"

// writer adds items to a story. It knows the current event, but has no state about elections, requests and so on.
type writer struct {
	story Story
	folds []fold

	// These are set only during Observe.
	cluster *core.Cluster
	event   core.Event
	effects core.Effects

	// recheck is set when a fault, a repair, an election or a membership change may have changed what is stuck.
	// tellWhatIsStuck clears it.
	recheck bool
}

// node returns a node, or nil if it does not exist: a configuration may name any id.
func (w *writer) node(id core.NodeID) *core.Node {
	if nodes := w.cluster.Nodes(); id >= 1 && id <= core.NodeID(len(nodes)) {
		return nodes[id-1]
	}
	return nil
}

func (w *writer) hadEffect(kind core.EffectKind) bool { return w.effects.First(kind) != nil }

// tell adds an item for the current event.
func (w *writer) tell(item Item) {
	item.Event, item.Time = w.cluster.Events(), w.cluster.Now()
	item.LastEvent, item.LastTime = item.Event, item.Time
	w.story.items = w.story.items.append(&item)
}

// beginSpan returns the spans with one more, which begins at the current event.
func (w *writer) beginSpan(spans *list[Span], s Span) *list[Span] {
	s.FromEvent, s.From = w.cluster.Events(), w.cluster.Now()
	return spans.append(&s)
}

// endSpan returns the spans with the one at index i ended by the current event.
func (w *writer) endSpan(spans *list[Span], i int) *list[Span] {
	s := spans.at(i)
	s.ToEvent, s.To = w.cluster.Events(), w.cluster.Now()
	return spans.replace(i, s)
}
