// Package machine checks a user's state machine during a run: that it is deterministic, that its snapshots preserve and
// replace its state, and that its answers fit a model. It reports a bug as a violation to the run's check.Checker.
// Package find then shrinks the run and writes its script. The tests of find.Never cover this package too.
//
// # Terms
//
//   - A machine is an instance of the user's fsm.StateMachine, and an answer is its response to a request or a read.
//   - The log is the checker's list of the requests that the nodes have applied. A position is the length of a prefix
//     of that list. It is not a Raft index, because the list leaves out empty entries and membership changes.
//   - The reference is a machine outside the cluster that applies the whole log, and never restores a snapshot.
//   - A twin is a machine outside the cluster that has restored a snapshot of the reference. An experiment gives a
//     request to the reference and the twins, and compares them.
//   - The skipper is like the reference, but doesn't get the retries.
//   - The model is the user's sequential specification, a porcupine.Model. To judge an answer is to check it against
//     the model or, for a retry, against the first answer.
//
// checker.go observes the run, twins.go does the experiments, and retries.go compares the skipper. model.go judges the
// answers, and requests.go adds sessions and retries to the run's requests. suspects.go screens sequences of requests
// quickly, without a cluster. finding.go reports a fault, rejections.go the rejected requests, and gaps.go what was not
// checked.
package machine
