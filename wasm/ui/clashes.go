package ui

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/table"
)

// Clashes holds what the picture marks as broken, by node. It is comparable.
type Clashes [core.NodesMax + 1]Clash

// Clash is what one node has to do with broken guarantees. The checker names the nodes and the entry.
type Clash struct {
	Words say.Text   // for the disc; "" if that isn't marked
	Index core.Index // the entry that clashes, or is missing; 0 if none does
	State bool       // the state machine disagrees with another one, or has given a wrong answer
}

// ClashesOf returns the marks of the violations whose evidence is still in the picture.
func ClashesOf(b *Builder, m *app.Model) *Clashes {
	return Shared(b, func() *Clashes {
		all := new(Clashes)
		for _, v := range m.Session.Checks().Violations() {
			if v.Event > b.Look.Header.PastEvents && v.Event <= m.Session.Frame.Event {
				all.add(m, v)
			}
		}
		return all
	})
}

func (all *Clashes) add(m *app.Model, v check.Violation) {
	f, h := m.Session.Frame, m.Session.History()
	nodes := slices.DeleteFunc(slices.Clone(v.Nodes), func(id core.NodeID) bool { _, exists := f.Node(id); return !exists })
	event, entry := h.Line()[v.Event-1], m.Session.Checks().EntryOf(v)
	isRecent := h.Story(event).Len() == h.Story(h.At()).Len() // Nothing has mattered since.
	hasOtherValues := func(id core.NodeID) bool {
		n, first := &f.Nodes[id-1], &f.Nodes[nodes[0]-1]
		return n.Up && first.Up && !slices.Equal(n.Values, first.Values)
	}
	for i, id := range nodes {
		n, clash := &f.Nodes[id-1], &all[id]
		isNamedLeader := i == len(nodes)-1 && n.Role == core.Leader.String()
		isInTerm := n.Term == h.Mark(event).Term
		if logsStillShowViolation(f, nodes, v.Property, entry) {
			clash.Index = cmp.Or(clash.Index, clashingIndex(f, nodes, v.Property, entry))
		}
		switch {
		case v.Property == check.ElectionSafety && isInTerm:
			clash.Words = say.Fill("won term {term}", n.Term)
		case v.Property == check.LeaderCompleteness && isNamedLeader && !mayHaveEntry(n, entry):
			clash.Words = say.Fill("lacks entry {index}", entry.Index)
		case v.Vote != check.VoteUnchanged && isInTerm:
			clash.Words = cmp.Or(clash.Words, say.Text("changed its vote"))
		case v.Property == check.StateMachineSafety, v.Property == check.ExactlyOnce:
			clash.State = clash.State || isRecent || slices.ContainsFunc(nodes, hasOtherValues)
		case v.Property == check.Linearizability:
			clash.State = clash.State || isRecent
		case isRecent && entry.Index == 0:
			clash.Words = cmp.Or(clash.Words, v.Property.String())
		}
	}
}

// logsStillShowViolation reports whether the logs of a violation's nodes still show what is wrong with its entry.
func logsStillShowViolation(f *view.Frame, nodes []core.NodeID, p check.Property, entry core.LogID) bool {
	holders := 0
	for _, id := range nodes {
		if mayHaveEntry(&f.Nodes[id-1], entry) {
			holders++
		}
	}
	switch p {
	case check.LogMatching: // The same index and term stand for different logs.
		return holders == len(nodes)
	case check.DurableCommit:
		return slices.ContainsFunc(nodes, func(id core.NodeID) bool {
			n := &f.Nodes[id-1]
			e, _ := n.Log.At(entry.Index)
			return entry.Index > n.CoveredIndex() && (e.ID != entry || !e.OnDisk)
		})
	}
	return holders < len(nodes)
}

// clashingIndex returns the index to mark. Logs that break Log Matching share the entry, so what is wrong is where they differ before it.
func clashingIndex(f *view.Frame, nodes []core.NodeID, p check.Property, entry core.LogID) core.Index {
	first, last := &f.Nodes[nodes[0]-1], &f.Nodes[nodes[len(nodes)-1]-1]
	if conflict := table.Conflict(&first.Log, &last.Log); p == check.LogMatching && conflict != 0 {
		return min(conflict, entry.Index)
	}
	return entry.Index
}

// mayHaveEntry reports whether a node has an entry, or may have it in its snapshot.
func mayHaveEntry(n *view.Node, entry core.LogID) bool {
	e, _ := n.Log.At(entry.Index)
	return e.ID == entry || entry.Index <= n.CoveredIndex()
}
