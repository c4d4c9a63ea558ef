package check

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// commitRecord identifies the last entry that is known to have been committed during a term.
type commitRecord struct {
	term core.Term // the term of the leader that committed the entry; may be later than id.Term
	id   core.LogID
	node core.NodeID // the first node whose commit index reached the entry
}

// highestCommit returns the highest commit index that any node has reached.
func (c *Checker) highestCommit() core.Index {
	if len(c.committed) == 0 {
		return 0
	}
	return c.committed[len(c.committed)-1].id.Index
}

// checkNewCommit checks Durable Commit when a node raises the highest commit index of the cluster. That node is the
// leader, because followers learn about commits from it. It is enough to check the last committed entry: by Log
// Matching, a disk that has it also has all earlier ones.
//
// The majority is counted in the configuration that the node has applied, because etcd/raft switches to a configuration
// when it applies the entry. (The Raft paper, §6, switches on appending it.) durability.go checks for entries that
// disks lose later.
func (c *Checker) checkNewCommit(n *nodeModel, after *core.State) {
	term, found := n.term(after.Commit, c.unsavedEntries(n))
	if !found {
		c.reportViolation(DurableCommit, []core.NodeID{n.id},
			"{node} treats index {index} as committed, but its log has no entry there.", n.id, after.Commit)
		return
	}
	id := core.LogID{Term: term, Index: after.Commit}
	record := commitRecord{term: after.Term, id: id, node: n.id}
	c.checkLaterLeaders(record)
	if last := len(c.committed) - 1; last >= 0 && c.committed[last].term == record.term {
		c.committed[last] = record
	} else {
		c.committed = append(c.committed, record)
	}
	have, durable := c.isDurable(&n.membership, id)
	for i := 0; !durable && n.earlierConfigsEvent == c.event && i < len(n.earlierConfigs); i++ {
		_, durable = c.isDurable(&n.earlierConfigs[i], id)
	}
	if !durable {
		lack := func(v core.NodeID) bool { return v != n.id && !slices.Contains(have.have, v) }
		c.reportViolation(DurableCommit, append([]core.NodeID{n.id}, filterNodes(have.voters, lack)...),
			"{node} treats entry {entry} as committed, but {holders} on disk.", n.id, id, have.String())
	}
}

// isDurable reports whether a majority of each set of voters has an entry on disk. If not, it
// also returns the set that lacks a majority, and which of its voters have the entry.
func (c *Checker) isDurable(m *core.Membership, id core.LogID) (replicaSet, bool) {
	if !c.majorityHasEntry(m.Voters, id) {
		return c.findReplicas("the voters {voters}", m.Voters, id), false
	}
	if m.Joint() && !c.majorityHasEntry(m.Outgoing, id) {
		return c.findReplicas("the outgoing voters {voters}", m.Outgoing, id), false
	}
	return replicaSet{}, true
}

func (c *Checker) majorityHasEntry(voters []core.NodeID, id core.LogID) bool {
	var holders nodeset.Set
	for _, v := range voters {
		if c.node(v).disk.hasEntry(id) {
			holders = holders.With(v)
		}
	}
	return membership.IsMajority(holders, nodeset.Of(voters...))
}

// replicaSet says which voters of a set have an entry on disk.
type replicaSet struct {
	template say.Text // names the set in a report: "the voters {voters}" or "the outgoing voters {voters}"
	voters   []core.NodeID
	have     []core.NodeID
}

func (c *Checker) findReplicas(template say.Text, voters []core.NodeID, id core.LogID) replicaSet {
	have := filterNodes(voters, func(v core.NodeID) bool { return c.node(v).disk.hasEntry(id) })
	return replicaSet{template: template, voters: voters, have: have}
}

func filterNodes(ids []core.NodeID, keep func(core.NodeID) bool) []core.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id core.NodeID) bool { return !keep(id) })
}

// String returns a phrase such as "only S1 of the voters S1, S2 and S3 has it".
func (h replicaSet) String() say.Text {
	voters := say.Fill(h.template, english.ListValues(h.voters))
	switch len(h.have) {
	case 0:
		if len(h.voters) == 0 {
			// Translators: {holders} in "{node} treats entry {entry} as committed, but {holders} on disk."
			return "there are no voters to have it"
		}
		// Translators: {holders} in "{node} treats entry {entry} as committed, but {holders} on disk."
		return say.Fill("none of {voters} has it", voters)
	case 1:
		// Translators: {holders} in "{node} treats entry {entry} as committed, but {holders} on disk."
		return say.Fill("only {node} of {voters} has it", h.have[0], voters)
	}
	// Translators: {holders} in "{node} treats entry {entry} as committed, but {holders} on disk."
	return say.Fill("only {nodes} of {voters} have it", english.ListValues(h.have), voters)
}
