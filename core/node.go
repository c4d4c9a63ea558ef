package core

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/internal/raftstate"
	"glassraft/fsm"
	"glassraft/memstore"
)

// NodeConfig configures a node.
type NodeConfig struct {
	ID           NodeID
	Seed         uint64
	TickInterval Time       // 0: Millisecond
	Disk         Disk       // how long operations take
	Options      Options    // zero: Defaults().Options
	Membership   Membership // the configuration that the cluster was formed with; empty if Snapshot holds it
	// Snapshot is on the node's first disk; nil: that disk is empty. A disk that was
	// wiped does not have it.
	Snapshot *raftpb.Snapshot
	Network  Network // nil: a StubNetwork
	// Machine must return a new, empty state machine at each call. nil: fsm.NewKV.
	Machine func() fsm.StateMachine
	// Now is the virtual time, for scheduling operations. nil: always 0.
	Now *Time
	// Effects receives the node's effects. nil: the node has a list of its own, see
	// TakeEffects.
	Effects *Effects
	// Trace receives the library's own trace; nil: no trace. It needs a program built
	// with the tag with_tla, see Cluster.TraceLibrary.
	Trace func(event []byte)
}

// Node is a raft.RawNode with its disk, its state machine and the network. It is up or
// down. No method blocks. A Node is not safe for concurrent use.
type Node struct {
	id         NodeID
	config     NodeConfig
	store      *memstore.Store // survives crashes
	saved      HardState       // the hard state in the store
	clock      Time            // time of its last tick
	clockSpeed Permille
	diskSpeed  Permille
	paused     bool
	stuck      bool            // waits in a write because its disk hangs
	frozenAt   Time            // when it was paused or got stuck
	out        *Effects        // where effects go: the list of its cluster, if it has one
	waiting    []*Handle       // requests without a result, oldest first
	asked      *Handle         // the latest request; nil: none yet
	downFrom   string          // why the node is down; "" after a plain crash
	failure    *MachineFailure // the failure of its machine that took it down; nil: none

	handleSeq uint32
	opSeq     uint32
	durable   durableMachine // what a restart continues with; zero unless Options.DurableMachine
	redone    Index          // its machine gets the entries up to here again; 0 unless BreakAppliedUnset

	// The rest is in memory, and a crash loses it.
	rn         *raft.RawNode      // nil while the node is down
	in         raftstate.Accessor // rn's unexported fields
	state      State              // after the last input
	timeout    int                // election timeout in ticks
	drawn      drawnFor
	machine    fsm.StateMachine
	applied    Index // invariant: machine.LastApplied() <= applied <= state.Commit
	membership Membership
	forwarded  []forward        // proposals that raft will forward with the next Ready
	appends    []*Operation     // pending writes, in order
	applies    []*Operation     // pending applies, in order
	reports    []snapshotReport // the transport's reports, for when the node resumes
	transferee NodeID           // the node that it is transferring leadership to, after the last input; 0: none
}

type durableMachine struct {
	machine    fsm.StateMachine // nil: none, start from the snapshot
	applied    Index
	membership Membership
}

// forward links a proposal that raft forwards to its requests.
type forward struct {
	message *raftpb.Message
	handles []HandleID
}

func (n *Node) emit(fx Effect) { *n.out = append(*n.out, fx) }

// TakeEffects returns the effects since the last call. Use it only for a node without a
// cluster: the nodes of a cluster share one list, which Cluster.Do returns.
func (n *Node) TakeEffects() Effects {
	fx := *n.out
	*n.out = nil
	return fx
}

// checkUp returns ErrNodeDown, ErrNodePaused or ErrDiskHangs if the node takes no input.
// Every input to raft calls it first.
func (n *Node) checkUp() error {
	switch {
	case n.rn == nil:
		return fmt.Errorf("%w: %v", ErrNodeDown, n.id)
	case n.paused:
		return fmt.Errorf("%w: %v", ErrNodePaused, n.id)
	case n.stuck:
		return fmt.Errorf("%w: %v is stuck in a write", ErrDiskHangs, n.id)
	}
	return nil
}

// unsent returns how many messages the node can send at most with its next Ready or
// operation.
func (n *Node) unsent() int {
	unsent := n.in.UnsentMessages()
	for _, op := range n.appends {
		unsent += len(op.Responses())
	}
	for _, op := range n.applies {
		unsent += len(op.Responses())
	}
	return unsent
}

