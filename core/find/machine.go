package find

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/hooks"
	"glassraft/fsm"
)

// machineSpec is what a World says about a state machine of your own. A nil *machineSpec selects the built-in
// machine of the configuration.
type machineSpec struct {
	create   func() fsm.StateMachine
	checked  bool // runs have a machineChecker
	state    func(fsm.StateMachine) string
	model    porcupine.Model
	retries  bool
	requests []string
}

func (w World) machine() *machineSpec {
	if w.Machine == nil {
		return nil
	}
	return &machineSpec{create: w.Machine, checked: true, state: w.State, model: w.Model, retries: w.Retries, requests: w.Requests}
}

// factory returns the function that creates the machines, or nil for the built-in one.
func (s *machineSpec) factory() func() fsm.StateMachine {
	if s == nil {
		return nil
	}
	return s.create
}

func (s *machineSpec) hasModel() bool { return s.model.Init != nil }

// machineFault is a kind of bug in a state machine.
type machineFault uint8

const (
	noFault machineFault = iota
	faultNotDeterministic
	faultSnapshot // a machine differs after it took a snapshot, or a new one after it restored it
	faultRestore  // a machine that held something differs after it restored a snapshot
	faultReplica  // a node's machine differs from one that applied the log
	faultRetry
	faultModel
)

// property returns the property that a fault violates.
func (f machineFault) property() check.Property {
	switch f {
	case faultNotDeterministic:
		return check.Determinism
	case faultModel:
		return check.Linearizability
	case faultRetry:
		return check.ExactlyOnce
	default:
		return check.SnapshotRestore
	}
}

// machineChecker checks a state machine of your own during a run, and reports the first fault to the run's
// check.Checker. It collects the requests that the nodes apply, and experiments with them on machines of its own, so
// that it doesn't have to wait until the cluster happens to install the right snapshot.
//
// The methods that other files call accept a nil checker, which runs without such a machine have.
type machineChecker struct {
	*machineSpec
	log    []appliedRequest
	inputs []machineInput
	reads  map[core.HandleID]pendingRead
	// confirmed is the length of the prefix of log that the answers so far depend on.
	confirmed int

	reference fsm.StateMachine // has applied all of log and restored nothing; nil until it is needed
	twins     []twin
	judge     answerJudge
	hasGet    bool // the machines are getters

	fault        machineFault
	ended        bool // something has gone wrong, so later differences may not be the machine's fault
	uncompared   bool // snapshots were missing or differed, and there is no World.State
	unjudgedRead bool // a read was answered that the model could not judge
}

// appliedRequest is a request in the log, with the answer of the first node that applied it.
type appliedRequest struct {
	index    core.Index
	text     string
	response fsm.Response
	state    uint64 // the stateHash of the reference after this request
	snapshot []byte // the reference's snapshot after this request; nil if it took none, or if it is too old
}

// machineInput is a request that the machines applied, or the key of a read that one of them answered.
type machineInput struct {
	text string
	read bool
}

// pendingRead is a read through ReadIndex that has no result yet.
type pendingRead struct {
	key       string
	confirmed int // machineChecker.confirmed when the read began
}

func newMachineChecker(spec *machineSpec) *machineChecker {
	if spec == nil || !spec.checked {
		return nil
	}
	machine := spec.create()
	if _, is := machine.(*fsm.KV); is { // the run's check.Checker judges its answers, with a model of its own
		withoutModel := *spec
		withoutModel.model = porcupine.Model{}
		spec = &withoutModel
	}
	_, hasGet := machine.(getter)
	return &machineChecker{machineSpec: spec, hasGet: hasGet, reads: map[core.HandleID]pendingRead{}, judge: newAnswerJudge()}
}

// clone returns a copy without the reference and the twins, because it can't copy a machine without trusting it.
func (m *machineChecker) clone() *machineChecker {
	if m == nil {
		return nil
	}
	c := *m
	c.log, c.inputs, c.judge = slices.Clone(m.log), slices.Clone(m.inputs), m.judge.clone()
	c.reads, c.reference, c.twins = maps.Clone(m.reads), nil, nil
	return &c
}

// observe checks the latest event of a run, after the run's check.Checker has seen it.
func (m *machineChecker) observe(r *Run) {
	if m == nil || m.ended {
		return
	}
	m.ended = len(r.Checker.Violations()) > 0
	m.observeEvent(r)
	var applied core.Index
	var changed core.NodeID
	for _, fx := range r.Effects {
		switch fx := fx.(type) {
		case core.Applied:
			applied, changed = core.Index(fx.Entry.GetIndex()), fx.Node
			if fx.Err == nil && fx.Entry.GetType() == raftpb.EntryNormal {
				m.onApplied(r, fx.Node, appliedRequest{index: applied, text: string(fx.Entry.GetData()), response: fx.Response})
			}
		case core.SnapshotInstalled:
			changed = fx.Node
		case core.NodeRestarted:
			changed = fx.Node
		case core.ClientSent:
			if fx.Read {
				m.reads[fx.Handle] = pendingRead{fx.Request, m.confirmed}
			}
		case core.RequestDone:
			m.onRequestDone(r, fx, applied)
		case core.ClusterForced:
			m.ended = true // the new cluster may have another log
		}
	}
	if changed != 0 && !m.ended {
		m.compareReplica(r, changed)
	}
}

