package check

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// commitment is the last entry that is known to be committed in a term. That is
// the term of the leader that committed it, not always the term of the entry.
type commitment struct {
	in   core.Term
	id   core.LogID
	node core.NodeID // the first node whose commit index reached it
}

// highestCommit returns the highest commit index that any node has reached.
func (c *Checker) highestCommit() core.Index {
	if len(c.committed) == 0 {
		return 0
	}
	return c.committed[len(c.committed)-1].id.Index
}

// commits checks Durable Commit when a node raises the highest commit index of
// the cluster. That node is the leader, because followers learn about commits
// from it. By Log Matching, a disk with the last committed entry has all of them.
// The voters are those of the node's own configuration: etcd/raft switches to a
// configuration when it applies the entry, while the Raft paper does so when it
// appends it (§6). keeping.go checks entries that disks lose later.
func (c *Checker) commits(n *node, after *core.State) {
	id := core.LogID{Index: after.Commit}
	var found bool
	if id.Term, found = n.term(after.Commit, c.unsaved(n)); !found {
		c.broken(DurableCommit, []core.NodeID{n.id},
			"%v treats index %d as committed, but its log has no entry there.", n.id, after.Commit)
		return
	}
	now := commitment{in: after.Term, id: id, node: n.id}
	if last := len(c.committed) - 1; last >= 0 && c.committed[last].in == now.in {
		c.committed[last] = now
	} else {
		c.committed = append(c.committed, now)
	}
	have, durable := c.durable(&n.membership, id)
	for i := 0; !durable && n.passedAt == c.event && i < len(n.passed); i++ {
		_, durable = c.durable(&n.passed[i], id)
	}
	if !durable {
		lack := func(v core.NodeID) bool { return v != n.id && !slices.Contains(have.have, v) }
		c.broken(DurableCommit, append([]core.NodeID{n.id}, filtered(have.voters, lack)...),
			"%v treats entry %v as committed, but %v on disk.", n.id, id, have)
	}
}

// durable reports whether a majority of each set of voters has an entry on disk.
// If not, it also returns which nodes of the set without a majority have it.
func (c *Checker) durable(m *core.Membership, id core.LogID) (holders, bool) {
	if !c.majority(m.Voters, id) {
		return c.holders("voters", m.Voters, id), false
	}
	if m.Joint() && !c.majority(m.Outgoing, id) {
		return c.holders("outgoing voters", m.Outgoing, id), false
	}
	return holders{}, true
}

func (c *Checker) majority(voters []core.NodeID, id core.LogID) bool {
	count := 0
	for _, v := range voters {
		if c.node(v).disk.holds(id) {
			count++
		}
	}
	return count > len(voters)/2
}

// holders says which voters of a set have an entry on disk.
type holders struct {
	set    string
	voters []core.NodeID
	have   []core.NodeID
}

func (c *Checker) holders(set string, voters []core.NodeID, id core.LogID) holders {
	have := filtered(voters, func(v core.NodeID) bool { return c.node(v).disk.holds(id) })
	return holders{set: set, voters: voters, have: have}
}

// filtered returns the nodes that match the predicate.
func filtered(ids []core.NodeID, so func(core.NodeID) bool) []core.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id core.NodeID) bool { return !so(id) })
}

// String returns "only S1 of the voters S1, S2 and S3 has it".
func (h holders) String() string {
	switch len(h.have) {
	case 0:
		if len(h.voters) == 0 {
			return "there are no voters to have it"
		}
		return fmt.Sprintf("none of the %s %s has it", h.set, english.ListValues(h.voters))
	case 1:
		return fmt.Sprintf("only %v of the %s %s has it", h.have[0], h.set, english.ListValues(h.voters))
	}
	return fmt.Sprintf("only %s of the %s %s have it", english.ListValues(h.have), h.set, english.ListValues(h.voters))
}
