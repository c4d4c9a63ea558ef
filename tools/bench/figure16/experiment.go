package figure16

import (
	"math/rand/v2"

	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
)

// nodes is the number of servers, and quorum is how many votes elect a leader.
const (
	nodes  = 5
	quorum = 3
)

// experiment is a cluster whose leader is crashed again and again.
type experiment struct {
	timeouts TimeoutRange
	options  Options
	random   *rand.Rand
	cluster  *core.Cluster
	// now is the exact time. Cluster.Now can lag by up to a tick, because arrivalTime delays messages beyond their due time.
	now core.Time
	// lastIndexMax limits the index of each follower's last entry, from makeLogsUnequal until the crash.
	lastIndexMax map[core.NodeID]core.Index
	// firstCandidate is the first node to time out since the last crash. firstCandidateCannotWin is true if its log was too
	// short to win the election.
	firstCandidate          core.NodeID
	firstCandidateCannotWin bool
}

// newExperiment returns a settled cluster with a leader. Each value of number gives a different random sequence.
func newExperiment(s TimeoutRange, o Options, number uint64) (*experiment, error) {
	draws := rand.New(rand.NewPCG(o.Seed, uint64(s.Low)<<32^uint64(s.High)<<8^number))
	config := core.Defaults()
	config.Seed = draws.Uint64()
	config.TickInterval = o.Tick
	config.Link = core.Link{LatencyMin: o.Broadcast.LatencyMin, LatencyMax: o.Broadcast.LatencyMax}
	config.Options.ElectionTick = int(s.Low / o.Tick)
	config.Options.ElectionTickTop = int(s.High / o.Tick)
	config.Options.HeartbeatTick = int(s.heartbeatInterval() / o.Tick)
	c, err := core.NewCluster(config)
	if err != nil {
		return nil, err
	}
	x := &experiment{timeouts: s, options: o, random: draws, cluster: c}
	start := core.AddNodes{Count: nodes, Voters: []core.NodeID{1, 2, 3, 4, 5}}
	if err := x.do(start, core.Campaign{Node: 1}); err != nil {
		return nil, err
	}
	return x, x.settle()
}

func (x *experiment) do(events ...core.Event) error {
	for _, e := range events {
		effects, err := x.cluster.Do(e)
		if err != nil {
			return err
		}
		x.now = max(x.now, x.cluster.Now())
		for _, fx := range effects.Of(core.KindTimerFired) {
			if fired := fx.(core.TimerFired); fired.Election && x.firstCandidate == 0 {
				x.firstCandidate, x.firstCandidateCannotWin = fired.Node, !x.mayWin(fired.Node)
			}
		}
		if x.options.Observe != nil {
			x.options.Observe(x.cluster, e, effects)
		}
	}
	return nil
}

// arrivalTime returns when a message is handled: when it is due, plus the time of the disk write that
// it has to wait for. We don't use core's disks for that, because they queue their writes (see the
// package's documentation). In everything else we follow schedule.Next.
func (x *experiment) arrivalTime(m *core.Message) core.Time {
	b := x.options.Broadcast
	switch m.Raft.GetType() {
	case raftpb.MsgVoteResp, raftpb.MsgAppResp:
		return m.Due + b.Write
	case raftpb.MsgVote:
		if b.WriteFirst {
			return m.Due + b.Write
		}
	}
	return m.Due
}

// step runs the event that schedule.Next would choose if messages were due at the time of their
// arrival. It returns false if that event is later than until or if there is none.
func (x *experiment) step(until core.Time) (bool, error) {
	for _, n := range x.cluster.Nodes() {
		if n.HasReady() {
			return true, x.do(core.Ready{Node: n.ID()})
		}
	}
	for _, m := range x.cluster.InFlight() {
		if x.exceedsLogLimit(m) {
			return true, x.do(core.Drop{Msg: m.ID})
		}
	}
	node, timer := x.firstTimer()
	m := x.firstMessage()
	switch {
	case node != 0 && (m == nil || timer.Due <= x.arrivalTime(m)):
		if timer.Due > until {
			return false, nil
		}
		return true, x.do(core.Tick{Node: node, Count: timer.Ticks})
	case m == nil || x.arrivalTime(m) > until:
		return false, nil
	}
	if to := x.cluster.Nodes()[m.To()-1]; to.Behind(x.arrivalTime(m)) > 0 {
		return true, x.do(core.Tick{Node: to.ID(), Count: to.Behind(x.arrivalTime(m))})
	}
	x.now = max(x.now, x.arrivalTime(m))
	return true, x.do(core.Deliver{Msg: m.ID})
}

// firstTimer returns the timer that is due first and its node, or 0 if there is no timer.
func (x *experiment) firstTimer() (node core.NodeID, first core.Timer) {
	for _, n := range x.cluster.Nodes() {
		if t, ok := n.Timer(); ok && (node == 0 || t.Due < first.Due) {
			node, first = n.ID(), t
		}
	}
	return node, first
}

// firstMessage returns the message that arrives first, or nil if none is in flight.
func (x *experiment) firstMessage() (first *core.Message) {
	for _, m := range x.cluster.InFlight() {
		if first == nil || x.arrivalTime(m) < x.arrivalTime(first) {
			first = m
		}
	}
	return first
}

// exceedsLogLimit reports whether a message would make its receiver's log longer than lastIndexMax allows.
func (x *experiment) exceedsLogLimit(m *core.Message) bool {
	lastMax, limited := x.lastIndexMax[m.To()]
	last := core.Index(m.Raft.GetIndex()) + core.Index(len(m.Raft.GetEntries()))
	return limited && m.Raft.GetType() == raftpb.MsgApp && last > lastMax
}

// runUntil runs events until done returns true or the deadline until has passed, and reports whether done returned true. Events
// that are due exactly at the deadline still run.
func (x *experiment) runUntil(until core.Time, done func() bool) (bool, error) {
	for !done() {
		if went, err := x.step(until); err != nil || !went {
			return false, err
		}
	}
	return true, nil
}

// isSettled reports whether every node is up, follows one leader and has applied the leader's whole
// log, and whether the leader knows that. Only then does the leader send each new entry to every
// follower at once (tracker.StateReplicate).
func (x *experiment) isSettled() bool {
	leader := x.cluster.Leader(nil)
	if leader == nil {
		return false
	}
	for _, n := range x.cluster.Nodes() {
		s := n.State()
		if !n.Up() || s.Leader != leader.ID() || s.Term != leader.State().Term || n.Applied() != lastIndex(leader) {
			return false
		}
	}
	for id, progress := range leader.RaftStatus().Progress {
		if core.NodeID(id) != leader.ID() &&
			(progress.State != tracker.StateReplicate || core.Index(progress.Match) != lastIndex(leader)) {
			return false
		}
	}
	return true
}

// mayWin reports whether a node's log is long enough to win: a majority must be up and have no
// longer logs. It compares only log lengths, because all logs end in the same term when it is called.
func (x *experiment) mayWin(id core.NodeID) bool {
	votes := 0
	for _, n := range x.cluster.Nodes() {
		if n.Up() && lastIndex(n) <= lastIndex(x.cluster.Nodes()[id-1]) {
			votes++
		}
	}
	return votes >= quorum
}

// lastIndex returns the index of the last entry in a node's log.
func lastIndex(n *core.Node) core.Index {
	index, err := n.Disk().LastIndex()
	if err != nil {
		panic("invariant: a disk does not know its last index: " + err.Error())
	}
	return core.Index(index)
}
