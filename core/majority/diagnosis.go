package majority

import (
	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Diagnosis says whether a node could win an election, and which peers it can count on. Each node that exists,
// including the node itself, is in exactly one set of Reach.
type Diagnosis struct {
	ledger.Reach
	Node core.NodeID

	CanCampaign   bool // it runs, counts itself as a voter, and can send its vote requests
	ReachesEnough bool // it can campaign, and would win if all peers that can answer voted for it
	CanWin        bool // it can campaign, and the votes of Supporters would elect it

	Supporters     nodeset.Set // if it can campaign: the peers that can answer it, and would accept its log
	Refusing       nodeset.Set // if it can campaign, but neither win nor lead: the peers that can answer, but have newer logs
	MovedOnUnheard nodeset.Set // the peers in MovedOn whose responses couldn't get back anyway
}

// Diagnose returns the diagnosis of every node, in the order of their ids.
func Diagnose(c *core.Cluster) []Diagnosis {
	all := make([]Diagnosis, len(c.Nodes()))
	for i, n := range c.Nodes() {
		all[i] = Of(c, n)
	}
	return all
}

// Of returns the diagnosis of one node.
func Of(c *core.Cluster, n *core.Node) Diagnosis {
	d := Diagnosis{Reach: ledger.ReachOf(c, n, true), Node: n.ID()}
	// With asynchronous writes, a hanging disk costs a candidate only its own vote.
	sends := d.Able.Has(d.Node) || n.Up() && !n.Frozen() && n.Options().AsyncStorageWrites
	d.CanCampaign = sends && d.Voters.All().Has(d.Node)
	for _, peer := range c.Nodes() {
		if d.MovedOn.Has(peer.ID()) && ledger.IsBlocked(c, peer.ID(), d.Node) {
			d.MovedOnUnheard = d.MovedOnUnheard.With(peer.ID())
		}
		if d.CanCampaign && d.Able.Has(peer.ID()) && !refusesLog(peer, n) {
			d.Supporters = d.Supporters.With(peer.ID())
		}
	}
	d.ReachesEnough = d.CanCampaign && Elects(n, d.Able)
	d.CanWin = Elects(n, d.Supporters)
	if d.CanCampaign && !d.CanWin && !n.IsLeader() {
		d.Refusing = d.Able &^ d.Supporters
	}
	return d
}

// Responsive returns the nodes that can answer a message of n that needs no disk write, such as a heartbeat. Unlike
// Diagnosis.Able, it includes those that are still running although their disks hang.
func Responsive(c *core.Cluster, n *core.Node) nodeset.Set { return ledger.ReachOf(c, n, false).Able }

// Elects reports whether a candidate would win with the votes of the given nodes. It always needs at least one vote.
func Elects(candidate *core.Node, votes nodeset.Set) bool {
	voters := membership.VotersOf(candidate.Membership())
	suffice := func(list nodeset.Set) bool {
		return list == 0 || (list&votes).Len() >= VotesNeeded(candidate, list.Len())
	}
	return voters.All()&votes != 0 && suffice(voters.Incoming) && suffice(voters.Outgoing)
}

// VotesNeeded returns how many votes a candidate needs from one list of voters. That is a majority, or one vote fewer
// without core.RuleMajorityVote.
func VotesNeeded(candidate *core.Node, voters int) int {
	if candidate.Options().Without.Has(core.RuleMajorityVote) {
		return membership.Majority(voters) - 1
	}
	return membership.Majority(voters)
}

// refusesLog reports whether a voter would refuse its vote because of a candidate's log. Both must be up.
func refusesLog(voter, candidate *core.Node) bool {
	own, offered, without := LastID(voter), LastID(candidate), voter.Options().Without
	switch {
	case without.Has(core.RuleVoteLogCheck):
		return false
	case without.Has(core.RuleLastTermFirst), own.Term == offered.Term:
		return own.Index > offered.Index
	}
	return own.Term > offered.Term
}

// LastID returns the end of the log that counts in an election, including entries and a snapshot that are not on disk
// yet. The node must be up.
func LastID(n *core.Node) core.LogID {
	raft := n.Internals()
	index := raft.LastIndex()
	return core.LogID{Term: core.Term(raft.Term(index)), Index: core.Index(index)}
}
