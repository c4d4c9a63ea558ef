package verdict

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
)

// Searchable returns an error if a search can't test a condition in any run that continues from a situation.
func Searchable(c script.Condition, start script.Situation) error {
	for _, p := range c.Properties() {
		if err := start.CheckProperty(p); err != nil {
			return err
		}
	}
	return c.CheckVaries()
}

// OfRun is for a run in which a condition was false after every event. It returns an error if that says nothing: the
// condition names a node that the run lacks, or it is about safety and some answers weren't judged. m is nil for a
// built-in state machine.
func OfRun(c script.Condition, cluster *core.Cluster, m *machine.Checker) error {
	if c.NamesMissingNode(cluster) {
		return fmt.Errorf("there is no %v; correct the condition, or start with more nodes", c.LastNode())
	}
	if c.AboutSafety() {
		return m.CheckJudged()
	}
	return nil
}

// OfSearch returns the verdict of a search that has found nothing. A search goes on past a run that it can't judge, and
// passes unless it could judge none. reason says why it couldn't judge one of them.
func OfSearch(runs, unjudged int, reason string) error {
	if unjudged > 0 && unjudged >= runs {
		return fmt.Errorf("no run could be judged: %s", reason)
	}
	return nil
}

// ErrNothingAccepted means that the runs of a search sent requests, but accepted none.
var ErrNothingAccepted = errors.New("no run accepted a request")

// Random describes a search of random runs that has found nothing.
type Random struct {
	Runs, Unjudged int
	Reason         string // why one of the runs couldn't be judged

	SendsRequests, AcceptsRequest bool // in at least one run
	SnapshotsDiffer               bool // in at least one run, and there is no State to compare instead
	LacksRetries                  bool // the user's own state machine got no retries
}

// OfRandom is like OfSearch, but also returns an error if the runs left out what the condition is about, or if they
// accepted none of their requests.
func OfRandom(c script.Condition, s Random) error {
	switch err := OfSearch(s.Runs, s.Unjudged, s.Reason); {
	case s.LacksRetries && slices.Contains(c.Properties(), check.ExactlyOnce):
		return errors.New("violated(Exactly Once) can't be checked: " + machine.NeedsRetries)
	case s.SnapshotsDiffer && c.AboutSafety():
		return machine.ErrNeedsState
	case err == nil && s.SendsRequests && !s.AcceptsRequest:
		return fmt.Errorf("%w, so next to nothing was tested; allow more events or runs, or fewer faults", ErrNothingAccepted)
	default:
		return err
	}
}

// OfOwnCluster is for a search that has found nothing, and whose subject is the user's cluster rather than a state machine
// or a fork of etcd/raft. stuck names the known bugs that left the cluster stuck in the runs that the search skipped. The
// user's cluster would get stuck too, so the search must not pass.
func OfOwnCluster(c script.Condition, stuck []string) error {
	if len(stuck) > 0 && c.AboutRecovery() {
		return fmt.Errorf("a known bug in etcd/raft left your cluster stuck: %s", strings.Join(stuck, "; "))
	}
	return nil
}
