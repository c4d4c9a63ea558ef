package logs

import (
	"fmt"

	"glassraft/core/logs/internal/fact"
)

// Limits for all logs of a reader together, so that they cannot exhaust the memory. Package record has those for one file.
const (
	filesMax           = 10_000
	factsMax           = 2_000_000
	factBytesMax       = 128 << 20 // of their texts and lists of members
	processesMax       = 100_000   // each stream has at least one
	termsWithLeaderMax = 100_000   // terms with a leader
	idsMax             = 500       // the clocks of all members are compared in pairs
)

// limitError returns the error for a limit.
func limitError(limit int, what string) error {
	return fmt.Errorf("more than %d %s (give fewer logs, or only the hours around the trouble)", limit, what)
}

// budget tracks a reader's use of these limits.
type budget struct {
	facts, bytes, processes int
	ids                     map[fact.ID]bool
	elected                 map[uint64]bool // by term
}

// spend counts a fact, and returns an error if that exceeds a limit.
func (b *budget) spend(f *fact.Fact) error {
	const idBytes = 8
	b.facts++
	b.bytes += len(f.Text) + idBytes*(len(f.Voters)+len(f.Learners))
	if b.ids == nil {
		b.ids, b.elected = map[fact.ID]bool{}, map[uint64]bool{}
	}
	if (f.Kind == fact.BecameLeader || f.Kind == fact.LearnedLeader || f.Kind == fact.ChangedLeader) && len(b.elected) <= termsWithLeaderMax {
		b.elected[f.Term] = true
	}
	switch {
	case len(b.elected) > termsWithLeaderMax:
		return limitError(termsWithLeaderMax, "terms with a leader")
	case b.facts > factsMax:
		return limitError(factsMax, "lines about raft, disks and members")
	case b.bytes > factBytesMax:
		return limitError(factBytesMax>>20, "MiB of names, keys and errors")
	case !b.admit(f.Member, f.Peer, f.Other) || !b.admit(f.Voters...) || !b.admit(f.Learners...):
		return limitError(idsMax, "members")
	}
	return nil
}

// admit counts members' ids, and reports whether they are within the limit.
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
