package paper_test

import (
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// What tests check: leaders, logs, state machines, and earlier effects.

// log returns the entries on a node's disk.
func (w *world) log(id core.NodeID) []*raftpb.Entry {
	purged, last := w.Node(id).Disk().LogState()
	if purged == last {
		return nil
	}
	entries, err := w.Node(id).Disk().Entries(uint64(purged.Index)+1, uint64(last.Index)+1, 1<<62)
	require.NoError(w.T, err)
	return entries
}

// terms returns the terms of the entries on a node's disk, as the paper's
// figures show them: "1 1 2".
func (w *world) terms(id core.NodeID) string {
	var words []string
	for _, e := range w.log(id) {
		words = append(words, strconv.FormatUint(e.GetTerm(), 10))
	}
	return strings.Join(words, " ")
}

// requireLogs checks the terms in the logs of S1, S2 and so on.
func (w *world) requireLogs(want ...string) {
	var logs []string
	for _, n := range w.C.Nodes() {
		logs = append(logs, w.terms(n.ID()))
	}
	require.Equal(w.T, want, logs)
}

// requireValues checks the value of a key on S1, S2 and so on.
func (w *world) requireValues(key string, want ...string) {
	var values []string
	for _, n := range w.C.Nodes() {
		values = append(values, w.Value(n.ID(), key))
	}
	require.Equal(w.T, want, values)
}

// requireMembership checks that each of the nodes uses this configuration.
func (w *world) requireMembership(want string, ids ...core.NodeID) {
	for _, id := range ids {
		require.Equal(w.T, want, w.Node(id).Membership().String(), "%v", id)
	}
}

// leaderships returns the effects with which nodes became leaders.
func (w *world) leaderships() []core.Effect {
	var list []core.Effect
	for _, fx := range coretest.Of[core.StateChanged](w.Effects) {
		if fx.After.Role == core.Leader && fx.Before.Role != core.Leader {
			list = append(list, fx)
		}
	}
	return list
}

// grantedSince returns the nodes that voted in a term, by id.
func (w *world) grantedSince(mark int, term core.Term) []core.NodeID {
	var list []core.NodeID
	for _, fx := range coretest.Of[core.HardStateSaved](w.Effects[mark:]) {
		if fx.After.Vote.Term == term && fx.After.Vote.Node != 0 && !slices.Contains(list, fx.Node) {
			list = append(list, fx.Node)
		}
	}
	slices.Sort(list)
	return list
}

// overwrittenSince counts the entries that each node replaced when it wrote
// others.
func (w *world) overwrittenSince(mark int) map[core.NodeID]int {
	counts := map[core.NodeID]int{}
	for _, fx := range coretest.Of[core.EntriesAppended](w.Effects[mark:]) {
		counts[fx.Node] += fx.Overwritten
	}
	return counts
}
