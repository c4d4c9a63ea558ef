package find

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/script"
	"glassraft/core/verdict"
	"glassraft/fsm"
)

// A search that finds nothing passes only if the condition could have held. This file collects what package verdict
// needs to decide that.

// CheckCondition returns an error if no run of the world can test a condition: it has a constant comparison, or names a
// property that the world doesn't check. The world must be valid.
func (w World) CheckCondition(c script.Condition) error {
	config, events := w.setup(1)
	r, err := replay(config, w.machine(), events)
	if err != nil {
		return nil // The search reports it.
	}
	return verdict.Searchable(c, r.conditionInput(&query{}, false))
}

// checkMachine returns an error if the world describes a state machine of the user's that would never run.
func (w World) checkMachine() error {
	if w.lacksMachine() {
		return errors.New("World.State, World.Model and World.Retries are only for your own state machine: set World.Machine, or remove them")
	}
	return nil
}

const machineAdvice = "To test your own state machine, set World.Machine"

// checkRequests returns an error if the world sends the built-in store a malformed request.
func (w World) checkRequests() error {
	if w.Machine != nil || w.Config.Machine != core.MachineKV {
		return nil
	}
	requests := slices.Clone(w.Requests)
	for _, e := range w.Begin {
		if proposal, is := e.(core.Propose); is {
			requests = append(requests, proposal.Request)
		}
	}
	for _, request := range requests {
		if err := script.CheckRequest(request); err != nil {
			return fmt.Errorf("%w\n%s", err, machineAdvice)
		}
	}
	return nil
}

// evaluation records that a condition was evaluated in a run.
type evaluation struct {
	*query
	unchecked error // the first reason why it couldn't be checked
}

func (r *Run) recordEvaluation(q *query, unchecked error) {
	i := slices.IndexFunc(r.evaluated, func(e evaluation) bool { return e.query == q })
	if i < 0 {
		i, r.evaluated = len(r.evaluated), append(r.evaluated, evaluation{query: q})
	}
	if unchecked != nil {
		if !q.condition.NamesMissingNode(r.Cluster) { // The node may be added later, so whyUnjudged decides about it.
			r.evaluated[i].unchecked = cmp.Or(r.evaluated[i].unchecked, unchecked)
		}
		r.unreadable = cmp.Or(r.unreadable, q.condition.CheckValues(r.Cluster))
	}
}

// whyUnjudged returns an error if a finished run doesn't show that a condition is false.
func (r *Run) whyUnjudged(e evaluation) error {
	return cmp.Or(e.unchecked, verdict.OfRun(e.condition, r.Cluster, r.machine))
}

// checkJudged is like whyUnjudged, for all conditions that were evaluated in the run.
func (r *Run) checkJudged() (err error) {
	for _, e := range r.evaluated {
		err = cmp.Or(err, r.whyUnjudged(e))
	}
	return err
}

// unjudgedPrefix begins the keys of Coverage that count the runs that couldn't be judged for a condition. The reason
// follows it.
func unjudgedPrefix(c script.Condition) string { return fmt.Sprintf("unjudged %q: ", c.String()) }

// addUnjudged adds the conditions for which a finished run couldn't be judged to its coverage.
func addUnjudged(c Coverage, r *Run) {
	for _, e := range r.evaluated {
		if err := r.whyUnjudged(e); err != nil {
			c[unjudgedPrefix(e.condition)+err.Error()] = 1
		}
	}
}

// Unjudged counts the runs that couldn't be judged for the goal When(c), and gives the most common reason. It leaves out
// the KnownFaults. Report it wherever you report that nothing was found.
func (r Result) Unjudged(c script.Condition) Gap {
	gap := sumOf(r.unjudgedByReason(c))
	if gap.Runs > 0 {
		gap.Reason = "the condition couldn't be judged: " + gap.Reason
	}
	return gap
}

func (r Result) unjudgedByReason(c script.Condition) (gaps []Gap) {
	for _, key := range slices.Sorted(maps.Keys(r.Coverage)) {
		if reason, is := strings.CutPrefix(key, unjudgedPrefix(c)); is {
			gaps = append(gaps, Gap{r.Coverage[key], reason})
		}
	}
	return gaps
}

