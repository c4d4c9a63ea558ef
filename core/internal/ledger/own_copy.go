package ledger

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/fsm"
)

// OwnCopy is the value that a key had in the asked node's own state machine when a read of that key arrived.
type OwnCopy struct {
	Value string
	Found bool
	Stale bool // the committed log already had a different value for the key
}

// onStateChanged records the entries that a leader has just committed.
func (l *Ledger) onStateChanged(c *core.Cluster, fx *core.StateChanged) {
	first := max(l.committed, fx.Before.Commit) + 1
	leads := fx.Before.Role == core.Leader || fx.After.Role == core.Leader
	if fx.After.Commit < first || !leads || l.abandoned.Has(fx.Node) {
		return
	}
	l.firstCommitted, l.committed = cmp.Or(l.firstCommitted, first), fx.After.Commit
	leader, err := c.Node(fx.Node)
	if err != nil || !leader.Up() {
		return
	}
	for index := uint64(first); index <= uint64(l.committed); index++ {
		l.slots.At(index).committedTerm = core.Term(leader.Internals().Term(index))
	}
}

func (l *Ledger) ownCopy(c *core.Cluster, node *core.Node, key string) (own OwnCopy) {
	own.Value, own.Found = peek(node, key)
	newest, isKV := node.Machine().(*fsm.KV)
	if !isKV || l.abandoned.Has(node.ID()) {
		return own
	}
	for _, n := range c.Nodes() {
		kv, isKV := n.Machine().(*fsm.KV)
		if isKV && !l.abandoned.Has(n.ID()) && kv.LastApplied() > newest.LastApplied() {
			newest = kv
		}
	}
	value, found := l.committedValue(newest, key)
	own.Stale = value != own.Value || found != own.Found
	return own
}

// peek is like Node.Get, but ignores a panic of the state machine. The node reports the panic if it serves the read.
func peek(node *core.Node, key string) (value string, found bool) {
	defer func() { _ = recover() }()
	return node.Get(key)
}

// committedValue returns the value that a state machine will have for a key once it has applied all committed entries.
func (l *Ledger) committedValue(kv *fsm.KV, key string) (value string, found bool) {
	var writes []string
	for index := max(core.Index(kv.LastApplied())+1, l.firstCommitted); index <= l.committed; index++ {
		at := l.slots.Get(uint64(index))
		id := core.LogID{Term: cmp.Or(at.committedTerm, at.term), Index: index}
		if a := l.AttemptIn(id); a.Kind == core.KindPropose {
			writes = append(writes, a.Text)
		}
	}
	mayNameKey := func(write string) bool { return strings.Contains(write, key) || strings.Contains(write, `\`) }
	if slices.ContainsFunc(writes, mayNameKey) { // This check saves most reads from cloning kv.
		kv = kv.Clone().(*fsm.KV)
		for _, write := range writes {
			_, _ = kv.Apply(kv.LastApplied()+1, []byte(write)) // It fails only for an old index.
		}
	}
	return kv.Get(key)
}
