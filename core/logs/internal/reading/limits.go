package reading

import (
	"fmt"

	"glassraft/core/logs/internal/fact"
)

// Limits for all logs together, so that they cannot exhaust the memory. Package record has the limits for one file.
const (
	FilesMax           = 10_000
	factsMax           = 2_000_000
	factBytesMax       = 128 << 20 // the total size of the facts' texts and member lists
	processesMax       = 100_000   // also limits the streams, because each has at least one process
	termsWithLeaderMax = 100_000
	memberIDsMax       = 500 // the number of members; aligning their clocks takes quadratic time
)

// limitError returns the error for an exceeded limit. noun names the things that are counted.
func limitError(limit int, noun string) error {
	return fmt.Errorf("more than %d %s (use fewer logs, or only the hours around the problem)", limit, noun)
}

// budget tracks how much of each limit has been used.
type budget struct {
	facts, bytes, processes int
	ids                     map[fact.ID]bool
	termsWithLeader         map[uint64]bool
}

// spend counts a fact, and returns an error if that exceeds a limit.
func (b *budget) spend(f *fact.Fact) error {
	const idBytes = 8
	b.facts++
	b.bytes += len(f.Text) + len(f.Quote) + idBytes*(len(f.Voters)+len(f.Learners))
	if b.ids == nil {
		b.ids, b.termsWithLeader = map[fact.ID]bool{}, map[uint64]bool{}
	}
	if f.ShowsLeader() && len(b.termsWithLeader) <= termsWithLeaderMax {
		b.termsWithLeader[f.Term] = true
	}
	switch {
	case len(b.termsWithLeader) > termsWithLeaderMax:
		return limitError(termsWithLeaderMax, "terms with a leader")
	case b.facts > factsMax:
		return limitError(factsMax, "lines about Raft, disks and members")
	case b.bytes > factBytesMax:
		return limitError(factBytesMax>>20, "MiB of names, keys and errors")
	case !b.admit(f.Member, f.Peer, f.Other) || !b.admit(f.Voters...) || !b.admit(f.Learners...):
		return limitError(memberIDsMax, "members")
	}
	return nil
}

// admit adds member ids to the set of known ones. It returns false if that would exceed memberIDsMax.
func (b *budget) admit(ids ...fact.ID) bool {
	for _, id := range ids {
		if id == 0 || b.ids[id] {
			continue
		}
		if len(b.ids) == memberIDsMax {
			return false
		}
		b.ids[id] = true
	}
	return true
}