// sumOf adds up the runs of several gaps, and keeps the reason of the largest.
func sumOf(gaps []Gap) (sum Gap) {
	most := 0
	for _, gap := range gaps {
		sum.Runs += gap.Runs
		if gap.Runs > most {
			most, sum.Reason = gap.Runs, gap.Reason
		}
	}
	return sum
}

// These keys of Coverage count runs for the verdict. Searches that release 1.8 or earlier saved lack them, and so keep
// their verdicts.
const (
	requestsSent     = "requests sent"
	requestsAccepted = "requests accepted"
	stuckPrefix      = "own-cluster " // followed by the key of a known fault that left a chosen cluster stuck
)

// addRequests adds to a finished run's coverage whether it had requests to send, and whether it accepted one.
func (w World) addRequests(c Coverage, r *Run) {
	if r.hasSentRequest || len(w.Requests) > 0 || len(r.Cluster.Clients()) > 0 {
		c[requestsSent] = 1
	}
	if r.hasAcceptedRequest {
		c[requestsAccepted] = 1
	}
}

// observeRequests records whether the latest event sent a request, or accepted a write or a read.
func (r *Run) observeRequests() {
	if r.hasAcceptedRequest {
		return
	}
	r.hasSentRequest = r.hasSentRequest || r.Event.Kind() == core.KindPropose || r.Event.Kind() == core.KindRead
	r.hasAcceptedRequest = slices.ContainsFunc(r.Effects, func(fx core.Effect) bool {
		switch fx := fx.(type) {
		case core.Applied:
			return isAcceptedRequest(fx)
		case core.RequestDone:
			return fx.Result.Outcome == core.Answered && isReadResponse(fx.Result.Response)
		}
		return false
	})
}

// isReadResponse tells the response to a read from that to a membership change, which is also answered.
func isReadResponse(r fsm.Response) bool {
	return r.Status == fsm.StatusValue || r.Status == fsm.StatusNotFound
}

// Verdict is for a search whose goal When(c) was not reached. It returns an error if the test must fail anyway: if none
// of the runs could be judged, if none accepted a request although the world sends some, or if the condition is about
// safety and the replicas' states couldn't be compared.
func (r Result) Verdict(c script.Condition) error { return verdict.OfRandom(c, r.summary(c)) }

func (r Result) summary(c script.Condition) verdict.Random {
	gaps := r.unjudgedByReason(c)
	for _, fault := range r.KnownFaults() {
		gaps = append(gaps, Gap{fault.Runs, fault.String() + "; do more runs"})
	}
	unjudged := sumOf(gaps)
	appliedKey := depthPrefix + situations[requestApplied].key // The runs of earlier releases have only this key.
	return verdict.Random{
		Runs: r.Runs, Unjudged: unjudged.Runs, Reason: unjudged.Reason,
		SendsRequests:   r.Coverage[requestsSent] > 0,
		AcceptsRequest:  r.Coverage[requestsAccepted]+r.Coverage[appliedKey] > 0,
		SnapshotsDiffer: r.Coverage[machineSnapshotsDiffer] > 0,
	}
}

// ClusterVerdict returns an error if you chose the cluster, and the search skipped a run that a known liveness bug had
// left stuck; see World.SkipKnownFaults. Call it in addition to Verdict if the subject of the search is the cluster
// itself, as in "glassraft find".
func (r Result) ClusterVerdict(c script.Condition) error {
	var stuck []string
	for _, fault := range knownfault.All() {
		if r.Coverage[stuckPrefix+fault.CoverageKey()] > 0 {
			stuck = append(stuck, string(fault))
		}
	}
	return verdict.OfOwnCluster(c, stuck)
}

// Verdict is like Result.Verdict, for an exhaustive search without a Witness.
func (x Explored) Verdict() error {
	return verdict.OfSearch(x.States, x.Unjudged.Runs, x.Unjudged.Reason)
}
