package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Band is a set of two or more nodes that voted for the same candidate, stored the same entry, or take part in the same
// leadership transfer. The name comes from the band that the web app draws around such nodes. A Band records what
// happened, so a node that has since lost its vote or its entry is still a member.
type Band struct {
	Kind    BandKind
	Term    core.Term     // the term of the election, the entry or the leader
	Members []core.NodeID // sorted; they may include nodes that are not voters

	Candidate core.NodeID // the node that got the votes, or the target of the leadership transfer
	Entry     Entry       // the entry that was stored
	Committed bool        // true once a leader has committed the entry; the band then gains no more members

	// Tallies says how many of the voters are members of the band. A joint configuration has two tallies, and a
	// leadership transfer has none.
	Tallies []Tally
}

// BandKind says what the members of a band did.
type BandKind uint8

const (
	BandVoted    BandKind = iota // they sent a candidate their votes; its own vote counts once it is on disk
	BandStored                   // they wrote an entry to their disks
	BandHandOver                 // one is transferring leadership to the other
)

// IsMajority reports whether the members are a majority of each list of voters.
func (b *Band) IsMajority() bool {
	fallsShort := func(t Tally) bool { return len(t.Counted) < t.Needed }
	return len(b.Tallies) > 0 && !slices.ContainsFunc(b.Tallies, fallsShort)
}

// Bands returns up to two bands. c must be the cluster that the tracker has observed.
//
// During a leadership transfer, the only band is the leader with its successor. Otherwise, the first band is the newest
// one, that is, the last to gain its second member or its majority. If ofElection is set, it is the newest election,
// even if entries were stored after it.
//
// The second band, if any, is the first one's rival, to be shown beside it for comparison:
//
//   - The rival of an election is another candidate in the same term. If there is none, it is the last committed
//     client write, provided that the write is from an earlier term.
//   - The rival of an entry is a conflicting entry on other nodes' disks.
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

// newestBand returns the element with the highest order, or nil. It skips elements that have fewer than two members,
// and those that the predicate rejects. matches may be nil.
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

// rivalOfEntry returns the band of the newest entry that conflicts with the given one, or nil. An entry is taken to
// conflict if some disk has it, but no disk has both. If another entry has been committed at its index, it only counts
// while a running node still has it.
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

// band converts k to a Band. An entry that is not committed yet is tallied against its leader's current configuration.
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