// checkRoom returns ErrLimit if raft might hold more messages than the network can carry
// after it adds this many.
func (n *Node) checkRoom(more int) error {
	if unsent := n.unsent(); unsent+more > InFlightMax {
		return fmt.Errorf("%w: %v holds %d unsent messages and might add %d (legal: %d in all; process-ready sends them)", ErrLimit, n.id, unsent, more, InFlightMax)
	}
	return nil
}

// peers returns how many nodes this one may send to at once.
func (n *Node) peers() int {
	m := n.membership
	return len(m.Voters) + len(m.Outgoing) + len(m.Learners) + len(m.LearnersNext)
}

// observe is deferred by every input to raft. It recovers from a panic of the library,
// emits changes of the state, and sets the election timeout.
func (n *Node) observe() {
	if r := recover(); r != nil {
		n.panicked(r)
		return
	}
	if n.rn == nil {
		return
	}
	// Compare field by field: this runs after every input, and building a State is slower.
	role, term, vote, leader, commit := n.in.Status()
	s, termBefore := &n.state, n.state.Term
	if s.Role != Role(role) || s.Term != Term(term) || s.Vote != NodeID(vote) || s.Leader != NodeID(leader) || s.Commit != Index(commit) {
		before := n.state
		n.state = stateOf(role, term, vote, leader, commit)
		n.emit(StateChanged{Node: n.id, Before: before, After: n.state})
	}
	n.followTransfer(termBefore)
	n.plant()
	n.stick()
}

func stateOf(role raft.StateType, term, vote, leader, commit uint64) State {
	return State{Role: Role(role), Term: Term(term), Vote: NodeID(vote), Leader: NodeID(leader), Commit: Index(commit)}
}

// followTransfer emits TransferAborted when a leadership transfer was given up, which
// raft does not log (raft.abortLeaderTransfer). before is the term before the input.
func (n *Node) followTransfer(before Term) {
	was := n.transferee
	n.transferee = NodeID(n.in.Transferee())
	if was != 0 && was != n.transferee && n.state.Role == Leader && n.state.Term == before {
		n.emit(TransferAborted{Node: n.id, To: was})
	}
}

// panicked takes the node down after a panic of the library. It re-raises panics from our
// own invariants.
func (n *Node) panicked(r any) {
	reason := fmt.Sprint(r)
	if strings.HasPrefix(reason, "invariant:") {
		panic(r)
	}
	_, driver := r.(refusal)
	failure, machine := r.(*MachineFailure) // raft panics with an error of disk.Snapshot
	if machine {
		reason, driver = "the "+failure.summary(), true
	}
	n.stop(reason)
	n.failure = failure
	n.emit(NodePanicked{Node: n.id, Reason: reason, Driver: driver, Machine: n.failure})
}

// stop discards everything that a crash loses.
func (n *Node) stop(reason string) {
	if n.config.Options.DurableMachine {
		n.durable = durableMachine{n.machine, n.applied, n.membership}
	}
	for _, op := range slices.Concat(n.appends, n.applies) {
		n.emit(OperationLost{Operation: op})
	}
	n.rn, n.in, n.machine, n.forwarded = nil, raftstate.Accessor{}, nil, nil
	n.state, n.applied, n.membership = State{}, 0, Membership{}
	n.appends, n.applies, n.reports = nil, nil, nil
	n.paused, n.stuck, n.transferee = false, false, 0
	n.downFrom = reason
	n.settleStop(reasonCrashed)
}

// plant replaces the election timeout that the library drew with the one for the node's
// term and role; see electionTimeout. The library draws none when a node becomes a
// pre-candidate (raft.becomePreCandidate).
func (n *Node) plant() {
	if drawn := (drawnFor{n.state.Term, n.state.Role}); drawn != n.drawn || n.timeout == 0 {
		if drawn.role != PreCandidate || n.timeout == 0 {
			n.timeout = electionTimeout(n.config.Seed, n.config.Options, n.id, n.state.Term, n.state.Role)
		}
		n.drawn = drawn
	}
	n.in.SetElectionTimeout(n.timeout)
}

// drawnFor holds what an election timeout depends on, apart from what never changes.
type drawnFor struct {
	term Term
	role Role
}
