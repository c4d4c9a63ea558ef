package knownfault

import (
	"strings"

	"glassraft/core/recovery"
)

// Fault identifies a known bug by the heading of its section in docs/library-faults.md. The empty string means none.
type Fault string

// Don't reword these headings: saved searches store their counts under keys that are derived from them.
const (
	TornChanges    Fault = "A torn write between two membership changes"
	VoteForLostLog Fault = "A vote for a log that is not on disk"
	RemovedLeader  Fault = "A removed leader serves reads alone"
	EarlyRead      Fault = "A single voter serves a read too early"
	LeaseRead      Fault = "A leader trusts its lease for too long"
	EmptyChange    Fault = "An empty change in a joint configuration"
	EntryInTerm0   Fault = "An entry without a term"
	NoVoterLeft    Fault = "Changes that the library doesn't check"
)

// catalogue lists the bugs that Tracker recognises, each with the route that leads to it, or nil.
var catalogue = []struct {
	fault Fault
	route func(*Route) []phase
}{
	{TornChanges, (*Route).toTornChanges},
	{VoteForLostLog, (*Route).toVoteForLostLog},
	{RemovedLeader, (*Route).toRemovedLeader},
	{EarlyRead, (*Route).toEarlyRead},
	{LeaseRead, nil},
	{EmptyChange, (*Route).toEmptyChange},
	{EntryInTerm0, (*Route).toEntryInTerm0},
	{NoVoterLeft, (*Route).toNoVoterLeft},
}

// All returns the known bugs, including the liveness bugs, in the order in which a search reports them.
func All() []Fault {
	faults := make([]Fault, len(catalogue))
	for i, row := range catalogue {
		faults[i] = row.fault
	}
	for _, heading := range recovery.Faults() {
		faults = append(faults, Fault(heading))
	}
	return faults
}

// IsPanic reports whether the bug always shows as a panic.
func (f Fault) IsPanic() bool { return f == EmptyChange || f == EntryInTerm0 || f == NoVoterLeft }

var anchorReplacer = strings.NewReplacer(" ", "-", "'", "")

func (f Fault) anchor() string { return anchorReplacer.Replace(strings.ToLower(string(f))) }

// Link returns the path and anchor of the bug's section, relative to the module's root.
func (f Fault) Link() string { return "docs/library-faults.md#" + f.anchor() }

// CoverageKey returns the key under which a search counts the runs that ended because of this bug.
func (f Fault) CoverageKey() string { return "known-fault " + f.anchor() }
