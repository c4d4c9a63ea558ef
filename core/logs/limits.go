package logs

import (
	"fmt"

	"glassraft/core/logs/internal/fact"
)

// Limits for all logs of a reader together, so that they cannot exhaust the memory. Package record has those for one file.
const (
	filesMax     = 10_000
	factsMax     = 2_000_000
	factBytesMax = 128 << 20 // of their texts and lists of members
	runsMax      = 100_000   // each stream has at least one
	electedMax   = 100_000   // terms with a leader
	idsMax       = 500       // the clocks of all members are compared in pairs
)

// tooMany returns the error for a limit.
func tooMany(limit int, what string) error {
	return fmt.Errorf("more than %d %s (give fewer logs, or only the hours around the trouble)", limit, what)
}

// budget is what a reader has used of its limits.
type budget struct {
	facts, bytes, runs int
	ids                map[fact.ID]bool
	elected            map[uint64]bool // by term
}

// spend returns an error if there is no room for a fact.
func (b *budget) spend(f *fact.Fact) error {
	const idBytes = 8
	b.facts++
	b.bytes += len(f.Text) + idBytes*(len(f.Voters)+len(f.Learners))
	if b.ids == nil {
		b.ids, b.elected = map[fact.ID]bool{}, map[uint64]bool{}
	}
	if (f.Kind == fact.BecameLeader || f.Kind == fact.Follows || f.Kind == fact.ChangedLeader) && len(b.elected) <= electedMax {
		b.elected[f.Term] = true
	}
	switch {
	case len(b.elected) > electedMax:
		return tooMany(electedMax, "terms with a leader")
	case b.facts > factsMax:
		return tooMany(factsMax, "lines about raft, disks and members")
	case b.bytes > factBytesMax:
		return tooMany(factBytesMax>>20, "MiB of names, keys and errors")
	case !b.admit(f.Member, f.Peer, f.Other) || !b.admit(f.Voters...) || !b.admit(f.Learners...):
		return tooMany(idsMax, "members")
	}
	return nil
}

// admit reports whether there is room for some members.
func (b *budget) admit(ids ...fact.ID) bool {
	for _, id := range ids {
		if id == 0 || b.ids[id] {
			continue
		}
		if len(b.ids) == idsMax {
			return false
		}
		b.ids[id] = true
	}
	return true
}
