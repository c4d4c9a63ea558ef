package machine

import (
	"slices"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// Checking a snapshot takes time in proportion to the state. If the state grows with each request, checking all of them
// takes quadratic time. So with Spec.Sampled, the checker skips the snapshots after some requests. It still compares
// every answer with those of the twins that have the latest snapshot, and it always checks:
//
//   - the first requests of a run, and all requests while the state is small;
//   - the snapshots before and after a request of a rare kind, such as one delete among thousands of writes (see requestKind);
//   - that each sample replaces the state of a machine that is at the previous one;
//   - the latest state when any node takes a snapshot, and a node's own state when it restarts or installs one;
//   - the last requests of a run, and the nodes' final states.
//
// A fault can therefore go unnoticed only if it comes and goes between two samples, and no node is affected by it then.

const (
	// firstRequests is the number of requests at the start of a run that are never skipped. Most tests have fewer.
	firstRequests = 256
	// smallStateBytes is the size up to which checking a snapshot costs about as much as committing a request.
	smallStateBytes = 1024
	// samplesPerKind sets the distance between samples: after n inputs of a kind, it is n/samplesPerKind. If the state
	// grows steadily, the total size of the samples is about this many times its final size.
	samplesPerKind = 32
	// kindsMax limits the cost if requests don't begin with a verb. Any further kinds count as one.
	kindsMax = 32
)

// sampler picks the inputs whose snapshots are checked.
type sampler struct {
	counts     map[inputKind]inputCount
	position   int         // the position of the latest snapshot that was checked
	stateBytes int         // the size of the state at that position
	uncompared nodeset.Set // the nodes whose latest state has not been compared with the reference's
}

// inputKind groups inputs that probably run the same code in a machine.
type inputKind struct {
	verb   string
	status fsm.Status
	isRead bool
}

type inputCount struct{ total, sinceSample int }

func newSampler() sampler { return sampler{counts: map[inputKind]inputCount{}} }

// requestKind returns a request's kind: the letters that its command begins with, and the status of its response.
func requestKind(request appliedRequest) inputKind {
	_, command := session.Cut(request.text)
	verb := strings.TrimSuffix(command, strings.TrimLeftFunc(command, unicode.IsLetter))
	return inputKind{verb: verb, status: request.response.Status}
}

func isSkipped(request appliedRequest) bool { return request.skipped }

// picks counts an input that follows the given position of the log, and reports whether it is a sample.
func (s *sampler) picks(kind inputKind, position int) bool {
	if _, isKnown := s.counts[kind]; !isKnown && len(s.counts) >= kindsMax {
		kind = inputKind{}
	}
	count := s.counts[kind]
	count.total++
	count.sinceSample++
	isCheap := position < firstRequests || s.stateBytes <= smallStateBytes
	isSample := isCheap || count.sinceSample >= count.total/samplesPerKind
	if isSample {
		count.sinceSample = 0
	}
	s.counts[kind] = count
	return isSample
}

// catchUp checks the snapshot after the latest request, if that was skipped.
func (m *Checker) catchUp(r inspect.Step, node core.NodeID) {
	if !m.ended && len(m.log) > 0 && m.log[len(m.log)-1].skipped {
		m.report(r, node, m.checkSnapshot(nil))
	}
}

// Finish checks what sampling has skipped at the end of a run. r is the run's last event.
func (m *Checker) Finish(r inspect.Step) {
	m.checkLastRequests(r)
	for id := range m.sampler.uncompared.All() {
		if !m.ended {
			m.compareReplica(r, id, true)
		}
	}
}

// end stops the checks, because the machine may not be to blame for what happens from now on.
func (m *Checker) end(r inspect.Step) {
	m.checkLastRequests(r)
	m.ended = true
}

// checkLastRequests repeats the experiments for the last requests of the log, and skips none of them.
func (m *Checker) checkLastRequests(r inspect.Step) {
	m.catchUp(r, 1)
	from := max(len(m.log)-twinRequestsMax-1, 0)
	if m.ended || !slices.ContainsFunc(m.log[from:], isSkipped) {
		return
	}
	for i := from; i < len(m.log); i++ {
		m.log[i].skipped = false
	}
	again := &Checker{Spec: m.Spec}
	_, f := m.repeatExperiments(again, from)
	copy(m.log[from:], again.log[min(from, len(again.log)):])
	m.uncompared = m.uncompared || again.uncompared
	m.snapshotsDiffer = m.snapshotsDiffer || again.snapshotsDiffer
	m.report(r, 1, f)
}
