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

// Clashes holds each node's Clash, indexed by node ID. It is comparable, so it can be used in a stamp.
type Clashes [core.NodesMax + 1]Clash

// Clash says what to highlight on a node that the checker has named in a safety violation.
type Clash struct {
	Label say.Text   // a label for the node's circle; "" if the circle isn't highlighted
	Index core.Index // the conflicting or missing entry; 0 if there is none
	State bool       // the state machine disagrees with another one, or has given a wrong answer
}

// ClashesOf returns the highlights for the violations whose evidence is still visible in the current frame.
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

// add highlights the evidence for one violation. Evidence that the frame cannot confirm, such as a wrong answer to a
// client, is highlighted only until the story gains its next item.
func (all *Clashes) add(m *app.Model, v check.Violation) {
	f, h := m.Session.Frame, m.Session.History()
	nodes := slices.DeleteFunc(slices.Clone(v.Nodes), func(id core.NodeID) bool { _, exists := f.Node(id); return !exists })
	event, entry := h.Line()[v.Event-1], m.Session.Checks().EntryOf(v)
	isRecent := h.Story(event).Len() == h.Story(h.At()).Len() // The story has gained no item since the violation.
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
			clash.Label = say.Fill("won term {term}", n.Term)
		case v.Property == check.LeaderCompleteness && isNamedLeader && !mayHaveEntry(n, entry):
			clash.Label = say.Fill("lacks entry {index}", entry.Index)
		case v.Vote != check.VoteUnchanged && isInTerm:
			clash.Label = cmp.Or(clash.Label, say.Text("changed its vote"))
		case v.Property == check.StateMachineSafety, v.Property == check.ExactlyOnce:
			clash.State = clash.State || isRecent || slices.ContainsFunc(nodes, hasOtherValues)
		case v.Property == check.Linearizability:
			clash.State = clash.State || isRecent
		case isRecent && entry.Index == 0:
			clash.Label = cmp.Or(clash.Label, v.Property.String())
		}
	}
}

// logsStillShowViolation reports whether the logs of the given nodes still show that entry violates property p.
func logsStillShowViolation(f *view.Frame, nodes []core.NodeID, p check.Property, entry core.LogID) bool {
	holders := 0
	for _, id := range nodes {
		if mayHaveEntry(&f.Nodes[id-1], entry) {
			holders++
		}
	}
	switch p {
	case check.LogMatching: // The violation is that all these logs have the entry, yet differ.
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

// clashingIndex returns the index to highlight, which is normally the entry's. Logs that violate Log Matching agree on
// the entry, so for them it returns the earlier index at which they conflict.
func clashingIndex(f *view.Frame, nodes []core.NodeID, p check.Property, entry core.LogID) core.Index {
	first, last := &f.Nodes[nodes[0]-1], &f.Nodes[nodes[len(nodes)-1]-1]
	if conflict := table.Conflict(&first.Log, &last.Log); p == check.LogMatching && conflict != 0 {
		return min(conflict, entry.Index)
	}
	return entry.Index
}

// mayHaveEntry reports whether the entry is in the node's log, or the node's snapshot covers its index.
func mayHaveEntry(n *view.Node, entry core.LogID) bool {
	e, _ := n.Log.At(entry.Index)
	return e.ID == entry || entry.Index <= n.CoveredIndex()
}
