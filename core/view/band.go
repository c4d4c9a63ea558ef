package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Band is a set of two or more nodes that did the same thing. It records what happened, so a node that has since lost its vote
// or its entry is still a member.
type Band struct {
	Kind    BandKind
	Term    core.Term     // the term of the election, the entry or the leader
	Members []core.NodeID // sorted; they may include nodes that are not voters

	Candidate core.NodeID // the node that got the votes, or that is to take over
	Entry     Entry       // the entry that was stored
	Committed bool        // a leader has committed the entry; from then on, the band gains no members

	// Tallies counts the members among the voters. A joint configuration has two tallies, and a hand-over has none.
	Tallies []Tally
}

// BandKind says what the members of a band did.
type BandKind uint8

const (
	BandVoted    BandKind = iota // they sent a candidate their vote; its own vote counts once it is on disk
	BandStored                   // they wrote an entry to their disks
	BandHandOver                 // one is handing leadership to the other
)

// IsMajority reports whether the members are a majority of each list of voters.
func (b *Band) IsMajority() bool {
	fallsShort := func(t Tally) bool { return len(t.Counted) < t.Needed }
	return len(b.Tallies) > 0 && !slices.ContainsFunc(b.Tallies, fallsShort)
}

// Bands returns the newest band and its rival, if there is one. That is another candidate of the same term, an entry that
// conflicts with the newest one or, for an election, the last committed write of an earlier term. A hand-over has no rival. If ofElection is set, the
// newest election counts as the newest band, even if entries were stored after it. c is the cluster that the tracker has observed.
func (t *BandTracker) Bands(c *core.Cluster, ofElection bool) []Band {
	if band, ok := transferBand(c); ok {
		return []Band{band}
	}
	election, entry := newestBand(t.elections, nil), newestBand(t.entries, nil)
	var first, rival *bandState
	switch {
	case election != nil && (ofElection || entry == nil || election.order > entry.order):
		first, rival = election, t.rivalOfElection(election)
	case entry != nil && !ofElection:
		first, rival = entry, t.rivalOfEntry(c, entry)
	default:
		return nil
	}
	if rival == nil {
		return []Band{first.band(c)}
	}
	return []Band{first.band(c), rival.band(c)}
}

func transferBand(c *core.Cluster) (Band, bool) {
	for _, n := range c.Nodes() {
		if to, ok := n.Transferee(); ok && to != n.ID() && int(to) <= len(c.Nodes()) {
			return Band{Kind: BandHandOver, Term: n.State().Term, Members: nodeset.Of(n.ID(), to).IDs(), Candidate: to}, true
		}
	}
	return Band{}, false
}

// newestBand returns the count of the highest rank that is a band and matches the predicate, which may be nil.
func newestBand(list []bandState, matches func(*bandState) bool) (newest *bandState) {
	for i := range list {
		k := &list[i]
		isNewer := k.order > 0 && (newest == nil || k.order > newest.order)
		if isNewer && (matches == nil || matches(k)) {
			newest = k
		}
	}
	return newest
}

func (t *BandTracker) rivalOfElection(election *bandState) *bandState {
	if other := newestBand(t.elections, func(k *bandState) bool { return k != election && k.term == election.term }); other != nil {
		return other
	}
	return newestBand(t.entries, func(k *bandState) bool { return k.committed && k.isWrite() && k.term < election.term })
}

// rivalOfEntry returns another leader's entry: one that is still on a disk, but on none together with the given entry. An entry
// that has lost its index to a committed one no longer counts if only crashed nodes have it.
func (t *BandTracker) rivalOfEntry(c *core.Cluster, entry *bandState) *bandState {
	holders := entry.holders(c)
	return newestBand(t.entries, func(k *bandState) bool {
		others := k.holders(c)
		if k == entry || others == 0 || others&holders != 0 {
			return false
		}
		mayBeCommitted := k.committed || k.index() > t.commit
		return mayBeCommitted || slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool { return n.Up() && others.Has(n.ID()) })
	})
}

func (k *bandState) band(c *core.Cluster) Band {
	b := Band{Kind: BandVoted, Term: k.term, Members: k.members.IDs(), Candidate: k.candidate, Committed: k.committed}
	voters := k.voters
	if k.entry != nil {
		b.Kind, b.Entry = BandStored, EntryOf(k.entry)
		if leader := k.leader(c); leader != nil && !k.committed {
			voters = membership.VotersOf(leader.Membership())
		}
	}
	lists := Membership{Voters: voters.Incoming.IDs(), Outgoing: voters.Outgoing.IDs()}
	for _, check := range lists.tallies(CheckCopies, k.members) {
		b.Tallies = append(b.Tallies, *check.Tally)
	}
	return b
}
