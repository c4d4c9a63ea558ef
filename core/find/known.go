package find

import (
	"strings"

	"glassraft/core/internal/english"
)

// KnownFault is one of the library's known faults, as a search has met it.
type KnownFault struct {
	Name string // the heading of its section, such as "A vote for a log that is not on disk"
	Link string // the path of that section in Glassraft's module
	Runs int    // the number of runs that it ended
}

// String returns a clause such as "3 runs ended at a known fault of the library: ...".
func (f KnownFault) String() string {
	return english.Count(f.Runs, "run") + " ended at a known fault of the library: " + f.Name + " (" + f.Link + ")"
}

// KnownFaults returns the known faults that the search passed over; see World.SkipKnownFaults. Report them
// wherever you report that nothing was found.
func (r Result) KnownFaults() []KnownFault {
	var list []KnownFault
	for _, fault := range knownFaults {
		if runs := r.Coverage[fault.coverageKey()]; runs > 0 {
			list = append(list, KnownFault{Name: string(fault), Link: fault.link(), Runs: runs})
		}
	}
	return list
}

// knownFault is the heading of a section of docs/library-faults.md, or "" for no fault.
type knownFault string

// Saved searches count runs under keys that are made from these headings.
const (
	faultTornChanges    knownFault = "A torn write between two membership changes"
	faultVoteForLostLog knownFault = "A vote for a log that is not on disk"
	faultRemovedLeader  knownFault = "A removed leader serves reads alone"
	faultEarlyRead      knownFault = "A single voter serves a read too early"
	faultLeaseRead      knownFault = "A leader trusts its lease for too long"
	faultEmptyChange    knownFault = "An empty change in a joint configuration"
	faultEntryInTerm0   knownFault = "An entry without a term"
	faultNoVoterLeft    knownFault = "Changes that the library doesn't check"
)

var knownFaults = []knownFault{
	faultTornChanges, faultVoteForLostLog, faultRemovedLeader, faultEarlyRead, faultLeaseRead,
	faultEmptyChange, faultEntryInTerm0, faultNoVoterLeft,
}

var anchorReplacer = strings.NewReplacer(" ", "-", "'", "")

func (f knownFault) anchor() string { return anchorReplacer.Replace(strings.ToLower(string(f))) }

func (f knownFault) link() string { return "docs/library-faults.md#" + f.anchor() }

func (f knownFault) coverageKey() string { return "known-fault " + f.anchor() }

// isPair reports whether the cluster has two nodes. Then the default options and a single change are enough for
// faultRemovedLeader.
func (w World) isPair() bool { return w.Nodes == 2 }

// hasChosenCluster reports whether the user has chosen the start, the options or two nodes, and so wants to
// know everything that can go wrong with those.
func (w World) hasChosenCluster() bool { return !w.hasDefaultOptions() || w.isPair() }

// skipsKnownFaults reports whether a search of this world passes over the library's known faults.
func (w World) skipsKnownFaults() bool { return w.SkipKnownFaults && !w.hasChosenCluster() }

// mayProvokeKnownFaults reports whether the search may bring in by itself what a known fault needs. In a cluster
// that the user has chosen, that would fail the search for something that the user doesn't do.
func (w World) mayProvokeKnownFaults() bool { return w.SeekKnownFaults || !w.hasChosenCluster() }
