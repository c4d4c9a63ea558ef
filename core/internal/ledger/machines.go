package ledger

import (
	"slices"

	"glassraft/core"
)

// machine records which log entries a node's state machine has applied.
type machine struct {
	highest core.Index   // the highest index that it has applied or restored
	missed  []core.Index // indexes that it has refused or was never given; sorted, and never changed in place
}

// start records the state with which a node's machine begins.
func (m *machine) start(n *core.Node) {
	m.highest = n.Applied()
	// With this injected driver bug, the node's applied index is lower than that of its state machine.
	if stateMachine := n.Machine(); stateMachine != nil && n.Options().Breaks.Has(core.BreakAppliedUnsetGuarded) {
		m.highest = max(m.highest, core.Index(stateMachine.LastApplied()))
	}
	kept, _ := slices.BinarySearch(m.missed, m.highest+1)
	m.missed = m.missed[:kept]
}

func (m *machine) onApplied(index core.Index, isRefused bool) {
	for skipped := m.highest + 1; skipped < index; skipped++ {
		m.missed = append(slices.Clip(m.missed), skipped)
	}
	switch i, wasMissed := slices.BinarySearch(m.missed, index); {
	case isRefused && index > m.highest:
		m.missed = append(slices.Clip(m.missed), index)
	case !isRefused && wasMissed:
		m.missed = slices.Concat(m.missed[:i], m.missed[i+1:])
	}
	m.highest = max(m.highest, index)
}

// Missed returns the indexes that a node's state machine lacks, because it has refused them or never got them. They are in order, and
// must not be changed.
func (l *Ledger) Missed(node core.NodeID) []core.Index { return l.machines[node].missed }