// observeEvent records what only the event tells: the start of a read, and the machines' initial content.
func (m *machineChecker) observeEvent(r *Run) {
	switch e := r.Event.(type) {
	case core.Read:
		if n, err := r.Cluster.Node(e.Node); err == nil && n.Asked() != nil {
			m.reads[n.Asked().ID] = pendingRead{e.Key, m.confirmed}
		}
	case core.AddNodes:
		if e.Content == "" {
			return
		}
		content := appliedRequest{index: e.Index, text: e.Content}
		if len(m.log) == 0 && e.Count == len(r.Cluster.Nodes()) {
			content.response = applyTo(m.create(), content).response
			m.onApplied(r, 1, content)
			m.confirmed = 1
		} else if len(m.log) == 0 || m.log[0].index != content.index || m.log[0].text != content.text {
			m.ended = true // the nodes start from different states
		}
	}
}

// onApplied checks a request if the node is the first to apply it.
func (m *machineChecker) onApplied(r *Run, node core.NodeID, request appliedRequest) {
	if request.text == "" {
		return
	}
	if at := m.position(request.index - 1); at < len(m.log) {
		// The run's check.Checker reports nodes that answer differently, but it can't tell why they do.
		if first := m.log[at]; first.text == request.text && first.response != request.response && m.fault == noFault {
			m.report(r, node, m.checkDeterminism(determinismReplays))
		}
		return
	}
	m.log = append(m.log, request)
	m.inputs = append(m.inputs, machineInput{text: request.text})
	if !m.ended {
		m.report(r, node, m.experiment())
	}
	if !m.ended {
		m.report(r, node, m.judge.request(m.machineSpec, request))
	}
}

// onRequestDone records an answer, and checks it if it is a read's. applied is the index that the node applied last
// in this event.
func (m *machineChecker) onRequestDone(r *Run, fx core.RequestDone, applied core.Index) {
	read, isRead := m.reads[fx.Handle]
	delete(m.reads, fx.Handle)
	if fx.Result.Outcome != core.Answered || m.ended {
		return
	}
	if !isRead {
		m.confirmed = max(m.confirmed, m.position(applied))
		return
	}
	// Without a method Get, the engine answers "not found" and doesn't ask the machine. If the user hasn't asked for
	// such a read either, it is only one of the search's random events.
	if m.hasModel() && m.hasGet != m.knows(readCommand(read.key)) {
		m.unjudgedRead = true
	}
	if !m.hasGet {
		return
	}
	m.inputs = append(m.inputs, machineInput{text: read.key, read: true})
	m.report(r, fx.Handle.Node, m.compareReads(read.key))
	if !m.ended {
		position, f := m.judge.read(m.machineSpec, read, fx.Result.Response)
		m.confirmed = max(m.confirmed, position)
		m.report(r, fx.Handle.Node, f)
	}
}

// position returns the number of requests in the log up to an index.
func (m *machineChecker) position(index core.Index) int {
	return sort.Search(len(m.log), func(i int) bool { return m.log[i].index > index })
}

// compareReplica compares a node's state with the one that the reference had at the same index.
func (m *machineChecker) compareReplica(r *Run, id core.NodeID) {
	n, err := r.Cluster.Node(id)
	if err != nil || n.Machine() == nil {
		return
	}
	position := m.position(n.Applied())
	if position == 0 || m.stateHash(n.Machine()) == m.log[position-1].state {
		return
	}
	if m.state == nil || r.Checker.Mistakes() > 0 { // a broken driver may have skipped an entry
		m.uncompared = m.uncompared || m.state == nil
		return
	}
	got, want := contrast(m.state(n.Machine()), m.state(m.replay(position)))
	m.report(r, id, found(faultReplica, "Snapshot and Restore don't preserve the state: at index %d, %v has the state %s, but a machine that applied every entry has %s.",
		n.Applied(), id, got, want))
}

// stateHash returns a hash of a machine's World.State or, without that, of its snapshot.
func (m *machineChecker) stateHash(machine fsm.StateMachine) uint64 {
	h := fnv.New64a()
	if m.state != nil {
		_, _ = h.Write([]byte(m.state(machine)))
	} else {
		_, _ = h.Write(snapshotOf(machine))
	}
	return h.Sum64()
}

// machineFinding is a fault with its explanation. The zero value means that there is none.
type machineFinding struct {
	fault  machineFault
	reason string
}

func found(fault machineFault, format string, args ...any) machineFinding {
	return machineFinding{fault, fmt.Sprintf(format, args...)}
}

// report records a finding as a violation, and ends the checks. A machine that is not deterministic fails the other
// checks at random, so report rules that out first.
func (m *machineChecker) report(r *Run, node core.NodeID, f machineFinding) {
	if f.fault == noFault {
		return
	}
	if f.fault != faultNotDeterministic {
		f = cmp.Or(m.checkDeterminism(determinismReplays), m.checkRepeatable(f), f)
	}
	m.fault, m.ended = f.fault, true
	hooks.Report(r.Checker, check.Violation{Property: f.fault.property(), Event: r.Cluster.Events(), Nodes: []core.NodeID{node}, Reason: f.reason})
}

// judgesAnswers reports whether a model judges the answers.
func (m *machineChecker) judgesAnswers() bool { return m != nil && m.hasModel() }

// hasRetried reports whether a machine has applied a retry.
func (m *machineChecker) hasRetried() bool { return m != nil && m.judge.retry.text != "" }
